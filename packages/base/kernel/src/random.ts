/**
 * A counter-based random number generator: each draw is a pure function of the seed, a stream, and up to three IDs.
 *
 * There's no state to advance, so removing one decision from a run doesn't change any other. For example, a link's k-th
 * message has the same delivery schedule no matter what happens on other links. Shrinking, what-if analysis, and
 * comparing two algorithms under the same faults all depend on that. The idea is from Salmon et al., "Parallel Random
 * Numbers: As Easy as 1, 2, 3" (SC 2011). The mixing function is Appleby's MurmurHash3 (block step and finalizer), run
 * over the key in two lanes.
 */
export interface KeyedRandom {
  readonly seed: number;
  /** Returns a uniform integer from 0 to 2^32 − 1. IDs are taken modulo 2^32. */
  u32(stream: number, a: number, b?: number, c?: number): number;
  /** A multiple of 2^−53 in [0, 1). */
  unit(stream: number, a: number, b?: number, c?: number): number;
  /** Returns an integer from 0 to `bound` − 1, for a `bound` from 1 to 2^32. The bias is under bound / 2^53. */
  below(bound: number, stream: number, a: number, b?: number, c?: number): number;
  /** True with probability `partsPerMillion` / 1,000,000. */
  chance(partsPerMillion: number, stream: number, a: number, b?: number, c?: number): boolean;
  /** Returns the draws (stream, a, b) for any b. It's twice as fast, because the shared prefix is only mixed once. */
  series(stream: number, a: number): DrawSeries;
}

/** The draws for one stream and ID. Each method matches the `KeyedRandom` method for (stream, a, b). */
export interface DrawSeries {
  u32(b: number): number;
  unit(b: number): number;
  chance(partsPerMillion: number, b: number): boolean;
}

function mixBlock(hash: number, word: number): number {
  let k = Math.imul(word, 0xcc9e_2d51);
  k = (k << 15) | (k >>> 17);
  let h = hash ^ Math.imul(k, 0x1b87_3593);
  h = (h << 13) | (h >>> 19);
  return (Math.imul(h, 5) + 0xe654_6b64) | 0;
}

/** MurmurHash3's 32-bit finalizer. Each input bit flips each output bit with a probability close to 1/2. */
export function avalanche(word: number): number {
  let h = word;
  h = Math.imul(h ^ (h >>> 16), 0x85eb_ca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2_ae35);
  return h ^ (h >>> 16);
}

/** Mixes the prefix that a series of draws shares. */
const mixPrefix = (key: number, stream: number, a: number): number => mixBlock(mixBlock(key, stream), a);

const finalizeLane = (mixed: number, b: number, c: number): number =>
  avalanche(mixBlock(mixBlock(mixed, b), c) ^ 16) >>> 0;

const toUnitInterval = (high: number, low: number): number =>
  ((high >>> 5) * 0x400_0000 + (low >>> 6)) / 0x20_0000_0000_0000;

/** Decides the outcome from a draw's upper 27 bits. Returns undefined if it depends on the other 26. */
function decideFromHighBits(partsPerMillion: number, high: number): boolean | undefined {
  const upper = (high >>> 5) / 0x800_0000;
  if (upper * 1_000_000 >= partsPerMillion) return false;
  return (upper + 1 / 0x800_0000) * 1_000_000 < partsPerMillion ? true : undefined;
}

class SeededSeries implements DrawSeries {
  readonly #first: number;
  readonly #second: number;

  constructor(first: number, second: number) {
    this.#first = first;
    this.#second = second;
  }

  u32(b: number): number {
    return finalizeLane(this.#first, b, 0);
  }

  unit(b: number): number {
    return toUnitInterval(finalizeLane(this.#first, b, 0), finalizeLane(this.#second, b, 0));
  }

  chance(partsPerMillion: number, b: number): boolean {
    if (partsPerMillion <= 0) return false;
    return (
      decideFromHighBits(partsPerMillion, finalizeLane(this.#first, b, 0)) ?? this.unit(b) * 1_000_000 < partsPerMillion
    );
  }
}

/** A class rather than an object of closures, because engines inline class methods at the call site. */
class SeededDraws implements KeyedRandom {
  readonly seed: number;
  readonly #first: number;
  readonly #second: number;

  constructor(seed: number) {
    const low = seed | 0;
    const high = Math.floor(seed / 0x1_0000_0000) | 0;
    this.seed = seed;
    this.#first = mixBlock(mixBlock(0x2545_f491, low), high);
    this.#second = mixBlock(mixBlock(0x6c62_272e, high), low);
  }

  u32(stream: number, a: number, b = 0, c = 0): number {
    return finalizeLane(mixPrefix(this.#first, stream, a), b, c);
  }

  unit(stream: number, a: number, b = 0, c = 0): number {
    return toUnitInterval(
      finalizeLane(mixPrefix(this.#first, stream, a), b, c),
      finalizeLane(mixPrefix(this.#second, stream, a), b, c),
    );
  }

  below(bound: number, stream: number, a: number, b = 0, c = 0): number {
    return Math.floor(this.unit(stream, a, b, c) * bound);
  }

  chance(partsPerMillion: number, stream: number, a: number, b = 0, c = 0): boolean {
    if (partsPerMillion <= 0) return false;
    const upper = decideFromHighBits(partsPerMillion, this.u32(stream, a, b, c));
    return upper ?? this.unit(stream, a, b, c) * 1_000_000 < partsPerMillion;
  }

  series(stream: number, a: number): DrawSeries {
    return new SeededSeries(mixPrefix(this.#first, stream, a), mixPrefix(this.#second, stream, a));
  }
}

/**
 * Creates a deterministic random number generator.
 *
 * @param seed An integer from 0 to 2^53 − 1.
 * @throws RangeError for any other seed.
 * @example
 * const dice = 0; // any integer identifies a stream
 * keyedRandom(42).below(6, dice, 1); // the same result on every call and every machine
 */
export function keyedRandom(seed: number): KeyedRandom {
  if (!Number.isSafeInteger(seed) || seed < 0) {
    throw new RangeError(`A seed must be an integer from 0 to 2^53 − 1; got ${seed}.`);
  }
  return new SeededDraws(seed);
}
