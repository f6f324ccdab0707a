import { fractionPower } from "../theory/ranges.ts";

const negligible = 1e-18;

/**
 * The mean time in the system with d choices: Σ λ^((d^k − d) / (d − 1)), times E[S]. 1 / (1 − λ) for one
 * choice.
 *
 * @param utilization In [0, 1).
 * @param choices A positive integer.
 */
export function sojournWithChoices(utilization: number, choices: number, meanServiceTime = 1): number {
  if (choices === 1) return meanServiceTime / (1 - utilization);
  let sum = 0;
  let exponent = 0;
  for (;;) {
    const term = fractionPower(utilization, exponent);
    if (term < negligible) return sum * meanServiceTime;
    sum += term;
    exponent = (exponent + 1) * choices;
  }
}
