import { EventHeap } from "./event-heap.ts";
import type { QueueEntry } from "./queue-entry.ts";
import { isBefore } from "./queue-entry.ts";
import type { Microseconds } from "./time.ts";
import { EntryWheel } from "./entry-wheel.ts";

/** With more pending events than this, buckets fill up and the heap is faster. */
const maxForWheels = 8_192;

/** Whether `a` exists and comes before `b`. */
const precedes = (a: QueueEntry<unknown> | undefined, b: QueueEntry<unknown> | undefined): boolean =>
  a !== undefined && (b === undefined || isBefore(a, b));

/**
 * A priority queue of events, ordered by time and then by insertion order.
 *
 * Events due within 16 ms (most messages) go to one timing wheel, and those due within a second (most timers) go to
 * another. That's cheaper than a heap, whose comparisons defeat branch prediction. Later events, and any that don't fit
 * in their bucket, go to a heap, so a push is still O(log n).
 *
 * @example
 * const queue = new EventQueue<string>();
 * queue.push(milliseconds(5), "timeout");
 * queue.pop(); // "timeout", and queue.now is 5,000
 */
export class EventQueue<Item> {
  readonly #near = new EntryWheel<Item>(4);
  readonly #far = new EntryWheel<Item>(10);
  readonly #heap = new EventHeap<Item>();
  /** The time of the first event in the far wheel or the heap, or Infinity. */
  #laterTime: Microseconds = Infinity;
  #sequence = 0;
  #size = 0;
  #now: Microseconds = 0;

  get size(): number {
    return this.#size;
  }

  /** The time of the last popped event. Earlier events can't be pushed. */
  get now(): Microseconds {
    return this.#now;
  }

  /** The time of the next event, or Infinity. */
  get nextTime(): Microseconds {
    const { first } = this.#near;
    return first !== undefined && first.time < this.#laterTime ? first.time : this.#laterTime;
  }

  /** All pending events, unordered. */
  get pending(): readonly Item[] {
    return [...this.#near.entries, ...this.#far.entries, ...this.#heap.entries].map(({ item }) => item);
  }

  /** @throws RangeError if the time isn't an integer or is in the past. */
  push(time: Microseconds, item: Item): void {
    if (!(time >= this.#now) || !Number.isSafeInteger(time)) throw this.#invalidTime(time);
    const entry: QueueEntry<Item> = { time, sequence: this.#sequence++, item, next: undefined };
    this.#size += 1;
    if (!this.#offer(this.#near, entry)) this.#pushLater(entry);
  }

  #invalidTime(time: number): RangeError {
    return new RangeError(`An event's time must be a whole number of µs, no earlier than ${this.#now}; got ${time}.`);
  }

  #pushLater(entry: QueueEntry<Item>): void {
    if (entry.time < this.#laterTime) this.#laterTime = entry.time;
    if (!this.#offer(this.#far, entry)) this.#heap.push(entry);
  }

  #offer(wheel: EntryWheel<Item>, entry: QueueEntry<Item>): boolean {
    return entry.time - this.#now < wheel.horizon && this.#size <= maxForWheels && wheel.offer(entry);
  }

  /** Removes the next event and advances `now` to its time. Returns undefined if the queue is empty. */
  pop(): Item | undefined {
    if (this.#size === 0) return undefined;
    this.#size -= 1;
    const { first } = this.#near;
    const entry = first !== undefined && first.time < this.#laterTime ? this.#near.pop() : this.#popEarliest();
    this.#now = entry.time;
    return entry.item;
  }

  #popEarliest(): QueueEntry<Item> {
    const wheel = precedes(this.#near.first, this.#far.first) ? this.#near : this.#far;
    const entry = precedes(wheel.first, this.#heap.first) ? wheel.pop() : this.#heap.pop();
    this.#laterTime = Math.min(this.#far.first?.time ?? Infinity, this.#heap.first?.time ?? Infinity);
    return entry;
  }
}
