import { runSystem } from "@fieldbook/engine";
import type { Fault, Observed } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { runScript } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";
import { crdtCountersSystem } from "./crdt-counters-bugs.ts";
import { correctSystem, growOnlyCounter, positiveNegativeCounter, sum } from "./crdt-counters.ts";
import type { CountersRequest, CountersState } from "./crdt-counters.ts";

const increment = (at: number, node: number, amount: number): Step<CountersRequest> => [
  at,
  node,
  { type: "increment", amount },
];
const decrement = (at: number, node: number, amount: number): Step<CountersRequest> => [
  at,
  node,
  { type: "decrement", amount },
];

const { config } = correctSystem;
const run = (script: Script<CountersRequest>): ScriptRun<CountersState> =>
  runScript(positiveNegativeCounter, config, script);

const listValues = ({ nodes }: ScriptRun<CountersState>): number[] =>
  nodes.map(({ state }) => sum(state, "increments") - sum(state, "decrements"));

const partition: Fault = { kind: "partition", sides: [["n1"], ["n2", "n3"]], at: 0, until: milliseconds(300) };

describe("counters without coordination (Shapiro et al. 2011, section 3.1)", () => {
  it("accept updates on both sides of a partition and converge when it heals", () => {
    const clients = [[increment(10, 1, 2)], [increment(10, 2, 3), decrement(20, 3, 1)]];
    expect(listValues(run({ clients, faults: [partition], until: 290 }))).toEqual([2, 2, 2]);
    expect(listValues(run({ clients, faults: [partition] }))).toEqual([4, 4, 4]);
    const halfway = run({ clients, faults: [partition], until: 250 }).nodes.map(({ state }) =>
      sum(state, "increments"),
    );
    expect(halfway).toEqual([2, 3, 3]);
  });

  it("merge by maximum, so duplicate gossip counts once", () => {
    const duplication = { kind: "duplication", rate: 1_000_000, at: 0, until: milliseconds(500) } as const;
    const script: Script<CountersRequest> = { clients: [[increment(10, 1, 2)]], faults: [duplication] };
    expect(listValues(run(script))).toEqual([2, 2, 2]);
  });

  it("deduplicate client requests", () => {
    const duplication = {
      kind: "duplication",
      from: ["c1"],
      rate: 1_000_000,
      at: 0,
      until: milliseconds(500),
    } as const;
    const script: Script<CountersRequest> = { clients: [[increment(10, 1, 2)]], faults: [duplication] };
    expect(listValues(run(script))[0]).toBe(2);
  });

  it("keep an acknowledged update if the replica crashes before gossiping it", () => {
    const crash = { kind: "crash", node: "n1", at: milliseconds(16), until: milliseconds(60) } as const;
    const script: Script<CountersRequest> = { clients: [[increment(10, 1, 2)]], faults: [crash] };
    expect(listValues(run(script))).toEqual([2, 2, 2]);
    expect(listValues(runScript({ ...positiveNegativeCounter, durable: [] }, config, script))).toEqual([0, 0, 0]);
  });

  it("reject decrements in version 1, but still store replicated ones", () => {
    const rejected = runScript(growOnlyCounter, config, { clients: [[decrement(10, 1, 2)]] });
    expect(rejected.history[0]!.outcome).toBe("fail");
    const upgrade: Fault = { kind: "upgrade", nodes: ["n1"], downtime: 1_000, at: 0, until: milliseconds(10) };
    const { run: mixed } = runSystem(crdtCountersSystem, { seed: 3, faults: [upgrade] });
    const [n1, ...others] = mixed.nodes as readonly Observed<CountersState>[];
    const decrements = sum(n1!.state, "decrements");
    expect(decrements).toBeGreaterThan(0);
    expect(others.map(({ state }) => sum(state, "decrements"))).toEqual([decrements, decrements]);
  });
});
