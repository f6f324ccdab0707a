import { runSystem } from "@fieldbook/engine";
import { describe, expect, it } from "vitest";
import { findSystem, systems } from "./systems.ts";

/** Quick checks that every system must pass. `fieldbook campaign` and `fieldbook mutants` go further. */

const runs = 100;
/** These runs call each handler twice per event. Nine runs cover every message that 100 runs send. */
const checkedRuns = 9;
const runsToSearch = 3_000;

/** Seeds for situations that the search takes many runs to reach. They're tried first, before the normal search. */
const rareSeeds: Readonly<Record<string, readonly number[]>> = {
  "multi-paxos": [528],
  raft: [145],
  "viewstamped-replication": [163, 347],
  "partitioned-log": [74, 92],
};

describe.each(systems.map((system) => [system.id, system] as const))("%s", (_id, system) => {
  /** The listed situations that no run has reached. */
  const missing = new Set(system.sometimes);
  const searchSeeds = [
    ...(rareSeeds[system.id] ?? []),
    ...Array.from({ length: runsToSearch }, (_, index) => index + 1),
  ];
  const tried = new Set<number>();
  const run = (seed: number) => {
    tried.add(seed);
    const result = runSystem(system, { seed }, { checked: seed <= checkedRuns });
    for (const [label, { times }] of result.run.marks) if (times > 0) missing.delete(label);
    return result;
  };

  it(`passes swarm testing, with deterministic handlers`, { timeout: 60_000 }, () => {
    for (let seed = 1; seed <= runs; seed += 1) {
      const { verdict, property, message } = run(seed);
      expect({ seed, verdict, property, message }).toMatchObject({ verdict: "holds" });
    }
  });

  it("passes without faults", () => {
    const faultFree = runSystem(system, { faults: "calm", seed: 1 });
    expect(faultFree.verdict).toBe("holds");
    expect(faultFree.run.history.length).toBeGreaterThan(0);
  });

  it.each(system.mutants.map(({ id }) => id))("fails with mutant %s", { timeout: 60_000 }, (mutant) => {
    expect(searchSeeds.some((seed) => runSystem(system, { mutant, seed }).verdict === "violated")).toBe(true);
  });

  it("has at least two mutants, each with a note on where the bug has been seen", () => {
    expect(system.mutants.length).toBeGreaterThanOrEqual(2);
    for (const { description, seen } of system.mutants) {
      expect(description).toMatch(/\.$/);
      expect(seen.length).toBeGreaterThan(10);
    }
  });

  it("reaches every situation it lists", { timeout: 60_000 }, () => {
    for (const seed of searchSeeds) if (missing.size > 0 && !tried.has(seed)) run(seed);
    expect([...missing]).toEqual([]);
  });

  it("cites its paper and states what it leaves out", () => {
    expect(system.source).toMatch(/\d{4}/);
    expect(system.description).toMatch(/\.$/);
    expect(system.leavesOut).toMatch(/\.$/);
  });
});

it("finds systems by ID, and lists the valid IDs for an unknown one", () => {
  for (const system of systems) expect(findSystem(system.id)).toBe(system);
  expect(new Set(systems.map(({ id }) => id)).size).toBe(systems.length);
  expect(() => findSystem("none")).toThrow('Unknown system "none". Systems: ');
});
