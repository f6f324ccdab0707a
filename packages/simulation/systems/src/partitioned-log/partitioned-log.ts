/**
 * A partitioned log with leader-based replication, idempotent producers, and a consumer group.
 *
 * Kreps, Narkhede, Rao, "Kafka: a Distributed Messaging System for Log Processing" (NetDB 2011), plus later additions:
 * replication with in-sync replicas, leader epochs (KIP-101), idempotent producers (KIP-98), and ISR changes through
 * the controller (KIP-497). "n1" is the controller (`controller.ts`), the next three nodes are brokers (`replica.ts`),
 * and the rest are applications, each both a producer and a consumer (`application.ts`).
 */
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Observed, Workload, WorkloadSize } from "@fieldbook/engine";
import { partitionedLogLabels, withFormerLabels } from "@fieldbook/engine/former-wordings";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import {
  onConsumed,
  join,
  applyAssignments,
  createApplication,
  openProducers,
  onProduced,
  publish,
  formatProcessed,
  poll,
} from "./application.ts";
import type { ApplicationState } from "./application.ts";
import {
  alterInSync,
  commitOffset,
  onHeartbeat,
  checkLiveness,
  createController,
  formatCluster,
} from "./controller.ts";
import type { ControllerState } from "./controller.ts";
import {
  acknowledgedSurvives,
  committedIsNotRedelivered,
  committedIsStable,
  offsetsFollowProcessing,
  processedOnce,
} from "./log-properties.ts";
import { getController, forRole, findReplica } from "./log-state.ts";
import type { LogState } from "./log-state.ts";
import { listBrokers, controllerName } from "./log-types.ts";
import type { Ctx, LogConfig, LogReply, LogRequest, Replies, Requests } from "./log-types.ts";
import { partitionedLogMetrics } from "./partitioned-log-metrics.ts";
import {
  applyLeadership,
  consume,
  onDiverged,
  fetch,
  onFetched,
  createBroker,
  produce,
  replicate,
  formatLogs,
} from "./replica.ts";
import type { BrokerState } from "./replica.ts";

export const partitionedLog = defineNode<LogState, Requests, Replies, LogConfig>({
  name: "partitioned-log",
  durable: ["boots", "cluster", "group", "offsets", "replicas", "lastRequests", "producerEpoch", "processed"],
  init(config, self, nodes) {
    const brokers = listBrokers(nodes);
    if (self === controllerName) return createController(config, brokers);
    return brokers.includes(self) ? createBroker(config) : createApplication(config);
  },
  start(state, ctx) {
    if (state.role === "controller") {
      state.since = ctx.monotonic();
      return scheduleLivenessCheck(state, ctx);
    }
    state.boots += 1;
    if (state.role === "application") openProducers(state, ctx);
    sendHeartbeat(state, ctx);
    schedulePoll(state, ctx);
  },
  on: {
    alive: forRole("controller", onHeartbeat),
    alter: forRole("controller", alterInSync),
    commit: forRole("controller", commitOffset),
    produce: forRole("broker", produce),
    fetch: forRole("broker", fetch),
    consume: forRole("broker", consume),
    publish: forRole("application", publish),
  },
  replies: {
    /** Ignores assignments until the controller knows about this incarnation. */
    heard(state, { body }, _data, ctx) {
      if (state.role === "controller" || body.type !== "alive_ok" || body.boots !== state.boots) return;
      for (const [partition, leadership] of body.partitions) {
        if (state.role === "broker") applyLeadership(state, partition, leadership, ctx);
        else applyAssignments(state, partition, leadership);
      }
      if (state.role === "application") join(state, body.group, new Map(body.offsets), ctx);
    },
    altered: forRole("broker", (state, { body }, partition, ctx) => {
      // An update about a node with no heartbeat yet may predate its start.
      if (body.type === "alter_ok" && state.known.has(partition))
        applyLeadership(state, partition, body.leadership, ctx);
    }),
    fetched: forRole("broker", (state, { body }, _partition, ctx) => {
      if (body.type === "fetch_ok") onFetched(state, body, ctx);
      else if (body.type === "diverging") onDiverged(state, body, ctx);
    }),
    produced: forRole("application", (state, { body }, _data, ctx) => {
      if (body.type === "produce_ok") onProduced(state, body, ctx);
    }),
    consumed: forRole("application", (state, { body }, generation, ctx) => {
      if (body.type === "consume_ok") onConsumed(state, body, generation, ctx);
    }),
  },
  timers: {
    look: forRole("controller", (state, _data, ctx) => {
      checkLiveness(state, ctx);
      scheduleLivenessCheck(state, ctx);
    }),
    beat: (state, _data, ctx) => {
      if (state.role !== "controller") sendHeartbeat(state, ctx);
    },
    poll(state, _data, ctx) {
      if (state.role === "broker") replicate(state, ctx);
      if (state.role === "application") poll(state, ctx);
      schedulePoll(state, ctx);
    },
  },
  view(state) {
    if (state.role === "controller") return formatCluster(state);
    return state.role === "broker" ? formatLogs(state) : formatProcessed(state);
  },
  describe(body) {
    switch (body.type) {
      case "publish":
        return `publish ${body.value} to ${body.partition}`;
      case "produce":
        return `produce ${body.value}, number ${body.sequence} of epoch ${body.producerEpoch}`;
      case "fetch":
        return `fetch ${body.partition} from ${body.offset} in epoch ${body.epoch}`;
      case "fetch_ok":
        return `${body.entries.map(({ value }) => String(value)).join(" ") || "no records"}, committed ${body.highWatermark}`;
      case "diverging":
        return `truncate to ${body.end}`;
      case "alive":
        return body.boots === 1 ? "alive" : `alive, start ${body.boots}`;
      case "alive_ok":
        return `leaders: ${body.partitions.map(([, { leader }]) => leader).join(" ")}`;
      case "produce_ok":
        return `written at ${body.offset}`;
      case "consume":
        return `read ${body.partition} from ${body.offset}`;
      case "consume_ok":
        return `records ${body.values.join(" ")}`;
      case "commit":
        return `commit ${body.partition} up to ${body.offset} in generation ${body.generation}`;
      case "alter":
        return `in sync: ${body.inSync.join(" ")}`;
      case "alter_ok":
        return `in sync now: ${body.leadership.inSync.join(" ")}`;
      default:
        return body.type;
    }
  },
});

