import type { Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { runScript } from "../script.fixture.ts";
import type { ScriptRun } from "../script.fixture.ts";
import { injectBug } from "../shared/known-bug.ts";
import { phiAccrualBugs } from "./phi-accrual-bugs.ts";
import { correctSystem, phiAccrual } from "./phi-accrual.ts";
import type { PhiConfig, PhiState } from "./phi-accrual.ts";
import { computeSuspicionLevel } from "./suspicion-level.ts";

describe("the suspicion level (Hayashibara et al. 2004)", () => {
  it("is −log₁₀ of the probability that a heartbeat arrives even later", () => {
    // Upper tails of the normal distribution, from tables.
    const tails = [
      [1, 0.158_655_254],
      [2, 0.022_750_132],
      [3, 0.001_349_898],
      [4, 3.167_124e-5],
      [5, 2.866_516e-7],
      [6, 9.865_876e-10],
    ] as const;
    for (const [deviations, tail] of tails) {
      const difference = -Math.log10(tail) - computeSuspicionLevel(100 + deviations * 10, 100, 10);
      expect(difference).toBeGreaterThanOrEqual(0);
      expect(difference).toBeLessThan(deviations < 3 ? 0.01 : 0.001);
    }
  });

  it("underestimates by at most 0.053, just as the heartbeat is due", () => {
    expect(-Math.log10(0.5) - computeSuspicionLevel(100.000_001, 100, 10)).toBeCloseTo(0.0525, 3);
  });

  it("is 0 before a heartbeat is due", () => {
    expect(computeSuspicionLevel(99, 100, 10)).toBe(0);
  });
});

const run = (
  faults: readonly Fault[],
  until: number,
  config: Partial<PhiConfig> = {},
  node = phiAccrual,
): ScriptRun<PhiState> => runScript(node, { ...correctSystem.config, ...config }, { clients: [], faults, until });

/** Returns each node's suspects. */
const listSuspects = ({ nodes }: ScriptRun<PhiState>): string[] =>
  nodes.map(({ state }) => [...state.monitored].flatMap(([name, peer]) => (peer.suspected ? [name] : [])).join(" "));

const crash = (node: string, at: number, until: number): Fault => ({
  kind: "crash",
  node,
  at: milliseconds(at),
  until: milliseconds(until),
});

describe("the φ accrual failure detector", () => {
  it("suspects no one while heartbeats arrive", () => {
    expect(listSuspects(run([], 1_000))).toEqual(["", "", ""]);
    expect(run([], 1_000).marks.get("a node was suspected")?.times ?? 0).toBe(0);
  });

  it("suspects a crashed node within a few heartbeats and trusts it again after it restarts", () => {
    const down = [crash("n2", 300, 900)];
    expect(listSuspects(run(down, 330))).toEqual(["", "", ""]);
    expect(listSuspects(run(down, 450))).toEqual(["n2", "", "n2"]);
    expect(listSuspects(run(down, 950))).toEqual(["", "", ""]);
  });

  it("accepts a heartbeat from a new incarnation despite its lower number", () => {
    const { nodes } = run([crash("n2", 500, 520)], 700);
    expect(nodes[0]!.state.monitored.get("n2")).toMatchObject({ life: 2, suspected: false });
  });

  it("isn't affected by wall-clock jumps", () => {
    const step: Fault = { kind: "clock-step", node: "n1", at: 300_000, until: 2_000_000, by: 100_000 };
    const countSuspicions = (node = phiAccrual): number =>
      run([step], 600, {}, node).marks.get("a node was suspected")?.times ?? 0;
    expect(countSuspicions()).toBe(0);
    const wallClockBug = phiAccrualBugs.find(({ id }) => id === "silence-by-time-of-day")!;
    expect(countSuspicions(injectBug(phiAccrual, wallClockBug.overrides!))).toBeGreaterThan(0);
  });

  it("detects a crash just as quickly after an outage, because outages aren't sampled", () => {
    const outage: Fault = { kind: "isolation", node: "n2", at: milliseconds(300), until: milliseconds(700) };
    const faults = [outage, crash("n2", 850, 2_000)];
    expect(listSuspects(run(faults, 1_000))[0]).toBe("n2");
    expect(listSuspects(run(faults, 1_000, { maxGap: milliseconds(10_000) }))[0]).toBe("");
  });
});
