import { checkLinearizable, models } from "@fieldbook/check";
import { milliseconds } from "@fieldbook/kernel";
import type { SystemDefinition } from "../system/system.ts";
import { defineSystem } from "../system/define-system.ts";
import type { FaultKind } from "../faults/fault.ts";
import type { Body, Message } from "../network/message.ts";
import { defineNode } from "../nodes/node.ts";

type Requests =
  | (Body & { readonly type: "write"; readonly value: number })
  | (Body & { readonly type: "read" })
  | (Body & { readonly type: "copy"; readonly value: number; readonly number: number });
type Replies =
  | (Body & { readonly type: "write_ok" })
  | (Body & { readonly type: "read_ok"; readonly value: number | null })
  | (Body & { readonly type: "copy_ok" });

interface Config {
  /** Whether the primary waits for the replica before acknowledging a write. */
  readonly waits: boolean;
}

interface State {
  readonly config: Config;
  value: number | null;
  number: number;
  /** Writes that the replica hasn't acknowledged, keyed by sequence number. */
  readonly waiting: Map<number, Message>;
}

/** A register with its primary on n1 and a read replica on n2: the smallest system with instructive bugs. */
const copies = defineNode<State, Requests, Replies, Config>({
  name: "copies",
  durable: ["value", "number"],
  init: (config) => ({ config, value: null, number: 0, waiting: new Map() }),
  on: {
    write(state, message, ctx) {
      state.number += 1;
      state.value = message.body.value;
      if (state.config.waits) state.waiting.set(state.number, message);
      else ctx.reply(message, { type: "write_ok" });
      ctx.call("n2", { type: "copy", value: message.body.value, number: state.number }, "copied", state.number);
    },
    copy(state, message, ctx) {
      const { value, number } = message.body;
      if (number < state.number) ctx.mark("a stale update arrived");
      else {
        state.value = value;
        state.number = number;
      }
      ctx.mark("three copies", Math.min(number, 2), 3);
      ctx.reply(message, { type: "copy_ok" });
    },
    read: (state, message, ctx) => ctx.reply(message, { type: "read_ok", value: state.value }),
  },
  replies: {
    copied(state, reply, number, ctx) {
      const request = state.waiting.get(number);
      state.waiting.delete(number);
      if (request !== undefined && reply.body.type === "copy_ok") ctx.reply(request, { type: "write_ok" });
    },
  },
  view: (state) => `${state.value} (${state.number})`,
});

const survives: readonly FaultKind[] = [
  "partition",
  "one-way-partition",
  "isolation",
  "flapping",
  "loss",
  "delay",
  "pause",
  "slow-node",
];

/** One client writes to the primary, and the other reads from the replica. */
export const copiesDefinition: SystemDefinition<State, Requests, Replies, Config> = {
  id: "copies",
  title: "A register with one replica",
  description: "n1 accepts writes, and n2 serves reads.",
  leavesOut: "Almost everything.",
  source: "none",
  node: copies,
  config: { waits: true },
  nodes: { default: 3, min: 2, max: 5 },
  clients: 2,
  operations: 8,
  workload: ({ operations }) => ({
    clients: 2,
    timeout: milliseconds(100),
    next(client, k, draws) {
      if (k >= operations) return undefined;
      const thinkTime = draws.below(milliseconds(40), 1);
      if (client === 0) {
        const write = { type: "write", value: k + 1 } as const;
        return { f: "write", input: k + 1, body: write, node: 0, think: thinkTime };
      }
      return { f: "read", input: null, body: { type: "read" }, node: 1, think: thinkTime };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.type === "read_ok" ? reply.value : null }),
  }),
  faultDuration: milliseconds(500),
  survives,
  properties: [
    {
      id: "linearizable",
      description: "Reads see the latest write.",
      judge({ history }, explain) {
        const found = checkLinearizable(history, models.register, { reduce: explain });
        if (found.verdict !== "violated") return { verdict: found.verdict, message: "" };
        return { verdict: "violated", message: found.contradiction.says, operations: found.contradiction.operations };
      },
    },
    {
      id: "monotonic-sequence",
      description: "A node's sequence number never decreases.",
      watch() {
        const last = new Map<string, number>();
        return ({ name, state }) => {
          const previous = last.get(name) ?? 0;
          last.set(name, state.number);
          return state.number < previous ? `${name} went from ${previous} to ${state.number}.` : undefined;
        };
      },
    },
  ],
  recovers: { within: milliseconds(1_000) },
  sometimes: ["a stale update arrived", "three copies", "never"],
  mutants: [
    {
      id: "acks-early",
      description: "Acknowledges a write before it's replicated.",
      seen: "everywhere",
      config: { waits: false },
    },
    {
      id: "accepts-stale-updates",
      description: "The replica ignores sequence numbers.",
      seen: "everywhere",
      node: (correct) => ({
        ...correct,
        on: {
          ...correct.on,
          copy(state, message, ctx) {
            state.value = message.body.value;
            state.number = message.body.number;
            ctx.reply(message, { type: "copy_ok" });
          },
        },
      }),
    },
    {
      id: "stops-replying",
      description: "Stops acknowledging writes after the second one.",
      seen: "everywhere",
      node: (correct) => ({
        ...correct,
        replies: {
          copied(state, reply, number, ctx) {
            if (number < 3) correct.replies!["copied"]!(state, reply, number, ctx);
          },
        },
      }),
    },
  ],
};

export const copiesSystem = defineSystem(copiesDefinition);
