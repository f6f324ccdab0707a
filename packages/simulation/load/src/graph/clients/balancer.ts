import type { KeyedRandom } from "@fieldbook/kernel";
import { avalanche } from "@fieldbook/kernel";
import type { Balance } from "../declaration.ts";
import type { Instance, Service } from "../services/service.ts";
import { graphStreams } from "../streams.ts";
import type { RequestContext } from "../request-context.ts";
import type { Client } from "./client.ts";

/** The fields of an attempt that a balancer can use. */
type KeyedRequest = Readonly<RequestContext> & { readonly key: number };

/** Picks the instance for each attempt. Balancers see load with no delay. */
export interface Balancer {
  /** @param candidates The eligible instances. There's at least one. */
  choose(candidates: readonly Instance[], attempt: KeyedRequest, client: Client): Instance;
  /** Reports whether a key goes to an instance while all are up. Only balancers that route by key have it. */
  routes?(item: number, instance: Instance): boolean;
}

class RoundRobin implements Balancer {
  choose(candidates: readonly Instance[], _attempt: KeyedRequest, client: Client): Instance {
    const cursor = client.cursor >= candidates.length ? 0 : client.cursor;
    client.cursor = cursor + 1;
    return candidates[(client.offset + cursor) % candidates.length]!;
  }
}

class RandomChoice implements Balancer {
  readonly #random: KeyedRandom;
  readonly #site: number;

  constructor(random: KeyedRandom, site: number) {
    this.#random = random;
    this.#site = site;
  }

  choose(candidates: readonly Instance[], attempt: KeyedRequest): Instance {
    return candidates[this.#random.below(candidates.length, graphStreams.balance, this.#site, attempt.key)]!;
  }
}

/** Least connections, with ties broken round robin. */
class LeastRequests implements Balancer {
  choose(candidates: readonly Instance[], _attempt: KeyedRequest, client: Client): Instance {
    const count = candidates.length;
    client.cursor = (client.cursor + 1) % count;
    const first = (client.offset + client.cursor) % count;
    let best = candidates[first]!;
    for (let step = 1; step < count; step += 1) {
      const candidate = candidates[(first + step) % count]!;
      if (candidate.inFlight < best.inFlight) best = candidate;
    }
    return best;
  }
}

/**
 * The least loaded of a few instances, sampled with replacement. The first wins ties. See Mitzenmacher 2001 for two
 * choices.
 */
class PowerOfChoices implements Balancer {
  readonly #random: KeyedRandom;
  readonly #site: number;
  readonly #choices: number;

  constructor(random: KeyedRandom, site: number, choices: number) {
    this.#random = random;
    this.#site = site;
    this.#choices = choices;
  }

  choose(candidates: readonly Instance[], attempt: KeyedRequest): Instance {
    let best: Instance | undefined;
    for (let choice = 0; choice < this.#choices; choice += 1) {
      const pick = this.#random.below(candidates.length, graphStreams.balance, this.#site, attempt.key, choice);
      const candidate = candidates[pick]!;
      if (best === undefined || candidate.inFlight < best.inFlight) best = candidate;
    }
    return best!;
  }
}

/**
 * Picks the next instance on the ring after the hash of the request's key, or of its tenant if there are no keys.
 * Removing an instance only moves its own keys. Karger et al., "Consistent Hashing and Random Trees", STOC 1997.
 */
class ConsistentHash implements Balancer {
  readonly #random: KeyedRandom;
  readonly #service: Service;
  readonly #virtualNodes: number;
  #ring: readonly { readonly point: number; readonly instance: Instance }[] = [];
  #instanceCount = 0;

  constructor(random: KeyedRandom, service: Service, virtualNodes: number) {
    this.#random = random;
    this.#service = service;
    this.#virtualNodes = virtualNodes;
  }

  routes(item: number, instance: Instance): boolean {
    return this.choose(this.#service.instances, { item, tenant: 0 }) === instance;
  }

  choose(candidates: readonly Instance[], attempt: Pick<KeyedRequest, "item" | "tenant">): Instance {
    if (this.#instanceCount !== this.#service.instances.length) this.#build();
    const ring = this.#ring;
    const point = avalanche(attempt.item ^ Math.imul(attempt.tenant, 0x9e37_79b1) ^ 0x2545_f491) >>> 0;
    let low = 0;
    let high = ring.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (ring[middle]!.point < point) low = middle + 1;
      else high = middle;
    }
    for (let step = 0; step < ring.length; step += 1) {
      const { instance } = ring[(low + step) % ring.length]!;
      if (candidates.includes(instance)) return instance;
    }
    return candidates[0]!;
  }

  #build(): void {
    const { instances } = this.#service;
    this.#instanceCount = instances.length;
    this.#ring = instances
      .flatMap((instance) =>
        Array.from({ length: this.#virtualNodes }, (_, node) => ({
          point: this.#random.u32(graphStreams.ring, this.#service.index, instance.number, node),
          instance,
        })),
      )
      .sort((a, b) => a.point - b.point);
  }
}

/** Assigns each tenant a fixed random shard of instances and sends its requests only to those. */
class ShuffleSharding implements Balancer {
  readonly #random: KeyedRandom;
  readonly #service: Service;
  readonly #site: number;
  readonly #shardSize: number;
  readonly #shards = new Map<number, readonly Instance[]>();

  constructor(random: KeyedRandom, service: Service, site: number, shardSize: number) {
    this.#random = random;
    this.#service = service;
    this.#site = site;
    this.#shardSize = shardSize;
  }

  choose(candidates: readonly Instance[], attempt: KeyedRequest): Instance {
    const shard = this.#getShard(attempt.tenant);
    const up = shard.filter((instance) => candidates.includes(instance));
    // If the whole shard is down, still pick from it and fail. Using another instance would widen the blast radius.
    const pool = up.length > 0 ? up : shard;
    return pool[this.#random.below(pool.length, graphStreams.balance, this.#site, attempt.key)]!;
  }

  #getShard(tenant: number): readonly Instance[] {
    const cached = this.#shards.get(tenant);
    if (cached !== undefined) return cached;
    const instances = [...this.#service.instances];
    const size = Math.min(this.#shardSize, instances.length);
    for (let position = 0; position < size; position += 1) {
      const pick = this.#random.below(
        instances.length - position,
        graphStreams.shard,
        this.#service.index,
        tenant,
        position,
      );
      [instances[position], instances[position + pick]] = [instances[position + pick]!, instances[position]!];
    }
    const shard = instances.slice(0, size);
    this.#shards.set(tenant, shard);
    return shard;
  }
}

/** Creates the balancer for a call site. `site` is its index, which keys the randomness. */
export function createBalancer(
  balance: Balance | undefined,
  service: Service,
  site: number,
  random: KeyedRandom,
): Balancer {
  switch (balance?.kind) {
    case undefined:
    case "round-robin":
      return new RoundRobin();
    case "random":
      return new RandomChoice(random, site);
    case "least-requests":
      return new LeastRequests();
    case "choices":
      return new PowerOfChoices(random, site, balance.choices);
    case "consistent-hash":
      return new ConsistentHash(random, service, balance.virtualNodes);
    case "shuffle-sharding":
      return new ShuffleSharding(random, service, site, balance.shard);
  }
}
