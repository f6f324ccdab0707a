import type { Fault, Plan, SystemRun, TimedOperation } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import type { Harness } from "./harness.ts";

/** How much of a fault to keep before the first request and after the last one. */
const leadIn: Microseconds = milliseconds(200);
const leadOut: Microseconds = milliseconds(3_000);

/**
 * Plans a short run with only the operations that show a violation and the fault they overlapped. Real-time runs are too
 * slow for the hundreds of attempts that shrinking takes, but these operations usually fail on their own.
 *
 * @returns `undefined` if there are no such operations.
 */
export function planIsolatedRun(
  harness: Harness,
  { plan, run, operations: violating }: SystemRun,
): { readonly harness: Harness; readonly plan: Plan } | undefined {
  const { config, clientsStart } = harness;
  const { operations } = harness.settings;
  const involved = violating.map((index) => run.history[index]!);
  if (involved.length === 0) return undefined;
  const finalCalls = involved.filter(({ k }) => k >= operations);
  const calls =
    finalCalls.length < involved.length ? involved.filter(({ k }) => k < operations) : guessLostWrites(run.history);
  if (calls.length === 0) return undefined;
  const from = Math.min(...calls.map(({ calledAt }) => calledAt)) - leadIn;
  const to = Math.max(...calls.map(({ calledAt }) => calledAt)) + leadOut;
  const lastResponse = Math.max(...involved.map(({ returnedAt }) => returnedAt));
  const computeOverlap = (fault: Fault): number => Math.min(to, lastResponse, fault.until) - Math.max(from, fault.at);
  const [fault] = plan.faults
    .filter((item) => computeOverlap(item) > 0)
    .toSorted((a, b) => computeOverlap(b) - computeOverlap(a));
  const shift = from - clientsStart;
  const faults =
    fault === undefined
      ? []
      : [{ ...fault, at: Math.max(from, fault.at) - shift, until: Math.min(to, fault.until) - shift }];
  const healedAt = to - shift;
  const script = [
    ...calls.map(({ client, k, calledAt }) => ({ client, k, at: calledAt - shift })),
    ...finalCalls.map(({ client, k }) => ({ client, k, at: healedAt })),
  ];
  return {
    harness: harness.withConfig({ ...config, duration: healedAt - clientsStart, planned: operations }),
    plan: { ...plan, faults, script, healedAt, until: healedAt + milliseconds(30_000), recovers: false },
  };
}

/**
 * A wrong final value, such as a counter's total, doesn't say which write was lost. This guesses the first two that
 * overlapped, or else the first one. The guess is only reported if it reproduces the failure.
 */
function guessLostWrites(history: readonly TimedOperation[]): readonly TimedOperation[] {
  const writes = history.filter(({ input, outcome }) => outcome === "ok" && input !== null && input !== 0);
  const second = writes.findIndex(({ calledAt }, index) => index > 0 && calledAt < writes[index - 1]!.returnedAt);
  return second < 0 ? writes.slice(0, 1) : writes.slice(second - 1, second + 1);
}
