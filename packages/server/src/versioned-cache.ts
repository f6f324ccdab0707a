interface Entry<Value> {
  readonly version: string | number;
  readonly value: Value;
  readonly size: number;
}

/** The estimated size of an entry, excluding its content. */
const overhead = 200;

/** A size-bounded cache that evicts the oldest entry. An entry is stale if its version differs. */
export class VersionedCache<Value> {
  readonly #maxSize: number;
  readonly #cache = new Map<string, Entry<Value>>();
  #size = 0;

  /** @param max The size limit, in the same unit as the entries' lengths. */
  constructor(max: number) {
    this.#maxSize = max;
  }

  get(key: string, version: string | number): Value | undefined {
    const cached = this.#cache.get(key);
    return cached?.version === version ? cached.value : undefined;
  }

  set(key: string, version: string | number, value: Value, length: number): void {
    this.delete(key);
    const size = length + overhead;
    this.#cache.set(key, { version, value, size });
    this.#size += size;
    for (const oldest of this.#cache.keys()) {
      if (this.#size <= this.#maxSize) break;
      this.delete(oldest);
    }
  }

  delete(key: string): void {
    this.#size -= this.#cache.get(key)?.size ?? 0;
    this.#cache.delete(key);
  }
}
