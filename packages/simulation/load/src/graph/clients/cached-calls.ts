import type { Microseconds } from "@fieldbook/kernel";
import { avalanche } from "@fieldbook/kernel";
import { noFailure } from "../observation/request-stats.ts";
import type { Call } from "../records.ts";
import { origins } from "../records.ts";
import { copyContext } from "../request-context.ts";
import type { Instance } from "../services/service.ts";
import type { World } from "../world.ts";
import { eventKinds } from "../world.ts";
import type { Cache } from "./cache.ts";
import type { CallSite } from "./call-site.ts";

/** The stages of a call that a cache can skip or defer. */
interface CallStages {
  begin(call: Call, site: CallSite, instance: number, branch: number): void;
  startAttempt(call: Call): void;
  waitUntil(call: Call, until: Microseconds): void;
  settle(call: Call, failure: number): void;
}

/** The cache-aside pattern: look up the key, call the service on a miss, and store its response. */
export class CachedCalls {
  readonly #world: World;
  readonly #caller: CallStages;

  constructor(world: World, caller: CallStages) {
    this.#world = world;
    this.#caller = caller;
  }

  /** @param instance The caller's instance. */
  begin(call: Call, instance: number): void {
    const { store, caches, config } = call.site;
    if (store === undefined) return this.#lookUp(call, caches!.at(config.cache!.perInstance === true ? instance : 0));
    call.cache = undefined;
    const lookup = this.#derive(call, origins.lookup, 0x68e3_1da4);
    lookup.lookupFor = call;
    lookup.parent = call.parent;
    lookup.parentGeneration = call.parentGeneration;
    lookup.parentStep = call.parentStep;
    lookup.fromZone = call.fromZone;
    this.#caller.begin(lookup, store, instance, call.branch);
  }

  /** Records which instance of the cache server responded to a lookup. */
  reached({ lookupFor }: Call, { number }: Instance): void {
    lookupFor!.cache = lookupFor!.site.caches!.at(number);
  }

  /** Resumes a call after its lookup on the cache server. */
  lookupEnded(call: Call, failure: number): void {
    if (call.cache !== undefined) return this.#lookUp(call, call.cache);
    if (call.site.store!.config.optional === false) return this.#caller.settle(call, failure);
    call.site.cacheStats.misses += 1;
    this.#caller.startAttempt(call);
  }

  #lookUp(call: Call, cache: Cache): void {
    const world = this.#world;
    call.cache = cache;
    const lookup = cache.lookUp(call, world.now, call.site.cacheStats);
    if (lookup.kind === "joined") return this.#caller.waitUntil(call, call.deadline);
    if (lookup.kind === "miss") return this.#caller.startAttempt(call);
    if (lookup.refreshes) this.#refresh(call);
    const time = call.site.hitTime?.draw(call.key) ?? 0;
    if (time === 0) return this.#caller.settle(call, noFailure);
    world.schedule(world.now + time, eventKinds.cacheResponds, call.id, call.generation);
  }

  /** Starts a background refresh, which no request waits for. */
  #refresh(cause: Call): void {
    const call = this.#derive(cause, origins.refresh, 0x2545_f491);
    call.deadline = Infinity;
    call.trace = 0;
    call.parent = undefined;
    call.cache = cause.cache;
    this.#caller.begin(call, cause.site, cause.site.clients.indexOf(cause.client), cause.branch);
  }

  #derive(cause: Call, origin: number, salt: number): Call {
    const call = this.#world.calls.take();
    copyContext(cause, call);
    call.isPoison = false;
    call.origin = origin;
    call.source = undefined;
    call.key = avalanche(cause.key + salt);
    return call;
  }

  /** Stores a response, and settles the call and any others that were waiting for the same key. */
  end(call: Call, failure: number): void {
    const { cache, item } = call;
    if (cache === undefined) return this.#caller.settle(call, failure);
    const { now, calls } = this.#world;
    if (failure === noFailure) cache.store(item, now, now - call.dueAt);
    const servesStale = failure !== noFailure && cache.canServeStale(item, now);
    if (servesStale) call.site.cacheStats.staleHits += 1;
    const outcome = servesStale ? noFailure : failure;
    if (!call.fills) return this.#caller.settle(call, outcome);
    const waiting = cache.finish(item);
    this.#caller.settle(call, outcome);
    for (const { id, generation } of waiting) {
      // Skip calls that have given up in the meantime.
      if (calls.at(id).generation === generation) this.#caller.settle(calls.at(id), outcome);
    }
  }
}
