/** A 95% confidence interval. */
export interface Interval {
  readonly low: number;
  readonly high: number;
}

const tail = 0.025;
/** The 97.5th percentile of the standard normal distribution. */
const z = 1.959963984540054;

/**
 * Returns the Wilson score interval for `hits` out of `total`. Wilson, "Probable Inference, the Law of Succession, and
 * Statistical Inference", Journal of the American Statistical Association 22 (1927).
 *
 * @param total At least 1.
 */
export function wilsonInterval(hits: number, total: number): Interval {
  const proportion = hits / total;
  const square = (z * z) / total;
  const middle = proportion + square / 2;
  const margin = z * Math.sqrt((proportion * (1 - proportion) + square / 4) / total);
  return {
    low: hits === 0 ? 0 : (middle - margin) / (1 + square),
    high: hits === total ? 1 : (middle + margin) / (1 + square),
  };
}

/** Returns P(N ≤ count) for a Poisson variable, summing from the largest term down. */
function poissonCdf(count: number, mean: number, logFactorial: number): number {
  let term = Math.exp(count * Math.log(mean) - mean - logFactorial);
  let sum = 0;
  for (let k = count; k >= 0 && term > sum * 1e-16; k -= 1) {
    sum += term;
    term *= k / mean;
  }
  return sum;
}

/** Finds the mean for which P(N ≤ count) equals `probability`, by bisection. */
function solvePoissonMean(count: number, probability: number): number {
  let logFactorial = 0;
  for (let factor = 2; factor <= count; factor += 1) logFactorial += Math.log(factor);
  // Below the mode, the sum would start at the wrong end, so start the search there.
  let low = probability > 0.5 ? 0 : count;
  let high = count + 10 * Math.sqrt(count + 1) + 10;
  for (let step = 0; step < 60; step += 1) {
    const middle = (low + high) / 2;
    const cdf = middle < count ? 1 - poissonTail(count, middle, logFactorial) : poissonCdf(count, middle, logFactorial);
    if (cdf > probability) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

/** Returns P(N > count), summing upward, which is accurate when the result is small. */
function poissonTail(count: number, mean: number, logFactorial: number): number {
  let term = Math.exp(count * Math.log(mean) - mean - logFactorial);
  let sum = 0;
  for (let next = count + 1; ; next += 1) {
    term *= mean / next;
    if (!(term > sum * 1e-16)) return sum;
    sum += term;
  }
}

/**
 * Returns the exact interval for a Poisson mean. Garwood, "Fiducial Limits for the Poisson Distribution", Biometrika 28
 * (1936).
 */
export const poissonInterval = (count: number): Interval => ({
  low: count === 0 ? 0 : solvePoissonMean(count - 1, 1 - tail),
  high: solvePoissonMean(count, tail),
});

/**
 * Returns the critical value of Student's t for `groups` independent groups. Uses Abramowitz and Stegun 26.7.5, which
 * is accurate to 1% from four degrees of freedom. With fewer, it returns Infinity.
 */
export function criticalValue(groups: number): number {
  const degreesOfFreedom = groups - 1;
  if (degreesOfFreedom < 4) return Infinity;
  const first = (z ** 3 + z) / 4;
  const second = (5 * z ** 5 + 16 * z ** 3 + 3 * z) / 96;
  const third = (3 * z ** 7 + 19 * z ** 5 + 17 * z ** 3 - 15 * z) / 384;
  return z + (first + (second + third / degreesOfFreedom) / degreesOfFreedom) / degreesOfFreedom;
}
