import { recoveryProperty } from "@fieldbook/engine";
import type { Fault, TimedOperation } from "@fieldbook/engine";
import { expect, test } from "vitest";
import type { RunResult } from "./harness.ts";
import { checkRun } from "./verdict.ts";

const call = (calledAt: number, outcome: "ok" | "fail" | "open"): Partial<TimedOperation> => ({
  f: "generate",
  calledAt,
  outcome,
});

const failures: RunResult["failures"] = new Map([
  ["generate", { message: "n1 didn't respond.", log: ["unknown type"] }],
]);

/** A run in which every property holds and clients were scheduled until time 100. */
const makeRunWithFaults = (
  faults: readonly Partial<Fault>[],
  ...history: readonly Partial<TimedOperation>[]
): RunResult =>
  ({
    result: { run: { history }, plan: { healedAt: 100, faults }, verdict: "holds", message: "" },
    failures,
    stalls: [],
  }) as unknown as RunResult;

const makeRun = (...history: readonly Partial<TimedOperation>[]): RunResult => makeRunWithFaults([], ...history);

test("excludes requests cut off by the end of the test from availability", () => {
  expect(checkRun(makeRun(call(10, "ok"), call(120, "open")), { availability: 1 }).verdict).toBe("passed");
  expect(checkRun(makeRun(call(10, "ok"), call(20, "open")), { availability: 1 }).verdict).toBe("failed");
  expect(checkRun(makeRun(call(10, "ok"), call(20, "open")), { availability: 0.5 }).verdict).toBe("passed");
});

test("returns unknown if our own stall may explain low availability", () => {
  const checkWithStall = (at: number): string =>
    checkRun({ ...makeRun(call(10, "ok"), call(20, "fail")), stalls: [{ at, duration: 500_000 }] }, { availability: 1 })
      .verdict;
  expect([checkWithStall(15), checkWithStall(9_000_000)]).toEqual(["unknown", "failed"]);
});

test("explains why no request succeeded", () => {
  expect(checkRun(makeRun(call(10, "open")))).toMatchObject({
    verdict: "failed",
    message: "0 of 1 “generate” requests succeeded. n1 didn't respond.",
    log: ["unknown type"],
  });
});

test("doesn't blame a program when all its requests overlapped a fault", () => {
  const faults = [{ at: 5_000_000, until: 9_000_000 }];
  expect(checkRun(makeRunWithFaults(faults, call(8_000_000, "open"))).verdict).toBe("unknown");
  expect(checkRun(makeRunWithFaults(faults, call(1_000_000, "open"), call(8_000_000, "open"))).verdict).toBe("failed");
});

test("allows a shrunk run to consist only of rejected requests", () => {
  expect(checkRun(makeRun(call(10, "fail"))).verdict).toBe("failed");
  expect(checkRun(makeRun(call(10, "fail")), { isShrunk: true }).verdict).toBe("unknown");
  expect(checkRun(makeRun(call(10, "open")), { isShrunk: true }).verdict).toBe("failed");
});

test("includes the log of a node that stopped responding", () => {
  const result = { run: { history: [] }, verdict: "violated", property: recoveryProperty, message: "No response." };
  const run = { result, failures: new Map(), unresponsiveLog: ["out of memory"] } as unknown as RunResult;
  expect(checkRun(run)).toMatchObject({ verdict: "failed", log: ["out of memory"] });
});
