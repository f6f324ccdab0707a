/**
 * Counters that replicas update without coordination: a G-Counter in version 1, and a PN-Counter in version 2.
 *
 * Shapiro, Preguiça, Baquero, Zawirski, "A comprehensive study of Convergent and Commutative Replicated Data Types" (INRIA
 * RR-7506, 2011), section 3.1: a G-Counter is a vector with one entry per replica, which only that replica increments.
 * The value is the sum, and merging takes the element-wise maximum. A PN-Counter is two G-Counters, one for increments
 * and one for decrements, because entries that can decrease can't be merged that way. A replica only sends a peer the
 * entries it may be missing: Almeida, Shoker, Baquero, "Delta State Replicated Data Types" (JPDC 2018).
 *
 * Version 1 only supports increments, and version 2 adds decrements. Both run during a rolling upgrade, so
 * version 1 merges, stores, and forwards vectors it doesn't recognize.
 */
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type {
  Body,
  Context,
  Message,
  NodeDefinition,
  FinishedRun,
  Property,
  SystemMetric,
  Workload,
  WorkloadSize,
} from "@fieldbook/engine";
import { hashPlain, milliseconds, seconds } from "@fieldbook/kernel";
import { hasReachedWriteLimit, pickNode } from "../shared/late-writes.ts";
import { createDivergenceMetric, createReplicaDigest } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss, allButOne } from "../shared/tolerated-faults.ts";
import { quiescence } from "../shared/quiescence.ts";

export interface CountersConfig {
  /** The interval between gossip rounds, in µs. */
  readonly gossip: number;
}

export type CountersRequest =
  | (Body & { readonly type: "increment"; readonly amount: number })
  | (Body & { readonly type: "decrement"; readonly amount: number })
  | (Body & { readonly type: "read" });
export type CountersReply =
  | (Body & { readonly type: "increment_ok" | "decrement_ok" })
  /** The value as this version computes it. */
  | (Body & { readonly type: "read_ok"; readonly value: number; readonly version: number });

/** One replica's count in one vector. */
export type Entry = readonly [vector: string, replica: string, count: number];
export type Requests = CountersRequest | (Body & { readonly type: "merge"; readonly entries: readonly Entry[] });
export type Replies = CountersReply | (Body & { readonly type: "merge_ok"; readonly entries: readonly Entry[] });

/** The payload and the requests it includes. One record, so a torn write can't separate them. */
export interface CountersRecord {
  /** The "increments" and "decrements" vectors, each with a count per replica. */
  readonly vectors: Map<string, Map<string, number>>;
  /** Each client's last request number. */
  readonly lastRequests: Map<string, number>;
}

export interface CountersState {
  readonly config: CountersConfig;
  readonly record: CountersRecord;
  /** The count each peer is known to have, by vector and replica. Lost in a crash, which causes a resend. */
  readonly known: Map<string, number>;
}

type State = CountersState;
type Ctx = Context<Requests, Replies>;

