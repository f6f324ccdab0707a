import type { LatencySeries, LatencySummary } from "../graph-run.ts";
import { emptySum } from "./empty-sum.ts";

/** Values below this each get their own bucket. */
const exactLimit = 256;
const exactBits = 8;
const bucketsPerOctave = exactLimit / 2;
const octaves = 45;
const buckets = exactLimit + octaves * bucketsPerOctave;

/** The heat map has two rows per octave, from 64 µs to about 5 hours. */
const rowsPerOctave = 2;
const firstRowOctave = 6;
const rowCount = 1 + 28 * rowsPerOctave + 1;

/** The upper bounds of the heat map rows in µs, ascending and ending in Infinity. */
export const heatRows: readonly number[] = Array.from({ length: rowCount }, (_, row) => {
  if (row === rowCount - 1) return Infinity;
  const octave = firstRowOctave + Math.floor(row / rowsPerOctave);
  return 2 ** octave * (1 + (row % rowsPerOctave) / rowsPerOctave);
});

/**
 * Returns a value's bucket. Each octave has 128 equal buckets, so values in a bucket are within 1/128 of each other.
 */
function toBucketIndex(value: number): number {
  if (value < exactLimit) return value;
  if (value < 0x8000_0000) {
    const shift = 32 - exactBits - Math.clz32(value);
    return exactLimit + (shift - 1) * bucketsPerOctave + (value >>> shift) - bucketsPerOctave;
  }
  const upper = Math.floor(value / 0x1_0000_0000);
  const shift = (upper === 0 ? 32 : 64 - Math.clz32(upper)) - exactBits;
  return Math.min(
    buckets - 1,
    exactLimit + (shift - 1) * bucketsPerOctave + Math.floor(value / 2 ** shift) - bucketsPerOctave,
  );
}

/** Returns a bucket's midpoint. */
function toBucketValue(bucket: number): number {
  if (bucket < exactLimit) return bucket;
  const shift = Math.floor((bucket - exactLimit) / bucketsPerOctave) + 1;
  const mantissa = ((bucket - exactLimit) % bucketsPerOctave) + bucketsPerOctave;
  return mantissa * 2 ** shift + (2 ** shift - 1) / 2;
}

function toHeatRowIndex(bucket: number): number {
  const value = toBucketValue(bucket);
  const row = heatRows.findIndex((bound) => value < bound);
  return row < 0 ? rowCount - 1 : row;
}

const rowOfBucket = Uint8Array.from({ length: buckets }, (_, bucket) => toHeatRowIndex(bucket));

/** The fields of a bucket, which are adjacent so that they share a cache line. */
const bucketSize = 4;
const sliceCountField = 0;
const totalCountField = 1;
/** A bucket tracks its range so that a single value is reported exactly. */
const minField = 2;
const maxField = 3;

