import type { Estimate } from "../statistics/estimate.ts";
import { halfWidthFactor, computeMoments, defaultConfidence } from "../statistics/estimate.ts";

/** One cycle's totals: the sum of the measured value, and the number of customers or the time that it covers. */
export interface Cycle {
  readonly sum: number;
  readonly length: number;
}

/**
 * Estimates a ratio of means from i.i.d. cycles, each running from one empty system to the next. It needs neither a
 * warm-up nor a choice of batches. Crane and Lemoine, "An Introduction to the Regenerative Method for Simulation
 * Analysis" (1977); Law 2015, section 9.5.3. The bias is on the order of 1/cycles.
 *
 * It also works for a ratio over independent runs, such as total wait over total customers.
 */
export function estimateRatio(cycles: readonly Cycle[], confidence = defaultConfidence): Estimate {
  const count = cycles.length;
  if (count < 2) throw new RangeError(`A ratio needs at least two cycles; got ${count}. Make the run longer.`);
  const sums = computeMoments(cycles.map(({ sum }) => sum));
  const lengths = computeMoments(cycles.map(({ length }) => length));
  if (!(lengths.mean > 0)) throw new RangeError("The lengths of the cycles sum to 0 or less: nothing was measured.");
  const mean = sums.mean / lengths.mean;
  const { variance } = computeMoments(cycles.map(({ sum, length }) => sum - mean * length));
  const halfWidth = (halfWidthFactor(confidence, count - 1) * Math.sqrt(variance / count)) / lengths.mean;
  return { mean, halfWidth, confidence, count };
}
