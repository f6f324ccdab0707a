import type { Microseconds } from "./time.ts";

const capacity = 16;

/** A few events in a sorted array, which is the fastest queue at this size. Equal times stay in insertion order. */
export class SortedEvents {
  size = 0;
  /** Latest first, so the next event is at `size − 1`. */
  readonly times = new Float64Array(capacity);
  readonly codes = new Int32Array(capacity);
  readonly payloads = new Int32Array(capacity);

  /** Returns false, and adds nothing, if the array is full. */
  push(time: Microseconds, code: number, data: number): boolean {
    if (this.size === capacity) return false;
    const { times, codes, payloads } = this;
    let at = this.size;
    this.size += 1;
    for (; at > 0 && times[at - 1]! <= time; at -= 1) {
      times[at] = times[at - 1]!;
      codes[at] = codes[at - 1]!;
      payloads[at] = payloads[at - 1]!;
    }
    times[at] = time;
    codes[at] = code;
    payloads[at] = data;
    return true;
  }
}