/** A latency histogram, per slice and in total. Adding a value is O(1), and closing a slice is O(buckets in use). */
export class Latencies {
  readonly #buckets = new Float64Array(buckets * bucketSize);
  /** A bitmap of the slice's nonempty buckets, which are sparse. */
  readonly #occupied = new Int32Array(Math.ceil(buckets / 32));
  #sliceCount = 0;
  #sliceSum = emptySum;
  #count = 0;
  #sum = emptySum;
  #max = 0;
  #sliceMax = 0;
  readonly #series: {
    readonly mean: Float64Array;
    readonly p50: Float64Array;
    readonly p90: Float64Array;
    readonly p99: Float64Array;
    readonly p999: Float64Array;
    readonly heat: Uint32Array;
  };

  constructor(slices: number) {
    for (let offset = 0; offset < this.#buckets.length; offset += bucketSize)
      this.#buckets[offset + minField] = Infinity;
    const createColumn = (): Float64Array => new Float64Array(slices).fill(NaN);
    this.#series = {
      mean: createColumn(),
      p50: createColumn(),
      p90: createColumn(),
      p99: createColumn(),
      p999: createColumn(),
      heat: new Uint32Array(slices * rowCount),
    };
  }

  /** Adds a latency in non-negative integer µs. */
  add(value: number): void {
    const bucket = toBucketIndex(value);
    const fields = this.#buckets;
    const offset = bucket * bucketSize;
    fields[offset + sliceCountField]! += 1;
    this.#occupied[bucket >> 5]! |= 1 << (bucket & 31);
    this.#sliceCount += 1;
    this.#sliceSum += value;
    if (value < fields[offset + minField]!) fields[offset + minField] = value;
    if (value > fields[offset + maxField]!) fields[offset + maxField] = value;
    if (value > this.#sliceMax) this.#sliceMax = value;
  }

  /** Closes the current slice and starts the next. */
  closeSlice(slice: number): void {
    if (this.#sliceCount === 0) return;
    const { mean, p50, p90, p99, p999, heat } = this.#series;
    mean[slice] = this.#sliceSum / this.#sliceCount;
    const fields = this.#buckets;
    const ranks = quantiles.map((quantile) => Math.ceil(quantile * this.#sliceCount));
    const columns = [p50, p90, p99, p999];
    let below = 0;
    let next = 0;
    for (let word = 0; below < this.#sliceCount; word += 1) {
      for (let bits = this.#occupied[word]!; bits !== 0; bits &= bits - 1) {
        const bucket = (word << 5) | (31 - Math.clz32(bits & -bits));
        const count = fields[bucket * bucketSize + sliceCountField]!;
        for (; next < quantiles.length && below + count >= ranks[next]!; next += 1) {
          columns[next]![slice] = this.#valueAt(bucket, (ranks[next]! - below - 0.5) / count);
        }
        below += count;
        heat[slice * rowCount + rowOfBucket[bucket]!]! += count;
        fields[bucket * bucketSize + totalCountField]! += count;
        fields[bucket * bucketSize + sliceCountField] = 0;
      }
      this.#occupied[word] = 0;
    }
    this.#count += this.#sliceCount;
    this.#sum += this.#sliceSum;
    this.#max = Math.max(this.#max, this.#sliceMax);
    this.#sliceCount = 0;
    this.#sliceSum = 0;
    this.#sliceMax = 0;
  }

  /** Resets the totals but keeps the time series. */
  resetTotals(): void {
    for (let offset = 0; offset < this.#buckets.length; offset += bucketSize)
      this.#buckets[offset + totalCountField] = 0;
    this.#count = 0;
    this.#sum = 0;
    this.#max = 0;
  }

  summary(): LatencySummary {
    if (this.#count === 0) return { count: 0, mean: NaN, p50: NaN, p90: NaN, p99: NaN, p999: NaN, max: NaN };
    const [p50, p90, p99, p999] = this.#percentiles();
    return {
      count: this.#count,
      mean: this.#sum / this.#count,
      p50: p50!,
      p90: p90!,
      p99: p99!,
      p999: p999!,
      max: this.#max,
    };
  }

  series(): LatencySeries {
    return this.#series;
  }

  /** Interpolates within a bucket, assuming that its values are spread evenly between its minimum and maximum. */
  #valueAt(bucket: number, fraction: number): number {
    const min = this.#buckets[bucket * bucketSize + minField]!;
    return min + fraction * (this.#buckets[bucket * bucketSize + maxField]! - min);
  }

  /** Returns the values at these quantiles. */
  #percentiles(): readonly number[] {
    const result: number[] = [];
    let below = 0;
    for (let bucket = 0; bucket < buckets && result.length < quantiles.length; bucket += 1) {
      const count = this.#buckets[bucket * bucketSize + totalCountField]!;
      while (result.length < quantiles.length && below + count >= Math.ceil(quantiles[result.length]! * this.#count)) {
        const rank = Math.ceil(quantiles[result.length]! * this.#count);
        result.push(this.#valueAt(bucket, (rank - below - 0.5) / count));
      }
      below += count;
    }
    return result;
  }
}

const quantiles = [0.5, 0.9, 0.99, 0.999];
