import type { EventQueue, Microseconds } from "@fieldbook/kernel";
import type { Causes } from "./causes.ts";
import type { EventKind, PendingEvent } from "./event.ts";
import { createLocalEvent, untracked } from "./event.ts";

/** Schedules events other than messages, such as timers and faults. */
export class Scheduler {
  readonly #queue: EventQueue<PendingEvent>;
  readonly #causes: Causes | undefined;

  constructor(queue: EventQueue<PendingEvent>, causes: Causes | undefined) {
    this.#queue = queue;
    this.#causes = causes;
  }

  scheduleAfter(delay: Microseconds, kind: EventKind, a: number, b: number): void {
    const origin = this.#causes === undefined ? untracked : { ...untracked, cause: this.#causes.current };
    this.#queue.push(this.#queue.now + delay, createLocalEvent(kind, a, b, origin));
  }
}
