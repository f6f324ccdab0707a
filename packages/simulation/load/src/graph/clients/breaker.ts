import type { Microseconds } from "@fieldbook/kernel";
import type { CircuitBreaker } from "../declaration.ts";
import { SlidingWindowCounter } from "./sliding-window-counter.ts";

/**
 * A circuit breaker (Nygard, Release It!). While closed, it counts failures. While open, it rejects everything. After
 * `openFor`, it allows one probe, whose result closes or reopens it.
 */
export class Breaker {
  readonly #config: CircuitBreaker;
  /** Success and failure counts. */
  readonly #counts: SlidingWindowCounter;
  #state: "closed" | "open" | "half-open" = "closed";
  #openUntil: Microseconds = 0;
  #isProbeInFlight = false;
  opened = 0;

  constructor(config: CircuitBreaker) {
    this.#config = config;
    this.#counts = new SlidingWindowCounter(config.window);
  }

  get state(): "closed" | "open" | "half-open" {
    return this.#state;
  }

  /** Reports whether an attempt is allowed now. A half-open breaker allows one probe. */
  allows(now: Microseconds): boolean {
    if (this.#state === "open" && now >= this.#openUntil) this.#state = "half-open";
    return this.#state === "closed" || (this.#state === "half-open" && !this.#isProbeInFlight);
  }

  /** Records that an attempt was sent. */
  recordSend(): void {
    this.#isProbeInFlight = this.#state === "half-open";
  }

  /** Records an attempt's result and returns whether the state changed. */
  record(now: Microseconds, isSuccess: boolean): boolean {
    if (this.#state === "half-open") {
      this.#isProbeInFlight = false;
      if (isSuccess) {
        this.#state = "closed";
        this.#counts.clear();
      } else {
        this.#open(now);
      }
      return true;
    }
    if (this.#state === "open") return false;
    this.#counts.add(now, isSuccess ? 1 : 0, isSuccess ? 0 : 1);
    const total = this.#counts.first + this.#counts.second;
    if (total < this.#config.minimum || this.#counts.second < this.#config.failureShare * total) return false;
    this.#open(now);
    return true;
  }

  #open(now: Microseconds): void {
    this.#state = "open";
    this.opened += 1;
    this.#openUntil = now + this.#config.openFor;
  }
}
