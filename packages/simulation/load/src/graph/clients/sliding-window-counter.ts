import type { Microseconds } from "@fieldbook/kernel";

const bucketCount = 10;

/** Two counts over a sliding window, with a resolution of a tenth of the window. */
export class SlidingWindowCounter {
  readonly #bucketWidth: Microseconds;
  readonly #firstBuckets = new Float64Array(bucketCount);
  readonly #secondBuckets = new Float64Array(bucketCount);
  #current = 0;
  /** The totals within the window. */
  first = 0;
  second = 0;

  constructor(window: Microseconds) {
    this.#bucketWidth = Math.max(1, window / bucketCount);
  }

  /** Drops buckets that have left the window. */
  advanceTo(now: Microseconds): void {
    const current = Math.floor(now / this.#bucketWidth);
    if (current - this.#current >= bucketCount) {
      this.clear();
    } else {
      for (let bucket = this.#current + 1; bucket <= current; bucket += 1) {
        this.first -= this.#firstBuckets[bucket % bucketCount]!;
        this.second -= this.#secondBuckets[bucket % bucketCount]!;
        this.#firstBuckets[bucket % bucketCount] = 0;
        this.#secondBuckets[bucket % bucketCount] = 0;
      }
    }
    this.#current = current;
  }

  add(now: Microseconds, first: number, second: number): void {
    this.advanceTo(now);
    const bucket = this.#current % bucketCount;
    this.#firstBuckets[bucket]! += first;
    this.#secondBuckets[bucket]! += second;
    this.first += first;
    this.second += second;
  }

  clear(): void {
    this.#firstBuckets.fill(0);
    this.#secondBuckets.fill(0);
    this.first = 0;
    this.second = 0;
  }
}
