/** A confidence interval. The function that returns it specifies the level. */
export interface Interval {
  readonly low: number;
  readonly high: number;
}

/** Standard normal quantiles: two-sided 95% and 99%. */
const z95 = 1.959_963_984_540_054;
const z99 = 2.575_829_303_548_901;

/**
 * Returns the 95% Wilson score interval for `count` out of `runs` (Wilson, JASA 22, 1927). Unlike the Wald interval, it
 * stays within [0, 1] and works for a count of 0.
 */
export function shareInterval(count: number, runs: number): Interval {
  if (!(runs > 0) || count < 0 || count > runs) {
    throw new RangeError(`A proportion needs a count from 0 to the number of runs; got ${count} of ${runs}.`);
  }
  const p = count / runs;
  const square = (z95 * z95) / runs;
  const center = (p + square / 2) / (1 + square);
  const halfWidth = (z95 * Math.sqrt((p * (1 - p)) / runs + square / (4 * runs))) / (1 + square);
  return { low: count === 0 ? 0 : center - halfWidth, high: count === runs ? 1 : center + halfWidth };
}

/** The count, mean, and sum of squared deviations of a sample. Moments can be merged. */
export interface Moments {
  readonly count: number;
  readonly mean: number;
  readonly squares: number;
}

export const emptyMoments: Moments = { count: 0, mean: 0, squares: 0 };

/** Adds a value using Welford's algorithm (Technometrics 4(3), 1962). */
export function addValue(moments: Moments, value: number): Moments {
  const count = moments.count + 1;
  const delta = value - moments.mean;
  const mean = moments.mean + delta / count;
  return { count, mean, squares: moments.squares + delta * (value - mean) };
}

/** Chan, Golub, LeVeque, "Updating Formulae and a Pairwise Algorithm for Computing Sample Variances" (1979). */
export function mergeMoments(a: Moments, b: Moments): Moments {
  const count = a.count + b.count;
  if (count === 0) return emptyMoments;
  const delta = b.mean - a.mean;
  return {
    count,
    mean: a.mean + (delta * b.count) / count,
    squares: a.squares + b.squares + (delta * delta * a.count * b.count) / count,
  };
}

/** The normal approximation is overconfident with fewer runs. */
export const minRunsForInterval = 30;

/**
 * The 99% confidence interval of the mean of independent runs, by the normal approximation.
 *
 * @throws RangeError for fewer than 30 runs, where the approximation is overconfident.
 */
export function meanInterval(moments: Moments): Interval {
  if (moments.count < minRunsForInterval) {
    throw new RangeError(
      `A confidence interval for a mean needs at least ${minRunsForInterval} runs; got ${moments.count}.`,
    );
  }
  const halfWidth = z99 * Math.sqrt(moments.squares / (moments.count - 1) / moments.count);
  return { low: moments.mean - halfWidth, high: moments.mean + halfWidth };
}
