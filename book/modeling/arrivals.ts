import { naturalLogarithm } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";

/** An exponentially distributed value. The same stream and keys always give the same value. */
export const exponential = (random: KeyedRandom, mean: number, stream: number, a: number, b = 0): number =>
  -naturalLogarithm(1 - random.unit(stream, a, b)) * mean;

/** Poisson arrival times from 0 to `until`, `gap` apart on average. Uses random stream 1. */
export function generateArrivals(random: KeyedRandom, source: number, gap: number, until: number): number[] {
  const times: number[] = [];
  let at = exponential(random, gap, 1, source);
  while (at < until) {
    times.push(at);
    at += exponential(random, gap, 1, source, times.length);
  }
  return times;
}
