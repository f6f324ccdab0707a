import type { KeyedRandom } from "@fieldbook/kernel";
import type { Cache as CacheDeclaration } from "../declaration.ts";
import type { Instance } from "../services/service.ts";
import { Cache } from "./cache.ts";

/** Keeps the random draws of different instances' caches apart. It exceeds any number of call sites. */
const idStride = 16_384;

/** The caches behind one declaration: a single cache, or one for each instance of the caller or of a cache server. */
export class CacheTier {
  readonly #config: CacheDeclaration;
  readonly #random: KeyedRandom;
  readonly #site: number;
  readonly #caches: Cache[] = [];

  constructor(config: CacheDeclaration, random: KeyedRandom, site: number) {
    this.#config = config;
    this.#random = random;
    this.#site = site;
  }

  /** Returns an instance's cache, which starts empty. A single cache has index 0. */
  at(index: number): Cache {
    return (this.#caches[index] ??= new Cache(this.#config, this.#random, this.#site + index * idStride));
  }

  /** Empties the cache of an instance that stopped or restarted. */
  lose({ number }: Instance): void {
    this.#caches[number]?.flush();
  }

  flush(): void {
    this.#caches.forEach((cache) => cache.flush());
  }
}
