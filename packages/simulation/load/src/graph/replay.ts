import type { Microseconds } from "@fieldbook/kernel";

/**
 * Replaces the randomness for requests to a single service, and observes their responses. Requests are numbered from 0,
 * and attempts and retries from 1.
 */
export interface Replay {
  /** Returns an attempt's service time. */
  work(request: number, attempt: number): Microseconds;
  /** Returns the delay before a retry. */
  backoff(request: number, retry: number): Microseconds;
  /** @param latency Measured from the request's scheduled start. */
  recordResponse(latency: Microseconds): void;
}
