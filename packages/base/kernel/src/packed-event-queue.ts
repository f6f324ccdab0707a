import { lowestBit } from "./lowest-bit.ts";
import type { Microseconds } from "./time.ts";

/** A time is treated as seven 8-bit digits. Each bucket is one value of one digit. */
const digitBits = 8;
const digits = 256;
const levels = 7;
/** The four low digits fit in one 32-bit word. The three high digits come from dividing the time by this. */
const wordSize = 0x1_0000_0000;
const lowerLevels = 4;
const chunkBits = 6;
const eventsPerChunk = 1 << chunkBits;
const none = -1;
/** Events are prefetched when they leave this level or a lower one, up to 65 ms before they're due. */
const prefetchLevel = 2;

/**
 * Reads the memory that an event's handler will need, shortly before the event is due. Reading for many events in a row
 * lets the CPU overlap their cache misses. It's only a hint: some events are never prefetched.
 */
export interface Prefetcher {
  prefetch(data: number): void;
}

/** @throws RangeError if the time isn't an integer or is before `now`, or if the code or data is out of range. */
export function assertEvent(time: Microseconds, code: number, data: number, now: Microseconds): void {
  if (!(time >= now) || !Number.isSafeInteger(time)) {
    throw new RangeError(`An event's time must be a whole number of µs, no earlier than ${now}; got ${time}.`);
  }
  if ((code | 0) !== code || (data | 0) !== data) {
    throw new RangeError(`Code and data must be 32-bit integers; got ${code} and ${data}.`);
  }
}

/**
 * An event queue that allocates no objects, for simulations with millions of pending events. It has the same order as
 * `EventQueue`. An event is a time and two 32-bit integers that the caller interprets.
 *
 * It's a base-256 radix heap (Ahuja, Mehlhorn, Orlin, Tarjan, "Faster Algorithms for the Shortest Path Problem", JACM
 * 1990), which relies on time never going backward. An event's bucket is determined by the highest digit in which its
 * time differs from the last popped time, so it moves down at most six times. Buckets are linked lists of small arrays,
 * so moves access memory sequentially, which dominates at this size. Equal times always share a bucket and stay in
 * insertion order, so no sequence number is needed. An event takes 16 bytes, or about 24 with spare capacity.
 */
export class PackedEventQueue {
  #time: Microseconds = 0;
  #code = 0;
  #data = 0;
  #size = 0;
  /** The first time whose high digits differ from those of `time`. */
  #wordEnd = wordSize;
  /** The next bucket to pop from, or −1 if it isn't cached. */
  #nextBucket = none;

  /** The positions of each bucket's first and last events. The last is −1 if the bucket is empty. */
  readonly #first = new Int32Array(levels * digits);
  readonly #last = new Int32Array(levels * digits).fill(none);
  /** The earliest time in each nonempty bucket. */
  readonly #earliest = new Float64Array(levels * digits);
  /** One bit per bucket, in eight words per level, plus one bit for each nonzero word. */
  readonly #occupied = new Int32Array((levels * digits) / 32);
  readonly #occupiedWords = new Uint8Array(levels);

  /** Two views of one buffer. An event is a time followed by its code and data, so it's in one cache line. */
  #times = new Float64Array(0);
  #words = new Int32Array(0);
  #nextChunk = new Int32Array(0);
  #freeChunk = none;

  readonly #prefetcher: Prefetcher | undefined;

  /** @param expected The number of events to preallocate space for. The queue grows past it if needed. */
  constructor(expected = 0, prefetcher?: Prefetcher) {
    this.#prefetcher = prefetcher;
    if (expected > 0) this.#grow(Math.ceil(expected / eventsPerChunk) + Math.min(expected, levels * digits));
  }

  /** The time of the last popped event. Earlier events can't be pushed. */
  get time(): Microseconds {
    return this.#time;
  }

  /** The code of the last popped event. */
  get code(): number {
    return this.#code;
  }

  /** The data of the last popped event. */
  get data(): number {
    return this.#data;
  }

  get size(): number {
    return this.#size;
  }

  /** The memory in use, including spare capacity. */
  get bytes(): number {
    return this.#times.byteLength + this.#nextChunk.byteLength + levels * digits * 16;
  }

  /** The time of the next event, or Infinity. */
  get nextTime(): Microseconds {
    return this.#size === 0 ? Infinity : this.#earliest[this.#findNextBucket()]!;
  }

