import type { Microseconds } from "@fieldbook/kernel";
import type { Backoff } from "../declaration.ts";

/**
 * Returns the delay before a retry. The kinds are from Brooker, "Exponential Backoff And Jitter", AWS Architecture
 * Blog, 2015.
 *
 * @param retry Starts at 1.
 * @param last The previous delay, or 0 for the first retry.
 * @param unit A random number in [0, 1).
 */
export function computeBackoffDelay(backoff: Backoff, retry: number, last: Microseconds, unit: number): Microseconds {
  if (backoff.kind === "fixed") return backoff.delay;
  const { base, cap } = backoff;
  if (backoff.kind === "decorrelated-jitter") {
    const previous = Math.max(base, last);
    return Math.min(cap, Math.round(base + unit * (previous * 3 - base)));
  }
  // 2^50 µs is 35 years, which is beyond any cap.
  const maxDelay = Math.min(cap, base * 2 ** Math.min(50, retry - 1));
  return backoff.kind === "exponential" ? maxDelay : Math.round(unit * maxDelay);
}
