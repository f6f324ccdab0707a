/** The virtual time, in milliseconds, that the simulator allows for each event that a case waits for. */
export const waits = {
  /** A request's retries and background work, after its response and the last fault. */
  quiet: 40_000,
  retry: 120_000,
  /** BullMQ takes up to 90 s to redeliver a stalled job. */
  redelivery: 120_000,
  /** A dead process's job waits for its lease to expire, which takes 15 minutes in pg-boss. */
  takeover: 1_100_000,
  idle: 300_000,
  /** Long enough for a short lease or lock from the previous request to expire. */
  gap: 8000,
  /** A repeated run has another gap, so that a value such as the seconds left in a window is seen to vary. */
  variedGap: 6900,
  nextFault: 1000,
  /** Longer than a typical rate limit's window, or an open circuit breaker. */
  recovery: 65_000,
  maxRetryAfter: 3_600_000,
};
