/** Something that's used up, above a chart of how much is left. */
export type BucketPicture = BudgetPicture | LimiterPicture;

/**
 * A rate limiter's tokens, and the requests that got one. The clock is in seconds. It reads attempts, the state
 * `tokens`, and the marks `burst` and `reset`.
 */
export interface LimiterPicture {
  readonly kind: "bucket";
  readonly shows: "tokens";
  /** The number of requests allowed per period. */
  readonly limit: number;
  /** How many tokens the bucket holds. */
  readonly size: number;
  /** Tokens added per second. With 0, only `tokens` events refill it. */
  readonly drip: number;
  /** How it's refilled, in a few words. */
  readonly supply: string;
  /** The chart's time range. */
  readonly axis: readonly [number, number];
}

/**
 * An error budget next to an alert's timer. It reads the states `budget` (the percentage left) and `timer`, and the
 * marks `danger` and `page`.
 */
export interface BudgetPicture {
  readonly kind: "bucket";
  readonly shows: "budget";
  /** The alert's condition, in two short lines. */
  readonly rule: readonly [string, string];
  /** How long the condition must hold before the alert fires. */
  readonly delay: number;
}
