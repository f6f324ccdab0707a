/**
 * The Prometheus release whose query semantics to use. Since 2.51, `increase` extrapolates less for a counter that
 * starts near 0. Since 3.0, a range excludes a sample exactly at its start.
 */
export type PrometheusRelease = "2.0" | "2.51" | "3.0";

/** Prometheus extrapolates all the way to the edge of a range if it's within this many sample intervals. */
const threshold = 1.1;

/** A counter's samples within a range. Times are in ms. */
export interface CounterIncrease {
  /** The increase from the first sample to the last, adjusted for resets. */
  readonly increase: number;
  readonly firstValue: number;
  readonly first: number;
  readonly last: number;
  readonly samples: number;
}

/**
 * Returns the factor that extrapolates an increase to the edges of its range, but not below a counter value of 0.
 * Matches `extrapolatedRate` in Prometheus's promql/functions.go.
 */
export function computeExtrapolationFactor(
  { increase, firstValue, first, last, samples }: CounterIncrease,
  from: number,
  to: number,
  release: PrometheusRelease,
): number {
  const sampled = (last - first) / 1_000;
  const mean = sampled / (samples - 1);
  const limit = mean * threshold;
  const extrapolate = (gap: number): number => (gap < limit ? gap : mean / 2);
  const toStart = (first - from) / 1_000;
  const toZero = increase > 0 && firstValue >= 0 ? sampled * (firstValue / increase) : Infinity;
  const before = release === "2.0" ? extrapolate(Math.min(toStart, toZero)) : Math.min(extrapolate(toStart), toZero);
  return (sampled + before + extrapolate((to - last) / 1_000)) / sampled;
}
