import { milliseconds } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import type { Body } from "../network/message.ts";
import { calmNetwork } from "../network/network.ts";
import { defineNode } from "../nodes/node.ts";
import { simulate } from "../simulation/simulate.ts";
import type { Fault } from "./fault.ts";

type Requests = Body & { readonly items?: readonly number[] };

/** After 1 ms, n1 sends three entries to n2, and every node broadcasts a greeting. */
const mover = defineNode<{ readonly receivedAt: number[] }, Requests, Body>({
  name: "mover",
  durable: [],
  init: () => ({ receivedAt: [] }),
  start: (_state, ctx) => ctx.timer("go", milliseconds(1)),
  on: {
    store: (state, _message, ctx) => void state.receivedAt.push(ctx.monotonic()),
    greet: (state, _message, ctx) => void state.receivedAt.push(ctx.monotonic()),
  },
  timers: {
    go(_state, _data, ctx) {
      if (ctx.self === "n1") ctx.send("n2", { type: "store", items: [1, 2, 3] });
      ctx.broadcast({ type: "greet" });
    },
  },
});

it("delays the sender and receiver of a data transfer, but not of other messages", () => {
  const slow = (node: string): Fault => ({
    kind: "slow-node",
    at: 0,
    until: milliseconds(50),
    node,
    by: milliseconds(4),
    each: "items",
  });
  const run = simulate(
    {
      node: mover,
      config: undefined,
      nodes: 3,
      network: calmNetwork(milliseconds(1)),
      faults: [slow("n1"), slow("n2")],
      workload: { clients: 0, timeout: 1, next: () => undefined, complete: () => ({ outcome: "ok" }) },
      until: milliseconds(100),
      outliveClients: true,
    },
    1,
  );
  expect(run.nodes.map(({ state }) => (state as { readonly receivedAt: readonly number[] }).receivedAt)).toEqual([
    // Busy with the entries it sent at 1 ms.
    [13_000, 13_000],
    // Busy with the entries it received at 2 ms.
    [2_000, 14_000, 14_000],
    [2_000, 2_000],
  ]);
});
