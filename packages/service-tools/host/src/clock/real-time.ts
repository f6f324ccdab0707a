import { readWallTime } from "@fieldbook/processes";
import type { Microseconds } from "@fieldbook/kernel";

/** A period in which Fieldbook itself didn't deliver messages on time. */
export interface Stall {
  /** When it happened, in the run's time. */
  readonly at: Microseconds;
  readonly duration: Microseconds;
}

/** How far the run's time may jump in one step, or get ahead of the next event. */
const maxLag: Microseconds = 50_000;

/** Shorter stalls are ordinary scheduling noise. Stalls closer together than this are merged. */
const minStall: Microseconds = 100_000;

/** How much stalling a run tolerates, on top of twice its own duration. */
const stallBudget: Microseconds = 120_000_000;

/** One stall uses at most this much of the budget, so suspending a laptop doesn't end the test. */
const maxCharge: Microseconds = 10_000_000;

/**
 * The clock of a real-time run. It follows the wall clock but stops while Fieldbook is stalled or behind, so that our
 * own delays never use up a client's timeout.
 */
export class RealTime {
  readonly #clientsStart: Microseconds;
  readonly #read: () => Microseconds;
  #lastRead: Microseconds;
  #elapsed: Microseconds = 0;
  /** The value of `#elapsed` when all nodes were ready. */
  #readyAt: Microseconds | undefined;
  #charged: Microseconds = 0;
  readonly #stalls: { at: Microseconds; duration: Microseconds }[] = [];

  constructor(clientsStart: Microseconds, read: () => Microseconds = readWallTime) {
    this.#clientsStart = clientsStart;
    this.#read = read;
    this.#lastRead = read();
  }

  /** How long the nodes have been starting, or `undefined` once they're all ready. */
  get startingFor(): Microseconds | undefined {
    return this.#readyAt === undefined ? this.#elapsed : undefined;
  }

  get stalls(): readonly Stall[] {
    return this.#stalls.filter(({ duration }) => duration >= minStall);
  }

  /** Whether Fieldbook spends so much time stalled that the run may never finish. */
  get isOverloaded(): boolean {
    return this.#charged > stallBudget + 2 * this.#elapsed;
  }

  /**
   * Returns the run's time. Until all nodes are ready, it approaches the clients' start time without reaching it. It
   * can't simply stop, because the nodes that are ready may already be talking to each other.
   *
   * @param nextEvent When the engine's next event is due.
   */
  now(nextEvent: Microseconds, allReady: boolean): Microseconds {
    const start = this.#clientsStart;
    const previous = this.#lastRead;
    this.#lastRead = this.#read();
    const gap = this.#lastRead - previous;
    if (this.#readyAt === undefined) {
      this.#elapsed += gap;
      if (!allReady) return Math.floor((start * this.#elapsed) / (start + this.#elapsed));
      this.#readyAt = this.#elapsed;
      return start;
    }
    const before = start + this.#elapsed - this.#readyAt;
    const step = Math.max(0, Math.min(gap, maxLag, Math.max(nextEvent, start) + maxLag - before));
    this.#elapsed += step;
    if (step < gap) this.#recordStall(before, gap - step);
    return before + step;
  }

  #recordStall(at: Microseconds, duration: Microseconds): void {
    this.#charged += Math.min(duration, maxCharge);
    const last = this.#stalls.at(-1);
    if (last !== undefined && at - last.at < minStall) last.duration += duration;
    else this.#stalls.push({ at, duration });
  }
}
