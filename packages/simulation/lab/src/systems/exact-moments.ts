import type { Moments } from "../statistics.ts";

/**
 * Moments of integers with exact sums, so that the result doesn't depend on how runs are grouped.
 */
export interface ExactMoments extends Moments {
  /** A decimal string, because a sum of squares can exceed what a JSON number holds exactly. */
  readonly sum: string;
  readonly sumOfSquares: string;
}

function computeMoments(count: number, sum: bigint, sumOfSquares: bigint): ExactMoments {
  const divisor = Math.max(count, 1);
  return {
    count,
    mean: Number(sum) / divisor,
    squares: Number(BigInt(count) * sumOfSquares - sum * sum) / divisor,
    sum: String(sum),
    sumOfSquares: String(sumOfSquares),
  };
}

/** @param values Integers. */
export function computeExactMoments(values: readonly number[]): ExactMoments {
  const exact = values.map(BigInt);
  const sumBigInts = (numbers: readonly bigint[]): bigint => numbers.reduce((sum, value) => sum + value, 0n);
  return computeMoments(values.length, sumBigInts(exact), sumBigInts(exact.map((value) => value * value)));
}

export function mergeExactMoments(a: ExactMoments, b: ExactMoments): ExactMoments {
  if (a.count === 0) return b;
  if (b.count === 0) return a;
  return computeMoments(
    a.count + b.count,
    BigInt(a.sum) + BigInt(b.sum),
    BigInt(a.sumOfSquares) + BigInt(b.sumOfSquares),
  );
}
