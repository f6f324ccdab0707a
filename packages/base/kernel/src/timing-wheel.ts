import { lowestBit } from "./lowest-bit.ts";
import type { Microseconds } from "./time.ts";

/** Each slot covers 64 µs, so one turn of the wheel takes about 4.2 s. */
const slotBits = 6;
const slots = 65_536;
const horizon = (slots - 1) << slotBits;
/** Entries are numbered from 1, and a number must fit in 16 bits. */
const maxEntries = 65_536;
const none = 0;
/** The maximum number of events that an insertion steps over. */
const maxSteps = 64;

/** The fields of an entry, which are adjacent so that they share a cache line. */
const entrySize = 4;
const timeField = 0;
const codeField = 1;
const dataField = 2;
const nextField = 3;

/**
 * A queue for events in the next four seconds, ordered by time and then by insertion (Varghese and Lauck, "Hashed and
 * Hierarchical Timing Wheels," SOSP 1987). Each slot is a sorted list, so an event is written once and never moved.
 * Times are stored modulo 2^32, and the caller keeps the clock.
 */
export class TimingWheel {
  size = 0;
  /** The code and data of the last popped event. */
  code = 0;
  data = 0;
  readonly #heads = new Uint16Array(slots);
  /** One bit per nonempty slot, and one bit per nonzero word of those. */
  readonly #occupied = new Int32Array(slots >> 5);
  readonly #occupiedWords = new Int32Array(slots >> 10);
  #entries = new Int32Array(64 * entrySize);
  #used = 1;
  #free = none;

  /** Reports whether an event this far in the future fits in the wheel. */
  static reaches(delay: Microseconds): boolean {
    return delay < horizon;
  }

  /** Adds an event within reach. Returns false, and adds nothing, if the wheel or the event's slot is too crowded. */
  push(time: Microseconds, code: number, data: number): boolean {
    if (this.#free === none && !this.#addEntry()) return false;
    const entries = this.#entries;
    const low = time | 0;
    const slot = (low >> slotBits) & (slots - 1);
    let before = none;
    let after = this.#heads[slot]!;
    for (let steps = 0; after !== none && entries[after * entrySize + timeField]! <= low; steps += 1) {
      if (steps === maxSteps) return false;
      before = after;
      after = entries[after * entrySize + nextField]!;
    }
    const entry = this.#free;
    const at = entry * entrySize;
    this.#free = entries[at + nextField]!;
    entries[at + timeField] = low;
    entries[at + codeField] = code;
    entries[at + dataField] = data;
    entries[at + nextField] = after;
    if (before === none) {
      this.#heads[slot] = entry;
      this.#occupied[slot >> 5]! |= 1 << (slot & 31);
      this.#occupiedWords[slot >> 10]! |= 1 << ((slot >> 5) & 31);
    } else {
      entries[before * entrySize + nextField] = entry;
    }
    this.size += 1;
    return true;
  }

  /**
   * Removes the next event if it's due less than `limit` after `now`. The wheel must not be empty.
   *
   * @returns The time from `now` to the event, or −1 if nothing was removed.
   */
  pop(now: Microseconds, limit: Microseconds): Microseconds {
    const entries = this.#entries;
    const slot = this.#nextOccupiedSlot((now >> slotBits) & (slots - 1));
    const entry = this.#heads[slot]!;
    const at = entry * entrySize;
    const delay = (entries[at + timeField]! - (now | 0)) | 0;
    if (delay >= limit) return -1;
    const next = entries[at + nextField]!;
    this.code = entries[at + codeField]!;
    this.data = entries[at + dataField]!;
    entries[at + nextField] = this.#free;
    this.#free = entry;
    this.#heads[slot] = next;
    if (next === none && (this.#occupied[slot >> 5]! &= ~(1 << (slot & 31))) === 0) {
      this.#occupiedWords[slot >> 10]! &= ~(1 << ((slot >> 5) & 31));
    }
    this.size -= 1;
    return delay;
  }

  /** Returns the first nonempty slot, starting at `slot` and wrapping around. */
  #nextOccupiedSlot(slot: number): number {
    let word = slot >> 5;
    let bits = this.#occupied[word]! & (-1 << (slot & 31));
    if (bits === 0) {
      let group = word >> 5;
      let words = this.#occupiedWords[group]! & (-2 << (word & 31));
      while (words === 0) {
        group = (group + 1) & ((slots >> 10) - 1);
        words = this.#occupiedWords[group]!;
      }
      word = (group << 5) | lowestBit(words);
      bits = this.#occupied[word]!;
    }
    return (word << 5) | lowestBit(bits);
  }

  /** Puts a new entry on the empty free list. Returns false if the wheel is full. */
  #addEntry(): boolean {
    if (this.#used === maxEntries) return false;
    if (this.#used * entrySize === this.#entries.length) {
      const entries = new Int32Array(2 * this.#entries.length);
      entries.set(this.#entries);
      this.#entries = entries;
    }
    this.#free = this.#used;
    this.#used += 1;
    return true;
  }
}
