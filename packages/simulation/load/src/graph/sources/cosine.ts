const terms = 10;

/**
 * Returns cos(2π·turns), bit-identical on every JavaScript engine (see the kernel's `naturalLogarithm`). The error is
 * below 10^−15.
 */
export function cosTurns(turns: number): number {
  const fraction = Math.abs(turns - Math.round(turns));
  // Half a turn flips the sign. Beyond an eighth of a turn, the sine series converges faster.
  if (fraction > 0.25) return -cosTurns(0.5 - fraction);
  if (fraction <= 0.125) return sumSeries(2 * Math.PI * fraction, 0);
  const angle = 2 * Math.PI * (0.25 - fraction);
  return angle * sumSeries(angle, 1);
}

/** Computes Σ (−1)^k x^2k / (2k + odd)!, which is cos(x) if `odd` is 0 and sin(x) / x if it's 1. */
function sumSeries(x: number, odd: 0 | 1): number {
  let sum = 1;
  for (let k = terms; k >= 1; k -= 1) sum = 1 - (x * x * sum) / ((2 * k + odd) * (2 * k - 1 + odd));
  return sum;
}
