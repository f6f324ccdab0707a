import { call, crash, cut, scene, slow } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem } from "./chain-replication.ts";
import type { ChainConfig, ChainReply, ChainRequest, ChainState } from "./chain-replication.ts";

/** Runs an action as if the tail had acknowledged every update, so none is resent. */
function withEmptySentList(state: ChainState, action: () => void): void {
  const { sent } = state.replica;
  state.replica = { ...state.replica, sent: [] };
  action();
  state.replica = { ...state.replica, sent };
}

export const chainReplicationBugs: readonly KnownBug<ChainState, ChainRequest, ChainReply, ChainConfig>[] = [
  {
    id: "head-answers",
    description: "The head acknowledges an update before the tail has it.",
    seen: "A common shortcut: treating the head as a primary.",
    report: { description: "ChiselStore, issue 32", url: "https://github.com/chiselstrike/chiselstore/issues/32" },
    overrides: ({ on }) => ({
      on: {
        write(state, message, ctx) {
          const { count } = state.replica;
          on.write(state, message, ctx);
          if (state.replica.count > count) ctx.reply(message, { type: "write_ok" });
        },
      },
    }),
    shows: scene(
      { nodes: 4, shown: [198, 320] },
      call(100, "c1 write n2"),
      call(210, "c1 write n2"),
      call(245, "c2 read n4"),
      slow([205, 260], "n3 > n4", 70),
    ),
    card: {
      property: "linearizable",
      title: "The head acknowledges",
      impact: "Your write was acknowledged, but the next read doesn't see it.",
      description: "The head replies as soon as it has B. B is delayed on its way to the tail, which still returns A.",
    },
  },
  {
    id: "anyone-answers-queries",
    description: "Every server serves queries from its local state.",
    seen: "Terrace and Freedman, CRAQ (USENIX ATC 2009), explain what it takes to make this safe",
    overrides: () => ({
      on: { read: (state, message, ctx) => ctx.reply(message, { type: "read_ok", value: state.replica.value }) },
    }),
    // The write is still in flight. The two reads contradict each other.
    shows: scene(
      { nodes: 4, shown: [198, 270] },
      call(100, "c1 write n2"),
      call(210, "c1 write n2"),
      call(230, "c2 read n2"),
      call(252, "c3 read n4"),
      slow([205, 260], "n3 > n4", 70),
    ),
    card: {
      property: "linearizable",
      title: "Read from any server",
      impact: "The new value appears, and then the old one is back.",
      description:
        "The head already has B, but the tail doesn't. One client reads from the head, and the next reads from the tail.",
    },
  },
  {
    id: "no-lease",
    description: "A tail that doesn't know it was removed keeps serving queries.",
    seen: "van Renesse and Schneider (2004) assume fail-stop servers; a common omission where that doesn't hold",
    report: { description: "Consul, issue 54", url: "https://github.com/hashicorp/consul/issues/54" },
    overrides: ({ on }) => ({
      on: { read: (state, message, ctx) => on.read({ ...state, leaseUntil: Infinity }, message, ctx) },
    }),
    shows: scene(
      { nodes: 4, shown: [90, 350] },
      call(100, "c1 write n2"),
      call(280, "c1 write n2"),
      call(320, "c2 read n4"),
      cut([150, 900], "n1 n2 n3 | n4"),
    ),
    card: {
      property: "linearizable",
      title: "The old tail keeps serving reads",
      impact: "You get a stale read after a newer write was acknowledged.",
      description:
        "Server 4 was the tail and is partitioned from the others. The chain commits B without it, but server 4 still returns A.",
    },
  },
  {
    id: "nothing-sent-again",
    description: "A server doesn't resend unacknowledged updates to its new successor.",
    seen: "van Renesse and Schneider (2004), section 3: the reason for the Sent list",
    overrides: ({ on, timers }) => ({
      on: {
        chain(state, message, ctx) {
          const handleChain = (): void => on.chain(state, message, ctx);
          // A new tail responds to the updates it had forwarded.
          if (message.body.chain.servers.at(-1) === ctx.self) handleChain();
          else withEmptySentList(state, handleChain);
        },
      },
      timers: { ping: (state, data, ctx) => withEmptySentList(state, () => timers.ping!(state, data, ctx)) },
    }),
  },
  {
    id: "gaps-are-taken",
    description: "A server accepts an update even though it's missing the previous one.",
    seen: "A common bug: assuming that only the latest update matters.",
    overrides: ({ on }) => ({
      on: {
        update(state, message, ctx) {
          const { chain, update } = message.body;
          const isLater = chain === state.chain.number && update.count > state.replica.count;
          if (isLater) state.replica = { ...state.replica, count: update.count - 1 };
          on.update(state, message, ctx);
        },
      },
    }),
    // The second update overtakes the first, which is lost. When the first is resent, it's treated as stale.
    shows: scene(
      { nodes: 4, calm: true, answersAll: true, shown: [0, 300] },
      call(26, "c1 write n2"),
      call(32, "c2 write n2"),
      cut([30, 35], "n2 | n3"),
    ),
  },
  {
    id: "silence-begins-with-a-call",
    description:
      "After a restart, the master doesn't start a server's timeout until that server's first ping, so a dead server stays in the chain.",
    seen: "A common bug: the table of last pings starts empty, and servers missing from it are never checked.",
    overrides: ({ start }) => ({
      start(state, ctx) {
        start(state, ctx);
        state.heard.clear();
      },
    }),
    // The last server crashes before it pings the restarted master, and stays in the chain.
    shows: scene(
      { nodes: 3, calm: true, settles: 7000, shown: [0, 600] },
      call(5, "c1 write n2"),
      call(400, "c1 write n2"),
      crash([50, 60], "n1"),
      crash([40, 7001], "n3"),
    ),
  },
  {
    id: "own-absence-counts",
    description: "After its own outage, the master removes every server it got no ping from while it was down.",
    seen: "Kubernetes, issue 32510, “NodeNotReady after controller-manager failover leads to deletion of all pods”",
    overrides: ({ start }) => ({
      start(state, ctx) {
        start(state, ctx);
        for (const name of state.heard.keys()) state.heard.set(name, 0);
      },
    }),
    // After its own outage, the master keeps only the first server that pings it. When that server crashes, the chain is down.
    shows: scene(
      { nodes: 3, calm: true, settles: 7000, shown: [0, 600] },
      call(5, "c1 write n2"),
      call(400, "c1 read n3"),
      crash([50, 200], "n1"),
      crash([300, 7001], "n2"),
    ),
  },
  {
    id: "replica-not-durable",
    description: "A server loses its history in a crash but stays in the chain.",
    seen: "A common bug: acknowledging a write before it's on disk.",
    overrides: () => ({ durable: ["chain", "seen"] }),
    shows: scene(
      { nodes: 4, shown: [90, 240] },
      call(100, "c1 write n2"),
      call(200, "c2 read n4"),
      crash([150, 165], "n4"),
    ),
    card: {
      property: "linearizable",
      title: "Stored in memory only",
      impact: "One server restarts, and your write is gone.",
      description:
        "Server 4 is the tail and has A only in memory. It crashes, restarts immediately, and returns nothing.",
    },
  },
];

export const chainReplicationSystem = withBugs(correctSystem, chainReplicationBugs);
