import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { streams } from "../determinism/random-streams.ts";

/** A node's clock offset and drift. */
export interface ClockError {
  /** Added to the wall clock, in µs. */
  readonly offset: Microseconds;
  /** In parts per million, from −500,000 to 500,000. A drift of 100 gains 100 µs per second. */
  readonly drift: number;
}

export const trueClock: ClockError = { offset: 0, drift: 0 };

/** Returns the node's monotonic clock after `time` of true time. Drift applies, but offset doesn't. */
function stopwatch(clock: ClockError, time: Microseconds): Microseconds {
  return time + Math.floor((time * clock.drift) / 1_000_000);
}

/** Returns the true time it takes the node's clock to advance by `delay`. */
function trueDelay(clock: ClockError, delay: Microseconds): Microseconds {
  return clock.drift === 0 ? delay : Math.ceil((delay * 1_000_000) / (1_000_000 + clock.drift));
}

/** Generates a clock error per node, with offsets within ±`maxOffset` and drifts within ±`maxDrift` ppm. */
export function drawClocks(
  random: KeyedRandom,
  nodes: number,
  limits: { readonly maxOffset: Microseconds; readonly maxDrift: number },
): ClockError[] {
  return Array.from({ length: nodes }, (_, node) => ({
    offset: random.below(2 * limits.maxOffset + 1, streams.clock, node, 0) - limits.maxOffset,
    drift: random.below(2 * limits.maxDrift + 1, streams.clock, node, 1) - limits.maxDrift,
  }));
}

/** A node's clock during a run. Its error can change, but its monotonic time never jumps. */
export class NodeClock {
  readonly #initial: ClockError;
  #drift: number;
  /** The sum of wall clock steps. */
  #offset: Microseconds;
  #driftChangedAt: Microseconds = 0;
  #monotonicAtChange: Microseconds = 0;

  constructor(initial: ClockError) {
    this.#initial = initial;
    this.#drift = initial.drift;
    this.#offset = initial.offset;
  }

  /** Returns monotonic time, which includes drift but not steps. */
  monotonic(time: Microseconds): Microseconds {
    const span = time - this.#driftChangedAt;
    return this.#monotonicAtChange + (this.#drift === 0 ? span : stopwatch({ offset: 0, drift: this.#drift }, span));
  }

  timeOfDay(time: Microseconds): Microseconds {
    return this.monotonic(time) + this.#offset;
  }

  /** Returns the true time it takes the monotonic clock to advance by `delay` at the current drift. */
  trueDelay(delay: Microseconds): Microseconds {
    return trueDelay({ offset: 0, drift: this.#drift }, delay);
  }

  step(by: Microseconds): void {
    this.#offset += by;
  }

  changeDrift(time: Microseconds, by: number): void {
    this.#monotonicAtChange = this.monotonic(time);
    this.#driftChangedAt = time;
    this.#drift += by;
  }

  /** Steps the wall clock to remove all error except the initial offset and drift. */
  synchronize(time: Microseconds): void {
    this.#offset = stopwatch(this.#initial, time) + this.#initial.offset - this.monotonic(time);
  }
}
