import { milliseconds } from "@fieldbook/kernel";
import { expect, expectTypeOf, it } from "vitest";
import type { Body } from "../network/message.ts";
import { calmNetwork } from "../network/network.ts";
import { defineNode } from "./node.ts";
import { simulate } from "../simulation/simulate.ts";

it("infers a handler's message type, even if several types share a shape", () => {
  type Requests = { readonly type: "vote" | "lead"; readonly term: number } | { readonly type: "who" };
  defineNode<{ term: number }, Requests, { readonly type: "who_ok" }>({
    name: "voter",
    durable: ["term"],
    init: () => ({ term: 0 }),
    on: {
      vote: (_state, { body }) => expectTypeOf(body.term).toEqualTypeOf<number>(),
      lead: (_state, { body }) => expectTypeOf(body.type).toEqualTypeOf<"lead">(),
      who: (_state, { body }) => expectTypeOf(body).not.toHaveProperty("term"),
    },
  });
});

it("persists each role's own durable fields", () => {
  type State =
    | { readonly role: "counter"; count: number }
    | { readonly role: "writer"; notes: number; lines: string[] };
  const node = defineNode<State, Body & { readonly type: "none" }, Body>({
    name: "roles",
    durable: ["count", "lines"],
    init: (_config, self) => (self === "n1" ? { role: "counter", count: 0 } : { role: "writer", notes: 0, lines: [] }),
    start(state) {
      if (state.role === "counter") state.count += 1;
      else state.notes = state.lines.push("started");
    },
    on: { none: () => undefined },
  });
  const crash = (name: string) => ({ kind: "crash", node: name, at: 10, until: 20 }) as const;
  const input = { node, config: undefined, nodes: 2, outliveClients: true, network: calmNetwork(milliseconds(1)) };
  const workload = { clients: 0, timeout: 1, next: () => undefined, complete: () => ({ outcome: "ok" }) as const };
  const { nodes } = simulate({ ...input, faults: [crash("n1"), crash("n2")], workload, until: 100 }, 1);
  expect(nodes.map(({ state }) => state)).toEqual([
    { role: "counter", count: 2 },
    { role: "writer", notes: 2, lines: ["started", "started"] },
  ]);
});
