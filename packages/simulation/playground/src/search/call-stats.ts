import type { CallRecord } from "@fieldbook/load";
import { ratio, sum } from "../numbers.ts";

/** One call's behavior over part of a run. */
export interface CallStats {
  /** Retries and hedges per call. */
  readonly extraAttempts: number;
  readonly errorRate: number;
  readonly timeoutRate: number;
  readonly missRate: number;
}

/** Summarizes each call by its path, leaving out whatever had already happened in `earlier`. */
export function computeCallStats(
  calls: readonly CallRecord[],
  earlier: readonly CallRecord[] = [],
): Record<string, CallStats> {
  const entries = calls.map((call, index) => {
    const computeDelta = (count: (record: CallRecord) => number): number =>
      count(call) - (earlier[index] === undefined ? 0 : count(earlier[index]));
    const averagePerCall = (count: (record: CallRecord) => number): number =>
      ratio(
        computeDelta(count),
        computeDelta(({ calls: total }) => total),
      );
    const stats = {
      extraAttempts: averagePerCall(({ retries, hedges }) => retries + hedges),
      errorRate: averagePerCall(({ failures }) => sum(Object.values(failures))),
      timeoutRate: averagePerCall(({ failures }) => failures.timeout + failures.deadline),
      missRate: averagePerCall(({ cacheMisses, joined }) => cacheMisses + joined),
    };
    return [call.path, stats] as const;
  });
  return Object.fromEntries(entries);
}
