import { studentTQuantile } from "./student-t.ts";

/** A mean with its confidence interval. */
export interface Estimate {
  readonly mean: number;
  /** The interval's half-width, or NaN for fewer than two values. */
  readonly halfWidth: number;
  /** The confidence level. */
  readonly confidence: number;
  /** The number of independent values, batches, or cycles. */
  readonly count: number;
}

/** The default confidence level. */
export const defaultConfidence = 0.95;

/**
 * Returns the mean of independent replications with a Student's t interval. It assumes that the values are independent
 * and roughly normal. Law, "Simulation Modeling and Analysis", 5th edition (2015), section 9.4.1.
 *
 * @param values The mean of an empty list is NaN.
 * @param confidence From 0.5 to 0.9998.
 * @throws RangeError if a value isn't finite or the confidence is out of range.
 */
export function estimateMean(values: readonly number[], confidence = defaultConfidence): Estimate {
  const { mean, variance } = computeMoments(values);
  const count = values.length;
  const halfWidth = count < 2 ? NaN : halfWidthFactor(confidence, count - 1) * Math.sqrt(variance / count);
  return { mean, halfWidth, confidence, count };
}

/** Reports whether the interval contains a value. */
export const contains = ({ mean, halfWidth }: Estimate, value: number): boolean => Math.abs(mean - value) <= halfWidth;

/**
 * Returns an interval's half-width in standard errors.
 *
 * @throws RangeError unless the confidence is from 0.5 to 0.9998.
 */
export function halfWidthFactor(confidence: number, degreesOfFreedom: number): number {
  if (!(confidence >= 0.5 && confidence <= 0.9998)) {
    throw new RangeError(`The confidence must be from 0.5 to 0.9998, usually 0.95; got ${confidence}.`);
  }
  return studentTQuantile((1 + confidence) / 2, degreesOfFreedom);
}

/**
 * Computes the mean and unbiased variance in one pass, avoiding catastrophic cancellation. Welford, "Note on a Method
 * for Calculating Corrected Sums of Squares and Products", Technometrics 4 (1962).
 *
 * @returns NaN for the mean of no values, and for the variance of fewer than two.
 * @throws RangeError if a value isn't finite.
 */
export function computeMoments(values: readonly number[]): { readonly mean: number; readonly variance: number } {
  let mean = 0;
  let squares = 0;
  for (const [index, value] of values.entries()) {
    if (!Number.isFinite(value)) {
      throw new RangeError(`Value ${index + 1} of ${values.length} is ${value}; remove it, or fix its run.`);
    }
    const delta = value - mean;
    mean += delta / (index + 1);
    squares += delta * (value - mean);
  }
  const { length } = values;
  return { mean: length === 0 ? NaN : mean, variance: length < 2 ? NaN : squares / (length - 1) };
}
