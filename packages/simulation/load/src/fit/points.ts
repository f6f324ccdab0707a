import { naturalExponential, naturalLogarithm } from "@fieldbook/kernel";
import { normalQuantile } from "../graph/durations/normal-quantile.ts";

/** A point on a CDF: the fraction `share` of requests take at most `time` µs. */
export interface Point {
  readonly time: number;
  readonly share: number;
}

/** Returns the standard normal quantile, clamped to what the data can resolve. */
export const clampedNormalQuantile = (quantile: number): number =>
  normalQuantile(Math.min(1 - 1e-6, Math.max(1e-6, quantile)));

/**
 * Interpolates a latency quantile, assuming a log-normal distribution between neighboring points.
 *
 * @param points In ascending order.
 * @returns NaN outside the range of the points.
 */
export function interpolateTime(points: readonly Point[], quantile: number): number {
  const above = points.findIndex((point) => point.share >= quantile);
  const high = points[above];
  if (high === undefined) return NaN;
  if (high.share === quantile) return high.time;
  const low = points[above - 1];
  if (low === undefined) return NaN;
  const fraction =
    (clampedNormalQuantile(quantile) - clampedNormalQuantile(low.share)) /
    (clampedNormalQuantile(high.share) - clampedNormalQuantile(low.share));
  const from = naturalLogarithm(low.time);
  const to = naturalLogarithm(high.time);
  return naturalExponential(from + (to - from) * fraction);
}
