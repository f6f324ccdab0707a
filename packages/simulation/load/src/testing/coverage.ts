import type { Estimate } from "../statistics/estimate.ts";
import { contains } from "../statistics/estimate.ts";

export interface Coverage {
  readonly runs: number;
  /** The number of intervals that contained the true value. */
  readonly contained: number;
  /** contained / runs, which is close to the confidence level for a sound method. */
  readonly rate: number;
  /** The mean half-width, because a uselessly wide interval also contains the true value. */
  readonly halfWidth: number;
}

/**
 * Measures how often an interval contains the true value, which tests both the estimator and the simulation. With 200
 * runs of a sound 95% interval, the coverage is from 0.90 to 0.99 in all but about 2 of 1,000 tests.
 *
 * @param runs At least 1.
 * @param estimateOne Returns the interval for a zero-based run index.
 */
export function measureCoverage(truth: number, runs: number, estimateOne: (run: number) => Estimate): Coverage {
  if (!(Number.isSafeInteger(runs) && runs >= 1)) {
    throw new RangeError(`The number of runs must be a positive integer; got ${runs}.`);
  }
  let contained = 0;
  let widths = 0;
  for (let run = 0; run < runs; run += 1) {
    const estimate = estimateOne(run);
    if (contains(estimate, truth)) contained += 1;
    widths += estimate.halfWidth;
  }
  return { runs, contained, rate: contained / runs, halfWidth: widths / runs };
}
