/**
 * Causal broadcast: no member delivers a message before the messages its sender had delivered.
 *
 * Birman, Schiper, Stephenson, "Lightweight Causal and Atomic Group Multicast" (ACM TOCS 9(3), 1991): CBCAST, the protocol
 * with vector timestamps, in which a message is buffered until its causal dependencies are delivered. Its three
 * steps are labeled below.
 * Causal order is defined, and applied to point-to-point messages, in Raynal, Schiper, Toueg, "The Causal
 * Ordering Abstraction and a Simple Way to Implement It" (IPL 39, 1991). The papers assume lossless channels.
 * Here, members periodically compare vectors and retransmit missing messages. The delivery log is on disk.
 */
import { asTheProtocolSays, createViolation, defineNode } from "@fieldbook/engine";
import type { Body, Context, Property, SystemMetric } from "@fieldbook/engine";
import { deliveryOrderWording } from "@fieldbook/engine/former-wordings";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import { createBroadcastClients, createBroadcastProperties } from "../shared/broadcast.ts";
import type { BroadcastReply, BroadcastRequest } from "../shared/broadcast.ts";
import { createDivergenceMetric, createLogDigest, createUndeliveredMetric } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss, allButOne } from "../shared/tolerated-faults.ts";

export interface CausalBroadcastConfig {
  /** The interval between a member's vector comparisons, in µs. */
  readonly compare: number;
}

/** A broadcast message. */
export interface Item {
  /** The sender's index. */
  readonly sender: number;
  /** VT(m): how many messages from each member the sender had delivered. The sender's entry is this message's number. */
  readonly vector: readonly number[];
  readonly value: number;
}

export type Requests =
  | BroadcastRequest
  | (Body & { readonly type: "item"; readonly item: Item })
  /** The sender's vector. The recipient responds with any messages that the sender is missing. */
  | (Body & { readonly type: "compare"; readonly vector: readonly number[] })
  | (Body & { readonly type: "missing"; readonly items: readonly Item[] });

export interface CausalBroadcastState {
  readonly config: CausalBroadcastConfig;
  /** VT(p): the number of messages delivered from each member, including this one. */
  vector: number[];
  /** In delivery order. This is the only durable state, since the vector is derived from it. */
  readonly delivered: Item[];
  /** Received and not yet delivered. */
  waiting: Item[];
}

type State = CausalBroadcastState;
type Ctx = Context<Requests, BroadcastReply>;

export const causalBroadcast = defineNode<State, Requests, BroadcastReply, CausalBroadcastConfig>({
  name: "causal-broadcast",
  durable: ["delivered"],
  init: (config, _self, nodes) => ({ config, vector: nodes.map(() => 0), delivered: [], waiting: [] }),
  start(state, ctx) {
    for (const item of state.delivered) state.vector = mergeVectors(state.vector, item.vector);
    scheduleComparison(state, ctx);
  },
  on: {
    read(state, message, ctx) {
      ctx.reply(message, { type: "read_ok", values: state.delivered.map(({ value }) => value) });
    },
    broadcast(state, message, ctx) {
      const { value } = message.body;
      if (!state.delivered.some((item) => item.value === value)) publish(state, value, ctx);
      ctx.reply(message, { type: "broadcast_ok" });
    },
    item(state, message, ctx) {
      receive(state, message.body.item, ctx);
    },
    compare(state, { src, body }, ctx) {
      const items = state.delivered.filter(({ sender, vector }) => vector[sender]! > body.vector[sender]!);
      if (items.length === 0) return;
      ctx.mark("a member was sent what it had missed");
      ctx.send(src, { type: "missing", items });
    },
    missing(state, message, ctx) {
      for (const item of message.body.items) receive(state, item, ctx);
    },
  },
  timers: {
    compare(state, _data, ctx) {
      ctx.send(ctx.choose(ctx.peers, "peer"), { type: "compare", vector: state.vector });
      scheduleComparison(state, ctx);
    },
  },
  view({ delivered, waiting }) {
    const text = delivered.length === 0 ? "empty" : delivered.map(({ value }) => String(value)).join(" ");
    return waiting.length === 0 ? text : `${text}, ${waiting.length} waiting`;
  },
  describe(body) {
    if (body.type === "item") return `${body.item.value} [${body.item.vector.join(" ")}]`;
    if (body.type === "compare") return `has [${body.vector.join(" ")}]`;
    if (body.type === "missing") return `missing ${body.items.map(({ value }) => String(value)).join(" ")}`;
    return body.type === "broadcast" ? `broadcast ${body.value}` : body.type;
  },
});

