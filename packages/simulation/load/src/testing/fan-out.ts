import { naturalLogarithm } from "@fieldbook/kernel";
import { fractionPower } from "../theory/ranges.ts";

/**
 * Returns the leaf quantile that corresponds to quantile p of the slowest of n leaves, p^(1/n). The median of
 * a fan-out to 100 leaves is one leaf's p99.3.
 *
 * @param p From 0 to 1.
 * @param leaves A positive integer.
 */
function leafQuantile(p: number, leaves: number): number {
  return p === 0 ? 0 : fractionPower(p, 1 / leaves);
}

/**
 * The mean time until `needed` of `leaves` have responded, when each takes an exponential time: mean × Σ 1/j for j from
 * n − k + 1 to n. Rényi, "On the Theory of Order Statistics", Acta Mathematica Hungarica 4 (1953).
 *
 * @param needed An integer from 1 to `leaves`. Default: all.
 */
export function exponentialFanOutMean(mean: number, leaves: number, needed = leaves): number {
  checkNeeded(leaves, needed);
  let sum = 0;
  for (let remaining = leaves; remaining > leaves - needed; remaining -= 1) sum += 1 / remaining;
  return mean * sum;
}

/**
 * Returns a quantile of the time until all n exponential leaves have responded, −mean × ln(1 − p^(1/n)).
 *
 * @param p In [0, 1).
 */
export function exponentialFanOutQuantile(mean: number, leaves: number, p: number): number {
  const leafP = leafQuantile(p, leaves);
  if (leafP === 1) throw new RangeError(`The quantile is too close to 1; got ${p}.`);
  return leafP === 0 ? 0 : -mean * naturalLogarithm(1 - leafP);
}

function checkNeeded(leaves: number, needed: number): void {
  if (needed > leaves) throw new RangeError(`${needed} responses are needed, but only ${leaves} requests are sent.`);
}
