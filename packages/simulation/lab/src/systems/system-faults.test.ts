import { faultKinds } from "@fieldbook/engine";
import type { Fault } from "@fieldbook/engine";
import { findSystem } from "@fieldbook/systems";
import { describe, expect, it } from "vitest";
import type { Lane } from "../visualization.ts";
import { addedFault } from "./edit-faults.ts";
import { drawFaultBars } from "./system-faults.ts";
import { visualizeSystem } from "./system-diagram.ts";

const lanes: readonly Lane[] = ["c1", "n1", "n2", "n3"].map((id) => ({ id, label: id, role: "node" }));

const plan = { nodes: 3, healedAt: 1_000_000 };
/** Faults that can't be added without knowing the system. */
const systemSpecific: readonly Fault[] = [
  { kind: "operator", at: 5_000, until: 5_000, command: "push", nodes: ["n1", "n3"], data: null },
  { kind: "upgrade", at: 6_000, until: 90_000, nodes: ["n1", "n2", "n3"], downtime: 1_000 },
  { kind: "poison-message", at: 7_000, until: 90_000, message: "write", field: "value", value: 7, downtime: 1_000 },
];
const oneOfEach: readonly Fault[] = [
  ...Object.values(faultKinds)
    .flat()
    .filter((kind) => kind !== "operator" && kind !== "upgrade" && kind !== "poison-message")
    .map((kind) => addedFault(kind, plan, "n2")),
  ...systemSpecific,
];

describe("a figure's faults", () => {
  it("include every kind, each with its index in the plan", () => {
    const bars = drawFaultBars(oneOfEach, 2_000_000, lanes);
    expect(bars.map(({ kind }) => kind).toSorted()).toEqual(oneOfEach.map(({ kind }) => kind).toSorted());
    for (const { index, kind } of bars) expect(oneOfEach[index]!.kind).toBe(kind);
  });

  it("each have a distinct label that names the node and fits a narrow lane", () => {
    const bars = drawFaultBars(oneOfEach, 2_000_000, lanes);
    expect(new Set(bars.map(({ label }) => label)).size).toBe(oneOfEach.length);
    for (const { label, lanes: barLanes } of bars) {
      expect(label.length).toBeLessThanOrEqual(28);
      expect(label).not.toMatch(/undefined|NaN|object/);
      if (barLanes.length > 0) expect(label).toContain(lanes[barLanes[0]!]!.id);
    }
    expect(bars.find(({ kind }) => kind === "loss")!.label).toBe("loss 30%");
  });

  it("appear on the lanes of the affected nodes", () => {
    const bars = drawFaultBars(oneOfEach, 2_000_000, lanes);
    expect(bars.find(({ kind }) => kind === "crash")!.lanes).toEqual([2]);
    expect(bars.find(({ kind }) => kind === "operator")!.lanes).toEqual([1, 3]);
    expect(bars.find(({ kind }) => kind === "clogging")!.lanes).toEqual([]);
  });

  it("are sorted by start time", () => {
    const starts = drawFaultBars(oneOfEach, 2_000_000, lanes).map(({ from }) => from);
    expect(starts).toEqual(starts.toSorted((a, b) => a - b));
    expect(starts[0]).toBe(5_000);
  });

  it("are clipped to the end of the run, and omitted if they start later", () => {
    const faults: readonly Fault[] = [
      { kind: "crash", node: "n1", at: 10_000, until: 900_000 },
      { kind: "pause", node: "n2", at: 700_000, until: 800_000 },
    ];
    const [crash, ...later] = drawFaultBars(faults, 500_000, lanes);
    expect(crash).toMatchObject({ index: 0, from: 10_000, to: 500_000, instant: false });
    expect(crash!.description).toBe("crash of n1 from 10.0 ms to the end of the run");
    expect(later).toEqual([]);
  });

  it("match the plan in a system run's figure", () => {
    const raft = findSystem("raft");
    const swarm = raft.plan({}, 7);
    const result = raft.run(swarm, 7, { record: true });
    const { faults, lanes: diagramLanes } = visualizeSystem(raft, result);
    const started = swarm.faults.filter(({ at }) => at < result.run.endedAt);
    expect(faults!.length).toBe(started.length);
    expect(faults!.length).toBeGreaterThan(0);
    for (const { index, lanes: barLanes } of faults!) {
      const fault = swarm.faults[index]!;
      if ("node" in fault) expect(barLanes.map((lane) => diagramLanes[lane]!.id)).toEqual([fault.node]);
    }
  });
});
