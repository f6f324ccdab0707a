import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { keyedRandom, PendingEvents, RunningHash } from "@fieldbook/kernel";
import type { CustomBackoff } from "./clients/custom-backoff.ts";
import type { GraphEvent } from "./graph-run.ts";
import type { FailureTracer } from "./observation/failure-tracer.ts";
import type { Telemetry } from "./observation/telemetry.ts";
import { Tracing } from "./observation/tracing.ts";
import { Attempt, Call, RecordPool } from "./records.ts";
import type { Replay } from "./replay.ts";
import type { AttemptObserver } from "./served-attempt.ts";

/**
 * The event kinds: first those for requests and attempts, then those for calls. An event code has its kind in the low
 * four bits and its record's generation above them.
 */
export const eventKinds = {
  requestIsDue: 0,
  attemptArrives: 1,
  workEnds: 2,
  responseArrives: 3,
  attemptTimesOut: 4,
  retryIsDue: 5,
  hedgeIsDue: 6,
  cacheResponds: 7,
  waitTimesOut: 8,
  sharedWorkEnds: 9,
  actionIsDue: 10,
  sliceEnds: 11,
  userReturns: 12,
  /** A scheduled action or pause. It isn't part of the trace hash. */
  scheduledActionIsDue: 13,
} as const;

/** Hooks that replace randomness or declared behavior. */
interface Overrides {
  readonly replay?: Replay | undefined;
  readonly ownBackoff?: CustomBackoff | undefined;
}

/** The state shared by all parts of a run: the clock, event queue, randomness, records, and event log. */
export class World {
  readonly random: KeyedRandom;
  readonly calls = new RecordPool((id) => new Call(id));
  readonly attempts = new RecordPool((id) => new Attempt(id));
  readonly tracing: Tracing;
  readonly events: GraphEvent[] = [];
  readonly duration: Microseconds;
  readonly replay: Replay | undefined;
  readonly customBackoff: CustomBackoff | undefined;
  readonly #queue = new PendingEvents();
  readonly #hash = new RunningHash();
  readonly #actions: ((() => void) | undefined)[] = [];
  readonly #freeActions: number[] = [];
  /** Only set if the run was started with `telemetry`. */
  telemetry: Telemetry | undefined = undefined;
  /** Only set if the run was started with `failureOrigins`. */
  failureTracer: FailureTracer | undefined = undefined;
  onServed: AttemptObserver | undefined = undefined;
  now: Microseconds = 0;
  handled = 0;

  constructor(seed: number, duration: Microseconds, traceEvery: number, { replay, ownBackoff }: Overrides = {}) {
    this.replay = replay;
    this.customBackoff = ownBackoff;
    this.random = keyedRandom(seed);
    this.duration = duration;
    this.tracing = new Tracing(traceEvery);
  }

  /** Schedules an event. Events after the end of the run are dropped. */
  schedule(at: Microseconds, kind: number, id: number, generation: number): void {
    if (at < this.duration) this.#queue.push(at, kind | (generation << 4), id);
  }

  /** Schedules a callback, for infrequent events. */
  scheduleCallback(at: Microseconds, action: () => void): void {
    if (at >= this.duration) return;
    const slot = this.#freeActions.pop() ?? this.#actions.length;
    this.#actions[slot] = action;
    this.#queue.push(Math.max(at, this.now), eventKinds.actionIsDue, slot);
  }

  runAction(slot: number): void {
    const action = this.#actions[slot]!;
    this.#actions[slot] = undefined;
    this.#freeActions.push(slot);
    action();
  }

  /** Dequeues the next event into `code` and `data`. Returns false if there are none left. */
  advance(): boolean {
    const queue = this.#queue;
    if (!queue.pop()) return false;
    this.now = queue.time;
    if (queue.code === eventKinds.scheduledActionIsDue) return true;
    this.handled += 1;
    this.#hash.add((queue.time | 0) ^ Math.imul(queue.code, 0x9e37_79b1) ^ Math.imul(queue.data, 0x85eb_ca6b));
    return true;
  }

  get code(): number {
    return this.#queue.code;
  }

  get data(): number {
    return this.#queue.data;
  }

  traceHash(): string {
    return this.#hash.digest();
  }

  logEvent(kind: GraphEvent["kind"], about: string, description: string): void {
    this.events.push({ at: this.now, kind, about, description });
  }
}