/** Builds a replica of one version. Versions differ in which vectors they read, but store all of them. */
function defineCounterReplica(version: 1 | 2): NodeDefinition<State, Requests, Replies, CountersConfig> {
  const vectors = version === 1 ? ["increments"] : ["increments", "decrements"];
  return defineNode<State, Requests, Replies, CountersConfig>({
    name: `crdt-counter-${version}`,
    durable: ["record"],
    init: (config) => ({
      config,
      record: { vectors: new Map(vectors.map((name) => [name, new Map<string, number>()])), lastRequests: new Map() },
      known: new Map(),
    }),
    start(state, ctx) {
      // A version 1 record has no decrement vector. A version 2 record may have one.
      for (const name of vectors) getVector(state, name);
      scheduleGossip(state, ctx);
    },
    on: {
      increment(state, message, ctx) {
        if (!isNew(state, message)) return;
        add(state, "increments", message.body.amount, ctx);
        ctx.reply(message, { type: "increment_ok" });
      },
      decrement(state, message, ctx) {
        // Rejections are recorded too, so a duplicate that arrives after the upgrade is still rejected.
        if (!isNew(state, message)) return;
        if (version === 1) {
          ctx.mark("version 1 was asked to decrement");
          return ctx.reply(message, { type: "error", code: 10, text: "version 1 does not decrement" });
        }
        add(state, "decrements", message.body.amount, ctx);
        ctx.reply(message, { type: "decrement_ok" });
      },
      read(state, message, ctx) {
        const decrements = version === 1 ? 0 : sum(state, "decrements");
        ctx.reply(message, { type: "read_ok", value: sum(state, "increments") - decrements, version });
      },
      merge(state, message, ctx) {
        const { entries } = message.body;
        if (entries.some(([vector]) => !vectors.includes(vector))) ctx.mark("version 1 was told of decrements");
        for (const entry of entries) merge(state, entry, ctx);
        recordKnown(state, message.src, entries);
        ctx.reply(message, { type: "merge_ok", entries });
      },
    },
    replies: {
      merged(state, { src, body }) {
        if (body.type === "merge_ok") recordKnown(state, src, body.entries);
      },
    },
    timers: {
      gossip: (state, _data, ctx) => sendDeltas(state, listEntries(state), ctx),
    },
    view: (state) => `${sum(state, "increments")} − ${sum(state, "decrements")}`,
    describe(body) {
      if (body.type === "increment" || body.type === "decrement") return `${body.type} by ${body.amount}`;
      if (body.type === "read_ok") return `read_ok ${body.value}`;
      if (body.type !== "merge") return body.type;
      return body.entries.map(([vector, replica, count]) => `${vector} of ${replica} ${count}`).join(", ");
    },
  });
}

/** Version 1: a G-Counter (specification 6). */
export const growOnlyCounter = defineCounterReplica(1);
/** Version 2: a PN-Counter (specification 7). */
export const positiveNegativeCounter = defineCounterReplica(2);

export function getVector({ record }: State, name: string): Map<string, number> {
  const vector = record.vectors.get(name) ?? new Map<string, number>();
  record.vectors.set(name, vector);
  return vector;
}

/** Whether a request is new. A request overtaken by the client's next one is dropped permanently. */
function isNew({ record }: State, { src, body }: Message): boolean {
  const requestId = body.msg_id ?? 0;
  if (requestId <= (record.lastRequests.get(src) ?? -1)) return false;
  record.lastRequests.set(src, requestId);
  return true;
}

/** "update increment: let g = myId(), P[g] := P[g] + 1". */
function add(state: State, name: string, amount: number, ctx: Ctx): void {
  const vector = getVector(state, name);
  vector.set(ctx.self, (vector.get(ctx.self) ?? 0) + amount);
}

/** "query value: let v = Σ P[i]". */
export function sum({ record }: State, name: string): number {
  let total = 0;
  for (const count of record.vectors.get(name)?.values() ?? []) total += count;
  return total;
}

/** "merge: let Z.P[i] = max(X.P[i], Y.P[i])", applied to every vector, even an unrecognized one. */
function merge(state: State, [name, replica, theirs]: Entry, ctx: Ctx): void {
  const vector = getVector(state, name);
  const ours = vector.get(replica) ?? 0;
  if (theirs < ours) ctx.mark("an old entry was merged");
  vector.set(replica, Math.max(ours, theirs));
}

/** Returns all entries in a canonical order. */
export function listEntries({ record }: State): Entry[] {
  const names = [...record.vectors.keys()].toSorted();
  return names.flatMap((name) => {
    const vector = record.vectors.get(name)!;
    return [...vector.keys()].toSorted().map((replica) => [name, replica, vector.get(replica)!] as const);
  });
}

