/**
 * Last-writer-wins registers: each value has a timestamp, and the later timestamp wins.
 *
 * Shapiro, Preguiça, Baquero, Zawirski, "A comprehensive study of Convergent and Commutative Replicated Data Types" (INRIA
 * RR-7506, 2011), section 3.2.1, specification 8. The report requires timestamps that are unique, totally ordered, and
 * consistent with causal order. A wall clock guarantees none of these, so the timestamps here are hybrid logical clocks
 * (Kulkarni, Demirbas, Madappa, Avva, Leone, "Logical Physical Clocks", OPODIS 2014, figure 5): the highest time seen, a
 * counter for events at the same time, and the replica's name as the final tiebreaker.
 */
import { checkCausal } from "@fieldbook/check";
import type { Value } from "@fieldbook/check";
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Body, Context, FinishedRun, Property, Workload, WorkloadSize } from "@fieldbook/engine";
import { exponential, hashPlain, milliseconds, seconds } from "@fieldbook/kernel";
import { hasReachedWriteLimit } from "../shared/late-writes.ts";
import { createDivergenceMetric, createReplicaDigest } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";

export interface LwwConfig {
  /** The interval between gossip rounds, in µs. */
  readonly gossip: number;
  /** The wall clock's resolution, in µs. */
  readonly resolution: number;
}

/** Compared by time, then counter, then replica. */
export type Timestamp = readonly [time: number, counter: number, replica: string];

export type LwwRequest =
  | (Body & { readonly type: "read"; readonly key: number })
  | (Body & { readonly type: "write"; readonly key: number; readonly value: number });
export type LwwReply =
  | (Body & { readonly type: "read_ok"; readonly value: number | null; readonly stamp: Timestamp | null })
  | (Body & { readonly type: "write_ok"; readonly stamp: Timestamp });

interface Register {
  readonly value: number;
  readonly stamp: Timestamp;
}
type SentRegister = readonly [key: number, value: number, stamp: Timestamp];
export type Requests = LwwRequest | (Body & { readonly type: "merge"; readonly registers: readonly SentRegister[] });
export type Replies = LwwReply | (Body & { readonly type: "merge_ok"; readonly registers: readonly SentRegister[] });

/** One record, so a torn write can't separate a value from the request that wrote it. */
interface LwwRecord {
  readonly registers: Map<number, Register>;
  /** Each client's last write number, so a duplicate can't come back as a later write. */
  readonly lastWrites: Map<string, number>;
}

export interface LwwState {
  readonly config: LwwConfig;
  readonly record: LwwRecord;
  /** The hybrid clock. It isn't persisted, because the stored values always include the highest timestamp seen. */
  time: number;
  counter: number;
  /** The timestamp each peer is known to have merged, by key. It's lost in a crash, so the values are resent. */
  readonly known: Map<string, Timestamp>;
}

type State = LwwState;
type Ctx = Context<Requests, Replies>;

export const lwwRegister = defineNode<State, Requests, Replies, LwwConfig>({
  name: "lww-register",
  durable: ["record"],
  init: (config) => ({
    config,
    record: { registers: new Map(), lastWrites: new Map() },
    time: 0,
    counter: 0,
    known: new Map(),
  }),
  start(state, ctx) {
    for (const [, { stamp: timestamp }] of state.record.registers) advanceClock(state, timestamp);
    scheduleGossip(state, ctx);
  },
  on: {
    // "query value(): let w = x".
    read(state, message, ctx) {
      const register = state.record.registers.get(message.body.key);
      ctx.reply(message, { type: "read_ok", value: register?.value ?? null, stamp: register?.stamp ?? null });
    },
    // "update assign(w): x, t := w, now()".
    write(state, message, ctx) {
      const { record } = state;
      const { key, value, msg_id: requestId = 0 } = message.body;
      if (requestId <= (record.lastWrites.get(message.src) ?? -1)) return;
      record.lastWrites.set(message.src, requestId);
      const timestamp = issueTimestamp(state, ctx);
      record.registers.set(key, { value, stamp: timestamp });
      ctx.reply(message, { type: "write_ok", stamp: timestamp });
    },
    merge(state, message, ctx) {
      const { registers } = message.body;
      for (const register of registers) merge(state, register, ctx);
      recordKnown(state, message.src, registers);
      ctx.reply(message, { type: "merge_ok", registers });
    },
  },
  replies: {
    merged(state, { src, body }) {
      if (body.type === "merge_ok") recordKnown(state, src, body.registers);
    },
  },
  timers: {
    gossip(state, _data, ctx) {
      const sorted = [...state.record.registers].toSorted(([a], [b]) => a - b);
      for (const peer of ctx.peers) {
        const registers = sorted
          .filter(([key, { stamp: timestamp }]) => !isSameTimestamp(timestamp, state.known.get(toPeerKey(peer, key))))
          .map(([key, { value, stamp: timestamp }]) => [key, value, timestamp] as const);
        if (registers.length > 0) ctx.call(peer, { type: "merge", registers }, "merged", 0);
      }
      scheduleGossip(state, ctx);
    },
  },
  view(state) {
    const sorted = [...state.record.registers].toSorted(([a], [b]) => a - b);
    return (
      sorted
        .map(([key, { value, stamp: timestamp }]) => `${key}: ${value} at ${formatTimestamp(timestamp)}`)
        .join(", ") || "empty"
    );
  },
  describe(body) {
    if (body.type === "write") return `write ${body.key}: ${body.value}`;
    if (body.type === "write_ok") return `write_ok at ${formatTimestamp(body.stamp)}`;
    if (body.type === "read_ok") return `read_ok ${body.value ?? "empty"}`;
    if (body.type !== "merge") return body.type;
    return body.registers
      .map(([key, value, timestamp]) => `${key}: ${value} at ${formatTimestamp(timestamp)}`)
      .join(", ");
  },
});

