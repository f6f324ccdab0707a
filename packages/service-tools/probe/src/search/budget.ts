/** Ends a request's work. It isn't a `NoVerdict`, so that an optional case can't turn it into a skip. */
export class OutOfBudget extends Error {}

const readCpuMs = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1000;

/** A real service works in other processes, so the probe's CPU time wouldn't limit the run. */
export const chooseClock = (hasVirtualTime: boolean): (() => number) =>
  hasVirtualTime ? readCpuMs : () => performance.now();

/** One request's time. It only runs down during work on that request, and work in parallel counts once. */
export class Budget {
  readonly #readClockMs: () => number;
  #leftMs: number;
  #sinceMs = 0;
  #running = 0;

  constructor(totalMs: number, readClockMs: () => number) {
    this.#leftMs = totalMs;
    this.#readClockMs = readClockMs;
  }

  get leftMs(): number {
    return this.#leftMs - (this.#running > 0 ? this.#readClockMs() - this.#sinceMs : 0);
  }

  async spend<Value>(work: (leftMs: number) => Promise<Value>): Promise<Value> {
    this.#count(1);
    try {
      return await work(this.#leftMs);
    } finally {
      this.#count(-1);
    }
  }

  #count(change: number): void {
    this.#leftMs = this.leftMs;
    this.#sinceMs = this.#readClockMs();
    this.#running += change;
  }
}
