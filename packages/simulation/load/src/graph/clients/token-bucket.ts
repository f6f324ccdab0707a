const unitsPerToken = 1_000_000;

/**
 * A retry budget. Each call earns `share` of a token, each retry spends one, and the bucket holds at most `burst`. It
 * starts full. Amounts are in millionths of a token, so the arithmetic is exact.
 */
export class TokenBucket {
  readonly #earnedPerCall: number;
  readonly #capacity: number;
  #balance: number;

  constructor({ share, burst }: { readonly share: number; readonly burst: number }) {
    this.#earnedPerCall = Math.round(share * unitsPerToken);
    this.#capacity = Math.round(burst * unitsPerToken);
    this.#balance = this.#capacity;
  }

  /** The current balance, in tokens. A retry costs one. */
  get tokens(): number {
    return this.#balance / unitsPerToken;
  }

  /** Adds one call's earnings, up to the bucket's capacity. */
  earn(): void {
    this.#balance = Math.min(this.#capacity, this.#balance + this.#earnedPerCall);
  }

  /** Spends a token, or returns false if there isn't a whole one. */
  spend(): boolean {
    if (this.#balance < unitsPerToken) return false;
    this.#balance -= unitsPerToken;
    return true;
  }
}
