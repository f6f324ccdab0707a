/**
 * An application. It writes its clients' values as an idempotent producer (KIP-98), and processes records as a
 * member of a consumer group (Kreps, Narkhede, Rao, "Kafka: a Distributed Messaging System for Log
 * Processing", NetDB 2011, section 3.2).
 */
import type { Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { getOwner } from "./controller.ts";
import { controllerName, isNewer, listPartitions } from "./log-types.ts";
import type { Ctx, Group, Leadership, LogConfig, Replies, Requests } from "./log-types.ts";

type On<Type extends Requests["type"]> = Message<Extract<Requests, { type: Type }>>;
type Reply<Type extends Replies["type"]> = Extract<Replies, { type: Type }>;

/** Producer state for one partition. */
interface Producer {
  /** Incremented on startup and whenever the producer gives up on a record. */
  epoch: number;
  /** The sequence number of the head of the queue, which is the only record in flight. */
  sequence: number;
  /** When the head of the queue was first sent. */
  since: Microseconds;
  /** Records waiting to be sent. One without a request is an epoch marker. */
  readonly queue: { readonly value: number; readonly request?: Message }[];
}

type ProcessedRecord = readonly [partition: number, offset: number, value: number];

export interface ApplicationState {
  readonly role: "application";
  readonly config: LogConfig;
  /** The number of times it has started. Each start gives its producers a new epoch. */
  boots: number;
  /** The latest assignments from the controller, by partition. Empty right after startup. */
  readonly known: Map<number, Leadership>;

  /** Producer state: each client's last request number. */
  readonly lastRequests: Map<string, number>;
  /** The highest epoch assigned to one of its producers. */
  producerEpoch: number;
  readonly producers: Map<number, Producer>;

  /** Consumer state for the group's current generation. */
  generation: number;
  /** The consumer's offset in each partition it owns. */
  readonly positions: Map<number, number>;
  readonly processed: ProcessedRecord[];
}

export const createApplication = (config: LogConfig): ApplicationState => ({
  role: "application",
  config,
  boots: 0,
  known: new Map(),
  lastRequests: new Map(),
  producerEpoch: 0,
  producers: new Map(),
  generation: 0,
  positions: new Map(),
  processed: [],
});

/** Applies the controller's assignment if it's newer. */
export function applyAssignments({ known }: ApplicationState, partition: number, leadership: Leadership): void {
  if (isNewer(known.get(partition), leadership)) known.set(partition, leadership);
}

/** Queues a client's value for its partition. */
export function publish(state: ApplicationState, message: On<"publish">, ctx: Ctx): void {
  const { partition, value, msg_id: requestId = 0 } = message.body;
  if (requestId <= (state.lastRequests.get(message.src) ?? -1)) return;
  state.lastRequests.set(message.src, requestId);
  const producer = state.producers.get(partition)!;
  if (producer.queue.push({ value, request: message }) > 1) return;
  producer.since = ctx.monotonic();
  produceNext(state, partition, ctx);
}

/** Starts the producers. Anything sent before a restart has an older epoch. */
export function openProducers(state: ApplicationState, ctx: Ctx): void {
  for (const partition of listPartitions(state)) {
    state.producers.set(partition, { epoch: 0, sequence: 0, since: 0, queue: [] });
    beginEpoch(state, partition, ctx);
  }
}

/**
 * A producer that doesn't know its records' outcome moves to a new epoch (KIP-360) and first writes a marker, which
 * fences any records still in flight. Markers are negative. They take up an offset but carry no data.
 */
function beginEpoch(state: ApplicationState, partition: number, ctx: Ctx): void {
  const producer = state.producers.get(partition)!;
  state.producerEpoch += 1;
  producer.epoch = state.producerEpoch;
  producer.sequence = 0;
  producer.since = ctx.monotonic();
  const isFirstEpoch = state.boots === 1 && producer.epoch <= state.config.partitions;
  if (!isFirstEpoch) producer.queue.unshift({ value: -(10 * producer.epoch + ctx.nodes.indexOf(ctx.self)) });
}

/** Keeps one record per partition in flight, to the last known leader. */
function produceNext(state: ApplicationState, partition: number, ctx: Ctx): void {
  const { queue, epoch, sequence } = state.producers.get(partition)!;
  const leader = state.known.get(partition)?.leader;
  if (queue[0] === undefined || leader === undefined) return;
  const { value } = queue[0];
  ctx.call(leader, { type: "produce", partition, producerEpoch: epoch, sequence, value }, "produced", partition);
}

export function onProduced(state: ApplicationState, body: Reply<"produce_ok">, ctx: Ctx): void {
  const { partition, producerEpoch, sequence, offset } = body;
  const producer = state.producers.get(partition)!;
  if (producerEpoch !== producer.epoch || sequence !== producer.sequence) return;
  const request = producer.queue.shift()?.request;
  producer.sequence += 1;
  producer.since = ctx.monotonic();
  if (request !== undefined) ctx.reply(request, { type: "publish_ok", offset });
  produceNext(state, partition, ctx);
}

/** Gives up on a record that isn't acknowledged in time. Its client gets no response, and it may still be written. */
function expireRecords(state: ApplicationState, partition: number, ctx: Ctx): void {
  const { queue, since } = state.producers.get(partition)!;
  if (queue.length === 0 || ctx.monotonic() - since <= state.config.delivery) return;
  ctx.mark("a producer gave a record up");
  queue.shift();
  beginEpoch(state, partition, ctx);
}

/** Starts a new generation: releases the old partitions and resumes the new ones at the group's committed offsets. */
export function join(state: ApplicationState, group: Group, offsets: ReadonlyMap<number, number>, ctx: Ctx): void {
  if (group.generation > state.generation) {
    state.generation = group.generation;
    state.positions.clear();
    for (const partition of listPartitions(state)) {
      if (getOwner(group, partition) === ctx.self) state.positions.set(partition, offsets.get(partition) ?? 0);
    }
  }
  for (const partition of listPartitions(state)) {
    if ((state.positions.get(partition) ?? 0) > (offsets.get(partition) ?? 0)) commit(state, partition, ctx);
  }
}

function commit(state: ApplicationState, partition: number, ctx: Ctx): void {
  const { generation } = state;
  ctx.send(controllerName, { type: "commit", partition, offset: state.positions.get(partition)!, generation });
}

/** Section 3.3: at-least-once delivery. Process the message first, then commit the offset. */
export function onConsumed(state: ApplicationState, body: Reply<"consume_ok">, generation: number, ctx: Ctx): void {
  const { partition, offset, values } = body;
  if (generation !== state.generation || state.positions.get(partition) !== offset) return;
  state.processed.push(...values.map((value, index) => [partition, offset + index, value] as const));
  state.positions.set(partition, offset + values.length);
  commit(state, partition, ctx);
}

/** Retries pending requests and fetches new records. */
export function poll(state: ApplicationState, ctx: Ctx): void {
  for (const partition of listPartitions(state)) {
    expireRecords(state, partition, ctx);
    produceNext(state, partition, ctx);
    const offset = state.positions.get(partition);
    const leader = state.known.get(partition)?.leader;
    if (offset === undefined || leader === undefined) continue;
    ctx.call(leader, { type: "consume", partition, offset }, "consumed", state.generation);
  }
}

export const formatProcessed = ({ processed }: ApplicationState): string =>
  `processed ${processed.map(([, , value]) => String(value)).join(" ") || "nothing"}`;
