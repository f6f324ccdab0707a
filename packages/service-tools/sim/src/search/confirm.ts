import { NoVerdictError, SimulationFailure } from "../errors.ts";
import type { Fault, RunResult, TestCase } from "../model.ts";
import { formatEvidence, formatFailure } from "../report/text.ts";
import { formatReplay } from "./replay-string.ts";

export type Runner = (testCase: TestCase) => Promise<RunResult>;

const shorterDurationsMs = [100, 1000, 2000, 5000, 10_000, 30_000];

export const sharedStateAdvice =
  "Some state outlives a run. Create variables inside the test, start hosts from entry files, and keep files in sim.tempDir().";

/** Identifies a failure, ignoring counts and IDs. */
const signatureOf = ({ outcome }: RunResult): string =>
  outcome.kind === "fail" ? `fail ${outcome.message.split("\n")[0]!.replaceAll(/[\w-]*\d[\w-]*/g, "N")}` : outcome.kind;

async function shrink(run: Runner, failing: RunResult, deadlineMs: number): Promise<RunResult> {
  let best = failing;
  const attempt = async (faults: readonly Fault[]): Promise<void> => {
    if (performance.now() > deadlineMs) return;
    const result = await run({ seed: failing.seed, faults });
    if (signatureOf(result) === signatureOf(failing)) best = result;
  };
  for (const { at } of failing.faults.toReversed()) await attempt(best.faults.filter((fault) => fault.at !== at));
  for (const { at } of best.faults) {
    const simplify = async (change: (fault: Fault) => Fault | false): Promise<void> => {
      const index = best.faults.findIndex((fault) => fault.at === at);
      const simpler = index >= 0 && change(best.faults[index]!);
      if (simpler) await attempt(best.faults.with(index, simpler));
    };
    await simplify(
      (fault) => "deliveredPercent" in fault && fault.deliveredPercent > 0 && { ...fault, deliveredPercent: 0 },
    );
    await simplify((fault) => fault.kind === "crash" && fault.isSent && { ...fault, isSent: false });
    for (const durationMs of shorterDurationsMs) {
      await simplify((fault) => "durationMs" in fault && durationMs < fault.durationMs && { ...fault, durationMs });
    }
  }
  return best;
}

/**
 * Returns if the run passed. A failure is shrunk until `deadlineMs`, and only reported if it then fails again.
 *
 * @throws SimulationFailure or NoVerdictError
 */
export async function assertPassed(run: Runner, result: RunResult, deadlineMs = 0): Promise<void> {
  const smallest = result.outcome.kind === "fail" ? await shrink(run, result, deadlineMs) : result;
  const { outcome, seed, faults } = smallest;
  if (outcome.kind === "pass") return;
  if (outcome.kind === "no-verdict") throw outcome.error;
  const rerun = await run({ seed, faults });
  // A test that has started to fail on its own would otherwise be blamed on a fault or a seed.
  const control = result.seed === 0 && result.faults.length === 0 ? undefined : await run({ seed: 0, faults: [] });
  if (rerun.outcome.kind === "no-verdict") throw rerun.outcome.error;
  if (signatureOf(rerun) !== signatureOf(smallest) || (control && control.outcome.kind !== "pass")) {
    throw inconsistent(smallest);
  }
  const message = formatFailure(outcome.message, smallest, rerun, result.faults.length);
  throw new SimulationFailure(message, formatReplay(smallest), outcome.error);
}

export function inconsistent(result: RunResult): NoVerdictError {
  const failure =
    result.outcome.kind === "fail" ? `\nThe failure was: ${result.outcome.message}\n\n${formatEvidence(result)}` : "";
  return new NoVerdictError(`the same run had two different results. ${sharedStateAdvice}${failure}`);
}
