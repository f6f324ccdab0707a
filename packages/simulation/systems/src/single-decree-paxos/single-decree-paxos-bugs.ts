/** Common bugs in Paxos. Each mutant replaces part of the correct node. */
import { call, copied, crash, cut, cutOneWay, scene, slow } from "@fieldbook/engine";
import type { Message } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import type { PaxosConfig, PaxosRequest, PaxosState, ProposeReply } from "./single-decree-paxos.ts";
import { correctSystem } from "./single-decree-paxos.ts";

/** Handles a response as if one extra acceptor had also responded. */
export function withExtraResponse(handle: () => void, ...responders: readonly (Set<string> | undefined)[]): void {
  for (const acceptors of responders) acceptors?.add("nobody");
  handle();
  for (const acceptors of responders) acceptors?.delete("nobody");
}

/** Returns the message as if it came from an acceptor that hasn't responded yet. */
const fromAnotherAcceptor = <Response extends Message>(
  message: Response,
  acceptors: ReadonlySet<string> | undefined,
): Response => ({
  ...message,
  src: `${message.src}, answer ${acceptors?.size}`,
});

export const singleDecreePaxosBugs: readonly KnownBug<PaxosState, PaxosRequest, ProposeReply, PaxosConfig>[] = [
  {
    id: "promise-not-durable",
    description: "After a crash, an acceptor forgets what it promised.",
    seen: "Section 2.5 requires an acceptor to record its intended response in stable storage before sending it.",
    overrides: () => ({ durable: ["accepted"] }),
    // Acceptor 2 promises the higher number, restarts, and accepts the lower one.
    shows: scene(
      { nodes: 3, seed: 51, shown: [0, 300] },
      call(5, "c1 propose n1"),
      call(19.2, "c2 propose n3"),
      cut([0, 300], "n1 | n3"),
      slow([0, 39.2], "n2 > n1", 36.9),
      slow([24.9, 300], "n3 > n2", 41),
      crash([54, 54.5], "n2"),
    ),
  },
  {
    id: "acceptance-not-durable",
    description: "After a crash, an acceptor forgets what it accepted.",
    seen: "Section 2.5 requires stable storage. Any node that acknowledges before the data is on disk has this bug.",
    overrides: () => ({ durable: ["promised"] }),
    report: {
      description: "ScyllaDB, issue 6149, where votes expired",
      url: "https://github.com/scylladb/scylladb/issues/6149",
    },
    shows: scene(
      { nodes: 5, shown: [0, 180] },
      call(20, "c1 propose n1"),
      call(110, "c2 propose n4"),
      cut([0, 70], "n1 n2 n3 | n4 n5"),
      crash([72, 90], "n3"),
      cut([72, 200], "n1 n2 | n3 n4 n5"),
    ),
    card: {
      property: "agreement",
      title: "Accepted in memory only",
      impact: "One server restarts, and the next client gets a different value.",
      description:
        "Servers 1, 2, and 3 have accepted A. Server 3 restarts, remembers nothing, and completes a quorum for B.",
    },
  },
  {
    id: "accepts-below-promise",
    description: "An acceptor accepts a proposal even though it has promised a higher number.",
    seen: "A common misreading of phase 2 (b): the condition “unless it has already responded to a prepare request having a number greater than n” is left out.",
    overrides: () => ({
      on: {
        accept(state, { src, body: { proposal } }, ctx) {
          state.accepted = proposal;
          ctx.send(src, { type: "accepted", number: proposal.number });
        },
      },
    }),
  },
  {
    id: "acceptance-is-no-promise",
    description: "An acceptor that has accepted a proposal later replaces it with a lower-numbered one.",
    seen: "A literal reading of phase 2 (b), which only compares against prepare requests. See Stack Overflow question 29880949, “Contradiction in Lamport's Paxos made simple paper”.",
    overrides: ({ on }) => ({
      on: {
        accept(state, message, ctx) {
          if (message.body.proposal.number >= state.promised) state.accepted = null;
          on.accept(state, message, ctx);
        },
      },
    }),
    // Acceptor 2 has accepted the higher number, and the lower one overwrites it.
    shows: scene(
      { nodes: 5, seed: 4745, shown: [0, 900] },
      call(5, "c1 propose n1"),
      call(8.1, "c2 propose n5"),
      call(247.4, "c4 propose n3"),
      cutOneWay([0, 27.9], "n5 > n2"),
      cut([0, 320.7], "n1 | n4 n5"),
      cutOneWay([19.8, 147.1], "n5 > n3"),
    ),
  },
  {
    id: "proposes-its-own-value",
    description: "A proposer proposes its client's value, ignoring the values in the promises.",
    seen: "A common misreading of phase 2 (a): the promises are counted but not read.",
    overrides: ({ on }) => ({
      on: {
        promise(state, message, ctx) {
          if (state.attempt !== null) state.attempt.highest = null;
          on.promise(state, { ...message, body: { ...message.body, accepted: null } }, ctx);
        },
      },
    }),
    shows: scene({ nodes: 5, shown: [0, 140] }, call(20, "c1 propose n1"), call(60, "c2 propose n2")),
    card: {
      property: "agreement",
      title: "Ignore what others have accepted",
      impact: "Two clients get different values for the same decision.",
      description:
        "The servers have accepted A from server 1. Server 2 ignores the value in their promises and proposes B.",
    },
  },
  {
    id: "adopts-first-promise",
    description:
      "A proposer adopts the first value it sees in a promise instead of the highest-numbered proposal's value.",
    seen: "A common misreading of phase 2 (a), which takes the value of the highest-numbered proposal among the responses.",
    overrides: ({ on }) => ({
      on: {
        promise(state, message, ctx) {
          const accepted = state.attempt?.highest ?? message.body.accepted;
          on.promise(state, { ...message, body: { ...message.body, accepted } }, ctx);
        },
      },
    }),
  },
  {
    id: "half-is-a-quorum",
    description: "Half of the acceptors, rounded down, count as a quorum.",
    seen: "A common off-by-one: two halves may not share an acceptor.",
    overrides: ({ on }) => ({
      on: {
        promise(state, message, ctx) {
          withExtraResponse(() => on.promise(state, message, ctx), state.attempt?.promisedBy);
        },
        accepted(state, message, ctx) {
          withExtraResponse(() => on.accepted(state, message, ctx), state.attempt?.acceptedBy);
        },
      },
    }),
    report: { description: "Apache Geode, pull request 7126", url: "https://github.com/apache/geode/pull/7126" },
    shows: scene(
      { nodes: 5, shown: [0, 80] },
      call(20, "c1 propose n1"),
      call(24, "c2 propose n3"),
      cut([0, 150], "n1 n2 | n3 n4 n5"),
    ),
    card: {
      property: "agreement",
      title: "A quorum of two out of five",
      impact: "Each side of a partition chooses a different value.",
      description: "The network partitions. Two servers choose A, and the other three choose B.",
    },
  },
  {
    id: "counts-messages",
    description: "A proposer counts replies instead of acceptors, so a duplicate reply counts twice.",
    seen: "A common bug. The paper assumes that messages can be duplicated (section 2.1).",
    overrides: ({ on }) => ({
      on: {
        promise(state, message, ctx) {
          on.promise(state, fromAnotherAcceptor(message, state.attempt?.promisedBy), ctx);
        },
        accepted(state, message, ctx) {
          on.accepted(state, fromAnotherAcceptor(message, state.attempt?.acceptedBy), ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 5, shown: [0, 110] },
      call(20, "c1 propose n1"),
      call(24, "c2 propose n3"),
      cut([0, 150], "n1 n2 | n3 n4 n5"),
      copied([0, 100], "n2 > n1", 2),
    ),
    card: {
      property: "agreement",
      title: "One vote, counted twice",
      impact: "A message arrives twice, and two clients get different values.",
      description:
        "The network delivers each reply from server 2 twice. Server 1 counts three votes for A, but there are only two.",
    },
  },
  {
    id: "forgets-when-learned",
    description:
      "An acceptor that learns the chosen value discards what it accepted, so a late proposer chooses again.",
    seen: "ScyllaDB, issue 6154, “Conflicting LWT transactions may be committed due to pruning”.",
    overrides: ({ on }) => ({
      on: {
        accepted(state, message, ctx) {
          const { attempt } = state;
          on.accepted(state, message, ctx);
          if (attempt !== null && state.attempt === null) state.accepted = null;
        },
      },
    }),
    report: { description: "ScyllaDB, issue 6154", url: "https://github.com/scylladb/scylladb/issues/6154" },
    shows: scene(
      { nodes: 3, shown: [0, 210] },
      call(20, "c1 propose n1"),
      call(80, "c2 propose n2"),
      call(160, "c3 propose n1"),
      cutOneWay([91.5, 99], "n2 > n1"),
      crash([130, 500], "n3"),
    ),
    card: {
      property: "agreement",
      title: "Delete the votes after the decision",
      impact: "The decision was final, but the next client gets a different one.",
      description:
        "Servers 1 and 2 learn that A is chosen and delete their votes for it. The next client finds no votes and gets C.",
    },
  },
  {
    id: "rejections-are-ignored",
    description:
      "A proposer ignores the higher number in a rejection, tries its own next number, and is rejected again.",
    seen: "A common omission, since section 2.2 calls reporting the higher number an optimization.",
    overrides: () => ({ on: { rejected: () => undefined } }),
    // Node 3 used many numbers before it crashed, and node 1 steps through all of them.
    shows: scene(
      { nodes: 3, calm: true, settles: 700, core: ["n1", "n2"], shown: [0, 400] },
      call(0, "c1 propose n3"),
      cut([0, 400], "n1 | n3"),
      cutOneWay([0, 400], "n2 > n3"),
      crash([400, 9001], "n3"),
    ),
  },
  {
    id: "old-acceptances-count",
    description: "A proposer that retries with a higher number counts acceptances of its previous number.",
    seen: "A common bug: assuming that a reply is for the latest request, even though messages can be delayed arbitrarily (section 2.1).",
    overrides: ({ on }) => ({
      on: {
        accepted(state, message, ctx) {
          const { number } = state.attempt?.proposal ?? message.body;
          on.accepted(state, { ...message, body: { ...message.body, number } }, ctx);
        },
      },
    }),
    // A delayed acceptance of number 5 completes a majority for number 15, while other nodes choose a different value.
    shows: scene(
      { nodes: 5, calm: true, shown: [0, 800] },
      call(0, "c1 propose n1"),
      call(17, "c2 propose n4"),
      slow([19, 21], "n2 > n1", 151.2),
      cut([16, 21], "n1 | n3 n4 n5"),
      cut([21, 177], "n4 | n1 n2"),
      cut([33, 177], "n4 | n3 n5"),
      cut([177, 900], "n1 n3 | n2 n4 n5"),
    ),
  },
];

export const singleDecreePaxosSystem = withBugs(correctSystem, singleDecreePaxosBugs);