const formatTimestamp = ([time, counter, replica]: Timestamp): string => `${time}.${counter} of ${replica}`;

/** "compare(R, R′): R.t ≤ R′.t", strictly: timestamps are unique. */
export function isLater(
  [time, counter, replica]: Timestamp,
  [otherTime, otherCounter, otherReplica]: Timestamp,
): boolean {
  if (time !== otherTime) return time > otherTime;
  return counter === otherCounter ? replica > otherReplica : counter > otherCounter;
}

const isSameTimestamp = (a: Timestamp, b: Timestamp | undefined): boolean =>
  b !== undefined && a[0] === b[0] && a[1] === b[1] && a[2] === b[2];

/** Returns a timestamp higher than any seen here: the hybrid clock's "send or local event". */
function issueTimestamp(state: State, ctx: Ctx): Timestamp {
  const wallTime = Math.floor(ctx.now() / state.config.resolution);
  if (wallTime > state.time) {
    state.time = wallTime;
    state.counter = 0;
  } else {
    if (wallTime < state.time) ctx.mark("a clock was behind the timestamps seen");
    state.counter += 1;
  }
  return [state.time, state.counter, ctx.self];
}

/** Advances the clock to at least an observed timestamp. */
function advanceClock(state: State, [time, counter]: Timestamp): void {
  if (time < state.time || (time === state.time && counter <= state.counter)) return;
  state.time = time;
  state.counter = counter;
}

/** "merge(R, R′): if R.t ≤ R′.t then R′ else R". */
function merge(state: State, [key, value, timestamp]: SentRegister, ctx: Ctx): void {
  const { record } = state;
  advanceClock(state, timestamp);
  const ours = record.registers.get(key);
  if (ours?.stamp[0] === timestamp[0] && ours.stamp[2] !== timestamp[2]) ctx.mark("two replicas wrote at one time");
  if (ours === undefined || isLater(timestamp, ours.stamp)) record.registers.set(key, { value, stamp: timestamp });
  else if (isLater(ours.stamp, timestamp)) ctx.mark("an older value was merged");
}

const toPeerKey = (peer: string, key: number): string => `${peer} ${key}`;

/** A peer that sends or acknowledges a value has it, or a later one, on disk. */
function recordKnown(state: State, peer: string, registers: readonly SentRegister[]): void {
  for (const [key, , timestamp] of registers) {
    const known = state.known.get(toPeerKey(peer, key));
    if (known === undefined || isLater(timestamp, known)) state.known.set(toPeerKey(peer, key), timestamp);
  }
}

function scheduleGossip(state: State, ctx: Ctx): void {
  // Jittered so that replicas don't all send at once.
  ctx.timer("gossip", state.config.gossip + ctx.random(state.config.gossip, "pause"));
}

/** The maximum writes per client. After that, the client mostly reads. */
const writesPerClient = 7;
const keys = 3;
/** An extra register that's always set to the same value, which still counts as a new write. Other values are unique. */
const flagKey = keys;

type Operation = FinishedRun<LwwState>["history"][number];

/** Returns a response's timestamp, or undefined if the read was empty or got no response. */
const getTimestamp = ({ output }: Operation): Timestamp | undefined =>
  Array.isArray(output) && output[1] !== null ? (output[1] as Timestamp) : undefined;

/** Returns a response's value without its timestamp. */
function getValue({ output }: Operation): Value | undefined {
  if (!Array.isArray(output)) return output;
  const [value] = output as readonly Value[];
  return value;
}

const getClientNode = (client: number, nodes: number): number => client % nodes;

const causal: Property<LwwState> = {
  id: "causally-consistent",
  description: "A client's reads are consistent with its earlier reads and writes at its replica.",
  judge({ history }) {
    const indexes = [...history.keys()].filter((index) => history[index]!.key !== flagKey);
    const valuesOnly = indexes.map((index) => ({ ...history[index]!, output: getValue(history[index]!) }));
    const result = checkCausal(valuesOnly);
    if (result.verdict === "holds") return { verdict: "holds", message: "The history is causally consistent." };
    if (result.verdict === "unknown") return { verdict: "unknown", message: result.message };
    const { says: message, operations } = result.contradiction;
    return {
      verdict: "violated",
      kind: result.pattern,
      message,
      operations: operations.map((index) => indexes[index]!),
    };
  },
};