/** Step 1: the sender increments its own entry and timestamps the message. Sending counts as delivering it. */
export function publish(state: State, value: number, ctx: Ctx): void {
  const sender = ctx.nodes.indexOf(ctx.self);
  state.vector[sender]! += 1;
  const item: Item = { sender, vector: [...state.vector], value };
  state.delivered.push(item);
  ctx.broadcast({ type: "item", item });
}

/** Step 2: buffers a message until it's deliverable. Delivering it may unblock others. */
export function receive(state: State, item: Item, ctx: Ctx, canDeliver = isNextInOrder): void {
  if (isDuplicate(state, item)) return;
  state.waiting.push(item);
  const findDeliverable = (): Item | undefined => state.waiting.find((waiting) => canDeliver(state, waiting));
  for (let ready = findDeliverable(); ready !== undefined; ready = findDeliverable()) deliver(state, ready);
  if (!state.waiting.includes(item)) return;
  ctx.mark(
    item.vector[item.sender]! > state.vector[item.sender]! + 1
      ? "a gap in a sender"
      : "a third member's message was awaited",
  );
}

/** A duplicate: already delivered or buffered. */
function isDuplicate({ vector, waiting }: State, item: Item): boolean {
  const sequence = item.vector[item.sender]!;
  return (
    sequence <= vector[item.sender]! ||
    waiting.some((other) => other.sender === item.sender && other.vector[other.sender] === sequence)
  );
}

/** VT(m)[k] = VT(p)[k] + 1 for the sender k, and VT(m)[k] ≤ VT(p)[k] for all others. */
const isNextInOrder = ({ vector }: State, { sender, vector: sent }: Item): boolean =>
  sent.every((count, member) => (member === sender ? count === vector[member]! + 1 : count <= vector[member]!));

/** Step 3: on delivery the vectors are merged. */
function deliver(state: State, item: Item): void {
  state.waiting = state.waiting.filter((other) => other !== item);
  state.delivered.push(item);
  state.vector = mergeVectors(state.vector, item.vector);
}

function mergeVectors(a: readonly number[], b: readonly number[]): number[] {
  return a.map((count, member) => Math.max(count, b[member]!));
}

function scheduleComparison(state: State, ctx: Ctx): void {
  // Jittered so that members don't all compare at once.
  ctx.timer("compare", state.config.compare + ctx.random(state.config.compare, "pause"));
}

const getValues = ({ delivered }: State): readonly number[] => delivered.map(({ value }) => value);

/** Whether a message's dependencies are delivered. A dependency that only a dead member has may never arrive. */
function isDeliverable({ delivered }: Readonly<CausalBroadcastState>, { sender, vector }: Item): boolean {
  return vector.every(
    (count, member) =>
      delivered.filter((item) => item.sender === member).length >= (member === sender ? count - 1 : count),
  );
}

