import { findSystem } from "@fieldbook/systems";
import { describe, expect, it } from "vitest";
import { removeIdleLanes } from "./idle-lanes.ts";
import { huntMutant, shrinkHunted } from "./mutant-search.ts";
import { visualizeSystem } from "./system-diagram.ts";
import { buildSpaceTimeDiagram } from "./space-time.ts";

const system = findSystem("two-phase-commit");
const shrunk = shrinkHunted(
  system,
  huntMutant(system, system.mutants[0]!.id, () => true),
)!.result;
// Add a client that has no calls in the script.
const planWithIdleClient = { ...shrunk.plan, clients: shrunk.plan.clients + 1 };
const { plan, run } = system.run(planWithIdleClient, shrunk.seed, { record: true });
const fullDiagram = buildSpaceTimeDiagram({
  run,
  nodes: plan.nodes,
  clocks: plan.clocks,
  describe: () => "",
  conflicting: [],
  description: "",
});

describe("a shrunk run's diagram", () => {
  it("has no idle lanes", () => {
    const { lanes, operations, messages, crashes } = removeIdleLanes(fullDiagram);
    expect(lanes.length).toBeLessThan(fullDiagram.lanes.length);
    const used = [
      ...operations.map(({ lane }) => lane),
      ...messages.flatMap(({ from, to }) => [from, to]),
      ...crashes.map(({ lane }) => lane),
    ];
    expect([...new Set(used)].toSorted((a, b) => a - b)).toEqual([...lanes.keys()]);
  });

  it("keeps each message's sender and receiver", () => {
    const describeMessages = ({ lanes, messages }: typeof fullDiagram): string[] =>
      messages.map(({ from, to, label }) => `${lanes[from]!.id} ${lanes[to]!.id} ${label}`);
    expect(describeMessages(removeIdleLanes(fullDiagram))).toEqual(describeMessages(fullDiagram));
  });

  it("keeps every lane if all are idle", () => {
    const allIdle = { ...fullDiagram, operations: [], messages: [], crashes: [] };
    expect(removeIdleLanes(allIdle)).toBe(allIdle);
  });

  it("is used for the system's figure", () => {
    const recordedRun = system.run(shrunk.plan, shrunk.seed, { record: true });
    expect(visualizeSystem(system, recordedRun).lanes).toEqual(removeIdleLanes(fullDiagram).lanes);
  });
});
