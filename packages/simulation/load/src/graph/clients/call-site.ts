import type { KeyedRandom } from "@fieldbook/kernel";
import type { Call as CallDeclaration } from "../declaration.ts";
import type { DurationSampler } from "../durations/duration-sampler.ts";
import { createDurationSampler } from "../durations/duration-sampler.ts";
import type { CallRecord } from "../graph-run.ts";
import { failures } from "../graph-run.ts";
import { toFailureCounts } from "../observation/request-stats.ts";
import type { Instance, Service } from "../services/service.ts";
import { getRequestIndex, isAsync } from "../steps.ts";
import { graphStreams } from "../streams.ts";
import type { Balancer } from "./balancer.ts";
import { createBalancer } from "./balancer.ts";
import type { CacheTier } from "./cache-tier.ts";
import { CacheStats } from "./cache.ts";
import { Client } from "./client.ts";
import { ShardRouter } from "./shard-router.ts";

/** Far larger than any instance count, so that offsets stay spread out when a service scales up. */
const offsetRange = 2 ** 29;

/** The caller: a source, or a service and its instances. */
export interface CallerInfo {
  readonly name: string;
  /** For a source, its clients' zone, or −1 for none. */
  readonly zone: number;
  readonly isSource: boolean;
}

/** One call in the graph, with its clients' state. */
export class CallSite {
  readonly index: number;
  readonly path: string;
  readonly from: CallerInfo;
  readonly to: Service;
  readonly config: CallDeclaration;
  /** Copies of the settings that every call reads. Declarations come in many shapes, which makes reading them slow. */
  readonly timeout: CallDeclaration["timeout"];
  readonly hedge: CallDeclaration["hedge"];
  readonly share: CallDeclaration["share"];
  /** The index of the request type. 0 is the unnamed default. */
  readonly request: number;
  readonly networkOut: DurationSampler | undefined;
  readonly networkBack: DurationSampler | undefined;
  readonly hitTime: DurationSampler | undefined;
  caches: CacheTier | undefined = undefined;
  cacheStats = new CacheStats();
  /** The call to the server that holds the cache's entries. */
  store: CallSite | undefined = undefined;
  readonly balancer: Balancer;
  readonly shards: ShardRouter | undefined;
  readonly isAsync: boolean;
  readonly clients: Client[] = [];
  readonly #random: KeyedRandom;
  readonly #onClient: ((client: Client, index: number) => void) | undefined;
  /** Called with the instance that served a successful call, and the user who made it. */
  onSuccess: ((instance: Instance, user: number) => void) | undefined = undefined;

  calls = 0;
  successes = 0;
  readonly failures = new Float64Array(failures.length);
  attempts = 0;
  retries = 0;
  hedges = 0;
  withoutBudget = 0;

  constructor(options: {
    readonly index: number;
    readonly path: string;
    readonly from: CallerInfo;
    readonly to: Service;
    readonly config: CallDeclaration;
    readonly random: KeyedRandom;
    readonly onClient?: ((client: Client, index: number) => void) | undefined;
  }) {
    const { index, config, random } = options;
    this.index = index;
    this.path = options.path;
    this.from = options.from;
    this.to = options.to;
    this.config = config;
    this.timeout = config.timeout;
    this.hedge = config.hedge;
    this.share = config.share;
    this.request = getRequestIndex(options.to.declaration, config.request);
    const { network } = config;
    const isInstant = network === undefined || (network.kind === "constant" && network.value === 0);
    this.networkOut = isInstant ? undefined : createDurationSampler(network, random, graphStreams.networkOut, index);
    this.networkBack = isInstant ? undefined : createDurationSampler(network, random, graphStreams.networkBack, index);
    const hitTime = config.cache?.hitTime;
    this.hitTime = hitTime === undefined ? undefined : createDurationSampler(hitTime, random, graphStreams.hit, index);
    this.isAsync = isAsync(config);
    const { shards } = options.to.declaration;
    this.shards = shards === undefined ? undefined : new ShardRouter(options.to, shards);
    // Consumers pull messages, so the idlest one gets the next.
    const balance = config.balance ?? (this.isAsync ? { kind: "least-requests" } : undefined);
    this.balancer = createBalancer(balance, options.to, index, random);
    this.#random = random;
    this.#onClient = options.onClient;
  }

  /** Returns the client for a caller instance. A source uses index 0. */
  client(index: number): Client {
    return this.clients[index] ?? this.#newClient(index);
  }

  #newClient(index: number): Client {
    // Only the differences between offsets matter, so a service's first client needs none.
    const isFirst = this.to.clientCount === 0;
    this.to.clientCount += 1;
    const offset = isFirst ? 0 : this.#random.below(offsetRange, graphStreams.balanceOffset, this.index, index);
    const client = new Client(this.config, offset);
    this.clients[index] = client;
    this.#onClient?.(client, index);
    return client;
  }

  /** Resets the totals at the end of the warm-up. */
  resetStats(): void {
    this.calls = 0;
    this.successes = 0;
    this.failures.fill(0);
    this.attempts = 0;
    this.retries = 0;
    this.hedges = 0;
    this.withoutBudget = 0;
    this.cacheStats = new CacheStats();
  }

  record(): CallRecord {
    return {
      path: this.path,
      from: this.from.name,
      to: this.to.name,
      calls: this.calls,
      successes: this.successes,
      failures: toFailureCounts(this.failures),
      attempts: this.attempts,
      retries: this.retries,
      hedges: this.hedges,
      withoutBudget: this.withoutBudget,
      cacheHits: this.cacheStats.hits,
      staleHits: this.cacheStats.staleHits,
      cacheMisses: this.cacheStats.misses,
      joined: this.cacheStats.joined,
      breakerOpened: this.clients.reduce((sum, client) => sum + (client.breaker?.opened ?? 0), 0),
    };
  }
}
