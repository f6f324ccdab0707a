import type { Microseconds } from "@fieldbook/kernel";
import type { ClientThrottle } from "../declaration.ts";
import { SlidingWindowCounter } from "./sliding-window-counter.ts";

/**
 * Adaptive client-side throttling. A request is rejected with probability max(0, (requests − k × accepts) / (requests +
 * 1)). Beyer et al., Site Reliability Engineering, chapter 21.
 */
export class Throttle {
  readonly #k: number;
  /** Request and accept counts. */
  readonly #counts: SlidingWindowCounter;

  constructor({ k, window }: ClientThrottle) {
    this.#k = k;
    this.#counts = new SlidingWindowCounter(window);
  }

  /** Counts a request and returns whether to reject it. `unit` is a random number in [0, 1). */
  shouldReject(now: Microseconds, unit: number): boolean {
    this.#counts.advanceTo(now);
    const probability = (this.#counts.first - this.#k * this.#counts.second) / (this.#counts.first + 1);
    this.#counts.add(now, 1, 0);
    return unit < probability;
  }

  recordAccept(now: Microseconds): void {
    this.#counts.add(now, 0, 1);
  }
}
