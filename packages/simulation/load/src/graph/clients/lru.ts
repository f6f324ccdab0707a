/** The slot number for a key that isn't cached. This slot is also the head of the circular recency list. */
export const absent = 0;

/** The fields of a slot, which are adjacent so that they share a cache line. */
const slotSize = 4;
const keyField = 0;
const olderField = 1;
const newerField = 2;
const chainField = 3;

/**
 * Assigns slots, numbered from 1, to the most recently used keys. The caller stores its values by slot. Keys are small
 * integers, so this is a chained hash table over their low bits, in typed arrays that grow as needed.
 */
export class Lru {
  readonly #capacity: number;
  #slots = new Int32Array(16 * slotSize);
  /** The first slot of each hash chain. */
  #chains = new Int32Array(32);
  #size = 0;

  /** @param capacity At least 1. */
  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  /** Returns a key's slot, or `absent`, without marking it as used. */
  peek(key: number): number {
    const slots = this.#slots;
    let slot = this.#chains[key & (this.#chains.length - 1)]!;
    while (slot !== absent && slots[slot * slotSize + keyField] !== key) slot = slots[slot * slotSize + chainField]!;
    return slot;
  }

  /** Returns a key's slot, or `absent`, and marks it as used. */
  get(key: number): number {
    const slot = this.peek(key);
    if (slot === absent) return absent;
    this.#unlink(slot);
    this.#append(slot);
    return slot;
  }

  /** Like `get`, but adds a missing key. At capacity, the key takes over the least recently used slot. */
  add(key: number): number {
    const existing = this.get(key);
    if (existing !== absent) return existing;
    const slot = this.#size < this.#capacity ? this.#newSlot() : this.#evict();
    this.#slots[slot * slotSize + keyField] = key;
    this.#chain(slot);
    this.#append(slot);
    return slot;
  }

  clear(): void {
    this.#slots.fill(absent, 0, slotSize);
    this.#chains.fill(absent);
    this.#size = 0;
  }

  #newSlot(): number {
    if ((this.#size + 1) * slotSize === this.#slots.length) {
      const slots = new Int32Array(2 * this.#slots.length);
      slots.set(this.#slots);
      this.#slots = slots;
      this.#chains = new Int32Array(2 * this.#chains.length);
      for (let slot = 1; slot <= this.#size; slot += 1) this.#chain(slot);
    }
    this.#size += 1;
    return this.#size;
  }

  /** Frees the least recently used slot and returns it. */
  #evict(): number {
    const slots = this.#slots;
    const oldest = slots[absent * slotSize + newerField]!;
    this.#unlink(oldest);
    const chain = slots[oldest * slotSize + keyField]! & (this.#chains.length - 1);
    const next = slots[oldest * slotSize + chainField]!;
    let slot = this.#chains[chain]!;
    if (slot === oldest) {
      this.#chains[chain] = next;
    } else {
      while (slots[slot * slotSize + chainField] !== oldest) slot = slots[slot * slotSize + chainField]!;
      slots[slot * slotSize + chainField] = next;
    }
    return oldest;
  }

  #chain(slot: number): void {
    const chain = this.#slots[slot * slotSize + keyField]! & (this.#chains.length - 1);
    this.#slots[slot * slotSize + chainField] = this.#chains[chain]!;
    this.#chains[chain] = slot;
  }

  #unlink(slot: number): void {
    const slots = this.#slots;
    const older = slots[slot * slotSize + olderField]!;
    const newer = slots[slot * slotSize + newerField]!;
    slots[older * slotSize + newerField] = newer;
    slots[newer * slotSize + olderField] = older;
  }

  #append(slot: number): void {
    const slots = this.#slots;
    const newest = slots[absent * slotSize + olderField]!;
    slots[slot * slotSize + olderField] = newest;
    slots[slot * slotSize + newerField] = absent;
    slots[newest * slotSize + newerField] = slot;
    slots[absent * slotSize + olderField] = slot;
  }
}
