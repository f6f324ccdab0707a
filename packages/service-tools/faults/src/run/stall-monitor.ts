import { percentileOfUnsorted } from "@fieldbook/kernel/internal";

const interval = 20;

/** Measures how late this process's timers fire, as a sign of how busy the machine is. */
export class StallMonitor {
  readonly #ticks: { readonly at: number; readonly delay: number }[] = [];
  readonly #timer = setInterval(() => this.#tick(), interval).unref();
  #last = performance.now();

  #tick(): void {
    const at = performance.now();
    this.#ticks.push({ at, delay: Math.max(0, at - this.#last - interval) });
    this.#last = at;
  }

  /** Returns the maximum and p90 delay since `start`. */
  measureSince(start: number): { readonly stall: number; readonly lag: number } {
    const delays = this.#ticks.filter(({ at }) => at >= start).map(({ delay }) => delay);
    const ongoing = performance.now() - this.#last - interval;
    return {
      stall: Math.max(ongoing, percentileOfUnsorted(delays, 100) ?? 0),
      lag: percentileOfUnsorted(delays, 90) ?? 0,
    };
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}
