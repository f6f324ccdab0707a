import type { Estimate } from "../statistics/estimate.ts";
import { estimateMean, computeMoments, defaultConfidence } from "../statistics/estimate.ts";

export interface BatchMeans extends Estimate {
  /** The number of values per batch. */
  readonly batchSize: number;
  /**
   * The correlation of adjacent batch means. It's near 0 if the batches are long enough to be independent. If it's well
   * above 0, the interval is too narrow and the run needs to be longer.
   */
  readonly correlation: number;
}

/**
 * Estimates the mean of one long run by splitting it into equal batches, whose means are nearly independent and normal.
 * Use 10 to 30 batches, because more gain little and shorter ones are correlated (Schmeiser, "Batch Size Effects in the
 * Analysis of Simulation Output", Operations Research 30, 1982). Remove the warm-up first. Any remainder is dropped
 * from the start.
 *
 * @param values In time order.
 * @param batches An integer of at least 2.
 */
export function batchMeans(values: readonly number[], batches = 20, confidence = defaultConfidence): BatchMeans {
  if (!(Number.isSafeInteger(batches) && batches >= 2)) {
    throw new RangeError(`The number of batches must be an integer of at least 2; got ${batches}.`);
  }
  const batchSize = Math.floor(values.length / batches);
  if (batchSize === 0) {
    throw new RangeError(
      `${batches} batches need at least ${batches} values; got ${values.length}. Make the run longer.`,
    );
  }
  const first = values.length - batches * batchSize;
  const means = Array.from({ length: batches }, (_, batch) => {
    const from = first + batch * batchSize;
    return computeMoments(values.slice(from, from + batchSize)).mean;
  });
  return { ...estimateMean(means, confidence), batchSize, correlation: lag1Autocorrelation(means) };
}

/** Returns the lag-1 autocorrelation, or 0 if all values are equal. */
function lag1Autocorrelation(values: readonly number[]): number {
  const { mean, variance } = computeMoments(values);
  if (variance === 0) return 0;
  let products = 0;
  for (let index = 1; index < values.length; index += 1)
    products += (values[index]! - mean) * (values[index - 1]! - mean);
  return products / (variance * (values.length - 1));
}
