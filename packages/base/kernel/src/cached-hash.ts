/**
 * The key under which `frozen` data caches its hash. The property isn't enumerable, so loops and copies skip it. A
 * WeakMap would be slower, because the garbage collector visits each entry.
 */
export const rememberedHash: unique symbol = Symbol("hash");

/**
 * Data that may have a cached hash. Read the property inline, because engines keep an inline cache for each call site.
 */
export interface Frozen {
  readonly [rememberedHash]?: number;
}
