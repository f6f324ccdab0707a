import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { naturalLogarithm } from "@fieldbook/kernel";
import type { Cache as CacheDeclaration } from "../declaration.ts";
import { graphStreams } from "../streams.ts";
import { absent, Lru } from "./lru.ts";

/** A reference to a pooled call. */
interface CallReference {
  readonly id: number;
  readonly generation: number;
}

/** A call that looks up a key. */
interface CacheRequest extends CallReference {
  readonly item: number;
  /** Whether other calls are waiting for its response. */
  fills: boolean;
}

/** One call site's lookup counts. */
export class CacheStats {
  hits = 0;
  staleHits = 0;
  misses = 0;
  joined = 0;
}

/** The result of a cache lookup. */
export type Lookup =
  /** A hit. With `refreshes`, one background call also refreshes the entry. */
  | { readonly kind: "hit"; readonly refreshes: boolean }
  | { readonly kind: "miss" }
  /** Another call is already fetching the key, and this one shares its response. */
  | { readonly kind: "joined" };

const hit: Lookup = { kind: "hit", refreshes: false };
const hitAndRefresh: Lookup = { kind: "hit", refreshes: true };
const miss: Lookup = { kind: "miss" };
const joined: Lookup = { kind: "joined" };

/** An LRU cache in front of a service, with O(1) lookups. */
export class Cache {
  readonly #config: CacheDeclaration;
  readonly #random: KeyedRandom;
  /** Keys its random draws. */
  readonly #id: number;
  readonly #entries: Lru;
  /** Each entry's expiry time and how long it took to fetch, indexed by slot. */
  readonly #expiresAt: Microseconds[] = [NaN];
  readonly #fetchTimes: Microseconds[] = [NaN];
  /** Keys being fetched, each with the calls waiting for it. */
  readonly #inFlight = new Map<number, CallReference[]>();
  #draws = 0;

  constructor(config: CacheDeclaration, random: KeyedRandom, id: number) {
    this.#config = config;
    this.#random = random;
    this.#id = id;
    this.#entries = new Lru(config.capacity ?? Infinity);
  }

  /** Preloads the most popular of the keys that are routed here. `items` is the number of distinct keys. */
  warm(items: number, isRoutedHere: (key: number) => boolean): void {
    const { capacity = Infinity, warm = 0, timeToLive } = this.#config;
    const limit = Math.round(warm * items);
    let end = 0;
    for (let count = 0; end < limit && count < capacity; end += 1) if (isRoutedHere(end)) count += 1;
    // Insert the least popular first so that they're evicted first, and give each a random age.
    for (let key = end - 1; key >= 0; key -= 1) {
      if (isRoutedHere(key))
        this.#set(key, Math.ceil(this.#random.unit(graphStreams.initialTtl, this.#id, key) * timeToLive), 0);
    }
  }

  lookUp(call: CacheRequest, now: Microseconds, stats: CacheStats): Lookup {
    const key = call.item;
    const slot = this.#entries.get(key);
    if (slot !== absent) {
      const expiresAt = this.#expiresAt[slot]!;
      if (now < expiresAt) {
        stats.hits += 1;
        if (!this.#expiresEarly(slot, now) || this.#inFlight.has(key)) return hit;
        this.#inFlight.set(key, []);
        return hitAndRefresh;
      }
      if (now < expiresAt + (this.#config.staleWhileRevalidate ?? 0)) {
        stats.staleHits += 1;
        if (this.#inFlight.has(key)) return hit;
        this.#inFlight.set(key, []);
        return hitAndRefresh;
      }
    }
    if (this.#config.singleFlight === true) {
      const waiting = this.#inFlight.get(key);
      if (waiting !== undefined) {
        stats.joined += 1;
        waiting.push({ id: call.id, generation: call.generation });
        return joined;
      }
      this.#inFlight.set(key, []);
      call.fills = true;
    }
    stats.misses += 1;
    return miss;
  }

  /**
   * XFetch: expires an entry early, with a probability that rises toward its TTL. Vattani, Chierichetti, and Lowenstein
   * 2015.
   */
  #expiresEarly(slot: number, now: Microseconds): boolean {
    const { earlyExpiry } = this.#config;
    if (earlyExpiry === undefined) return false;
    this.#draws += 1;
    const unit = this.#random.unit(graphStreams.earlyExpiry, this.#id, this.#draws);
    return now - this.#fetchTimes[slot]! * earlyExpiry * naturalLogarithm(1 - unit) >= this.#expiresAt[slot]!;
  }

  /** Reports whether an expired entry can be served after a failed call. */
  canServeStale(key: number, now: Microseconds): boolean {
    const slot = this.#entries.peek(key);
    return slot !== absent && now < this.#expiresAt[slot]! + (this.#config.staleIfError ?? 0);
  }

  /** Stores an entry. `fetchTime` is the call's duration in µs. */
  store(key: number, now: Microseconds, fetchTime: Microseconds): void {
    this.#set(key, now + this.#config.timeToLive, fetchTime);
  }

  #set(key: number, expiresAt: Microseconds, fetchTime: Microseconds): void {
    const slot = this.#entries.add(key);
    this.#expiresAt[slot] = expiresAt;
    this.#fetchTimes[slot] = fetchTime;
  }

  /** Ends the fetch for a key and returns the calls that were waiting for it. */
  finish(key: number): readonly CallReference[] {
    const waiting = this.#inFlight.get(key) ?? [];
    this.#inFlight.delete(key);
    return waiting;
  }

  flush(): void {
    this.#entries.clear();
  }
}
