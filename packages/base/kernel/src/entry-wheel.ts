import { lowestBit } from "./lowest-bit.ts";
import type { QueueEntry } from "./queue-entry.ts";
import type { Microseconds } from "./time.ts";

/** 32 words of 32 bits. */
const buckets = 1024;

/** The maximum number of events that an insertion steps over, which keeps it O(1). */
const maxSteps = 16;

/** Copying this is much faster than filling a new array, which matters for short runs. */
const emptyBuckets: readonly undefined[] = Array.from({ length: buckets }, () => undefined);

/**
 * A timing wheel of objects: a ring of time buckets, each a short sorted list. A two-level bitmap finds the next
 * occupied bucket without a loop. Unlike `TimingWheel`, which packs integers, it's small enough to create for each of a
 * campaign's short runs.
 */
export class EntryWheel<Item> {
  /** The wheel holds delays shorter than this. One word stays unused, so that no word spans two revolutions. */
  readonly horizon: Microseconds;
  first: QueueEntry<Item> | undefined = undefined;
  #firstBucket = 0;
  readonly #widthBits: number;
  readonly #heads: (QueueEntry<Item> | undefined)[] = emptyBuckets.slice();
  /** One bit per occupied bucket. */
  readonly #words = new Int32Array(32);
  /** One bit per nonzero word. */
  #summary = 0;

  /** @param widthBits Each bucket covers 2^widthBits µs. */
  constructor(widthBits: number) {
    this.#widthBits = widthBits;
    this.horizon = (buckets - 32) << widthBits;
  }

  /** All events, unordered. */
  get entries(): readonly QueueEntry<Item>[] {
    const entries: QueueEntry<Item>[] = [];
    for (let word = 0; word < 32; word += 1) {
      for (let bits = this.#words[word]!; bits !== 0; bits &= bits - 1) {
        const head = this.#heads[(word << 5) | lowestBit(bits)];
        for (let entry = head; entry !== undefined; entry = entry.next) entries.push(entry);
      }
    }
    return entries;
  }

  /** Adds an event that's due within the horizon. Returns false if its bucket is too full. */
  offer(entry: QueueEntry<Item>): boolean {
    const { time } = entry;
    const bucket = (time >> this.#widthBits) & (buckets - 1);
    let previous: QueueEntry<Item> | undefined;
    let next = this.#heads[bucket];
    for (let steps = 0; next !== undefined && next.time <= time; steps += 1) {
      if (steps === maxSteps) return false;
      previous = next;
      next = next.next;
    }
    entry.next = next;
    if (previous === undefined) this.#heads[bucket] = entry;
    else previous.next = entry;
    this.#words[bucket >> 5]! |= 1 << (bucket & 31);
    this.#summary |= 1 << (bucket >> 5);
    if (this.first === undefined || time < this.first.time) {
      this.first = entry;
      this.#firstBucket = bucket;
    }
    return true;
  }

  /** Removes the first event. The wheel must not be empty. */
  pop(): QueueEntry<Item> {
    const entry = this.first!;
    this.#heads[this.#firstBucket] = entry.next;
    this.first = entry.next ?? this.#advance();
    return entry;
  }

  /** Marks the first bucket as empty and moves on to the next occupied one. */
  #advance(): QueueEntry<Item> | undefined {
    const words = this.#words;
    const word = this.#firstBucket >> 5;
    const bits = words[word]! ^ (1 << (this.#firstBucket & 31));
    words[word] = bits;
    // `clz32(bits) >> 5` is 1 only if no bits are set. A branch here would often be mispredicted.
    const summary = this.#summary ^ ((Math.clz32(bits) >> 5) << word);
    this.#summary = summary;
    if (summary === 0) return undefined;
    const rotated = (summary >>> word) | (summary << (32 - word));
    const nextWord = (word + lowestBit(rotated)) & 31;
    this.#firstBucket = (nextWord << 5) | lowestBit(words[nextWord]!);
    return this.#heads[this.#firstBucket];
  }
}
