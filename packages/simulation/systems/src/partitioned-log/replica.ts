/**
 * A broker, which is the leader for some partitions and a follower for others.
 *
 * Leader epochs and log truncation: KIP-101, "Alter Replication Protocol to use Leader Epoch rather than High
 * Watermark for Truncation". A fetch carries the last epoch so the response can say where the logs diverge, as in
 * KIP-595. Producer sequence numbers and epochs: KIP-98.
 */
import type { Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { listBrokers, controllerName, isNewer, listPartitions } from "./log-types.ts";
import type { Ctx, Entry, Leadership, LogConfig, Replies, Requests } from "./log-types.ts";

type On<Type extends Requests["type"]> = Message<Extract<Requests, { type: Type }>>;
type Reply<Type extends Replies["type"]> = Extract<Replies, { type: Type }>;

/** A partition replica. Everything below the high watermark is on all in-sync replicas. */
export interface Replica {
  readonly log: Entry[];
  highWatermark: number;
}

/** A leader's state for one follower in the current epoch. */
interface Follower {
  readonly offset: number;
  /** When the follower was last caught up. */
  readonly caughtUp: Microseconds;
}

export interface BrokerState {
  readonly role: "broker";
  readonly config: LogConfig;
  /** The number of times this broker has started. After a restart, it loses leadership of its partitions. */
  boots: number;
  /** The latest assignments from the controller, by partition. Empty right after startup. */
  readonly known: Map<number, Leadership>;
  readonly replicas: Map<number, Replica>;
  /** Keyed by partition and broker name. */
  readonly followers: Map<string, Follower>;
  /** For each partition it leads, the epoch's start offset and the in-sync replicas it has requested. */
  readonly began: Map<number, { readonly offset: number; readonly at: Microseconds }>;
  readonly asked: Map<number, readonly string[]>;
  /** Records waiting to be acknowledged. */
  readonly waiting: { readonly partition: number; readonly offset: number; readonly request: Message }[];
}

export const createBroker = (config: LogConfig): BrokerState => ({
  role: "broker",
  config,
  boots: 0,
  known: new Map(),
  replicas: new Map(listPartitions({ config }).map((partition) => [partition, { log: [], highWatermark: 0 }])),
  followers: new Map(),
  began: new Map(),
  asked: new Map(),
  waiting: [],
});

/** Returns a partition's leadership if this broker is its leader. */
function findLocalLeadership(state: BrokerState, partition: number, ctx: Ctx): Leadership | undefined {
  const leadership = state.known.get(partition);
  return leadership?.leader === ctx.self ? leadership : undefined;
}

const getReplica = ({ replicas }: BrokerState, partition: number): Replica => replicas.get(partition)!;
const toFollowerKey = (partition: number, broker: string): string => `${partition} ${broker}`;

/** Applies the controller's assignment if it's newer. */
export function applyLeadership(state: BrokerState, partition: number, leadership: Leadership, ctx: Ctx): void {
  const previous = state.known.get(partition);
  if (!isNewer(previous, leadership)) return;
  state.known.set(partition, leadership);
  state.asked.delete(partition);
  if (leadership.epoch !== previous?.epoch) beginEpoch(state, partition, leadership, ctx);
  advanceHighWatermark(state, partition, ctx);
}

function beginEpoch(state: BrokerState, partition: number, { leader }: Leadership, ctx: Ctx): void {
  const others = state.waiting.filter((item) => item.partition !== partition);
  state.waiting.splice(0, state.waiting.length, ...others);
  for (const broker of listBrokers(ctx.nodes)) state.followers.delete(toFollowerKey(partition, broker));
  state.began.delete(partition);
  if (leader === ctx.self)
    state.began.set(partition, { offset: getReplica(state, partition).log.length, at: ctx.monotonic() });
}

/** A record is written once and in order: KIP-98, "Idempotent Producer Guarantees". */
export function produce(state: BrokerState, message: On<"produce">, ctx: Ctx): void {
  const { partition, producerEpoch, sequence } = message.body;
  if (findLocalLeadership(state, partition, ctx) === undefined) return;
  const { log } = getReplica(state, partition);
  const last = log.findLast(({ producer }) => producer === message.src);
  if (last !== undefined && producerEpoch < last.producerEpoch) {
    return ctx.mark("a producer of an earlier epoch was met");
  }
  if (last?.producerEpoch !== producerEpoch || sequence === last.sequence + 1) return write(state, message, ctx);
  if (sequence > last.sequence) return;
  ctx.mark("a record was written already");
  const isSameRecord = (entry: Entry): boolean =>
    entry.producer === message.src && entry.producerEpoch === producerEpoch && entry.sequence === sequence;
  state.waiting.push({ partition, offset: log.findIndex(isSameRecord), request: message });
  advanceHighWatermark(state, partition, ctx);
}

/** The leader adds a record to its log. */
export function write(state: BrokerState, message: On<"produce">, ctx: Ctx): void {
  const { partition, producerEpoch, sequence, value } = message.body;
  const { log } = getReplica(state, partition);
  const leaderEpoch = state.known.get(partition)!.epoch;
  state.waiting.push({ partition, offset: log.length, request: message });
  log.push({ producer: message.src, producerEpoch, sequence, value, leaderEpoch });
  advanceHighWatermark(state, partition, ctx);
}

/** Handles a follower's fetch. The fetch offset also tells the leader what the follower has. */
export function fetch(state: BrokerState, message: On<"fetch">, ctx: Ctx): void {
  const { partition, epoch, offset, lastEpoch } = message.body;
  const leadership = findLocalLeadership(state, partition, ctx);
  if (leadership?.epoch !== epoch) return;
  const { log, highWatermark } = getReplica(state, partition);
  if (offset > 0 && log[offset - 1]?.leaderEpoch !== lastEpoch) {
    // KIP-101: the follower keeps no more of that epoch than the leader has.
    const end = log.filter((entry) => entry.leaderEpoch <= lastEpoch).length;
    const response = {
      type: "diverging",
      partition,
      epoch,
      offset,
      lastEpoch,
      end: Math.min(offset - 1, end),
    } as const;
    return ctx.reply(message, response);
  }
  const key = toFollowerKey(partition, message.src);
  const previous = state.followers.get(key);
  state.followers.set(key, {
    offset: Math.max(offset, previous?.offset ?? 0),
    caughtUp: offset >= log.length ? ctx.monotonic() : (previous?.caughtUp ?? state.began.get(partition)!.at),
  });
  advanceHighWatermark(state, partition, ctx);
  // A replica is in sync if it has everything that may have been committed before this epoch, and everything since.
  const canJoin = !leadership.inSync.includes(message.src) && !state.asked.has(partition);
  if (canJoin && offset >= Math.max(highWatermark, state.began.get(partition)!.offset)) {
    requestIsrChange(state, partition, [...leadership.inSync, message.src].toSorted(), ctx);
  }
  const newHighWatermark = getReplica(state, partition).highWatermark;
  ctx.reply(message, {
    type: "fetch_ok",
    partition,
    epoch,
    offset,
    entries: log.slice(offset),
    highWatermark: newHighWatermark,
  });
}

/** Commits the records that all in-sync replicas have. A replica that's about to join already counts (KIP-497). */
export function advanceHighWatermark(state: BrokerState, partition: number, ctx: Ctx): void {
  const leadership = findLocalLeadership(state, partition, ctx);
  if (leadership === undefined) return;
  const replica = getReplica(state, partition);
  const joining = state.asked.get(partition) ?? [];
  const offsets = [...leadership.inSync, ...joining].map((broker) =>
    broker === ctx.self ? replica.log.length : (state.followers.get(toFollowerKey(partition, broker))?.offset ?? 0),
  );
  replica.highWatermark = Math.max(replica.highWatermark, Math.min(...offsets));
  acknowledge(state, partition, replica.highWatermark, ctx);
}

/** Acknowledges all records below this offset to their producers. */
export function acknowledge(state: BrokerState, partition: number, upTo: number, ctx: Ctx): void {
  const done = state.waiting.filter((item) => item.partition === partition && item.offset < upTo);
  const remaining = state.waiting.filter((item) => !done.includes(item));
  state.waiting.splice(0, state.waiting.length, ...remaining);
  for (const { request, offset } of done) {
    const { producerEpoch, sequence } = (request as On<"produce">).body;
    ctx.reply(request, { type: "produce_ok", partition, producerEpoch, sequence, offset });
  }
}

function requestIsrChange(state: BrokerState, partition: number, inSync: readonly string[], ctx: Ctx): void {
  const { epoch, version } = state.known.get(partition)!;
  state.asked.set(partition, inSync);
  ctx.call(controllerName, { type: "alter", partition, epoch, version, inSync }, "altered", partition);
}

export function onFetched(state: BrokerState, body: Reply<"fetch_ok">, ctx: Ctx): void {
  const { partition, epoch, offset, entries, highWatermark } = body;
  const { log } = getReplica(state, partition);
  if (state.known.get(partition)?.epoch !== epoch || offset !== log.length) return;
  log.push(...entries);
  const replica = getReplica(state, partition);
  replica.highWatermark = Math.max(replica.highWatermark, Math.min(highWatermark, log.length));
  if (entries.length > 0) fetchMore(state, partition, ctx);
}

/** Truncates the log where it diverges from the leader's. A response to an earlier fetch is stale. */
export function onDiverged(state: BrokerState, body: Reply<"diverging">, ctx: Ctx): void {
  const { partition, epoch, offset, lastEpoch, end } = body;
  const { log } = getReplica(state, partition);
  const isCurrent = offset === log.length && log.at(-1)?.leaderEpoch === lastEpoch;
  if (!isCurrent || state.known.get(partition)?.epoch !== epoch) return;
  ctx.mark("a follower cut its log");
  log.length = end;
  fetchMore(state, partition, ctx);
}

function fetchMore(state: BrokerState, partition: number, ctx: Ctx): void {
  const leadership = state.known.get(partition);
  if (leadership === undefined || leadership.leader === ctx.self) return;
  const { log } = getReplica(state, partition);
  const lastEpoch = log.at(-1)?.leaderEpoch ?? 0;
  const { leader, epoch } = leadership;
  ctx.call(leader, { type: "fetch", partition, epoch, offset: log.length, lastEpoch }, "fetched", partition);
}

/** Consumers only see committed records. A consumer that's caught up gets no response. */
export function consume(state: BrokerState, message: On<"consume">, ctx: Ctx): void {
  const { partition, offset } = message.body;
  if (findLocalLeadership(state, partition, ctx) === undefined) return;
  const { log, highWatermark } = getReplica(state, partition);
  const values = log.slice(offset, highWatermark).map(({ value }) => value);
  if (values.length > 0) ctx.reply(message, { type: "consume_ok", partition, offset, values });
}

/** Followers fetch. Leaders retry pending requests and drop lagging followers. */
export function replicate(state: BrokerState, ctx: Ctx): void {
  for (const partition of listPartitions(state)) {
    const leadership = findLocalLeadership(state, partition, ctx);
    if (leadership === undefined) {
      fetchMore(state, partition, ctx);
      continue;
    }
    const requested = state.asked.get(partition);
    const isLagging = (broker: string): boolean => {
      const caughtUpAt =
        state.followers.get(toFollowerKey(partition, broker))?.caughtUp ?? state.began.get(partition)!.at;
      return broker !== ctx.self && ctx.monotonic() - caughtUpAt > state.config.lag;
    };
    if (requested !== undefined) requestIsrChange(state, partition, requested, ctx);
    else if (leadership.inSync.some(isLagging)) {
      ctx.mark("a follower lagged");
      requestIsrChange(
        state,
        partition,
        leadership.inSync.filter((broker) => !isLagging(broker)),
        ctx,
      );
    }
  }
}

/**
 * Formats the logs as "0: 4 7 | 10, 1 (leads): 5". Records before the bar are committed. Initial leaders aren't
 * marked.
 */
export function formatLogs(state: BrokerState): string {
  const logs = listPartitions(state).flatMap((partition) => {
    const { log, highWatermark } = state.replicas.get(partition)!;
    const isLeader = state.began.has(partition) && state.known.get(partition)!.epoch > 1;
    if (log.length === 0 && !isLeader) return [];
    const values = log.map(({ value }, offset) => `${value}${offset + 1 === highWatermark ? " |" : ""}`);
    return [`${partition}${isLeader ? " (leads)" : ""}: ${values.join(" ") || "empty"}`];
  });
  return logs.join(", ") || "empty";
}
