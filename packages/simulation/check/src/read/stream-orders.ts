import type { Value } from "../history.ts";
import { RegisterStream } from "../register-stream.ts";
import type { StreamedEvent } from "../register-stream.ts";
import { compareTimestamps } from "./timestamp.ts";
import type { Timestamp } from "./timestamp.ts";

/** The minimum number of recent events that can still be sorted by time. */
const sortWindow = 10_000;

interface TimedEvent {
  readonly event: StreamedEvent;
  readonly time: Timestamp | undefined;
}

/**
 * Checks a stream in the order of its lines, and also in time order once the times contradict the lines.
 *
 * 1. While the two orders agree, one checker runs a window of events behind the input.
 * 2. At the first conflict, it's cloned. The original catches up with the input.
 * 3. The clone stays a window behind, so that it can take the events in time order.
 */
export class StreamOrders {
  readonly #byLine: RegisterStream;
  #byTime: RegisterStream | undefined;
  readonly #window: TimedEvent[] = [];
  /** The latest time that has left the window. */
  #flushedUntil: Timestamp = -Infinity;
  hasTimes = false;
  /** The first violation in the order of the lines. */
  violation: string | undefined;
  /** The result so far in time order. It's only meaningful after `fork`. */
  timeOrderResult: "holds" | "violated" | "unsortable" = "holds";

  constructor(initial: Value) {
    this.#byLine = new RegisterStream(initial);
  }

  /** Starts to check both orders. Call it before adding the first event whose time contradicts the lines. */
  fork(): void {
    if (this.#byTime !== undefined) return;
    this.#byTime = this.#byLine.clone();
    if (this.violation !== undefined) this.timeOrderResult = "violated";
    for (const { event } of this.#window) this.violation ??= this.#byLine.add(event);
  }

  add(event: StreamedEvent, time: Timestamp | undefined): void {
    this.hasTimes ||= time !== undefined;
    const isForked = this.#byTime !== undefined;
    if (isForked || !this.hasTimes) this.violation ??= this.#byLine.add(event);
    if (!this.hasTimes) return;
    if (isForked && time !== undefined && time < this.#flushedUntil) this.timeOrderResult = "unsortable";
    this.#window.push({ event, time });
    if (this.#window.length >= 2 * sortWindow) this.flush(sortWindow);
  }

  /** Checks the oldest events in the window. Default: all of them. */
  flush(count = this.#window.length): void {
    const byTime = this.#byTime;
    if (byTime !== undefined) this.#window.sort((a, b) => compareTimestamps(a.time ?? 0, b.time ?? 0));
    for (const { event, time } of this.#window.splice(0, count)) {
      if (time !== undefined && time > this.#flushedUntil) this.#flushedUntil = time;
      if (byTime === undefined) this.violation ??= this.#byLine.add(event);
      else if (this.timeOrderResult === "holds") this.#addInTimeOrder(byTime, event);
    }
  }

  #addInTimeOrder(byTime: RegisterStream, event: StreamedEvent): void {
    // If a process's clock goes backward, its calls and returns no longer alternate.
    if (byTime.isPending(event.process) === (event.type === "invoke")) this.timeOrderResult = "unsortable";
    else if (byTime.add(event) !== undefined) this.timeOrderResult = "violated";
  }
}