function scheduleLivenessCheck({ config }: ControllerState, ctx: Ctx): void {
  ctx.timer("look", config.beat);
}

function sendHeartbeat({ config, boots }: BrokerState | ApplicationState, ctx: Ctx): void {
  ctx.call(controllerName, { type: "alive", boots }, "heard", 0);
  ctx.timer("beat", config.beat);
}

function schedulePoll({ config }: LogState, ctx: Ctx): void {
  // Jittered so that nodes don't all poll at once.
  ctx.timer("poll", config.poll + ctx.random(config.poll, "pause"));
}

/** The controller and three brokers come first; the others are applications. */
const firstApplication = 4;
const partitions = 2;

function createWorkload(size: WorkloadSize): Workload<LogRequest, LogReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next(client, k, draws) {
      if (k >= size.operations) return undefined;
      const node = firstApplication + draws.below(size.nodes - firstApplication, 0);
      const thinkTime = draws.below(milliseconds(250), 1);
      const partition = draws.below(partitions, 2);
      const value = client + size.clients * k;
      return {
        f: "publish",
        key: partition,
        input: value,
        body: { type: "publish", partition, value },
        node,
        think: thinkTime,
      };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.offset }),
  };
}

/** Whether all replicas are identical and committed, and the group has processed everything. */
function hasConverged(core: readonly Observed<LogState>[]): boolean {
  const { cluster, offsets } = getController(core);
  for (const [partition, { leader }] of cluster.partitions) {
    const leaderReplica = findReplica(core, leader, partition);
    if (leaderReplica === undefined || leaderReplica.highWatermark !== leaderReplica.log.length) return false;
    if ((offsets.get(partition)?.offset ?? 0) !== leaderReplica.log.length) return false;
    for (const { name } of core) {
      const replica = findReplica(core, name, partition);
      if (replica === undefined) continue;
      if (
        replica.log.length !== leaderReplica.log.length ||
        replica.log.at(-1)?.value !== leaderReplica.log.at(-1)?.value
      )
        return false;
    }
  }
  return true;
}

export const correctSystem: CorrectSystem<LogState, Requests, Replies, LogConfig> = {
  id: "partitioned-log",
  title: "Partitioned log with consumer group and idempotent producers (Kafka)",
  description:
    "Producers write each record once, in order, to replicated partitions. A consumer group divides up the partitions and processes each record at least once.",
  leavesOut:
    "The controller and group coordinator are one node with a durable disk, not a replicated service. Transactions, retention, batches, segments, and client-side partition assignment. Brokers don't lose their disks.",
  source:
    "Kreps, Narkhede, Rao, Kafka: a Distributed Messaging System for Log Processing, NetDB 2011; KIP-98, KIP-101, KIP-497",
  node: partitionedLog,
  config: {
    partitions,
    beat: milliseconds(40),
    session: milliseconds(150),
    poll: milliseconds(40),
    lag: milliseconds(90),
    delivery: milliseconds(200),
  },
  nodes: { default: 6, min: 5, max: 8 },
  clients: 3,
  operations: 5,
  workload: createWorkload,
  latency: { calm: milliseconds(3), drawn: exponential(milliseconds(4), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 6 },
  properties: [
    withFormerLabels(
      asTheProtocolSays(
        "timeouts-are-drawn",
        "one-leader-per-epoch",
        "one-owner",
        "laggards-are-given-up",
        "in-sync-have-all",
        "only-committed-is-read",
        "only-what-is-held",
        "given-their-time",
        "begins-where-the-group-is",
        "told-at-once",
        "decisions-are-taken",
      ),
      partitionedLogLabels,
    ),
    committedIsStable,
    offsetsFollowProcessing,
    acknowledgedSurvives,
    processedOnce,
    committedIsNotRedelivered,
  ],
  faultDuration: milliseconds(700),
  recovers: { within: seconds(3), settled: hasConverged },
  prompt: { answers: milliseconds(300), settles: milliseconds(120) },
  settings: {
    partitions: { label: "partitions", unit: "", min: 1, max: 5, help: "Number of partitions in the log." },
    session: {
      label: "session timeout",
      unit: "ms",
      min: 10,
      max: 10000,
      help: "A broker or consumer that's silent for this long is removed.",
    },
    lag: {
      label: "maximum replica lag",
      unit: "ms",
      min: 5,
      max: 10000,
      help: "A replica that hasn't caught up for this long is removed from the in-sync replicas.",
    },
  },
  measures: { metrics: partitionedLogMetrics },
  sometimes: [
    "a new leader was elected",
    "a follower cut its log",
    "a record was written already",
    "a producer gave a record up",
    "a producer of an earlier epoch was met",
    "a consumer of an earlier generation committed",
    "no in-sync replica was alive",
  ],
};
