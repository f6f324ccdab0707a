import { fractionPower } from "../theory/ranges.ts";

/**
 * Returns the mean attempts per request, with a limit of `attempts`, when each attempt fails independently
 * with probability `failure`: the geometric series (1 − p^n) / (1 − p).
 *
 * @param failure From 0 to 1.
 * @param attempts A positive integer.
 */
export function meanAttempts(failure: number, attempts: number): number {
  if (failure === 1) return attempts;
  // The quotient loses precision near 1, but the sum doesn't.
  if (attempts <= 1_000) {
    let sum = 0;
    for (let attempt = 0; attempt < attempts; attempt += 1) sum = sum * failure + 1;
    return sum;
  }
  return (1 - fractionPower(failure, attempts)) / (1 - failure);
}

/** Returns the fraction of requests that fail every attempt, p^n. */
export function computeFinalFailureRate(failure: number, attempts: number): number {
  return fractionPower(failure, attempts);
}

/**
 * Returns how many attempts one request sends to a failing bottom layer if each layer above makes `attempts` attempts:
 * attempts^layers. Brooker, "Timeouts, Retries, and Backoff with Jitter", Amazon Builders' Library (2019): five layers
 * of three attempts make 243.
 *
 * @param layers The number of layers that retry, a non-negative integer.
 */
export function countLayeredAttempts(attempts: number, layers: number): number {
  let product = 1;
  for (let layer = 0; layer < layers; layer += 1) product *= attempts;
  return product;
}

/**
 * Returns the long-run maximum of attempts per request under a retry budget. That's 1 + budget, or less if there aren't
 * enough failures to use it.
 *
 * @param budget At least 0. Use 0.1 for a 10% budget.
 */
export function meanAttemptsWithBudget(failure: number, attempts: number, budget: number): number {
  return Math.min(meanAttempts(failure, attempts), 1 + budget);
}
