import { naturalLogarithm, approxLogarithm, approxLogarithmError } from "./logarithm.ts";
import type { DrawSeries } from "./random.ts";
import type { Microseconds } from "./time.ts";

/** A distribution of durations. All values are integer microseconds. */
export type Distribution =
  | { readonly kind: "constant"; readonly value: Microseconds }
  /** Every integer from `min` to `max`, inclusive, is equally likely. */
  | { readonly kind: "uniform"; readonly min: Microseconds; readonly max: Microseconds }
  /** `min` plus an exponential with mean `mean` − `min`. */
  | { readonly kind: "exponential"; readonly mean: Microseconds; readonly min?: Microseconds };

export const constant = (value: Microseconds): Distribution => ({ kind: "constant", value });
export const uniform = (min: Microseconds, max: Microseconds): Distribution => ({ kind: "uniform", min, max });
export const exponential = (mean: Microseconds, min: Microseconds = 0): Distribution => ({
  kind: "exponential",
  mean,
  min,
});

/**
 * Samples a distribution by inverse transform.
 *
 * @param unit A number in [0, 1), usually from `KeyedRandom.unit`.
 * @returns A non-negative whole number of microseconds.
 * @example
 * sample(exponential(milliseconds(5)), keyedRandom(42).unit(0, 1));
 */
export function sample(distribution: Distribution, unit: number): Microseconds {
  switch (distribution.kind) {
    case "constant":
      return distribution.value;
    case "uniform":
      return distribution.min + Math.floor(unit * (distribution.max - distribution.min + 1));
    case "exponential": {
      const min = distribution.min ?? 0;
      return min + Math.round(-naturalLogarithm(1 - unit) * (distribution.mean - min));
    }
  }
}

const upperRange = 0x800_0000;

/**
 * A faster `sample(distribution, series.unit(id))` that returns the same value. The draw's upper 27 bits bound the
 * result, and if both bounds round to the same integer, the lower bits are never computed.
 */
export function drawSample(distribution: Distribution, series: DrawSeries, id: number): Microseconds {
  if (distribution.kind === "constant") return distribution.value;
  const upper = series.u32(id) >>> 5;
  if (distribution.kind === "uniform") {
    const valueCount = distribution.max - distribution.min + 1;
    const lowerBound = Math.floor((upper / upperRange) * valueCount);
    if (lowerBound === Math.floor(((upper + 1) / upperRange) * valueCount)) return distribution.min + lowerBound;
  } else {
    const min = distribution.min ?? 0;
    const scale = distribution.mean - min;
    // One minus the draw is more than (rest − 1) / 2^27 and at most rest / 2^27.
    const rest = upperRange - upper;
    const lowerBound = (27 * Math.LN2 - approxLogarithm(rest)) * scale;
    const error = approxLogarithmError * scale;
    // Math.round compiles to a branch, which would be mispredicted half the time.
    const rounded = Math.floor(lowerBound - error + 0.5);
    // ln(rest / (rest − 1)) < 1 / (rest − 1). The bound only holds for a positive scale.
    if (scale > 0 && rest > 1 && lowerBound + scale / (rest - 1) + error < rounded + 0.5) return min + rounded;
  }
  return sample(distribution, series.unit(id));
}

/**
 * Draws an exponential with mean 1 from 32 random bits, for hot paths that don't need an integer. The result is at most
 * 22.2, and probabilities come in steps of 2^−32.
 */
export function drawExponential(series: DrawSeries, id: number): number {
  // Round 0 up, because it has no logarithm.
  return 32 * Math.LN2 - approxLogarithm(series.u32(id) || 1);
}

/** The mean of a distribution, in microseconds. */
export function meanOf(distribution: Distribution): number {
  switch (distribution.kind) {
    case "constant":
      return distribution.value;
    case "uniform":
      return (distribution.min + distribution.max) / 2;
    case "exponential":
      return distribution.mean;
  }
}