const causalOrder: Property<CausalBroadcastState> = {
  id: "causal-order",
  description: "A member delivers a message only after everything that its sender had delivered before sending it.",
  formerWording: deliveryOrderWording,
  watch() {
    const checkedCounts = new Map<string, number>();
    /** Each message's true dependencies, taken from the sender's log instead of its vector. */
    const dependencies = new Map<number, readonly number[]>();
    return ({ name, state }, nodes) => {
      const values = state.delivered.map(({ value }) => value);
      for (let index = checkedCounts.get(name) ?? 0; index < values.length; index += 1) {
        const item = state.delivered[index]!;
        if (nodes[item.sender]?.name === name) {
          if (!dependencies.has(item.value)) dependencies.set(item.value, values.slice(0, index));
          continue;
        }
        const missing = dependencies.get(item.value)?.find((value) => !values.slice(0, index).includes(value));
        if (missing !== undefined) {
          const sender = nodes[item.sender]?.name ?? "nobody";
          return createViolation(
            "delivered-too-early",
            "{node} delivered {message} before {missing}, which {sender} had delivered before it sent {message}.",
            { node: name, message: item.value, missing, sender },
          );
        }
      }
      checkedCounts.set(name, values.length);
      return undefined;
    };
  },
};

const outOfOrderDeliveries: SystemMetric<CausalBroadcastState> = {
  label: "replies shown before their questions",
  count({ history, nodes }) {
    const logs = nodes.map(({ state }) => getValues(state));
    const senders = new Map(history.flatMap(({ f, input, key }) => (f === "broadcast" ? [[input, key]] : [])));
    const deliveredEarly = new Set<unknown>();
    for (const log of logs) {
      const positions = new Map(log.map((value, position) => [value, position]));
      for (const [sender, sent] of logs.entries()) {
        // The last position in this log of anything the sender had seen by then.
        let last = -1;
        for (const value of sent) {
          const position = positions.get(value) ?? Infinity;
          if (position < last && senders.get(value) === sender) deliveredEarly.add(value);
          last = Math.max(last, position);
        }
      }
    }
    return history.filter(({ f, input }) => f === "broadcast" && deliveredEarly.has(input));
  },
};

/** Each client sends this many operations to random nodes, then goes round robin. */
const broadcasts = 7;

/** Causal broadcast, with a workload and properties. */
export const correctSystem: CorrectSystem<State, Requests, BroadcastReply, CausalBroadcastConfig> = {
  id: "causal-broadcast",
  title: "Causal broadcast with vector clocks",
  description:
    "Members broadcast to their group. Nobody sees a reply before the question, because each message waits for everything its sender had seen.",
  leavesOut: "Membership is fixed: views, joins, and leaves aren't modeled. Logs aren't truncated.",
  source: "Birman, Schiper, Stephenson, Lightweight Causal and Atomic Group Multicast, ACM TOCS 9(3), 1991",
  node: causalBroadcast,
  config: { compare: milliseconds(60) },
  nodes: { default: 4, min: 2, max: 7 },
  clients: 3,
  operations: broadcasts,
  workload: createBroadcastClients(broadcasts, milliseconds(150)),
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(8), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 7 },
  properties: [
    asTheProtocolSays(
      "timeouts-are-drawn",
      "told-is-acknowledged",
      "told-at-once",
      "only-the-missing-is-sent",
      "taken-at-once",
    ),
    causalOrder,
    ...createBroadcastProperties(getValues),
  ],
  recovers: {
    within: seconds(4),
    core: allButOne,
    settled(core) {
      const sets = core.map(({ state }) =>
        getValues(state)
          .toSorted((a, b) => a - b)
          .join(" "),
      );
      return (
        sets.every((set) => set === sets[0]) &&
        core.every(({ state }) => !state.waiting.some((item) => isDeliverable(state, item)))
      );
    },
  },
  prompt: { answers: milliseconds(10), settles: milliseconds(5) },
  settings: {
    compare: {
      label: "interval between comparisons",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "How often a member compares its messages with a peer's.",
    },
  },
  measures: {
    metrics: {
      undelivered: createUndeliveredMetric("acknowledged messages missing from some member at the end", getValues),
      answersFirst: outOfOrderDeliveries,
      apart: createDivergenceMetric<CausalBroadcastState>(
        createLogDigest(
          ({ delivered }) => delivered,
          ({ value }) => value,
        ),
      ),
    },
  },
  sometimes: ["a gap in a sender", "a third member's message was awaited", "a member was sent what it had missed"],
};
