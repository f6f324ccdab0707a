import { LRUCache } from "lru-cache";

interface Entry<Value> {
  readonly version: string | number;
  readonly value: Value;
}

/** The estimated size of an entry, excluding its content. */
const overhead = 200;

/** A size-bounded cache that evicts the least recently used entry. An entry is stale if its version differs. */
export class VersionedCache<Value> {
  readonly #cache: LRUCache<string, Entry<Value>>;

  /** @param max The size limit, in the same unit as the entries' lengths. */
  constructor(max: number) {
    this.#cache = new LRUCache({ maxSize: max });
  }

  get(key: string, version: string | number): Value | undefined {
    const cached = this.#cache.get(key);
    return cached?.version === version ? cached.value : undefined;
  }

  set(key: string, version: string | number, value: Value, length: number): void {
    this.#cache.set(key, { version, value }, { size: length + overhead });
  }

  delete(key: string): void {
    this.#cache.delete(key);
  }
}
