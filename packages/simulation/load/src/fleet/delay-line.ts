import type { Microseconds, Prefetcher } from "@fieldbook/kernel";

const blockEvents = 4_096;
/** The number of events to prefetch at a time. It divides `blockEvents`. */
const prefetchEvents = 64;

class Block {
  readonly times = new Float64Array(blockEvents);
  readonly devices = new Int32Array(blockEvents);
  readonly epochs = new Uint16Array(blockEvents);
  next: Block | undefined;
}

/**
 * A FIFO of device events that all have the same delay, so insertion order is time order and no priority queue is
 * needed. This makes client timeouts, the most frequent event in a reconnect storm, almost free. Each event takes 14
 * bytes, in blocks that are reused and never copied.
 */
export class DelayLine {
  readonly #delay: Microseconds;
  readonly #prefetcher: Prefetcher | undefined;
  #first = new Block();
  #last = this.#first;
  #spare: Block | undefined;
  #head = 0;
  #tail = 0;
  /** The time of the next event, or Infinity if there's none. */
  nextTime: Microseconds = Infinity;
  /** Fields of the most recently dequeued event. */
  device = 0;
  epoch = 0;

  constructor(delay: Microseconds, prefetcher?: Prefetcher) {
    this.#prefetcher = prefetcher;
    this.#delay = delay;
  }

  /** @param now Must not be earlier than for the previous event. */
  add(now: Microseconds, device: number, epoch: number): void {
    if (this.#tail === blockEvents) {
      const block = this.#spare ?? new Block();
      this.#spare = block.next;
      block.next = undefined;
      this.#last.next = block;
      this.#last = block;
      this.#tail = 0;
    }
    const index = this.#tail;
    const due = now + this.#delay;
    this.#last.times[index] = due;
    this.#last.devices[index] = device;
    this.#last.epochs[index] = epoch;
    this.#tail = index + 1;
    if (this.nextTime === Infinity) this.nextTime = due;
  }

  /** Dequeues the next event into `device` and `epoch`. Only call this when `nextTime` is finite. */
  take(): void {
    const block = this.#first;
    if (this.#head % prefetchEvents === 0) this.#prefetch(block);
    this.device = block.devices[this.#head]!;
    this.epoch = block.epochs[this.#head]!;
    this.#head += 1;
    if (block === this.#last && this.#head === this.#tail) {
      this.#head = 0;
      this.#tail = 0;
      this.nextTime = Infinity;
      return;
    }
    if (this.#head === blockEvents) {
      this.#first = block.next!;
      block.next = this.#spare;
      this.#spare = block;
      this.#head = 0;
    }
    this.nextTime = this.#first.times[this.#head]!;
  }

  #prefetch(block: Block): void {
    const end = Math.min(this.#head + prefetchEvents, block === this.#last ? this.#tail : blockEvents);
    for (let index = this.#head; index < end; index += 1) this.#prefetcher?.prefetch(block.devices[index]!);
  }
}
