import type { Microseconds } from "@fieldbook/kernel";
import type { Attempt } from "../records.ts";

interface Job {
  readonly attempt: Attempt;
  /** The virtual time at which its work finishes. */
  readonly finish: number;
  readonly order: number;
}

/** The tolerance in virtual µs, because sums of quotients aren't exact. */
const tolerance = 1e-3;

/**
 * A server that's shared equally, so n requests each get 1/n of its speed. Virtual time advances at that per-request
 * speed, and work finishes when virtual time has advanced by its demand. O(log n) per request.
 */
export class ProcessorSharing {
  readonly #heap: Job[] = [];
  #virtualTime = 0;
  #lastUpdateAt: Microseconds = 0;
  #nextOrder = 0;

  get size(): number {
    return this.#heap.length;
  }

  #advance(now: Microseconds): void {
    if (this.#heap.length > 0) this.#virtualTime += (now - this.#lastUpdateAt) / this.#heap.length;
    this.#lastUpdateAt = now;
  }

  /** @param demand The service time in µs if the request had the server to itself. */
  join(now: Microseconds, attempt: Attempt, demand: Microseconds): void {
    this.#advance(now);
    if (this.#heap.length === 0) this.#virtualTime = 0;
    this.#push({ attempt, finish: this.#virtualTime + demand, order: this.#nextOrder });
    this.#nextOrder += 1;
  }

  /** Returns when the next request will finish if no others arrive, or `undefined` if there are none. */
  nextAt(now: Microseconds): Microseconds | undefined {
    const first = this.#heap[0];
    if (first === undefined) return undefined;
    this.#advance(now);
    return now + Math.max(0, Math.ceil((first.finish - this.#virtualTime) * this.#heap.length - tolerance));
  }

  /** Removes and returns the next finished request. */
  takeDone(now: Microseconds): Attempt | undefined {
    const first = this.#heap[0];
    if (first === undefined) return undefined;
    this.#advance(now);
    return first.finish <= this.#virtualTime + tolerance ? this.#pop().attempt : undefined;
  }

  /** Drops all requests. */
  clear(): void {
    this.#heap.length = 0;
  }

  #push(job: Job): void {
    const heap = this.#heap;
    let index = heap.push(job) - 1;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!isBefore(job, heap[parent]!)) break;
      heap[index] = heap[parent]!;
      index = parent;
    }
    heap[index] = job;
  }

  #pop(): Job {
    const heap = this.#heap;
    const first = heap[0]!;
    const last = heap.pop()!;
    if (heap.length === 0) return first;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child += 1;
      if (!isBefore(heap[child]!, last)) break;
      heap[index] = heap[child]!;
      index = child;
    }
    heap[index] = last;
    return first;
  }
}

const isBefore = (a: Job, b: Job): boolean => a.finish < b.finish || (a.finish === b.finish && a.order < b.order);
