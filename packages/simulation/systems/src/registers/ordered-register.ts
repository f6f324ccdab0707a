/**
 * A register with totally ordered writes and local reads. It's sequentially consistent but not linearizable.
 *
 * Attiya and Welch, "Sequential Consistency versus Linearizability" (ACM TOCS 12(2), 1994), the algorithm with fast
 * reads: writes go through a totally ordered broadcast and complete when they reach the writer, and reads use the local
 * replica immediately. Here, the first node is the sequencer.
 */
import { defineNode, defineSystem } from "@fieldbook/engine";
import type { Body, Context, Message } from "@fieldbook/engine";
import { causal, convergent, linearizableRegister, sequential } from "./consistency.ts";
import { localRegister } from "./local-register.ts";
import type { RegisterReply, RegisterRequest } from "./register-clients.ts";

export interface OrderedConfig {
  /** Whether replicas apply writes in sequence, buffering early ones. Otherwise, they apply them on arrival. */
  readonly applyInOrder: boolean;
  /** Whether the sequencer serves reads. Otherwise, the node that received the request does. */
  readonly readAtSequencer: boolean;
}

type Requests =
  | RegisterRequest
  | (Body & { readonly type: "order"; readonly value: number })
  | (Body & { readonly type: "apply"; readonly position: number; readonly value: number })
  | (Body & { readonly type: "fetch" });
type Replies =
  | RegisterReply
  | (Body & { readonly type: "ordered"; readonly position: number })
  | (Body & { readonly type: "fetched"; readonly value: number | null });

interface State {
  readonly config: OrderedConfig;
  value: number | null;
  /** The sequence number of the write that set `value`. */
  applied: number;
  /** On the sequencer, the last sequence number assigned. */
  given: number;
  /** Writes that arrived out of order. */
  readonly early: Map<number, number>;
  /** Pending requests from this node's clients, by number. */
  readonly waiting: Map<number, Message>;
  started: number;
  /** Client writes waiting to be applied locally, as a map from sequence number to request number. */
  readonly unapplied: Map<number, number>;
}

type Ctx = Context<Requests, Replies>;

const sequencer = "n1";

export const orderedRegister = defineNode<State, Requests, Replies, OrderedConfig>({
  name: "ordered-register",
  durable: [],
  init: (config) => ({
    config,
    value: null,
    applied: 0,
    given: 0,
    early: new Map(),
    waiting: new Map(),
    started: 0,
    unapplied: new Map(),
  }),
  on: {
    read(state, message, ctx) {
      if (!state.config.readAtSequencer) return ctx.reply(message, { type: "read_ok", value: state.value });
      ctx.call(sequencer, { type: "fetch" }, "fetched", addPending(state, message));
    },
    write(state, message, ctx) {
      ctx.call(sequencer, { type: "order", value: message.body.value }, "ordered", addPending(state, message));
    },
    order(state, message, ctx) {
      state.given += 1;
      const { value } = message.body;
      ctx.reply(message, { type: "ordered", position: state.given });
      ctx.broadcast({ type: "apply", position: state.given, value });
      apply(state, state.given, value, ctx);
    },
    apply: (state, message, ctx) => apply(state, message.body.position, message.body.value, ctx),
    fetch: (state, message, ctx) => ctx.reply(message, { type: "fetched", value: state.value }),
  },
  replies: {
    fetched(state, response, id, ctx) {
      const request = takePending(state, id);
      if (response.body.type === "fetched") ctx.reply(request, { type: "read_ok", value: response.body.value });
    },
    ordered(state, response, id, ctx) {
      if (response.body.type !== "ordered") return;
      state.unapplied.set(response.body.position, id);
      acknowledge(state, ctx);
    },
  },
  view: (state) => (state.value === null ? "empty" : `${state.value} (write ${state.applied})`),
  describe: (body) => ("value" in body ? `${body.type} ${body.value ?? "empty"}` : body.type),
});

function addPending(state: State, request: Message): number {
  state.started += 1;
  state.waiting.set(state.started, request);
  return state.started;
}

function takePending(state: State, id: number): Message {
  const request = state.waiting.get(id)!;
  state.waiting.delete(id);
  return request;
}

function apply(state: State, position: number, value: number, ctx: Ctx): void {
  if (!state.config.applyInOrder) {
    state.value = value;
    state.applied = Math.max(state.applied, position);
    state.early.set(position, value);
  } else {
    state.early.set(position, value);
    for (let next = state.applied + 1; state.early.has(next); next += 1) {
      state.value = state.early.get(next)!;
      state.early.delete(next);
      state.applied = next;
    }
  }
  acknowledge(state, ctx);
}

/** A write completes once it's applied locally, which gives its client read-your-writes. */
function acknowledge(state: State, ctx: Ctx): void {
  for (const [position, id] of state.unapplied) {
    const isApplied = state.config.applyInOrder ? position <= state.applied : state.early.has(position);
    if (!isApplied) continue;
    state.unapplied.delete(position);
    ctx.reply(takePending(state, id), { type: "write_ok" });
  }
}

export const orderedRegisterSystem = defineSystem({
  ...localRegister,
  id: "ordered-register",
  title: "A register with ordered writes and local reads",
  description:
    "One node orders all writes. Every node applies them in that order and serves reads immediately from its local replica.",
  source: "Attiya and Welch (1994)",
  node: orderedRegister,
  config: { applyInOrder: true, readAtSequencer: false },
  properties: [linearizableRegister, sequential, causal, convergent],
});
