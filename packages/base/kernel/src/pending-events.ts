import { assertEvent, PackedEventQueue } from "./packed-event-queue.ts";
import { SortedEvents } from "./sorted-events.ts";
import type { Microseconds } from "./time.ts";
import { TimingWheel } from "./timing-wheel.ts";

const sortedStage = 0;
const wheelStage = 1;
const packedStage = 2;

/**
 * An event queue that allocates no objects and is fast at any size. It orders events by time and then by insertion.
 * As it grows, it goes through three stages and never goes back:
 *
 * 1. A sorted array.
 * 2. A `TimingWheel` for events that are due soon, and a `PackedEventQueue` for the rest. At equal times, the packed
 *    queue's events go first: they were out of the wheel's reach, so they were pushed earlier.
 * 3. Only the packed queue, once the wheel is too crowded.
 */
export class PendingEvents {
  time: Microseconds = 0;
  code = 0;
  data = 0;
  #stage = sortedStage;
  readonly #sorted = new SortedEvents();
  readonly #wheel = new TimingWheel();
  readonly #packed = new PackedEventQueue();
  /** The packed queue's next time. It isn't maintained in the last stage. */
  #packedTime: Microseconds = Infinity;

  get size(): number {
    return this.#sorted.size + this.#wheel.size + this.#packed.size;
  }

  /** @throws RangeError under the same conditions as `PackedEventQueue.push`. */
  push(time: Microseconds, code: number, data: number): void {
    assertEvent(time, code, data, this.time);
    if (this.#stage === sortedStage) {
      if (this.#sorted.push(time, code, data)) return;
      this.#leaveSorted();
    }
    if (this.#stage === wheelStage && TimingWheel.reaches(time - this.time)) {
      if (this.#wheel.push(time, code, data)) return;
      this.#leaveWheel();
    }
    this.#packed.push(time, code, data);
    if (time < this.#packedTime) this.#packedTime = time;
  }

  #leaveSorted(): void {
    const { times, codes, payloads, size } = this.#sorted;
    this.#stage = wheelStage;
    this.#sorted.size = 0;
    for (let index = size - 1; index >= 0; index -= 1)
      this.push(Math.trunc(times[index]!), codes[index]!, payloads[index]!);
  }

  #leaveWheel(): void {
    const wheel = this.#wheel;
    this.#stage = packedStage;
    for (let time = this.time; wheel.size > 0;) {
      time += wheel.pop(time, Infinity);
      this.#packed.push(time, wheel.code, wheel.data);
    }
  }

  /** Loads the next event into `time`, `code`, and `data`. Returns false if the queue is empty. */
  pop(): boolean {
    const sorted = this.#sorted;
    if (sorted.size > 0) {
      const at = (sorted.size -= 1);
      return this.#load(sorted.times[at]!, sorted.codes[at]!, sorted.payloads[at]!);
    }
    const wheel = this.#wheel;
    const delay = wheel.size === 0 ? -1 : wheel.pop(this.time, this.#packedTime - this.time);
    return delay < 0 ? this.#popPacked() : this.#load(this.time + delay, wheel.code, wheel.data);
  }

  #popPacked(): boolean {
    const packed = this.#packed;
    if (!packed.pop()) return false;
    if (this.#stage === wheelStage) this.#packedTime = packed.nextTime;
    return this.#load(packed.time, packed.code, packed.data);
  }

  #load(time: Microseconds, code: number, data: number): true {
    // Truncating lets V8 store the clock, and every copy of it, as a small integer instead of a boxed double.
    this.time = Math.trunc(time);
    this.code = code;
    this.data = data;
    return true;
  }
}
