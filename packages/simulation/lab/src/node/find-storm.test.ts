import { defineNode, defineSystem } from "@fieldbook/engine";
import { expect, it } from "vitest";
import { findStorm } from "./find-storm.ts";

type Halt = { readonly type: "halt" };

/** Nodes that respond to each `halt` by sending this many more. */
const makeSystem = (fanOut: number) =>
  defineSystem({
    id: "halting",
    title: "",
    description: "",
    leavesOut: "",
    source: "",
    node: defineNode<{ halted: boolean }, Halt, never>({
      name: "node",
      durable: [],
      init: () => ({ halted: false }),
      start: (_state, ctx) => ctx.broadcast({ type: "halt" }),
      on: {
        halt: (_state, _message, ctx) => {
          for (let count = 0; count < fanOut; count += 1) ctx.broadcast({ type: "halt" });
        },
      },
    }),
    config: undefined,
    nodes: { default: 3, min: 3, max: 3 },
    clients: 1,
    operations: 1,
    survives: [],
    workload: () => ({
      clients: 1,
      timeout: 1_000_000,
      next: (_client, k) =>
        k > 0 ? undefined : { f: "halt", input: null, body: { type: "halt" as const }, node: 0, think: 0 },
      complete: () => ({ outcome: "ok" }),
    }),
    properties: [{ id: "none", description: "", judge: () => ({ verdict: "holds", message: "" }) }],
  });

it("identifies the message type behind a storm", () => {
  expect(findStorm(makeSystem(1), {}, 1)).toBe("halt");
  expect(findStorm(makeSystem(0), {}, 1)).toBeUndefined();
});
