import type { ServiceRun } from "@fieldbook/load";
import { finalSeconds } from "./retry-storm-model.ts";
import type { RetryStormValues } from "./retry-storm-parameters.ts";

/** The fraction of offered load at which goodput counts as recovered. */
const recoveredFraction = 0.95;

/** The smoothing window for rates, in seconds. */
const windowSeconds = 10;

export interface RetryStormOutcome {
  /** Requests/s over the last `finalSeconds`. */
  readonly offered: number;
  readonly goodput: number;
  readonly recovers: boolean;
  /**
   * The percentage of attempts served in the last `finalSeconds` that had already timed out, or 0 if none were served.
   */
  readonly wastedShare: number;
  /** The time from the end of the dip until goodput holds for `windowSeconds`. Undefined if it never recovers. */
  readonly secondsToRecover: number | undefined;
  /** Attempts per request over the last `finalSeconds`; 1 when nothing was offered. */
  readonly amplification: number;
  /** The peak attempts per request over any `windowSeconds`. */
  readonly peakAmplification: number;
}

export function computeOutcome(values: RetryStormValues, { series }: ServiceRun): RetryStormOutcome {
  const from = values.duration - finalSeconds;
  const sumFinalWindow = (column: Float64Array): number => sum(column, from, values.duration);
  const goodput = sumFinalWindow(series.goodput);
  const wasted = sumFinalWindow(series.wasted);
  const offered = sumFinalWindow(series.offered);
  return {
    offered: offered / finalSeconds,
    goodput: goodput / finalSeconds,
    recovers: goodput >= recoveredFraction * offered,
    wastedShare: wasted === 0 ? 0 : (100 * wasted) / (wasted + goodput),
    secondsToRecover: findRecoverySeconds(values, series.goodput, series.offered),
    amplification: offered === 0 ? 1 : sumFinalWindow(series.attempts) / offered,
    peakAmplification: computePeakAmplification(series.attempts, series.offered),
  };
}

function findRecoverySeconds(
  values: RetryStormValues,
  goodput: Float64Array,
  offered: Float64Array,
): number | undefined {
  const dipEnd = values.calmSeconds + values.dipSeconds;
  for (let second = dipEnd; second + windowSeconds <= values.duration; second += 1) {
    const good = sum(goodput, second, second + windowSeconds);
    if (good >= recoveredFraction * sum(offered, second, second + windowSeconds)) return second - dipEnd;
  }
  return undefined;
}

function computePeakAmplification(attempts: Float64Array, offered: Float64Array): number {
  let peak = 1;
  for (let second = 0; second + windowSeconds <= offered.length; second += 1) {
    const requests = sum(offered, second, second + windowSeconds);
    if (requests > 0) peak = Math.max(peak, sum(attempts, second, second + windowSeconds) / requests);
  }
  return peak;
}

function sum(column: Float64Array, from: number, to: number): number {
  let total = 0;
  for (let index = from; index < to; index += 1) total += column[index]!;
  return total;
}
