/**
 * A document that several people edit concurrently, each on their own replica.
 *
 * Roh, Jeon, Kim, Lee, "Replicated abstract data types: Building blocks for collaborative applications" (J. Parallel and
 * Distributed Computing 71, 2011), section 5: the replicated growable array (RGA). Each element has an identifier that
 * totally orders it. An insert names its left neighbor, and a delete leaves a tombstone. An operation is sent
 * immediately and retried until it's acknowledged. An operation that arrives before its dependencies is buffered.
 *
 * Only a replica's operation log is on disk. The list, the clock, and the set of executed requests are derived
 * from it.
 */
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Context, Message, Workload, WorkloadSize } from "@fieldbook/engine";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import { hasReachedWriteLimit, pickNode } from "../shared/late-writes.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss, allButOne } from "../shared/tolerated-faults.ts";
import {
  editsMatchRequests,
  elementsPersist,
  sameOrderEverywhere,
  followsLeftNeighbor,
  textsAreValid,
} from "./list-properties.ts";
import { sequenceCrdtMetrics } from "./sequence-crdt-metrics.ts";
import type {
  Replies,
  Requests,
  SequenceConfig,
  SequenceOperation,
  SequenceReply,
  SequenceRequest,
  SequenceState,
} from "./sequence-state.ts";
import { findElementIndex, insert, formatId, getText, listVisibleElements } from "./replicated-list.ts";
import type { Element, Identifier } from "./replicated-list.ts";

type State = SequenceState;
type Ctx = Context<Requests, Replies>;

export const sequenceCrdt = defineNode<State, Requests, Replies, SequenceConfig>({
  name: "sequence-crdt",
  durable: ["log"],
  init: (config, self, nodes) => ({
    config,
    log: [],
    list: [],
    deleted: new Set(),
    clock: 0,
    known: new Map(nodes.filter((node) => node !== self).map((node) => [node, new Set()])),
  }),
  start(state, ctx) {
    for (const operation of state.log) apply(state, operation, ctx);
    scheduleGossip(state, ctx);
  },
  on: {
    // Section 5.2, local insertion: after the visible left neighbor, with a new identifier.
    insert(state, message, ctx) {
      const { position, value } = message.body;
      const request = getRequestKey(message);
      if (isDone(state, request)) return;
      const left = listVisibleElements(state).slice(0, position).at(-1);
      state.clock += 1;
      const id: Identifier = [state.clock, ctx.self];
      submit(state, { kind: "insert", request, id, after: left?.id ?? null, value }, ctx);
      ctx.reply(message, { type: "insert_ok", follows: left?.value ?? null });
    },
    // Section 5.3, local deletion: the element becomes a tombstone.
    delete(state, message, ctx) {
      const request = getRequestKey(message);
      if (isDone(state, request)) return;
      const elements = listVisibleElements(state);
      const element = elements[Math.min(message.body.position, elements.length - 1)];
      submit(state, { kind: "delete", request, id: element?.id ?? null }, ctx);
      ctx.reply(message, { type: "delete_ok", value: element?.value ?? null });
    },
    read(state, message, ctx) {
      ctx.reply(message, { type: "read_ok", values: getText(state) });
    },
    tell(state, message, ctx) {
      const { operations } = message.body;
      for (const operation of operations) {
        if (!state.log.some(({ request }) => request === operation.request)) record(state, operation, ctx);
      }
      const requests = operations.map(({ request }) => request);
      recordKnown(state, message.src, requests);
      ctx.reply(message, { type: "told", requests });
    },
  },
  replies: {
    told(state, { src, body }) {
      if (body.type === "told") recordKnown(state, src, body.requests);
    },
  },
  timers: {
    gossip(state, _data, ctx) {
      resendOperations(state, ctx);
      scheduleGossip(state, ctx);
    },
  },
  view: (state) => getText(state).map(String).join(" ") || "empty",
  describe(body) {
    if (body.type === "insert") return `insert ${body.value} at ${body.position}`;
    if (body.type === "delete") return `delete at ${body.position}`;
    if (body.type === "read_ok") return `read_ok ${body.values.map(String).join(" ")}`;
    return body.type === "tell" ? body.operations.map(describeOperation).join(", ") : body.type;
  },
});

function describeOperation(operation: SequenceOperation): string {
  if (operation.kind === "delete") return `delete ${operation.id === null ? "nothing" : formatId(operation.id)}`;
  const { id, after, value } = operation;
  return `insert ${value} as ${formatId(id)} after ${after === null ? "the beginning" : formatId(after)}`;
}

export const getRequestKey = ({ src, body }: Message): string => `${src}:${body.msg_id ?? 0}`;

const isDone = ({ log }: State, request: string): boolean => log.some((operation) => operation.request === request);

/** Sends a new operation immediately, without waiting for earlier ones, so it may overtake its dependencies. */
function submit(state: State, operation: SequenceOperation, ctx: Ctx): void {
  record(state, operation, ctx);
  for (const peer of ctx.peers) ctx.call(peer, { type: "tell", operations: [operation] }, "told", 0);
}

/** Appends an operation to the log and applies it. */
function record(state: State, operation: SequenceOperation, ctx: Ctx): void {
  const isEarly =
    operation.kind === "delete" && operation.id !== null && findElementIndex(state.list, operation.id) === -1;
  if (isEarly) ctx.mark("a deletion came before its element");
  state.log.push(operation);
  apply(state, operation, ctx);
}

