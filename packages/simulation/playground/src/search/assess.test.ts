import { describe, expect, it } from "vitest";
import type { Fault } from "../experiment/fault.ts";
import { assess, examine } from "./assess.ts";
import type { FaultResult } from "./fault-run.ts";
import { createContext, createFault, createResult, runTask } from "./scripted-runs.fixture.ts";

/** Assesses a fault in a service that 30% of each source's requests need. */
function assessResult(fault: Fault, result: FaultResult, instances = 3) {
  const context = createContext(result.outcome.sources.length, instances);
  const outage = createResult(...result.outcome.sources.map(() => ({ failed: 300 })));
  return runTask(assess(context, context.version, fault, "trial"), (job) => (job.fault === fault ? result : outage));
}

describe("a weak spot", () => {
  const surge = createFault("traffic", {
    incidents: [{ kind: "traffic", source: "users", factor: 4, at: 0, until: 30_000_000 }],
  });

  it.each([
    ["a normal day", createFault("none"), 3, 10, 15],
    ["one of three instances down", createFault("instance-down"), 3, 50, 60],
    ["the only instance down", createFault("instance-down"), 1, 370, 390],
    ["errors from one of three instances", createFault("instance-errors"), 3, 210, 230],
    ["a cache flush", createFault("cache-flush"), 3, 50, 60],
    ["a zone down", createFault("zone-down"), 3, 50, 60],
    ["a slow dependency", createFault("slow"), 3, 370, 390],
    ["twice the traffic that fits", surge, 3, 590, 620],
    ["a scripted incident", createFault("incident"), 3, 1_000, 1_200],
  ])("is more failures than %s has to cause", (_, fault, instances, acceptable, excessive) => {
    const isWeak = (failed: number): boolean => assessResult(fault, createResult({ failed }), instances).isWeak;
    expect([isWeak(acceptable), isWeak(excessive)]).toEqual([false, true]);
  });

  it("can affect only one source", () => {
    const fault = createFault("slow");
    expect(assessResult(fault, createResult({}, { failed: 300 })).isWeak).toBe(false);
    expect(assessResult(fault, createResult({}, { failed: 800 }))).toMatchObject({
      isWeak: true,
      avoidable: 500,
      isPartialDependency: true,
    });
  });

  it.each([
    [15, false],
    [16, true],
  ])("includes a slow recovery with few failures: %i s is %s", (recoverySeconds, isWeak) => {
    expect(assessResult(createFault("slow"), createResult({ recoverySeconds })).isWeak).toBe(isWeak);
  });

  it.each([
    [{}, false],
    [{ failed: 30 }, true],
    [{ recoverySeconds: 8 }, true],
  ])("is confirmed by a longer run if the short run is borderline: %j", (screened, isWeak) => {
    const context = createContext();
    const task = examine(context, context.version, createFault("zone-down"));
    expect(runTask(task, ({ depth }) => createResult(depth === "screen" ? screened : { failed: 500 })).isWeak).toBe(
      isWeak,
    );
  });
});