/** Increases whenever a timestamp is replaced by a later one. */
function sumTimestamps({ record }: LwwState): number {
  let sum = 0;
  for (const { stamp: timestamp } of record.registers.values())
    sum += 1_000 * timestamp[0] + 10 * timestamp[1] + Number(timestamp[2].slice(1));
  return sum;
}

const computeDigest = ({ record }: LwwState): number => hashPlain(record.registers);

const lastWriterWon: Property<LwwState> = {
  id: "last-writer-won",
  description:
    "Eventually, no replica holds a value older than the last acknowledged write, and each value has the timestamp returned to its writer.",
  judge({ history, nodes }) {
    if (new Set(nodes.map(({ state }) => computeDigest(state))).size > 1) {
      return { verdict: "unknown", message: "The replicas haven't received every update yet." };
    }
    for (const [index, write] of history.entries()) {
      const timestamp = getTimestamp(write);
      if (write.f !== "write" || timestamp === undefined) continue;
      const stored = nodes[0]!.state.record.registers.get(Number(write.key));
      const hasWrongTimestamp =
        write.key !== flagKey &&
        stored?.value === write.input &&
        formatTimestamp(stored.stamp) !== formatTimestamp(timestamp);
      if (stored !== undefined && !isLater(timestamp, stored.stamp) && !hasWrongTimestamp) continue;
      const message = `${String(write.input)} was written at ${formatTimestamp(timestamp)}; in the end all hold ${stored === undefined ? "nothing" : `${stored.value} at ${formatTimestamp(stored.stamp)}`}.`;
      return { verdict: "violated", message, operations: [index] };
    }
    return { verdict: "holds", message: "Of each register the last writer won." };
  },
};

function createWorkload(size: WorkloadSize): Workload<LwwRequest, LwwReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next(client, k, draws) {
      if (k >= size.operations) return undefined;
      // Clients are sticky, so their replica has everything they've seen.
      const node = getClientNode(client, size.nodes);
      const thinkTime = draws.below(milliseconds(200), 1);
      // The last register is rarely used, because two registers are enough to expose most bugs.
      const key = draws.below(8, 4) === 0 ? flagKey : Math.floor(draws.below(3 * keys - 2, 2) / 3);
      if (hasReachedWriteLimit(k, writesPerClient, draws) || draws.below(100, 3) < 45) {
        return { f: "read", key, input: null, body: { type: "read", key }, node, think: thinkTime };
      }
      const value = key === flagKey ? 1 : client + size.clients * k;
      return { f: "write", key, input: value, body: { type: "write", key, value }, node, think: thinkTime };
    },
    complete: (_invocation, reply) => ({
      outcome: "ok",
      output: reply.type === "read_ok" ? [reply.value, reply.stamp] : [null, reply.stamp],
    }),
  };
}

/** Last-writer-wins registers, with a workload and properties. */
export const correctSystem: CorrectSystem<State, Requests, Replies, LwwConfig> = {
  id: "lww-register",
  title: "Last-writer-wins register (LWW-Register)",
  description:
    "The value with the later timestamp wins. With hybrid timestamps, a write never loses to a value that its client had already seen.",
  leavesOut:
    "One of two concurrent writes is lost, by design. Each client sticks to one replica. If a replica loses its disk, its unreplicated writes are lost.",
  source:
    "Shapiro et al., A comprehensive study of Convergent and Commutative Replicated Data Types, INRIA RR-7506, 2011",
  node: lwwRegister,
  config: { gossip: milliseconds(20), resolution: milliseconds(10) },
  nodes: { default: 3, min: 2, max: 7 },
  clients: 3,
  operations: 8,
  workload: createWorkload,
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(4), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 7 },
  properties: [
    asTheProtocolSays(
      "timeouts-are-drawn",
      "only-the-unknown-is-told",
      "told-is-acknowledged",
      "reads-are-current",
      "requests-are-remembered",
      "never-goes-back",
      "stamps-follow-causes",
    ),
    causal,
    lastWriterWon,
  ],
  recovers: {
    within: seconds(2),
    settled: (core) => new Set(core.map(({ state }) => computeDigest(state))).size === 1,
  },
  prompt: { answers: milliseconds(10), settles: milliseconds(60) },
  settings: {
    gossip: {
      label: "gossip interval",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "How often a replica sends its registers to its peers.",
    },
  },
  measures: {
    copy: ({ record }) => record.registers,
    // Writes to the flag are indistinguishable.
    registers: (history) =>
      history
        .filter(({ key }) => key !== flagKey)
        .map((operation) => ({ ...operation, output: getValue(operation) ?? null })),
    metrics: { apart: createDivergenceMetric(createReplicaDigest(computeDigest, sumTimestamps)) },
  },
  sometimes: ["a clock was behind the timestamps seen", "two replicas wrote at one time", "an older value was merged"],
};
