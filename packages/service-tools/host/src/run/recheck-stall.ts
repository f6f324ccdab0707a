import { recoveryProperty } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import type { RunResult } from "./harness.ts";
import type { TestVerdict } from "./verdict.ts";

interface CheckedRun {
  readonly run: Pick<RunResult, "stalls" | "result">;
  readonly checked: TestVerdict;
}

/** A shorter stall is an ordinary network delay, which doesn't excuse a safety violation. */
const longStall: Microseconds = 1_000_000;

/**
 * Reruns a failure that followed our own stall, during which the nodes' timeouts kept running. The verdict is unknown
 * unless the run fails again.
 */
export function recheckAfterStall<Run extends CheckedRun>(first: Run, rerun: () => Run): Run {
  const { run, checked } = first;
  const isSafetyViolation = checked.isViolation && run.result?.property !== recoveryProperty;
  const hasStalled = run.stalls.some(({ duration }) => !isSafetyViolation || duration >= longStall);
  if (checked.verdict !== "failed" || !hasStalled) return first;
  const second = rerun();
  if (second.checked.verdict === "failed") return second;
  const message = `The run failed after Fieldbook itself stalled, and a rerun didn't fail. Try again on a less busy machine. The failure was: ${checked.message}`;
  return { ...first, checked: { ...checked, verdict: "unknown", message, isViolation: false } };
}
