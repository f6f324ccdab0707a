import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import type { RetryBudgetOptions } from "./retry-budget.ts";
import { streams } from "./streams.ts";

/** How long a client waits before retrying. */
export type RetryDelay =
  | { readonly kind: "fixed"; readonly after: Microseconds }
  /**
   * Exponential backoff with full jitter. The k-th retry waits a uniformly random time from 0 to min(`cap`, `base` ·
   * 2^(k − 1)). Brooker, "Exponential Backoff And Jitter", 2015.
   */
  | { readonly kind: "exponential-jitter"; readonly base: Microseconds; readonly cap: Microseconds };

/** How a client handles a rejected or timed-out attempt. */
export interface RetryPolicy {
  /** The number of retries after the first attempt. */
  readonly retries: number;
  readonly delay: RetryDelay;
  /** Without a budget, retries are only limited per request. */
  readonly budget?: RetryBudgetOptions;
}

export const noRetries: RetryPolicy = { retries: 0, delay: { kind: "fixed", after: 0 } };

/** Returns the delay before a retry. `retry` starts at 1. */
export function computeRetryDelay(
  delay: RetryDelay,
  random: KeyedRandom,
  request: number,
  retry: number,
): Microseconds {
  if (delay.kind === "fixed") return delay.after;
  let maxDelay = delay.base;
  for (let step = 1; step < retry && maxDelay < delay.cap; step += 1) maxDelay *= 2;
  return Math.floor(random.unit(streams.retryDelay, request, retry) * (Math.min(maxDelay, delay.cap) + 1));
}