/** Section 5: remote operations. Local ones take the same path, and always meet its preconditions. */
function apply(state: State, operation: SequenceOperation, ctx: Ctx): void {
  const { list } = state;
  if (operation.kind === "delete") {
    if (operation.id !== null) state.deleted.add(formatId(operation.id));
    return;
  }
  state.clock = Math.max(state.clock, operation.id[0]);
  // After a restart, the element may already be in the list, after a neighbor that arrived later.
  if (findElementIndex(list, operation.id) !== -1) return;
  if (!insert(list, toElement(operation))) return ctx.mark("an element came before its left neighbour");
  // This element may be the left neighbor of buffered ones, and inserting those may unblock more.
  let inserted = true;
  while (inserted) {
    const waiting = state.log.filter((other) => other.kind === "insert" && findElementIndex(list, other.id) === -1);
    inserted = waiting.some((other) => other.kind === "insert" && insert(list, toElement(other)));
  }
}

export const toElement = ({ id, after, value }: Element): Element => ({ id, after, value });

function recordKnown({ known }: State, peer: string, requests: readonly string[]): void {
  for (const request of requests) known.get(peer)?.add(request);
}

/** Resends the operations that each peer hasn't acknowledged. */
function resendOperations({ log, known }: State, ctx: Ctx): void {
  for (const peer of ctx.peers) {
    const operations = log.filter(({ request }) => known.get(peer)?.has(request) !== true);
    if (operations.length > 0) ctx.call(peer, { type: "tell", operations }, "told", 0);
  }
}

function scheduleGossip(state: State, ctx: Ctx): void {
  // Jittered so that replicas don't all send at once.
  ctx.timer("gossip", state.config.gossip + ctx.random(state.config.gossip, "pause"));
}

/** The maximum edits per client. After that, the client mostly reads. */
const editsPerClient = 6;

function createWorkload(size: WorkloadSize): Workload<SequenceRequest, SequenceReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next(client, k, draws) {
      if (k >= size.operations) return undefined;
      const node = pickNode(client, k, editsPerClient, size.nodes, draws);
      const thinkTime = draws.below(milliseconds(200), 1);
      const kind = draws.below(100, 2);
      if (hasReachedWriteLimit(k, editsPerClient, draws) || kind < 10)
        return { f: "read", key: node, input: null, body: { type: "read" }, node, think: thinkTime };
      const position = draws.below(4, 3);
      if (kind < 35) {
        return { f: "delete", key: node, input: position, body: { type: "delete", position }, node, think: thinkTime };
      }
      // As in real text, some characters repeat.
      const value = draws.below(3, 4) === 0 ? draws.below(3, 5) : client + size.clients * k;
      return {
        f: "insert",
        key: node,
        input: value,
        body: { type: "insert", position, value },
        node,
        think: thinkTime,
      };
    },
    complete(_invocation, reply) {
      if (reply.type === "read_ok") return { outcome: "ok", output: reply.values };
      return { outcome: "ok", output: reply.type === "insert_ok" ? reply.follows : reply.value };
    },
  };
}

/** Serializes the state that replicas converge on: the text and its tombstones. */
const serialize = (state: SequenceState): string =>
  `${getText(state).map(String).join(" ")} of ${state.list.length} without ${state.deleted.size}`;

/** A replicated sequence, with a workload and properties. */
export const correctSystem: CorrectSystem<State, Requests, Replies, SequenceConfig> = {
  id: "sequence-crdt",
  title: "Collaborative text (replicated growable array)",
  description:
    "Several people edit the same text concurrently, each on their own replica. All replicas converge to the same text, where each element follows the neighbor its author saw.",
  leavesOut:
    "In-place updates and tombstone garbage collection, which the paper also covers. Lamport timestamps replace the paper's s4vectors. If two people type at the same position concurrently, their text only avoids interleaving if both type forward.",
  source:
    "Roh et al., Replicated abstract data types: Building blocks for collaborative applications, J. Parallel and Distributed Computing 71, 2011",
  node: sequenceCrdt,
  config: { gossip: milliseconds(40) },
  nodes: { default: 3, min: 2, max: 5 },
  clients: 3,
  operations: 7,
  workload: createWorkload,
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(6), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 5 },
  properties: [
    asTheProtocolSays(
      "timeouts-are-drawn",
      "only-the-unknown-is-told",
      "told-is-acknowledged",
      "reads-are-current",
      "clock-is-ahead",
    ),
    sameOrderEverywhere,
    editsMatchRequests,
    followsLeftNeighbor,
    elementsPersist,
    textsAreValid,
  ],
  recovers: {
    within: seconds(4),
    core: allButOne,
    settled: (core) => new Set(core.map(({ state }) => serialize(state))).size === 1,
  },
  prompt: { answers: milliseconds(10), settles: milliseconds(5) },
  settings: {
    gossip: {
      label: "gossip interval",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "How often a replica resends unacknowledged operations to its peers.",
    },
  },
  measures: { copy: ({ list, deleted }) => ({ list, deleted }), metrics: sequenceCrdtMetrics },
  sometimes: ["a deletion came before its element", "an element came before its left neighbour"],
};
