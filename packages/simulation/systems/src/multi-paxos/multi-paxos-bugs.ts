/** Common bugs in Multi-Paxos. */
import { call, copied, crash, cut, cutOneWay, scene, slow } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { withExtraResponse } from "../single-decree-paxos/single-decree-paxos-bugs.ts";
import type { Ctx, MultiPaxosConfig, Replies, Requests, State } from "./multi-paxos-state.ts";
import { recordProposals, correctSystem, lead, recoverSlots } from "./multi-paxos.ts";
import { majority } from "./multi-paxos-properties.ts";
import { perform, performOnce } from "./replica.ts";

/** Executes newly decided commands even if earlier slots are missing. */
const executeOutOfOrder =
  <Received>(handle: (state: State, message: Received, ctx: Ctx) => void) =>
  (state: State, message: Received, ctx: Ctx): void => {
    const decidedBefore = state.decided.size;
    handle(state, message, ctx);
    for (const [slot, command] of [...state.decided].slice(decidedBefore)) {
      state.performed = Math.max(state.performed, slot);
      performOnce(state, command, ctx);
    }
  };

/** Executes newly decided commands even if they already ran in an earlier slot. */
const executeDuplicates =
  <Received>(handle: (state: State, message: Received, ctx: Ctx) => void) =>
  (state: State, message: Received, ctx: Ctx): void => {
    const savedSessions = [...state.sessions];
    for (const [client] of savedSessions) state.sessions.set(client, -1);
    handle(state, message, ctx);
    for (const [client, requestId] of savedSessions) {
      state.sessions.set(client, Math.max(requestId, state.sessions.get(client)!));
    }
  };

