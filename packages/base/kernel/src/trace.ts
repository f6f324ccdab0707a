import { finalizeDigest } from "./hash.ts";
import type { Microseconds } from "./time.ts";

/** One entry in a trace. The engine defines each kind and what `a`, `b`, and `c` mean for it. */
export interface TraceEntry {
  readonly time: Microseconds;
  readonly kind: number;
  readonly a: number;
  readonly b: number;
  readonly c: number;
  readonly label: string;
}

/**
 * A run's event log and its running hash. The hash is always computed, but entries are only recorded on request.
 * They're stored in columns, at 28 bytes plus a label each, because objects would halve a campaign's speed.
 */
export class Trace {
  #lane1 = 0x243f_6a88;
  #lane2 = 0x85a3_08d3 | 0;
  readonly #recorded: boolean;
  readonly #labels: string[] = [""];
  #times = new Float64Array(256);
  #numbers = new Int32Array(256 * 5);
  #length = 0;

  constructor(options: { readonly recorded: boolean }) {
    this.#recorded = options.recorded;
  }

  /** The number of entries added, whether or not they were recorded. */
  get length(): number {
    return this.#length;
  }

  /**
   * @param content A hash of the entry's payload, such as a message body.
   * @param label A human-readable description. It isn't hashed.
   */
  add(time: Microseconds, kind: number, a: number, b: number, c: number, content: number, label: string): void {
    // Each field has its own multiplier and rotation. The terms are summed so that the CPU can compute them in
    // parallel, because this runs for every event.
    const entryHash =
      Math.imul(time | 0, 0x9e37_79b1) +
      Math.imul((time / 0x1_0000_0000) | 0, 0x85eb_ca77) +
      Math.imul(kind ^ ((a << 5) | (a >>> 27)), 0x27d4_eb2f) +
      Math.imul((b << 11) | (b >>> 21), 0x1656_67b1) +
      Math.imul((c << 17) | (c >>> 15), 0xcc9e_2d51) +
      Math.imul((content << 23) | (content >>> 9), 0x1b87_3593);
    this.#lane1 = (Math.imul((this.#lane1 << 13) | (this.#lane1 >>> 19), 0x9e37_79b1) + entryHash) | 0;
    this.#lane2 = (Math.imul(this.#lane2 ^ (this.#lane2 >>> 15), 0x85eb_ca6b) ^ entryHash) | 0;
    if (this.#recorded) this.#record(time, kind, a, b, c, label);
    this.#length += 1;
  }

  #record(time: Microseconds, kind: number, a: number, b: number, c: number, label: string): void {
    if (this.#length === this.#times.length) {
      const times = new Float64Array(this.#length * 2);
      times.set(this.#times);
      this.#times = times;
      const numbers = new Int32Array(this.#length * 2 * 5);
      numbers.set(this.#numbers);
      this.#numbers = numbers;
    }
    const labelId = label === "" ? 0 : this.#labels.push(label) - 1;
    this.#times[this.#length] = time;
    const at = this.#length * 5;
    this.#numbers[at] = kind;
    this.#numbers[at + 1] = a;
    this.#numbers[at + 2] = b;
    this.#numbers[at + 3] = c;
    this.#numbers[at + 4] = labelId;
  }

  /** A checkpoint for `backTo`, which discards all later entries. */
  get mark(): readonly [lane1: number, lane2: number, length: number] {
    return [this.#lane1, this.#lane2, this.#length];
  }

  backTo([lane1, lane2, length]: Trace["mark"]): void {
    this.#lane1 = lane1;
    this.#lane2 = lane2;
    this.#length = length;
  }

  /** Returns the hash of all entries so far, as 16 hexadecimal digits. */
  digest(): string {
    return finalizeDigest(this.#lane1, this.#lane2, this.#length);
  }

  /** Yields the recorded entries in order, or nothing if recording is off. */
  *entries(): Generator<TraceEntry> {
    if (!this.#recorded) return;
    for (let index = 0; index < this.#length; index += 1) {
      const at = index * 5;
      yield {
        time: this.#times[index]!,
        kind: this.#numbers[at]!,
        a: this.#numbers[at + 1]!,
        b: this.#numbers[at + 2]!,
        c: this.#numbers[at + 3]!,
        label: this.#labels[this.#numbers[at + 4]!]!,
      };
    }
  }
}
