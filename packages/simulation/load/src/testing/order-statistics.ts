import { fractionPower } from "../theory/ranges.ts";

/**
 * The mean of the k-th smallest of n uniform values from 0 to `width`: k / (n + 1) × width. David and Nagaraja, "Order
 * Statistics", 3rd edition (2003), section 3.1.
 *
 * @param rank K, an integer from 1 to `count`.
 */
export function uniformOrderMean(width: number, count: number, rank: number): number {
  return (width * rank) / (count + 1);
}

/**
 * Returns the time by which n clients spread uniformly over `width` have all arrived, with probability `p`. That's
 * p^(1/n) × width.
 */
export function uniformMaxQuantile(width: number, count: number, p: number): number {
  return p === 0 ? 0 : width * fractionPower(p, 1 / count);
}
