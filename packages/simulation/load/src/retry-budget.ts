/** A retry budget's limits: `percent`% of first attempts, plus a burst of `burst` retries. */
export interface RetryBudgetOptions {
  /** An integer. Each first attempt earns percent / 100 of a token. */
  readonly percent: number;
  /** The bucket's capacity, as an integer. It starts full, and 0 disables retries. */
  readonly burst: number;
}

/** @throws RangeError naming the invalid field and its value. */
export function checkRetryBudget({ percent, burst }: RetryBudgetOptions): void {
  for (const [name, value] of Object.entries({ percent, burst })) {
    if (Number.isSafeInteger(value) && value >= 0) continue;
    throw new RangeError(`A retry budget's ${name} must be a non-negative integer; got ${value}.`);
  }
}
