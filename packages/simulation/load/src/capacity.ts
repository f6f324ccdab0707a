import type { Microseconds } from "@fieldbook/kernel";

/** From time `from`, every server runs at `share` of its full speed, where 1 is full speed and 0 is paused. */
export interface CapacityStep {
  readonly from: Microseconds;
  readonly share: number;
}

/**
 * Returns when work that starts at `start` finishes, allowing for speed changes.
 *
 * The steps are known before the run, so nothing ever has to be rescheduled.
 *
 * @param work Service time at full speed, in µs.
 * @param steps In time order, as `checkCapacity` requires. Speed is full before the first step.
 * @returns Integer microseconds, no earlier than `start`.
 */
export function computeFinishTime(
  steps: readonly CapacityStep[],
  start: Microseconds,
  work: Microseconds,
): Microseconds {
  let at = start;
  let remaining = work;
  let speed = 1;
  for (const step of steps) {
    if (step.from > at) {
      const done = (step.from - at) * speed;
      if (done >= remaining) break;
      remaining -= done;
      at = step.from;
    }
    speed = step.share;
  }
  return Math.round(at + (speed === 1 ? remaining : remaining / speed));
}

/** @throws RangeError if steps are out of order, a share is negative, or the last share is 0, so work never ends. */
export function checkCapacity(steps: readonly CapacityStep[]): void {
  let previous = -1;
  for (const { from, share } of steps) {
    if (!Number.isSafeInteger(from) || from <= previous) {
      throw new RangeError(
        `Capacity steps must be in ascending order, in integer microseconds; got one at ${from} after ${previous}.`,
      );
    }
    if (!(share >= 0 && share < Infinity)) {
      throw new RangeError(`A capacity share can't be negative; got ${share}.`);
    }
    previous = from;
  }
  if (steps.at(-1)?.share === 0) {
    throw new RangeError("The last capacity step has share 0, so work would never end; add a step that restores it.");
  }
}