/** Sends each peer the entries it isn't known to have. */
export function sendDeltas(state: State, allEntries: readonly Entry[], ctx: Ctx): void {
  for (const peer of ctx.peers) {
    const entries = allEntries.filter((entry) => entry[2] > getKnownCount(state, peer, entry));
    if (entries.length > 0) ctx.call(peer, { type: "merge", entries }, "merged", 0);
  }
  scheduleGossip(state, ctx);
}

const getKnownCount = ({ known }: State, peer: string, [vector, replica]: Entry): number =>
  known.get(`${peer} ${vector} ${replica}`) ?? 0;

/** A peer that sends or acknowledges an entry has it on disk. */
export function recordKnown(state: State, peer: string, entries: readonly Entry[]): void {
  for (const entry of entries) {
    const [vector, replica, count] = entry;
    state.known.set(`${peer} ${vector} ${replica}`, Math.max(getKnownCount(state, peer, entry), count));
  }
}

function scheduleGossip(state: State, ctx: Ctx): void {
  // Jittered so that replicas don't all send at once.
  ctx.timer("gossip", state.config.gossip + ctx.random(state.config.gossip, "pause"));
}

/** Each client updates the counter this many times, then mostly reads. */
const updatesPerClient = 5;

/** One amount in eight is large enough to overflow 8, 16, and 32 bits, while sums stay within the 53 exact bits. */
const largeAmount = 5_000_000_000;

type History = FinishedRun<CountersState>["history"];

/** Sums the operations of one kind that satisfy `matches`. */
const sumAmounts = (history: History, f: string, matches: (operation: History[number]) => boolean): number =>
  history.reduce((amount, operation) => {
    return operation.f === f && matches(operation) ? amount + Number(operation.input) : amount;
  }, 0);

/** The lower and upper bounds on each vector's total once all replicas have converged. */
const computeBounds = (history: History, f: string): readonly [number, number] => [
  sumAmounts(history, f, ({ outcome }) => outcome === "ok"),
  sumAmounts(history, f, ({ outcome }) => outcome !== "fail"),
];

const allUpdatesCounted: Property<CountersState> = {
  id: "all-is-counted",
  description:
    "Eventually, every replica has counted all acknowledged requests. It may also count requests that got no response, but nothing else.",
  judge({ history, nodes }) {
    const settled = nodes.every(({ up }) => up) && new Set(nodes.map(({ state }) => computeDigest(state))).size === 1;
    for (const f of ["increment", "decrement"]) {
      const [min, max] = computeBounds(history, f);
      for (const { name, state } of nodes) {
        const counted = sum(state, `${f}s`);
        if ((!settled || counted >= min) && counted <= max) continue;
        const message = `${name} has counted ${f}s of ${counted}; acknowledged are ${min}, asked for were ${max}.`;
        return { verdict: "violated", kind: counted > max ? "too much" : "too little", message };
      }
    }
    return { verdict: "holds", message: "Everything was counted once." };
  },
};

const wrongTotals: SystemMetric<CountersState> = {
  label: "replicas with a wrong total at the end",
  count: ({ history, nodes }) =>
    nodes.filter(({ up, state }) =>
      ["increment", "decrement"].some((f) => {
        const [min, max] = computeBounds(history, f);
        const counted = sum(state, `${f}s`);
        return up && (counted < min || counted > max);
      }),
    ).length,
};

const readsAreWithinBounds: Property<CountersState> = {
  id: "reads-within-bounds",
  description: "A read includes everything its replica acknowledged earlier, and nothing that was requested later.",
  judge({ history }) {
    for (const [index, read] of history.entries()) {
      if (read.f !== "read" || !Array.isArray(read.output)) continue;
      const [value, version] = read.output as readonly number[];
      const computeMinTotal = (f: string): number =>
        sumAmounts(
          history,
          f,
          (update) => update.outcome === "ok" && update.key === read.key && update.returned < read.called,
        );
      const computeMaxTotal = (f: string): number =>
        sumAmounts(history, f, (update) => update.outcome !== "fail" && update.called < read.returned);
      const min = computeMinTotal("increment") - (version === 1 ? 0 : computeMaxTotal("decrement"));
      const max = computeMaxTotal("increment") - (version === 1 ? 0 : computeMinTotal("decrement"));
      if (value! >= min && value! <= max) continue;
      const message = `A read returned ${value}; possible was ${min} to ${max}.`;
      return { verdict: "violated", message, operations: [index] };
    }
    return { verdict: "holds", message: "All reads are within their bounds." };
  },
};

