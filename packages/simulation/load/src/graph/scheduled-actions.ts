import type { Microseconds } from "@fieldbook/kernel";
import type { World } from "./world.ts";
import { eventKinds } from "./world.ts";

interface ScheduledAction {
  readonly at: Microseconds;
  readonly change: () => void;
}

/**
 * Operator actions and pause points. They run before all other events at the same time, no matter when they were
 * scheduled, and aren't part of the trace hash. A paused and resumed run therefore matches one that knew everything in
 * advance.
 */
export class ScheduledActions {
  readonly #world: World;
  /** Sorted with the earliest last. Ties run in the order they were scheduled. */
  #scheduled: readonly ScheduledAction[] = [];
  /** When the next one is due. */
  next: Microseconds = Infinity;

  constructor(world: World) {
    this.#world = world;
  }

  schedule(at: Microseconds, change: () => void): void {
    if (at >= this.#world.duration) return;
    this.#scheduled = [{ at, change }, ...this.#scheduled].toSorted((a, b) => b.at - a.at);
    this.next = this.#scheduled.at(-1)!.at;
    // Make sure that the run's clock stops at this time.
    this.#world.schedule(at, eventKinds.scheduledActionIsDue, 0, 0);
  }

  /** Runs everything that's due now. */
  run(): void {
    while (this.next === this.#world.now) {
      const { change } = this.#scheduled.at(-1)!;
      this.#scheduled = this.#scheduled.slice(0, -1);
      this.next = this.#scheduled.at(-1)?.at ?? Infinity;
      change();
    }
  }
}
