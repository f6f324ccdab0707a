/** White, Cobb, and Spratt found that batches of five work best. */
const batchSize = 5;
/** With fewer means, the standard error is meaningless and can be 0 by chance. */
const minBatches = 5;

/**
 * Applies MSER-5: returns how many initial values to drop to minimize the standard error of the rest, using means of
 * batches of five. White, "An Effective Truncation Heuristic for Bias Reduction in Simulation Output", Simulation 69
 * (1997); batches of five: White, Cobb, Spratt, "A Comparison of Five Steady-State Truncation Heuristics for
 * Simulation", Winter Simulation Conference 2000. If the minimum is in the second half, the run is too short or has no
 * steady state.
 *
 * @param values In time order, with NaN for missing values.
 * @returns A multiple of five, up to half of the values, or `undefined` if the minimum is in the second half.
 */
export function mser5(values: readonly number[]): number | undefined {
  const means = batchMeans(values);
  let best = Infinity;
  let cutoff = 0;
  let count = 0;
  let mean = 0;
  let squares = 0;
  // Work backward so that each cut is O(1), and use Welford's recurrence so that a large mean doesn't hide the
  // variance.
  for (let from = means.length - 1; from >= 0; from -= 1) {
    const value = means[from]!;
    if (Number.isNaN(value)) continue;
    count += 1;
    const delta = value - mean;
    mean += delta / count;
    squares += delta * (value - mean);
    if (count < minBatches) continue;
    const statistic = squares / (count * count);
    if (statistic <= best) {
      best = statistic;
      cutoff = from;
    }
  }
  return cutoff * 2 > means.length ? undefined : cutoff * batchSize;
}

/** Returns each batch's mean, ignoring missing values. It's NaN for a batch that has none. */
function batchMeans(values: readonly number[]): readonly number[] {
  return Array.from({ length: Math.floor(values.length / batchSize) }, (_, index) => {
    let count = 0;
    let sum = 0;
    for (let position = index * batchSize; position < (index + 1) * batchSize; position += 1) {
      if (Number.isNaN(values[position])) continue;
      count += 1;
      sum += values[position]!;
    }
    return count === 0 ? NaN : sum / count;
  });
}
