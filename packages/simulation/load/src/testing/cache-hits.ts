import { power } from "@fieldbook/kernel";
import { checkPositive, decay } from "../theory/ranges.ts";

/**
 * Returns Zipf request rates for `count` keys, proportional to 1 / rank^skew and summing to 1.
 *
 * @param count A positive integer.
 * @param skew At least 0. 0 makes all keys equally likely.
 */
export function zipfRates(count: number, skew: number): readonly number[] {
  const weights = Array.from({ length: count }, (_, index) => power(index + 1, -skew));
  const sum = weights.reduceRight((total, weight) => total + weight, 0);
  return weights.map((weight) => weight / sum);
}

export interface CacheMetrics {
  /** The overall hit rate. */
  readonly hitRate: number;
  /** Each key's hit rate. */
  readonly hitRates: readonly number[];
  /** How long a key stays cached after its last request, in the rates' time unit. Infinity if every key fits. */
  readonly characteristicTime: number;
}

/**
 * Returns LRU hit rates under independent requests, using Che's approximation. A key is evicted after a time t without
 * requests, where t is the same for all keys and Σ (1 − e^(−rate t)) = capacity; it hits with probability 1 − e^(−rate
 * t). Che, Tung, Wang, "Hierarchical Web Caching Systems: Modeling, Design and Experimental Results", IEEE JSAC 20
 * (2002); on why it's so accurate: Fricker, Robert, Roberts, "A Versatile and Accurate Approximation for LRU Cache
 * Performance", ITC 24 (2012). O(keys) for each of about 60 bisections.
 *
 * @param rates Each key's positive request rate, in any order.
 * @param capacity The number of keys that fit, a positive integer.
 */
export function solveLruCache(rates: readonly number[], capacity: number): CacheMetrics {
  checkRates(rates);
  if (capacity >= rates.length) return computeHitsWithin(rates, Infinity);
  const occupancy = (time: number): number => rates.reduce((sum, rate) => sum + 1 - decay(-rate * time), 0);
  let low = 0;
  let high = capacity / rates.reduce((sum, rate) => sum + rate, 0);
  while (occupancy(high) < capacity) {
    low = high;
    high *= 2;
  }
  while (high - low > 1e-14 * high) {
    const middle = (low + high) / 2;
    if (occupancy(middle) < capacity) low = middle;
    else high = middle;
  }
  return computeHitsWithin(rates, (low + high) / 2);
}

/**
 * Returns the hit rates of an unbounded cache with a TTL measured from each fetch, under Poisson requests: rate × T /
 * (1 + rate × T) for each key. Exact. Jung, Berger, Balakrishnan, "Modeling TTL-based Internet Caches", INFOCOM 2003.
 *
 * @param ttl At least 0, in the rates' time unit.
 */
export function solveTtlCache(rates: readonly number[], ttl: number): CacheMetrics {
  checkRates(rates);
  const hitRates = rates.map((rate) => (rate * ttl) / (1 + rate * ttl));
  return { hitRate: weightedMean(rates, hitRates), hitRates, characteristicTime: ttl };
}

function computeHitsWithin(rates: readonly number[], characteristicTime: number): CacheMetrics {
  const hitRates = rates.map((rate) => 1 - decay(-rate * characteristicTime));
  return { hitRate: weightedMean(rates, hitRates), hitRates, characteristicTime };
}

function weightedMean(rates: readonly number[], values: readonly number[]): number {
  const total = rates.reduce((sum, rate) => sum + rate, 0);
  return rates.reduce((sum, rate, index) => sum + rate * values[index]!, 0) / total;
}

function checkRates(rates: readonly number[]): void {
  if (rates.length === 0) throw new RangeError("A cache needs the request rates of its keys; got none.");
  for (const [index, rate] of rates.entries()) checkPositive(`The rate of key ${index + 1}`, rate);
}