  /**
   * @param code A signed 32-bit integer.
   * @param data A signed 32-bit integer.
   * @throws RangeError if the time isn't an integer or is in the past, or if the code or data is out of range.
   */
  push(time: Microseconds, code: number, data: number): void {
    assertEvent(time, code, data, this.#time);
    const bucket = this.#bucketIndex(time);
    if (bucket < this.#nextBucket) this.#nextBucket = bucket;
    this.#size += 1;
    this.#append(bucket, time, code, data);
  }

  /** Loads the next event into `time`, `code`, and `data`. Returns false if the queue is empty. */
  pop(): boolean {
    if (this.#size === 0) return false;
    let bucket = this.#findNextBucket();
    // A bucket with one event needs no sorting, which is the usual case in a sparse queue.
    const isSingle = this.#first[bucket] === this.#last[bucket];
    if (bucket >= (isSingle ? lowerLevels * digits : digits)) {
      this.#refill(bucket);
      bucket = this.#firstBucket(0);
    }
    const at = this.#first[bucket]!;
    this.#time = this.#times[toTimeIndex(at)]!;
    this.#code = this.#words[toCodeIndex(at)]!;
    this.#data = this.#words[toDataIndex(at)]!;
    this.#size -= 1;
    this.#nextBucket = none;
    const chunk = at >> chunkBits;
    if (at === this.#last[bucket]) {
      this.#empty(bucket);
      this.#free(chunk);
    } else if (startsChunk(at + 1)) {
      this.#first[bucket] = this.#nextChunk[chunk]! << chunkBits;
      this.#free(chunk);
    } else {
      this.#first[bucket] = at + 1;
    }
    return true;
  }

  #bucketIndex(time: Microseconds): number {
    // Bitwise operators work modulo 2^32, so they see the low word.
    if (time < this.#wordEnd) {
      const differing = time ^ this.#time;
      if (differing === 0) return time & (digits - 1);
      const level = (31 - Math.clz32(differing)) >> 3;
      return (level << digitBits) | ((time >>> (level << 3)) & (digits - 1));
    }
    const upper = Math.floor(time / wordSize);
    const level = (31 - Math.clz32(upper ^ Math.floor(this.#time / wordSize))) >> 3;
    return ((level + lowerLevels) << digitBits) | ((upper >>> (level << 3)) & (digits - 1));
  }

  #append(bucket: number, time: Microseconds, code: number, data: number): void {
    const last = this.#last[bucket]!;
    let at = last + 1;
    if (startsChunk(at)) {
      const chunk = this.#takeChunk();
      at = chunk << chunkBits;
      if (last === none) {
        this.#first[bucket] = at;
        this.#earliest[bucket] = time;
        this.#occupied[bucket >> 5]! |= 1 << (bucket & 31);
        this.#occupiedWords[bucket >> digitBits]! |= 1 << ((bucket >> 5) & 7);
      } else {
        this.#nextChunk[last >> chunkBits] = chunk;
      }
    }
    this.#times[toTimeIndex(at)] = time;
    this.#words[toCodeIndex(at)] = code;
    this.#words[toDataIndex(at)] = data;
    this.#last[bucket] = at;
    if (time < this.#earliest[bucket]!) this.#earliest[bucket] = time;
  }

  /** Redistributes the earliest bucket, so that its earliest events end up on level 0. */
  #refill(bucket: number): void {
    this.#time = this.#earliest[bucket]!;
    this.#wordEnd = (Math.floor(this.#time / wordSize) + 1) * wordSize;
    const prefetcher = bucket >> digitBits <= prefetchLevel ? this.#prefetcher : undefined;
    const last = this.#last[bucket]!;
    let chunk = this.#first[bucket]! >> chunkBits;
    this.#empty(bucket);
    for (;;) {
      const isLast = chunk === last >> chunkBits;
      const from = chunk << chunkBits;
      const to = isLast ? last + 1 : from + eventsPerChunk;
      if (prefetcher !== undefined)
        for (let at = from; at < to; at += 1) prefetcher.prefetch(this.#words[toDataIndex(at)]!);
      for (let at = from; at < to; at += 1) {
        const time = this.#times[toTimeIndex(at)]!;
        this.#append(this.#bucketIndex(time), time, this.#words[toCodeIndex(at)]!, this.#words[toDataIndex(at)]!);
      }
      const next = this.#nextChunk[chunk]!;
      this.#free(chunk);
      if (isLast) return;
      chunk = next;
    }
  }

  /** Returns the lowest nonempty bucket, which holds the next event. */
  #findNextBucket(): number {
    if (this.#nextBucket === none) {
      let level = 0;
      while (this.#occupiedWords[level] === 0) level += 1;
      this.#nextBucket = this.#firstBucket(level);
    }
    return this.#nextBucket;
  }

  /** Returns the level's lowest nonempty bucket. */
  #firstBucket(level: number): number {
    const word = (level << 3) | lowestBit(this.#occupiedWords[level]!);
    return (word << 5) | lowestBit(this.#occupied[word]!);
  }

  #empty(bucket: number): void {
    this.#last[bucket] = none;
    this.#occupied[bucket >> 5]! &= ~(1 << (bucket & 31));
    if (this.#occupied[bucket >> 5] === 0) this.#occupiedWords[bucket >> digitBits]! &= ~(1 << ((bucket >> 5) & 7));
  }

  #takeChunk(): number {
    if (this.#freeChunk === none) {
      // Grow by 50%, and by at least four chunks.
      const chunks = this.#nextChunk.length;
      this.#grow(chunks + Math.max(4, chunks >> 1));
    }
    const chunk = this.#freeChunk;
    this.#freeChunk = this.#nextChunk[chunk]!;
    return chunk;
  }

  #free(chunk: number): void {
    this.#nextChunk[chunk] = this.#freeChunk;
    this.#freeChunk = chunk;
  }

  /** @param newChunkCount The new number of chunks. */
  #grow(newChunkCount: number): void {
    const chunks = this.#nextChunk.length;
    const words = new Int32Array(4 * newChunkCount * eventsPerChunk);
    const nextChunk = new Int32Array(newChunkCount);
    words.set(this.#words);
    nextChunk.set(this.#nextChunk);
    this.#words = words;
    this.#times = new Float64Array(words.buffer);
    this.#nextChunk = nextChunk;
    for (let chunk = newChunkCount - 1; chunk >= chunks; chunk -= 1) this.#free(chunk);
  }
}

const startsChunk = (event: number): boolean => (event & (eventsPerChunk - 1)) === 0;
const toTimeIndex = (event: number): number => 2 * event;
const toCodeIndex = (event: number): number => 4 * event + 2;
const toDataIndex = (event: number): number => 4 * event + 3;
