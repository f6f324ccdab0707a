/**
 * Returns the nearest-rank percentile, or `undefined` if there are no values. It's always one of the values, so the
 * median of 1, 2, 3, and 4 is 2.
 *
 * @param ascending The values, sorted ascending.
 * @param percent From 0, the minimum, to 100, the maximum.
 */
export function percentile(ascending: ArrayLike<number>, percent: number): number | undefined {
  // In floating point, 99.9% of 1,000 is just over 999, which would round up to the maximum.
  const partsPerMillion = Math.round(percent * 10_000);
  return ascending[Math.max(0, Math.ceil((partsPerMillion * ascending.length) / 1_000_000) - 1)];
}

/** Like `percentile`, for values in any order. */
export const percentileOfUnsorted = (values: ArrayLike<number>, percent: number): number | undefined =>
  percentile(new Float64Array(values).sort(), percent);
