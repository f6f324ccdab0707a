/**
 * A fully replicated register with local reads and writes. Other replicas only apply a write after the
 * writes that causally precede it.
 *
 * Ahamad, Neiger, Burns, Kohli, Hutto, "Causal memory: definitions, implementation, and programming" (Distributed
 * Computing 9(1), 1995), section 3: vector clocks count the writes of each node that have been applied.
 */
import { defineNode, defineSystem } from "@fieldbook/engine";
import type { Body, Context } from "@fieldbook/engine";
import { causal, convergent, sequential } from "./consistency.ts";
import { localRegister } from "./local-register.ts";
import type { RegisterReply, RegisterRequest } from "./register-clients.ts";

export interface CausalConfig {
  /** Whether a replica buffers a write until it has applied the write's causal dependencies. */
  readonly waitForCauses: boolean;
}

interface Write {
  readonly writer: string;
  readonly value: number;
  /** The writer's vector clock, including this write. */
  readonly clock: Readonly<Record<string, number>>;
}

type Requests = RegisterRequest | (Body & { readonly type: "apply"; readonly write: Write });

interface State {
  readonly config: CausalConfig;
  value: number | null;
  /** The number of writes from each node applied here. */
  readonly clock: Record<string, number>;
  pending: Write[];
}

export const causalRegister = defineNode<State, Requests, RegisterReply, CausalConfig>({
  name: "causal-register",
  durable: [],
  init: (config) => ({ config, value: null, clock: {}, pending: [] }),
  on: {
    read: (state, message, ctx) => ctx.reply(message, { type: "read_ok", value: state.value }),
    write(state, message, ctx) {
      const { value } = message.body;
      state.clock[ctx.self] = (state.clock[ctx.self] ?? 0) + 1;
      state.value = value;
      ctx.broadcast({ type: "apply", write: { writer: ctx.self, value, clock: { ...state.clock } } });
      ctx.reply(message, { type: "write_ok" });
    },
    apply(state, message, ctx) {
      state.pending.push(message.body.write);
      applyPending(state, ctx);
    },
  },
  view: (state) => (state.value === null ? "empty" : String(state.value)),
  describe: (body) => (body.type === "apply" ? `apply ${body.write.value}` : body.type),
});

function applyPending(state: State, ctx: Context<Requests, RegisterReply>): void {
  for (;;) {
    const index = state.pending.findIndex((write) => !state.config.waitForCauses || isReady(state, write));
    const write = state.pending[index];
    if (write === undefined) return;
    state.pending.splice(index, 1);
    state.clock[write.writer] = Math.max(state.clock[write.writer] ?? 0, write.clock[write.writer]!);
    state.value = write.value;
    if (state.pending.length > 0) ctx.mark("a write waited for its causes");
  }
}

/** Whether this is its writer's next write and all its other dependencies have been applied. */
function isReady(state: State, write: Write): boolean {
  return Object.entries(write.clock).every(([node, count]) => {
    const applied = state.clock[node] ?? 0;
    return node === write.writer ? count === applied + 1 : count <= applied;
  });
}

export const causalRegisterSystem = defineSystem({
  ...localRegister,
  id: "causal-register",
  title: "A causally consistent register",
  description:
    "Every node accepts writes and serves reads immediately from its local replica. Other nodes apply a write after the " +
    "writes that its writer had seen.",
  source: "Ahamad et al. (1995)",
  node: causalRegister,
  config: { waitForCauses: true },
  properties: [sequential, causal, convergent],
});
