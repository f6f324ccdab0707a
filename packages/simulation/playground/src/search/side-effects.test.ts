import { describe, expect, it } from "vitest";
import { assess } from "./assess.ts";
import type { FaultResult } from "./fault-run.ts";
import { buildVersion, createContext, createFault, createResult, runTask } from "./scripted-runs.fixture.ts";
import { findSideEffects } from "./side-effects.ts";

function listSideEffects(before: FaultResult, after: FaultResult, scope = ["api"]): string[] {
  const context = createContext(before.outcome.sources.length);
  const fixed = buildVersion(4);
  const original = runTask(assess(context, context.version, createFault("zone-down"), "screen"), () => before);
  const task = findSideEffects(context, fixed, scope, [original]);
  return runTask(task, ({ graph }) => (graph === fixed.graph ? after : before)).map(({ summary }) => summary);
}

describe("a fix's side effects", () => {
  const before = createResult({ failed: 100 });

  it("include a fault that now fails more requests", () => {
    expect(listSideEffects(before, createResult({ failed: 300 }))).toEqual([
      "The fault: 300 requests fail instead of 100.",
    ]);
  });

  it("name the source that got worse, even if the total improved", () => {
    expect(listSideEffects(createResult({ failed: 500 }, {}), createResult({}, { failed: 200 }))).toEqual([
      "The fault: 200 requests from source1 fail instead of 0.",
    ]);
  });

  it.each([50, 100, 125])("don't include a change from 100 to %i failures", (failed) => {
    expect(listSideEffects(before, createResult({ failed }))).toEqual([]);
  });

  it("don't include a fault that the system never recovered from anyway", () => {
    const stuck = createResult({ failed: 100, recoverySeconds: Infinity });
    expect(listSideEffects(stuck, createResult({ failed: 300 }))).toEqual([]);
  });

  it("are checked if the fault disturbs any part that the fix changed", () => {
    expect(listSideEffects(before, createResult({ failed: 300 }), ["db", "api"])).toHaveLength(1);
    expect(listSideEffects(before, createResult({ failed: 300 }), ["db"])).toEqual([]);
  });
});
