import { call, copied, crash, cut, cutOneWay, scene } from "@fieldbook/engine";
import type { PlannedCall } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem, decide, inDoubt } from "./two-phase-commit.ts";
import type { TransferReply } from "./transfer-clients.ts";
import type { Requests, TwoPhaseCommitConfig, TwoPhaseCommitState } from "./two-phase-commit.ts";

/** A transfer from the first bank (0) or the second (1). */
export const transfer = (at: number, client: string, amount: number, from = 1): PlannedCall => ({
  ...call(at, `${client} transfer`),
  fits: (input) => Array.isArray(input) && input[0] === from && input[2] === amount,
});

export const twoPhaseCommitBugs: readonly KnownBug<
  TwoPhaseCommitState,
  Requests,
  TransferReply,
  TwoPhaseCommitConfig
>[] = [
  {
    id: "vote-not-durable",
    description: "After a crash, a participant forgets that it voted yes.",
    seen: "Bernstein et al., section 7.4: the yes record is forced to the log before the vote is sent.",
    overrides: () => ({ durable: ["commits", "begun", "outcomes"] }),
    shows: scene({ nodes: 3, shown: [0, 100] }, transfer(10, "c1", 5), crash([20, 26], "n3")),
    card: {
      property: "told-as-decided",
      title: "A yes vote isn't durable",
      impact: "Money appears from nowhere.",
      description: "Bank 3 votes yes and crashes. When A commits, the bank no longer knows how much to pay.",
    },
  },
  {
    id: "commit-not-logged",
    description: "The coordinator announces a commit without logging it.",
    seen: "Bernstein et al., section 7.4: the commit record is forced to the log before the decision is sent.",
    overrides: () => ({ durable: ["begun", "prepared", "outcomes"] }),
    shows: scene(
      { nodes: 3, shown: [0, 200] },
      transfer(10, "c1", 5),
      cut([28, 70], "n1 n2 | n3"),
      crash([40, 60], "n1"),
    ),
    card: {
      property: "atomic",
      title: "Decided in memory only",
      impact: "One bank commits the transfer, but the other is told to abort.",
      description:
        "Server 1 decides to commit A, notifies bank 2, and crashes. It restarts with no record of the decision and tells bank 3 to abort.",
    },
  },
  {
    id: "doubts-outlive-a-crash",
    description:
      "A participant that restarts in doubt doesn't ask for the outcome, so the prepared transaction locks its money forever.",
    seen: "Orphaned prepared transactions, as in Greenplum, pull request 10393, which looks for them periodically.",
    report: { description: "Greenplum, pull request 10393", url: "https://github.com/greenplum-db/gpdb/pull/10393" },
    overrides: () => ({ start: () => undefined }),
    shows: scene({ nodes: 3, settles: 4000, shown: [0, 120] }, transfer(10, "c1", 5), crash([26, 60], "n3")),
    card: {
      property: "recovers",
      title: "An orphaned transaction",
      impact: "Your money stays reserved forever.",
      description:
        "Bank 3 restarts after voting yes on A, and misses the commit. It never asks for the outcome, so the money stays reserved.",
    },
  },
  {
    id: "aborts-in-doubt",
    description: "A participant that has voted yes aborts unilaterally if it receives no decision.",
    seen: "A common attempt to avoid blocking, which shows why two-phase commit can't avoid it.",
    overrides: () => ({
      timers: {
        ask(state) {
          for (const transaction of inDoubt(state)) state.outcomes.set(transaction, "abort");
        },
      },
    }),
    shows: scene({ nodes: 3, shown: [0, 150] }, transfer(10, "c1", 5), cut([28, 150], "n1 n2 | n3")),
    card: {
      property: "atomic",
      title: "Abort on timeout",
      impact: "One bank credits the money, but the other never pays it.",
      description:
        "Both banks have voted yes on A when the network partitions. Bank 3 times out waiting for the decision and aborts A.",
    },
  },
  {
    id: "missing-vote-counts-as-yes",
    description: "If one vote is missing after the timeout, the coordinator commits.",
    seen: "A common bug: treating silence as consent.",
    overrides: ({ timers }) => ({
      timers: {
        votes(state, requestId, ctx) {
          for (const [transaction, voting] of state.voting) {
            const isDue = voting.request.body.msg_id === requestId;
            if (isDue && voting.yes.size === 1) decide(state, transaction, voting, "commit", ctx);
          }
          timers.votes!(state, requestId, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [62, 180] },
      transfer(10, "c1", 5),
      transfer(70, "c2", 6),
      cutOneWay([65, 140], "n3 > n1"),
    ),
    card: {
      property: "atomic",
      title: "No vote counts as yes",
      impact: "One bank credits money that the other doesn't have.",
      description:
        "Bank 3 can't cover B and votes no, but the message is lost. Server 1 counts the missing vote as yes, and only bank 2 commits B.",
    },
  },
  {
    id: "presumes-commit",
    description: "When asked about a transaction that isn't in its log, the coordinator replies commit.",
    seen: "Presumed commit without a record that the transaction began (Mohan et al. 1986 force that record for this reason).",
    overrides: () => ({
      on: {
        inquire(state, { src, body: { transaction } }, ctx) {
          if (!state.voting.has(transaction)) ctx.send(src, { type: "decision", transaction, outcome: "commit" });
        },
      },
    }),
  },
  {
    id: "presumes-while-voting",
    description:
      "When asked about a transaction with votes outstanding, the coordinator replies abort but keeps counting.",
    seen: "A common bug in presumed abort: treating “not in the log” as “aborted” while the coordinator can still commit.",
    overrides: ({ on }) => ({
      on: { inquire: (state, message, ctx) => on.inquire({ ...state, voting: new Map() }, message, ctx) },
    }),
  },
  {
    id: "votes-anew",
    description:
      "A participant that voted no votes again when the request is retried, so the coordinator may count a yes and commit.",
    seen: "A common bug with retransmission: only yes votes are looked up, on the assumption that a no ends the transaction.",
    overrides: ({ on }) => ({
      on: {
        prepare(state, message, ctx) {
          const { transaction } = message.body;
          const outcome = state.outcomes.get(transaction);
          state.outcomes.delete(transaction);
          on.prepare(state, message, ctx);
          if (outcome !== undefined) state.outcomes.set(transaction, outcome);
        },
      },
    }),
    // A “no” vote for insufficient funds is lost. By the time a duplicate prepare arrives, the account has been refilled.
    shows: scene(
      { nodes: 3, seed: 230, calm: true, shown: [0, 150] },
      call(0, "c1 transfer"),
      call(20, "c2 transfer"),
      call(25, "c3 transfer"),
      copied([24, 28], "n1 > n2", 20),
      cutOneWay([28, 32], "n2 > n1"),
    ),
  },
  {
    id: "request-taken-twice",
    description: "If the network duplicates a request, it's voted on twice.",
    seen: "A common bug when at-least-once delivery meets an operation that isn't idempotent.",
    overrides: ({ on }) => ({
      on: {
        transfer(state, message, ctx) {
          state.begun.delete(message.src);
          on.transfer(state, message, ctx);
        },
      },
    }),
  },
];

export const twoPhaseCommitSystem = withBugs(correctSystem, twoPhaseCommitBugs);
