/** Common bugs in Viewstamped Replication. Each mutant replaces part of the correct node. */
import { call, copied, crash, cut, cutOneWay, scene, slow } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { ignoringRecovery, ignoringRestarts, withoutDeduplication, withTooFewLogs } from "./faulty-handlers.ts";
import { commitUpTo, enterView, isPrimary } from "./replica.ts";
import { mergeCrashVector, buildCrashVector } from "./view-change.ts";
import type { Replies, Requests, State, ViewstampedConfig } from "./viewstamped-replication-state.ts";
import { correctSystem } from "./viewstamped-replication.ts";

export const viewstampedReplicationBugs: readonly KnownBug<State, Requests, Replies, ViewstampedConfig>[] = [
  {
    id: "no-recovery",
    description: "A replica that has lost its state rejoins immediately, in view 0 with an empty log.",
    seen: "Section 4.3 exists to prevent this: a replica that participates before recovering its state can lose operations it acknowledged.",
    overrides: () => ({ start: (state, ctx) => enterView(state, 0, [], ctx) }),
    report: {
      description: "TigerBeetle, pull request 2996",
      url: "https://github.com/tigerbeetle/tigerbeetle/pull/2996",
    },
    shows: scene(
      { nodes: 3, shown: [40, 220] },
      call(50, "c1 write n1 k0"),
      call(130, "c3 read n1 k0"),
      crash([100, 115], "n1"),
    ),
    card: {
      property: "linearizable",
      title: "Rejoin without recovery",
      impact: "One server restarts, and your write is gone.",
      description: "Server 1 restarts with an empty log and acts as the primary of view 0, as if nothing had happened.",
    },
  },
  {
    id: "recovering-replica-votes",
    description: "A recovering replica participates in view changes and sends its empty log.",
    seen: "A common misreading of section 4.3: until it has recovered, a replica doesn't participate in request processing or view changes.",
    overrides: ({ on }) => ({
      on: {
        "start-view-change": ignoringRecovery(on["start-view-change"]),
        "do-view-change": ignoringRecovery(on["do-view-change"]),
      },
    }),
  },
  {
    id: "no-crash-vectors",
    description: "A replica counts messages that another replica sent before crashing and has since forgotten.",
    seen: "A bug in section 4.3 of the paper itself, found by Michael, Ports, Sharma, and Szekeres, “Recovering Shared Objects Without Stable Storage” (DISC 2017).",
    overrides: ({ on }) => ({
      on: {
        "start-view-change": ignoringRestarts(on["start-view-change"]),
        "do-view-change": ignoringRestarts(on["do-view-change"]),
        "recovery-response": ignoringRestarts(on["recovery-response"]),
        recovery(state, message, ctx) {
          const { src, body } = message;
          state.lives.set(src, Math.max(body.life, state.lives.get(src)!));
          on.recovery(state, message, ctx);
        },
      },
    }),
    // Both backups requested view 1 before crashing. Those messages arrive late, and view 1 starts without the write.
    shows: scene(
      { nodes: 3, calm: true, shown: [0, 330] },
      call(160, "c1 write n1 k0"),
      call(200, "c2 read n2 k0"),
      cut([0, 130], "n1 | n2"),
      slow([128, 130], "n2 > n3", 15),
      crash([130, 130.5], "n2"),
      cutOneWay([149, 150], "n3 > n1"),
      slow([149, 150], "n3 > n2", 40),
      crash([150, 150.5], "n3"),
      cutOneWay([151, 200], "n1 > n2"),
    ),
  },
  {
    id: "recovery-without-nonce",
    description: "A recovering replica counts responses to an earlier recovery, whose logs may be stale.",
    seen: "A common omission. The nonce in section 4.3, step 1, prevents it.",
    overrides: ({ on }) => ({
      on: {
        "recovery-response"(state, message, ctx) {
          const life = state.lives.get(ctx.self)!;
          on["recovery-response"](state, { ...message, body: { ...message.body, life } }, ctx);
        },
      },
    }),
    // Replica 3 restarts twice, and a delayed response to its first recovery restores the log from before the write.
    shows: scene(
      { nodes: 3, seed: 140, shown: [0, 900] },
      call(61.8, "c1 write n1 k0"),
      call(764.3, "c5 read n3 k0"),
      crash([15, 15.5], "n3"),
      slow([16.9, 26.6], "n1 > n3", 67.3),
      cutOneWay([56.8, 138.4], "n1 > n2"),
      crash([73.5, 74], "n3"),
      crash([99, 901], "n1"),
    ),
  },
  {
    id: "recovers-from-anybody",
    description:
      "A recovering replica adopts the log of any replica that responds, instead of the log of the latest view's primary.",
    seen: "A common misreading of section 4.3, step 3.",
    overrides: ({ on }) => ({
      on: {
        recovery(state, { src, body: { life } }, ctx) {
          mergeCrashVector(state, [[src, life]]);
          if (state.status === "recovering") state.alsoRecovering.add(src);
          if (state.status !== "normal" || life !== state.lives.get(src)) return;
          const { view, commit, log } = state;
          const lives = buildCrashVector(state, ctx);
          ctx.send(src, { type: "recovery-response", view, life, log: [...log], commit, lives });
        },
        "recovery-response"(state, message, ctx) {
          // The log in the last response replaces all the others.
          const { log, commit } = message.body;
          for (const [src, response] of state.responses) state.responses.set(src, { ...response, log, commit });
          on["recovery-response"](state, message, ctx);
        },
      },
    }),
    // Replica 3 had the write, but restarts and adopts the log of replica 1, which was partitioned.
    shows: scene(
      { nodes: 3, seed: 2, calm: true, shown: [0, 900] },
      call(235.9, "c1 write n2 k0"),
      call(550.2, "c5 read n3 k0"),
      cut([10, 292.7], "n1 | n3"),
      cut([10, 292.2], "n1 | n2"),
      crash([275.7, 276.2], "n3"),
      crash([292.2, 901], "n2"),
    ),
  },
  {
    id: "selects-longest-log",
    description: "A new view starts with the longest log instead of the log from the latest normal view.",
    seen: "A common misreading of section 4.2, step 3, where length only breaks ties between logs from the same view.",
    overrides: ({ on }) => ({
      on: {
        "start-view-change"(state, message, ctx) {
          // Pretend that all the logs are from the same view, so the longest wins.
          state.lastNormal = 0;
          on["start-view-change"](state, message, ctx);
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [40, 480] },
      call(50, "c1 write n1 k1"),
      call(54, "c2 write n1 k1"),
      call(220, "c3 write n2 k0"),
      call(440, "c4 read n3 k0"),
      cut([45, 260], "n1 | n2 n3"),
      cut([262, 900], "n2 | n1 n3"),
    ),
    card: {
      property: "linearizable",
      title: "The longest log wins",
      impact: "A partitioned server comes back, and your write is gone.",
      description:
        "Server 1 is partitioned with A and B, which nobody else has. Its log is longer than the log with C, so C is discarded.",
    },
  },
  {
    id: "view-change-of-f",
    description: "A new view starts with the logs of f replicas instead of f + 1.",
    seen: "A common off-by-one: f replicas may not overlap with the f + 1 that committed.",
    overrides: ({ on }) => ({
      on: {
        "start-view-change": withTooFewLogs(on["start-view-change"]),
        "do-view-change": withTooFewLogs(on["do-view-change"]),
      },
    }),
  },
  {
    id: "commit-number-forgotten",
    description:
      "A new primary uses its own commit-number, so clients wait for operations that the others have already executed.",
    seen: "A common omission: section 4.2, step 3, takes the largest commit-number received, regardless of whose log is selected.",
    overrides: ({ on }) => ({
      on: {
        "do-view-change"(state, message, ctx) {
          const commit = Math.min(state.commit, message.body.commit);
          on["do-view-change"](state, { ...message, body: { ...message.body, commit } }, ctx);
        },
      },
    }),
    // The response is lost, and the new primary doesn't know that the write has already run.
    shows: scene(
      { nodes: 3, seed: 2, answersAll: true, calm: true, shown: [0, 600] },
      call(20, "c1 write n1 k0"),
      cutOneWay([36, 41], "n1 > c1"),
      cutOneWay([42, 46], "n1 > n2"),
      crash([47, 601], "n1"),
    ),
  },
  {
    id: "commits-one-too-early",
    description: "The primary commits with f − 1 acknowledgments.",
    seen: "A common off-by-one: f + 1 replicas hold a committed operation, and the primary is already one of them.",
    overrides: ({ on }) => ({
      on: {
        "prepare-ok"(state, message, ctx) {
          state.prepared.set(ctx.self, state.log.length);
          on["prepare-ok"](state, message, ctx);
          state.prepared.delete(ctx.self);
        },
      },
    }),
    // An acknowledgment of the previous operation is counted for the write.
    shows: scene(
      { nodes: 3, seed: 18, shown: [0, 700] },
      call(17.4, "c1 write n1 k1"),
      call(19.4, "c2 write n1 k0"),
      call(587.1, "c5 read n3 k0"),
      cutOneWay([21.2, 700], "n1 > n2 n3"),
    ),
  },
  {
    id: "commits-with-all",
    description: "The primary waits for every acknowledgment, so a single failed replica stalls the group.",
    seen: "A common bug: waiting for all replicas instead of a quorum, like a database with one synchronous standby.",
    overrides: () => ({
      on: {
        "prepare-ok"(state, { src, body }, ctx) {
          if (!isPrimary(state, ctx) || body.view !== state.view) return;
          state.prepared.set(src, Math.max(state.prepared.get(src) ?? 0, body.op));
          commitUpTo(state, Math.min(...ctx.peers.map((peer) => state.prepared.get(peer) ?? 0)), ctx);
        },
      },
    }),
    // Two of three replicas are up.
    shows: scene({ nodes: 3, absent: 1, seed: 1, settles: 3000, shown: [0, 300] }, call(10, "c1 write n1 k0")),
  },
  {
    id: "gaps-in-the-log",
    description: "A backup accepts an operation even though it missed the previous one.",
    seen: "A common misreading of section 4.1, step 4: backups process PREPARE messages in order.",
    overrides: ({ on }) => ({
      on: {
        prepare(state, message, ctx) {
          const op = Math.min(message.body.op, state.log.length + 1);
          on.prepare(state, { ...message, body: { ...message.body, op } }, ctx);
        },
      },
    }),
    // Replica 2 misses the write, treats the next operation as the first, and acknowledges it.
    shows: scene(
      { nodes: 3, seed: 6, calm: true, shown: [0, 700] },
      call(15, "c1 write n1 k0"),
      call(32.8, "c2 read n1"),
      call(506.1, "c6 read n2 k0"),
      cutOneWay([0, 35.5], "n1 > n2"),
      crash([68.6, 701], "n1"),
    ),
  },
  {
    id: "last-operation-not-missed",
    description:
      "A COMMIT message carries the commit-number but not the log length. If the last operation is lost in transit, its client waits until the next one.",
    seen: "A literal reading of section 4.1, step 6: “in this case commit-number = op-number”, which only holds if no message is lost.",
    overrides: ({ timers }) => ({
      timers: {
        heartbeat: (state, view, ctx) =>
          timers["heartbeat"]!({ ...state, log: state.log.slice(0, state.commit) }, view, ctx),
      },
    }),
    // Only the primary has the write, and no replica asks for it.
    shows: scene(
      { nodes: 3, answersAll: true, calm: true, shown: [0, 300] },
      call(10, "c1 write n1 k0"),
      cut([12, 22], "n1 | n2 n3"),
    ),
  },
  {
    id: "view-started-twice",
    description:
      "A replica accepts a duplicate of the message that started its view and reverts to that log, losing operations it has acknowledged since.",
    seen: "A common omission: step 5 of the view change doesn't say that a replica must not start the same view twice.",
    overrides: ({ on }) => ({
      on: {
        "start-view"(state, message, ctx) {
          if (state.status === "normal") state.status = "view-change";
          on["start-view"](state, message, ctx);
        },
      },
    }),
    // A delayed copy of the message that started view 1 erases the write from replica 3.
    shows: scene(
      { nodes: 3, seed: 2288, shown: [0, 900] },
      call(138.3, "c1 write n2 k0"),
      call(846.1, "c5 read n3 k0"),
      cut([10, 189.6], "n1 | n2 n3"),
      crash([189.6, 901], "n2"),
    ),
  },
  {
    id: "recovers-from-an-old-view",
    description:
      "A recovering replica recovers from a delayed start-view message, so it's missing operations it acknowledged since.",
    seen: "TigerBeetle, pull request 828, “don't accept old SV when .recovering_head”.",
    overrides: ({ on }) => ({
      on: {
        "start-view"(state, message, ctx) {
          if (state.status === "recovering") state.status = "view-change";
          on["start-view"](state, message, ctx);
        },
      },
    }),
    report: {
      description: "TigerBeetle, pull request 828",
      url: "https://github.com/tigerbeetle/tigerbeetle/pull/828",
    },
    shows: scene(
      { nodes: 3, shown: [160, 510] },
      call(50, "c1 write n1 k0"),
      call(200, "c2 write n2 k0"),
      call(460, "c3 read n3 k0"),
      cut([80, 270], "n1 | n2 n3"),
      copied([185, 192], "n2 > n3", 60),
      crash([240, 248], "n3"),
      cut([252, 900], "n2 | n1 n3"),
    ),
    card: {
      property: "linearizable",
      title: "Recover from a stale message",
      impact: "A message arrives late, and your write is gone.",
      description:
        "Server 3 restarts empty, and a duplicate of an old message arrives. Server 3 adopts the log in that message, but B is missing.",
    },
  },
  {
    id: "request-taken-twice",
    description: "The primary accepts a request that's already in its log.",
    seen: "The client table in section 4.1, step 2, prevents it.",
    overrides: ({ on }) => ({
      on: {
        read: withoutDeduplication(on.read, (message) => message),
        write: withoutDeduplication(on.write, (message) => message),
        cas: withoutDeduplication(on.cas, (message) => message),
        forward: withoutDeduplication(on.forward, ({ body }) => body.request),
      },
    }),
    report: {
      description: "etcd’s Java client, tested by Jepsen in 2024",
      url: "https://jepsen.io/analyses/jetcd-0.8.2",
    },
    shows: scene(
      { nodes: 3, shown: [40, 210] },
      call(50, "c1 write n1 k0"),
      call(90, "c2 write n1 k0"),
      call(180, "c3 read n1 k0"),
      copied([48, 55], "c1 > n1", 80),
    ),
    card: {
      property: "linearizable",
      title: "No deduplication",
      impact: "An old value comes back after a newer one was committed.",
      description:
        "The network delivers the request for A a second time, after B committed. The servers append A to the log again.",
    },
  },
];

export const viewstampedReplicationSystem = withBugs(correctSystem, viewstampedReplicationBugs);
