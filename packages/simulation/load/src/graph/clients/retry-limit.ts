import type { Client } from "./client.ts";

/** The most retries that a client can save up. */
const burst = 10;

/** An operator's limit on retries to one service. It applies on top of each call's own policy. */
export class RetryLimit {
  readonly #attempts: number;
  readonly #budget: number | undefined;
  /** Each client's tokens, and how many calls it had made when they were last counted. */
  readonly #buckets = new Map<Client, { readonly tokens: number; readonly calls: number }>();

  constructor({ attempts = Infinity, budget }: { readonly attempts?: number; readonly budget?: number }) {
    this.#attempts = attempts;
    this.#budget = budget;
  }

  /** Reports whether a client may retry a call that has had `attempts` attempts, and spends a token if so. */
  allows(client: Client, attempts: number): boolean {
    if (attempts >= this.#attempts) return false;
    if (this.#budget === undefined) return true;
    // Tokens are counted only when one is needed, so that successful calls cost nothing.
    const last = this.#buckets.get(client) ?? { tokens: burst, calls: client.calls };
    const tokens = Math.min(burst, last.tokens + (client.calls - last.calls) * this.#budget);
    this.#buckets.set(client, { tokens: tokens < 1 ? tokens : tokens - 1, calls: client.calls });
    return tokens >= 1;
  }
}
