/** Bugs in Kafka-like logs and their clients. Each mutant replaces part of the correct node. */
import { call, crash, cut, cutOneWay, scene, slow } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import type { ApplicationState } from "./application.ts";
import { isAlive } from "./controller.ts";
import { forRole } from "./log-state.ts";
import type { LogState } from "./log-state.ts";
import { listBrokers } from "./log-types.ts";
import type { Ctx, LogConfig, Replies, Requests } from "./log-types.ts";
import { correctSystem } from "./partitioned-log.ts";
import { acknowledge, advanceHighWatermark, write } from "./replica.ts";
import type { BrokerState } from "./replica.ts";

/** Commits up to what the in-sync replicas have, ignoring replicas that are about to join them. */
function advanceIgnoringJoiners(state: BrokerState, partition: number, ctx: Ctx): void {
  const joining = state.asked.get(partition);
  state.asked.delete(partition);
  advanceHighWatermark(state, partition, ctx);
  if (joining !== undefined) state.asked.set(partition, joining);
}

/** A consumer that holds records whose offsets it has already committed. */
type EagerConsumer = ApplicationState & { backlog?: ApplicationState["processed"] };

export const partitionedLogBugs: readonly KnownBug<LogState, Requests, Replies, LogConfig>[] = [
  {
    id: "truncates-by-high-watermark",
    description:
      "After a leader change, a follower truncates its log to its own high watermark, which may lag behind the committed records.",
    seen: 'Kafka before 0.11; KIP-101, "Scenario 1: High Watermark Truncation followed by Immediate Leader Election".',
    overrides: ({ replies }) => ({
      replies: {
        heard(state, response, data, ctx) {
          const before = new Map(state.role === "broker" ? state.known : []);
          replies["heard"]!(state, response, data, ctx);
          if (state.role !== "broker") return;
          for (const [partition, { leader, epoch }] of state.known) {
            if (leader === ctx.self || epoch === before.get(partition)?.epoch) continue;
            const { log, highWatermark } = state.replicas.get(partition)!;
            log.length = Math.min(log.length, highWatermark);
          }
        },
      },
    }),
    report: {
      description: "Kafka before version 0.11, KIP-101",
      url: "https://cwiki.apache.org/confluence/display/KAFKA/KIP-101+-+Alter+Replication+Protocol+to+use+Leader+Epoch+rather+than+High+Watermark+for+Truncation",
    },
    shows: scene(
      { nodes: 6, shown: [390, 660] },
      call(150, "c1 publish n5 k0"),
      call(400, "c1 publish n5 k0"),
      crash([440, 460], "n3"),
      crash([462, 1400], "n2"),
    ),
    card: {
      property: "acknowledged-stays",
      title: "Truncate to the high watermark",
      impact: "A server restarts and becomes leader, and your record is gone.",
      description:
        "Server 3 restarts and truncates B, because it hasn't yet learned that B is committed. Then the leader crashes, and server 3 takes over.",
    },
  },
  {
    id: "acknowledges-before-replication",
    description: "The leader acknowledges a record as soon as it's in the leader's own log.",
    seen: "Kafka's acks=1, the default before 3.0. The record is lost if the leader fails before a follower has it.",
    overrides: ({ on }) => ({
      on: {
        produce: forRole("broker", (state, message, ctx) => {
          on.produce(state, message, ctx);
          const { partition } = message.body;
          acknowledge(state, partition, state.replicas.get(partition)!.log.length, ctx);
        }),
      },
    }),
    report: {
      description: "Kafka’s default before version 3.0, pull request 9497",
      url: "https://github.com/apache/kafka/pull/9497",
    },
    shows: scene(
      { nodes: 6, shown: [390, 700] },
      call(150, "c1 publish n5 k0"),
      call(400, "c1 publish n5 k0"),
      crash([422, 900], "n2"),
    ),
    card: {
      property: "acknowledged-stays",
      title: "One replica is enough",
      impact: "The leader crashes, and your record is gone.",
      description:
        "The leader acknowledges B as soon as it has appended it, then crashes. The new leader never received B.",
    },
  },
  {
    id: "unclean-leader-election",
    description: "If no in-sync replica is alive, an out-of-sync replica can become leader.",
    seen: 'Kafka\'s unclean.leader.election.enable=true, the default before 0.11; Kingsbury, "Call me maybe: Kafka" (2013).',
    overrides: ({ timers }) => ({
      timers: {
        look: forRole("controller", (state, data: number, ctx: Ctx) => {
          timers["look"]!(state, data, ctx);
          const { partitions } = state.cluster;
          for (const [partition, { leader, epoch, version }] of partitions) {
            const liveBroker = listBrokers(ctx.nodes).find((broker) => isAlive(state, broker, ctx));
            if (isAlive(state, leader, ctx) || liveBroker === undefined) continue;
            partitions.set(partition, {
              leader: liveBroker,
              epoch: epoch + 1,
              version: version + 1,
              inSync: [liveBroker],
            });
          }
        }),
      },
    }),
    report: { description: "Kafka, tested by Jepsen in 2013", url: "https://aphyr.com/posts/293-jepsen-kafka" },
    shows: scene(
      { nodes: 6, shown: [240, 800] },
      call(150, "c1 publish n5 k0"),
      call(400, "c1 publish n5 k0"),
      crash([250, 700], "n3"),
      crash([250, 700], "n4"),
      crash([500, 1400], "n2"),
    ),
    card: {
      property: "acknowledged-stays",
      title: "Unclean leader election",
      impact: "A server that was down becomes the leader, and your record is gone.",
      description:
        "Servers 3 and 4 are down while B is written. Then the leader crashes, and server 3 comes back and becomes leader with a stale log.",
    },
  },
  {
    id: "sequences-not-restored",
    description: "A new leader doesn't know the sequence numbers in its log, so it appends a retried record twice.",
    seen: "A common bug. KIP-98 has brokers rebuild producer state from the log.",
    overrides: ({ on }) => ({
      on: {
        produce: forRole("broker", (state, message, ctx) => {
          const { partition } = message.body;
          const currentEpochEntries = state.replicas.get(partition)!.log.slice(state.began.get(partition)?.offset);
          const isKnown = currentEpochEntries.some(({ producer }) => producer === message.src);
          if (isKnown || state.known.get(partition)?.leader !== ctx.self) on.produce(state, message, ctx);
          else write(state, message, ctx);
        }),
      },
    }),
    // The leader crashes before its response arrives, and the next leader writes the record again.
    shows: scene(
      { nodes: 5, seed: 49, shown: [0, 700] },
      call(113.2, "c1 publish n5 k0"),
      cutOneWay([113.2, 156.6], "n2 > n5"),
      crash([156.6, 701], "n2"),
    ),
  },
  {
    id: "zombie-producer-not-fenced",
    description: "A record that its producer gave up on is appended after later records.",
    seen: "A common bug. KIP-98 gives producers epochs to fence such zombies.",
    overrides: ({ on }) => ({
      on: {
        produce: forRole("broker", (state, message, ctx) => {
          const { partition, producerEpoch } = message.body;
          const last = state.replicas.get(partition)!.log.findLast(({ producer }) => producer === message.src);
          const isOld = last !== undefined && producerEpoch < last.producerEpoch;
          if (isOld && state.known.get(partition)?.leader === ctx.self) write(state, message, ctx);
          else on.produce(state, message, ctx);
        }),
      },
    }),
    // The producer has given up on the record, which is then written after a later one.
    shows: scene(
      { nodes: 5, seed: 54, calm: true, shown: [0, 800] },
      call(112.9, "c1 publish n5 k0"),
      slow([110.9, 250.9], "n5 > n2", 236.5),
    ),
  },
  {
    id: "zombie-consumer-commits",
    description: "A consumer from an earlier generation can still commit an offset.",
    seen: "A common bug in homegrown consumer groups. Kafka rejects such a commit with ILLEGAL_GENERATION.",
    overrides: () => ({
      on: {
        commit: forRole("controller", ({ offsets }, { src, body: { partition, offset, generation } }) => {
          if (offset <= (offsets.get(partition)?.offset ?? 0)) return;
          offsets.set(partition, { offset, generation, member: src });
        }),
      },
    }),
  },
  {
    id: "commits-before-processing",
    description: "An offset is committed before its records are processed, so a crash in between skips them.",
    seen: "A common result of auto-commit: at-most-once processing where at-least-once was intended (NetDB 2011, section 3.3).",
    overrides: ({ replies, timers }) => ({
      replies: {
        consumed: forRole("application", (state: EagerConsumer, response, generation, ctx) => {
          const { length } = state.processed;
          replies["consumed"]!(state, response, generation, ctx);
          state.backlog = [...(state.backlog ?? []), ...state.processed.splice(length)];
        }),
      },
      timers: {
        poll(state, data, ctx) {
          if (state.role === "application")
            state.processed.push(...((state as EagerConsumer).backlog?.splice(0) ?? []));
          timers["poll"]!(state, data, ctx);
        },
      },
    }),
    report: {
      description: "Kafka’s client librdkafka, issue 1122",
      url: "https://github.com/confluentinc/librdkafka/issues/1122",
    },
    shows: scene(
      { nodes: 6, shown: [140, 580] },
      call(150, "c1 publish n6 k0"),
      call(400, "c1 publish n6 k0"),
      crash([300, 340], "n5"),
    ),
    card: {
      property: "offsets-follow-processing",
      title: "Commit the offset, then process",
      impact: "Your record is in the log, but nobody ever processes it.",
      description:
        "Server 5 commits the offset for A before processing it. It crashes, then resumes at the record after A.",
    },
  },
  {
    id: "joining-replica-not-counted",
    description:
      "The leader doesn't wait for a follower that the controller may already have added to the in-sync replicas.",
    seen: "This is why KIP-497 and Kafka's replication design use the “maximal ISR”.",
    overrides: ({ on }) => ({
      on: {
        produce: forRole("broker", (state, message, ctx) => {
          on.produce(state, message, ctx);
          advanceIgnoringJoiners(state, message.body.partition, ctx);
        }),
        fetch: forRole("broker", (state, message, ctx) => {
          on.fetch(state, message, ctx);
          advanceIgnoringJoiners(state, message.body.partition, ctx);
        }),
      },
    }),
    // Broker 4 rejoins the ISR without the leader knowing. The leader commits the record alone and crashes.
    shows: scene(
      { nodes: 5, seed: 21, calm: true, shown: [0, 600] },
      call(190, "c1 publish n5 k0"),
      cut([0, 160], "n2 | n3 n4"),
      cutOneWay([160, 240], "n1 > n2"),
      crash([206, 700], "n2"),
    ),
  },
  {
    id: "joins-at-high-watermark",
    description:
      "A follower joins the in-sync replicas when it reaches the high watermark. That lags after an election, so the follower may be missing committed records.",
    seen: "KAFKA-7128, “Lagging high watermark can lead to committed data loss after ISR expansion”.",
    overrides: ({ on }) => ({
      on: {
        fetch: forRole("broker", (state, message, ctx) => {
          const { partition } = message.body;
          const epochStart = state.began.get(partition);
          if (epochStart !== undefined) state.began.set(partition, { ...epochStart, offset: 0 });
          on.fetch(state, message, ctx);
          if (epochStart !== undefined) state.began.set(partition, epochStart);
        }),
      },
    }),
    // The new leader, broker 4, doesn't know the high watermark yet and admits the empty broker 2, which then becomes leader.
    shows: scene(
      { nodes: 5, seed: 3, calm: true, shown: [0, 600] },
      call(100, "c1 publish n5 k1"),
      cutOneWay([20, 900], "n3 n4 > n2"),
      cutOneWay([140, 900], "n3 > n4"),
      crash([260, 261], "n3"),
      crash([360, 361], "n4"),
    ),
  },
  {
    id: "promises-outlive-a-leadership",
    description:
      "A deposed leader keeps its pending produce requests and may acknowledge records it has since truncated.",
    seen: "A common bug: pending requests aren't canceled when leadership moves.",
    overrides: ({ replies }) => ({
      replies: {
        heard(state, response, data, ctx) {
          const waiting = state.role === "broker" ? [...state.waiting] : [];
          replies["heard"]!(state, response, data, ctx);
          if (state.role === "broker") state.waiting.splice(0, state.waiting.length, ...waiting);
        },
      },
    }),
    // Broker 2 lost leadership and truncated the record. When it becomes leader again, it acknowledges the record.
    shows: scene(
      { nodes: 6, seed: 69, calm: true, shown: [0, 600] },
      call(145, "c1 publish n5 k0"),
      call(215, "c2 publish n6 k0"),
      cut([10, 172], "n2 | n1"),
      cutOneWay([10, 600], "n1 > n5"),
      crash([280, 281], "n3"),
    ),
  },
  {
    id: "one-time-limit-for-all",
    description: "A record's delivery timeout isn't restarted when its turn comes, so the producer gives up early.",
    seen: "A common bug: starting a timer once instead of for each request.",
    overrides: ({ replies }) => ({
      replies: {
        produced: forRole("application", (state, response, data, ctx) => {
          const before = [...state.producers].map(([partition, { since }]) => [partition, since] as const);
          replies["produced"]!(state, response, data, ctx);
          for (const [partition, since] of before) state.producers.get(partition)!.since = since;
        }),
      },
    }),
    // The third record times out because the first two were slow.
    shows: scene(
      { nodes: 5, seed: 231, calm: true, answersAll: true, shown: [0, 800] },
      call(400, "c1 publish n5 k0"),
      call(401, "c2 publish n5 k0"),
      call(402, "c3 publish n5 k0"),
    ),
  },
  {
    id: "begins-at-the-beginning",
    description:
      "A consumer that takes over a partition doesn't fetch the committed offset, so it reprocesses everything.",
    seen: "Kafka's auto.offset.reset=earliest, when offsets were never committed or have expired.",
    overrides: ({ replies }) => ({
      replies: {
        heard(state, response, data, ctx) {
          const body = { ...response.body, offsets: [] };
          replies["heard"]!(state, { ...response, body }, data, ctx);
        },
      },
    }),
    // One member crashes, and the other reprocesses records that the first had committed.
    shows: scene(
      { nodes: 6, seed: 1, calm: true, shown: [0, 700] },
      call(60, "c1 publish n5 k0"),
      crash([200, 900], "n5"),
    ),
  },
  {
    id: "quick-restart-unnoticed",
    description:
      "A leader that restarts within its session stays leader in the same epoch, even though it has lost its pending requests.",
    seen: "KIP-903, “Replicas with stale broker epoch should not be allowed to join the ISR”, distinguishes broker restarts for cases like this.",
    overrides: ({ on }) => ({
      on: {
        alive: forRole("controller", (state, message, ctx) => {
          const { boots } = message.body;
          if (boots > (state.cluster.boots.get(message.src) ?? 1)) state.cluster.boots.set(message.src, boots);
          on.alive(state, message, ctx);
        }),
      },
    }),
    // The leader asks to add broker 3 but forgets that when it restarts. It commits the record alone and crashes.
    shows: scene(
      { nodes: 5, seed: 26, calm: true, shown: [0, 800] },
      call(250, "c1 publish n5 k0"),
      cut([0, 180], "n2 | n3 n4"),
      slow([180, 230], "n2 > n1", 60),
      crash([235, 236], "n2"),
      crash([258, 900], "n2"),
    ),
  },
  {
    id: "log-not-durable",
    description: "Records are acknowledged before they're on disk.",
    seen: "By default, Kafka leaves fsync to the operating system, so machines that lose power together lose acknowledged records.",
    overrides: () => ({
      durable: ["boots", "cluster", "group", "offsets", "lastRequests", "producerEpoch", "processed"],
    }),
    report: { description: "NATS, tested by Jepsen in 2025", url: "https://jepsen.io/analyses/nats-2.12.1" },
    shows: scene(
      { nodes: 6, shown: [140, 400] },
      call(150, "c1 publish n5 k0"),
      ...["n2", "n3", "n4"].map((broker) => crash([300, 320], broker)),
    ),
    card: {
      property: "acknowledged-stays",
      title: "Three replicas, all in memory",
      impact: "There's a brief power outage, and your record is gone.",
      description: "Three servers have A in memory when the power fails. They restart with empty logs.",
    },
  },
];

export const partitionedLogSystem = withBugs(correctSystem, partitionedLogBugs);