export const multiPaxosBugs: readonly KnownBug<State, Requests, Replies, MultiPaxosConfig>[] = [
  {
    id: "promise-not-durable",
    description: "After a crash, an acceptor forgets which ballot it promised.",
    seen: "Paxos Made Simple, section 2.5, requires a write to stable storage before the response is sent.",
    overrides: () => ({ durable: ["accepted"] }),
    // Replica 2 promises the higher ballot, restarts, and accepts the lower one.
    shows: scene(
      { nodes: 3, seed: 331, shown: [0, 700] },
      call(237.8, "c1 write n1 k0"),
      call(331.5, "c5 read n1 k0"),
      call(558.2, "c4 read n1 k0"),
      cut([0, 382.8], "n1 | n3"),
      slow([240.9, 400], "n1 > n2", 28),
      crash([282.5, 283], "n2"),
    ),
  },
  {
    id: "acceptances-not-durable",
    description: "After a crash, an acceptor forgets what it accepted.",
    seen: "Paxos Made Simple, section 2.5, requires a write to stable storage before the response is sent.",
    report: { description: "NATS, tested by Jepsen in 2025", url: "https://jepsen.io/analyses/nats-2.12.1" },
    overrides: () => ({ durable: ["promised"] }),
    shows: scene(
      { nodes: 5, shown: [154, 460] },
      call(160, "c1 write n3 k0"),
      call(400, "c3 read n4 k0"),
      ...["n1", "n2", "n3", "n4", "n5"].map((node) => crash([195, 215], node)),
    ),
    card: {
      property: "linearizable",
      title: "Accepted in memory only",
      impact: "There's a brief power outage, and your write is gone.",
      description:
        "All five servers have accepted A, but none has written it to disk. There's a brief power outage, and they all lose it.",
    },
  },
  {
    id: "new-leader-adopts-nothing",
    description: "A new leader continues after the last slot it executed, ignoring the proposals in the promises.",
    seen: "A common misreading of section 3: phase 1 is run for all slots only to establish the ballot, and its responses are ignored.",
    overrides: ({ on }) => ({
      on: {
        promise(state, message, ctx) {
          state.leading?.found.clear();
          on.promise(state, { ...message, body: { ...message.body, accepted: [] } }, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 5, shown: [154, 560] },
      call(160, "c1 write n3 k0"),
      call(450, "c3 read n1 k0"),
      cut([178, 900], "n3 | n1 n2 n4 n5"),
    ),
    card: {
      property: "linearizable",
      title: "The new leader ignores the promises",
      impact: "A new leader takes over, and your write is gone.",
      description:
        "All servers have accepted A, and the write was acknowledged. The new leader doesn't check, and fills A's slot with another command.",
    },
  },
  {
    id: "new-leader-adopts-first",
    description:
      "For each slot, a new leader adopts the first proposal it receives instead of the one with the highest ballot.",
    seen: "A common misreading of Paxos phase 2 (a). The pmax function in Paxos Made Moderately Complex takes the maximum.",
    overrides: ({ on }) => ({
      on: {
        promise(state, message, ctx) {
          const accepted = message.body.accepted.filter(({ slot }) => state.leading?.found.has(slot) !== true);
          on.promise(state, { ...message, body: { ...message.body, accepted } }, ctx);
        },
      },
    }),
  },
  {
    id: "gaps-are-left",
    description: "A new leader leaves a slot empty if no promise mentions it, so later commands are never executed.",
    seen: "This is why Paxos Made Simple, section 3, has the leader fill such gaps with no-ops.",
    overrides: () => ({
      on: {
        promise(state, { src, body }, ctx) {
          const { leading } = state;
          if (leading === null || leading.ballot !== body.ballot || leading.active) return;
          leading.promisedBy.add(src);
          recordProposals(leading, body.accepted);
          if (leading.promisedBy.size < majority(ctx)) return;
          const recovered = recoverSlots(state, leading, ctx).filter(({ slot }) => leading.found.has(slot));
          lead(state, leading, recovered, ctx);
        },
      },
    }),
  },
  {
    id: "accepts-below-promise",
    description: "An acceptor accepts a leader's proposal even though it has promised a higher ballot.",
    seen: "A common misreading of phase 2 (b).",
    overrides: ({ on }) => ({
      on: {
        accept(state, message, ctx) {
          const { promised } = state;
          state.promised = Math.min(promised, message.body.ballot);
          on.accept(state, message, ctx);
          state.promised = Math.max(promised, state.promised);
        },
      },
    }),
  },
  {
    id: "acceptance-is-no-promise",
    description:
      "An acceptor that misses a leader's prepare but accepts its proposal still accepts proposals from earlier leaders.",
    seen: "A common omission: in Paxos Made Moderately Complex, acceptors raise ballot_num in phase 2 as well as phase 1.",
    overrides: ({ on }) => ({
      on: {
        accept(state, message, ctx) {
          const { promised } = state;
          on.accept(state, message, ctx);
          state.promised = promised;
        },
      },
    }),
    // Node 5 accepts the write, and then the old leader's proposal for the same slot, which replaces it.
    shows: scene(
      { nodes: 5, seed: 15, calm: true, shown: [0, 550] },
      call(110, "c1 read n1 k0"),
      call(255, "c2 write n2 k0"),
      call(380, "c3 read n4 k0"),
      cut([120, 270], "n1 | n2 n3 n4"),
      cutOneWay([100, 250], "n2 > n5"),
      cutOneWay([250, 270], "n2 > n4"),
      cut([272, 2500], "n2 n3 | n1 n4 n5"),
    ),
  },
  {
    id: "performs-as-decided",
    description: "A replica executes decisions in arrival order instead of slot order.",
    seen: "A common bug: Paxos instances are independent, but state machine commands aren't.",
    overrides: ({ on }) => ({
      on: {
        accepted: executeOutOfOrder(on.accepted),
        decision: executeOutOfOrder(on.decision),
      },
    }),
  },
  {
    id: "performs-twice",
    description: "A command that was decided for two slots is executed twice.",
    seen: "Paxos Made Moderately Complex, section 2: a command may be decided in several slots, and `perform` skips the later ones.",
    report: {
      description: "etcd’s Java client, tested by Jepsen in 2024",
      url: "https://jepsen.io/analyses/jetcd-0.8.2",
    },
    overrides: ({ on }) => ({
      on: { accepted: executeDuplicates(on.accepted), decision: executeDuplicates(on.decision) },
    }),
    shows: scene(
      { nodes: 5, shown: [154, 410] },
      call(160, "c1 write n3 k0"),
      call(220, "c2 write n3 k0"),
      call(360, "c3 read n3 k0"),
      copied([158, 165], "c1 > n3", 100),
    ),
    card: {
      property: "linearizable",
      title: "No deduplication",
      impact: "An old value comes back after a newer one was committed.",
      description:
        "The network delivers the request for A a second time, after B committed. A gets a second slot and overwrites B.",
    },
  },
  {
    id: "leader-reads-alone",
    description: "The leader serves reads from its local state, even though there may be a newer leader.",
    seen: "etcd and Consul did so by default in 2014 (Kingsbury, “Jepsen: etcd and Consul”): stale reads.",
    report: { description: "etcd, issue 741", url: "https://github.com/etcd-io/etcd/issues/741" },
    overrides: ({ on }) => ({
      on: {
        read(state, message, ctx) {
          if (state.leading?.active === true) perform(state, message, ctx);
          else on.read(state, message, ctx);
        },
        forward(state, message, ctx) {
          const { request } = message.body;
          if (state.leading?.active === true && request.body.type === "read") perform(state, request, ctx);
          else on.forward(state, message, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 5, shown: [310, 600] },
      call(160, "c1 write n1 k0"),
      call(450, "c2 write n1 k0"),
      call(540, "c3 read n3 k0"),
      cut([230, 900], "n3 | n1 n2 n4 n5"),
    ),
    card: {
      property: "linearizable",
      title: "The leader serves local reads",
      impact: "You get a stale read after a newer write was acknowledged.",
      description:
        "Server 4 is the new leader and has committed B. Server 3 is partitioned, still thinks it's the leader, and returns A.",
    },
  },
  {
    id: "half-is-a-quorum",
    description: "Half of the acceptors, rounded down, count as a quorum.",
    seen: "A common off-by-one: two halves may not share an acceptor.",
    report: { description: "Apache Geode, pull request 7126", url: "https://github.com/apache/geode/pull/7126" },
    overrides: ({ on }) => ({
      on: {
        promise(state, message, ctx) {
          withExtraResponse(() => on.promise(state, message, ctx), state.leading?.promisedBy);
        },
        accepted(state, message, ctx) {
          const proposals = [...(state.leading?.proposals.values() ?? [])];
          withExtraResponse(() => on.accepted(state, message, ctx), ...proposals.map(({ acceptedBy }) => acceptedBy));
        },
      },
    }),
    shows: scene(
      { nodes: 5, shown: [112, 340] },
      call(190, "c1 write n1 k0"),
      call(300, "c3 read n4 k0"),
      cut([0, 500], "n1 n2 | n3 n4 n5"),
    ),
    card: {
      property: "linearizable",
      title: "A quorum of two out of five",
      impact: "Your write was acknowledged, but the next read finds nothing.",
      description:
        "The network partitions, and each side has its own leader. Server 2 commits A with two votes, and nobody on the other side knows about it.",
    },
  },
];

export const multiPaxosSystem = withBugs(correctSystem, multiPaxosBugs);