/** Lists the entries that a message carries or acknowledges. */
const formatEntries = (body: Body): readonly string[] =>
  (body as { readonly entries?: readonly Entry[] }).entries?.map((entry) => entry.join(" ")) ?? [];

const computeDigest = ({ record }: CountersState): number => hashPlain(record.vectors);

function createWorkload(size: WorkloadSize): Workload<CountersRequest, CountersReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next(client, k, draws) {
      if (k >= size.operations) return undefined;
      const node = pickNode(client, k, updatesPerClient, size.nodes, draws);
      const thinkTime = draws.below(milliseconds(250), 1);
      const kind = draws.below(100, 2);
      if (hasReachedWriteLimit(k, updatesPerClient, draws) || kind < 20)
        return { f: "read", key: node, input: null, body: { type: "read" }, node, think: thinkTime };
      // Later updates are all increments, because version 1 supports nothing else.
      const f = kind < 50 || k >= updatesPerClient ? "increment" : "decrement";
      const amount = draws.below(8, 3) === 0 ? largeAmount : 1 + ((client + k) % 3);
      return { f, key: node, input: amount, body: { type: f, amount }, node, think: thinkTime };
    },
    complete: (_invocation, reply) => ({
      outcome: "ok",
      output: reply.type === "read_ok" ? [reply.value, reply.version] : null,
    }),
  };
}

/** G-Counter and PN-Counter, upgraded from one to the other, with a workload and properties. */
export const correctSystem: CorrectSystem<State, Requests, Replies, CountersConfig> = {
  id: "crdt-counters",
  title: "Counters without coordination (G-Counter, PN-Counter)",
  description:
    "Each replica counts in its own entry and merges the other entries by taking the maximum. The cluster can be upgraded from version 1 (increments only) to version 2 (with decrements).",
  leavesOut:
    "Replicas don't join or leave, and vectors don't shrink. If a replica loses its disk, its unreplicated updates are lost.",
  source:
    "Shapiro et al., A comprehensive study of Convergent and Commutative Replicated Data Types, INRIA RR-7506, 2011",
  node: growOnlyCounter,
  next: positiveNegativeCounter,
  config: { gossip: milliseconds(30) },
  nodes: { default: 3, min: 2, max: 7 },
  clients: 3,
  operations: 6,
  workload: createWorkload,
  survives: [...allExceptDiskLoss, "upgrade"],
  limits: { down: 7 },
  properties: [
    asTheProtocolSays(
      "timeouts-are-drawn",
      "only-the-unknown-is-told",
      "told-is-acknowledged",
      "reads-are-current",
      "requests-are-remembered",
      "only-the-owner-counts",
      "never-shrinks",
    ),
    quiescence("merge", formatEntries),
    readsAreWithinBounds,
    allUpdatesCounted,
  ],
  recovers: {
    within: seconds(4),
    core: allButOne,
    settled: (core) => new Set(core.map(({ state }) => computeDigest(state))).size === 1,
  },
  prompt: { answers: milliseconds(10), settles: milliseconds(80) },
  settings: {
    gossip: {
      label: "gossip interval",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "How often a replica sends unacknowledged entries to its peers.",
    },
  },
  measures: {
    copy: ({ record }) => record.vectors,
    metrics: {
      wrongTotals,
      apart: createDivergenceMetric(
        createReplicaDigest(computeDigest, (state) => sum(state, "increments") + sum(state, "decrements")),
      ),
    },
  },
  sometimes: ["an old entry was merged", "version 1 was asked to decrement", "version 1 was told of decrements"],
};
