import type { KeyedRandom } from "@fieldbook/kernel";
import { power } from "@fieldbook/kernel";
import type { KeySpace, Source } from "../declaration.ts";
import type { RequestContext } from "../request-context.ts";
import { graphStreams } from "../streams.ts";

/** Assigns tenants, priorities, and keys to a source's requests. */
export class ContextSampler {
  readonly #random: KeyedRandom;
  readonly #id: number;
  readonly #source: Source;
  readonly #items: KeySampler | undefined;
  /** Whether all requests are identical. */
  readonly #isUniform: boolean;
  readonly #unusual = new Map<number, { readonly weight: number; readonly poison: boolean }>();

  constructor(source: Source, random: KeyedRandom, id: number) {
    this.#source = source;
    this.#random = random;
    this.#id = id;
    const { keys, tenants, priorities, unusualTenants } = source;
    this.#isUniform = [keys, tenants, priorities, unusualTenants].every((context) => context === undefined);
    this.#items = source.keys === undefined ? undefined : getKeySampler(source.keys);
    for (const { tenant, weight = 1, poison = false } of source.unusualTenants ?? []) {
      this.#unusual.set(tenant, { weight, poison });
    }
  }

  /** @param request The request's index in its source. */
  assign(request: number, context: RequestContext): void {
    if (this.#isUniform) {
      // Records are pooled across sources, so reset every field.
      context.tenant = 0;
      context.priority = 0;
      context.item = 0;
      context.shardKey = request;
      context.weight = 1;
      context.isPoison = false;
      return;
    }
    const { tenants = 1, priorities } = this.#source;
    context.tenant = tenants > 1 ? this.#random.below(tenants, graphStreams.tenant, this.#id, request) : 0;
    context.priority = priorities === undefined ? 0 : this.#priority(priorities, request);
    context.item = this.#items?.at(this.#random.unit(graphStreams.item, this.#id, request)) ?? 0;
    context.shardKey = this.#items === undefined ? (tenants > 1 ? context.tenant : request) : context.item;
    const unusual = this.#unusual.size > 0 ? this.#unusual.get(context.tenant) : undefined;
    context.weight = unusual?.weight ?? 1;
    context.isPoison = unusual?.poison ?? false;
  }

  #priority(priorities: NonNullable<Source["priorities"]>, request: number): number {
    let remaining = this.#random.unit(graphStreams.priority, this.#id, request);
    for (const { priority, share } of priorities) {
      if (remaining < share) return priority;
      remaining -= share;
    }
    return priorities.at(-1)!.priority;
  }
}

/** The last sampler built. A search runs one graph hundreds of times, and the table is expensive to compute. */
let cached: { readonly keys: KeySpace; readonly sampler: KeySampler } | undefined;

/** Larger tables aren't worth the memory that caching would hold on to. */
const maxCachedKeys = 1_000_000;

function getKeySampler({ count, skew }: KeySpace): KeySampler {
  if (count > maxCachedKeys) return new KeySampler({ count, skew });
  if (cached?.keys.count !== count || cached.keys.skew !== skew) {
    cached = { keys: { count, skew }, sampler: new KeySampler({ count, skew }) };
  }
  return cached.sampler;
}

/** A power of two, so that scaling a probability by it is exact. */
const guideSteps = 4_096;

/** Samples keys by Zipf's law. Key 0 is the most popular. */
class KeySampler {
  readonly #count: number;
  /** The cumulative probabilities, or `undefined` if all keys are equally likely. */
  readonly #cumulative: Float64Array | undefined;
  /** The key at each multiple of 1 / `guideSteps`, which narrows the search (Chen and Asau's guide table, 1974). */
  readonly #guide = new Int32Array(guideSteps + 1);

  constructor({ count, skew }: KeySpace) {
    this.#count = count;
    if (skew === 0) return;
    const cumulative = new Float64Array(count);
    let sum = 0;
    for (let key = 0; key < count; key += 1) cumulative[key] = sum += power(key + 1, -skew);
    this.#cumulative = cumulative.map((value) => value / sum);
    for (let step = 0, key = 0; step <= guideSteps; step += 1) {
      while (key < count - 1 && this.#cumulative[key]! <= step / guideSteps) key += 1;
      this.#guide[step] = key;
    }
  }

  at(unit: number): number {
    const cumulative = this.#cumulative;
    if (cumulative === undefined) return Math.floor(unit * this.#count);
    const step = Math.floor(unit * guideSteps);
    let low = this.#guide[step]!;
    let high = this.#guide[step + 1]!;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (cumulative[middle]! > unit) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}
