import type { Microseconds } from "@fieldbook/kernel";
import { avalanche } from "@fieldbook/kernel";
import type { Backoff } from "../declaration.ts";
import { failureCodes, noFailure } from "../observation/request-stats.ts";
import type { Attempt, Call } from "../records.ts";
import { origins, phases } from "../records.ts";
import type { Instance } from "../services/service.ts";
import { graphStreams } from "../streams.ts";
import type { World } from "../world.ts";
import { eventKinds } from "../world.ts";
import { traceAttempt, traceCall } from "./trace-calls.ts";
import { copyContext } from "../request-context.ts";
import { computeBackoffDelay } from "./backoff.ts";
import { CachedCalls } from "./cached-calls.ts";
import type { CallSite } from "./call-site.ts";
import type { Network } from "./network.ts";
import { computeCustomDelay } from "./custom-backoff.ts";
import type { MessageQueue } from "./message-queue.ts";

/** The server side of calls, as the caller sees it. */
interface Callee {
  /** Reports whether an instance admits an attempt. A rejected attempt has already been responded to. */
  admits(attempt: Attempt): boolean;
  enter(attempt: Attempt): void;
  /** Removes an attempt from its queue. */
  cancel(attempt: Attempt): void;
  /** Called at the calling instance when a step's call ends. */
  stepEnded(parent: Attempt, failure: number, isDegraded: boolean): void;
}

/** Called when a credential renewal succeeds or fails. */
type RenewalListener = (call: Readonly<Call>, failure: number) => void;

/** The failures that mean a service didn't accept the request. */
const notAccepted: ReadonlySet<number> = new Set([
  failureCodes.shed,
  failureCodes.rejected,
  failureCodes.unavailable,
  failureCodes.timeout,
]);

/**
 * The client side of calls: caching, breakers, throttling, connection pools, timeouts, retries, and hedging. Every
 * failure is retried except an expired deadline and a rejection by the client's own breaker or throttle.
 */
export class Caller {
  readonly queues = new Map<CallSite, MessageQueue>();
  readonly #world: World;
  readonly #network: Network;
  readonly #server: Callee;
  readonly #cached: CachedCalls;
  readonly #renewalEnded: RenewalListener;

  constructor(world: World, network: Network, server: Callee, renewalEnded: RenewalListener) {
    this.#world = world;
    this.#network = network;
    this.#server = server;
    this.#cached = new CachedCalls(world, this);
    this.#renewalEnded = renewalEnded;
  }

  /** Starts a call whose origin, key, and request context are set. `instance` is the caller's instance, or 0 for a source. */
  begin(call: Call, site: CallSite, instance: number, branch = 0): void {
    const world = this.#world;
    call.branch = branch;
    if (site.isAsync && call.origin === origins.step) return this.#publish(call, site);
    call.site = site;
    call.client = site.client(instance);
    call.dueAt = world.now;
    call.attempts = 0;
    call.first = undefined;
    call.second = undefined;
    call.holdsConnection = false;
    call.isWaiting = false;
    call.isHedged = false;
    call.isDegraded = false;
    call.lastFailure = noFailure;
    call.lastDelay = 0;
    call.fills = call.origin === origins.refresh;
    if (call.trace > 0) call.span = world.tracing.nextSpan();
    world.failureTracer?.callBegan(call);
    site.calls += 1;
    call.client.calls += 1;
    call.client.budget?.earn();
    if (site.caches === undefined || call.origin === origins.refresh) return this.startAttempt(call);
    this.#cached.begin(call, instance);
  }

  #publish(call: Call, site: CallSite): void {
    const parent = call.parent!;
    const isAccepted = this.queues.get(site)!.publish(call);
    this.#world.calls.release(call);
    if (isAccepted || site.config.optional === true) return this.#server.stepEnded(parent, noFailure, !isAccepted);
    this.#world.failureTracer?.publishFailed(parent, site);
    this.#server.stepEnded(parent, failureCodes.rejected, false);
  }

  startAttempt(call: Call): void {
    const world = this.#world;
    const { client, site } = call;
    if (world.now >= call.deadline) return this.#end(call, failureCodes.deadline);
    if (client.breaker !== undefined && !client.breaker.allows(world.now)) {
      return this.#end(call, failureCodes["breaker-open"]);
    }
    if (client.throttle !== undefined) {
      const unit = world.random.unit(graphStreams.throttle, site.index, call.key, call.attempts);
      if (client.throttle.shouldReject(world.now, unit)) return this.#end(call, failureCodes.throttled);
    }
    if (client.freeConnections <= 0) return this.#waitForConnection(call);
    this.#connect(call);
  }

  #waitForConnection(call: Call): void {
    call.client.waitForConnection(call);
    const wait = call.site.config.pool!.wait;
    this.waitUntil(call, Math.min(wait === undefined ? Infinity : this.#world.now + wait, call.deadline));
  }

  waitUntil(call: Call, until: Microseconds): void {
    call.isWaiting = true;
    call.waitsUntil = until;
    if (until < Infinity) this.#world.schedule(until, eventKinds.waitTimesOut, call.id, call.generation);
  }

  /** Times out a call that's waiting for a connection or for another call to fill the cache. */
  onWaitTimeout(call: Call): void {
    const { now } = this.#world;
    if (!call.isWaiting || now < call.waitsUntil) return;
    call.client.removeWaiting(call);
    this.#end(call, now >= call.deadline ? failureCodes.deadline : failureCodes["pool-timeout"]);
  }

  #connect(call: Call): void {
    call.isWaiting = false;
    call.client.freeConnections -= 1;
    call.holdsConnection = true;
    this.#send(call);
    const { hedge } = call.site;
    if (hedge !== undefined && call.attempts === 1 && call.first !== undefined) {
      this.#world.schedule(this.#world.now + hedge.after, eventKinds.hedgeIsDue, call.id, call.generation);
    }
  }

  #disconnect(call: Call): void {
    if (!call.holdsConnection) return;
    call.holdsConnection = false;
    const { client } = call;
    client.freeConnections += 1;
    const next = client.nextWaiting();
    if (next !== undefined) this.#connect(this.#world.calls.at(next));
  }

  #send(call: Call): void {
    const world = this.#world;
    const { site } = call;
    call.attempts += 1;
    site.attempts += 1;
    call.client.breaker?.recordSend();
    const attempt = world.attempts.take();
    attempt.site = site;
    attempt.call = call;
    attempt.request = call.request;
    attempt.number = call.attempts;
    attempt.key = call.attempts === 1 ? call.key : avalanche(call.key + Math.imul(call.attempts, 0x9e37_79b1));
    attempt.sentAt = world.now;
    attempt.fromZone = call.fromZone;
    attempt.phase = phases.inTransit;
    attempt.isLost = false;
    attempt.isCanceled = false;
    attempt.isDegraded = false;
    attempt.failure = noFailure;
    attempt.step = 0;
    copyContext(call, attempt);
    attempt.isPoison = call.isPoison;
    if (call.first === undefined) call.first = attempt;
    else call.second = attempt;
    if (attempt.trace > 0) {
      attempt.span = world.tracing.nextSpan();
      attempt.callSpan = call.span;
    }
    this.#route(attempt, call);
  }

  #route(attempt: Attempt, call: Readonly<Call>): void {
    const { site, client } = call;
    const isExpired = this.#world.now >= client.credentialExpiresAt;
    const instance = isExpired ? undefined : this.#choose(attempt, call);
    attempt.instance = instance;
    if (instance === undefined) {
      attempt.phase = phases.responded;
      attempt.failure = isExpired ? failureCodes["credential-expired"] : failureCodes.unavailable;
      return this.onResponse(attempt);
    }
    const delay = this.#network.requestDelay(attempt, site, instance);
    const { generation } = attempt;
    const isRejected = delay === 0 && !this.#server.admits(attempt);
    // Most rejected attempts already have a response and don't need a timeout.
    if (attempt.generation !== generation) return;
    this.#scheduleTimeout(attempt, call);
    if (isRejected) return;
    if (delay === 0) return this.#server.enter(attempt);
    if (delay < 0) attempt.isLost = true;
    else this.#world.schedule(this.#world.now + delay, eventKinds.attemptArrives, attempt.id, attempt.generation);
  }

  #scheduleTimeout(attempt: Readonly<Attempt>, { site, deadline }: Readonly<Call>): void {
    const { timeout } = site;
    const until = timeout === undefined ? deadline : Math.min(this.#world.now + timeout, deadline);
    if (until < Infinity) this.#world.schedule(until, eventKinds.attemptTimesOut, attempt.id, attempt.generation);
  }

  #choose(attempt: Attempt, { site, client, shardKey, branch }: Readonly<Call>): Instance | undefined {
    const candidates = site.shards?.candidates(shardKey, branch) ?? site.to.candidates(site.from.zone);
    if (candidates.length === 0 || site.to.instances.length === 1) return candidates[0];
    return site.balancer.choose(candidates, attempt, client);
  }

  /** Handles an attempt's response. `attempt.failure` holds the result. */
  onResponse(attempt: Attempt): void {
    const { call } = attempt;
    const { failure, isDegraded, instance } = attempt;
    if (call !== undefined) traceAttempt(this.#world, attempt, call, failure);
    if (failure !== noFailure) this.#world.failureTracer?.attemptFailed(attempt);
    this.#detach(attempt);
    this.#world.attempts.release(attempt);
    if (call === undefined) return;
    this.#record(call, failure);
    if (failure === noFailure) {
      call.isDegraded = isDegraded;
      if (call.origin === origins.lookup) this.#cached.reached(call, instance!);
      call.site.onSuccess?.(instance!, call.user);
      return this.#end(call, noFailure);
    }
    this.#attemptFailed(call, failure);
  }

  onAttemptTimeout(attempt: Attempt): void {
    const { call } = attempt;
    if (call === undefined) return;
    traceAttempt(this.#world, attempt, call, failureCodes.timeout);
    this.#world.failureTracer?.attemptTimedOut(attempt, this.#world.now);
    this.#detach(attempt);
    if (attempt.isLost) this.#world.attempts.release(attempt);
    this.#record(call, failureCodes.timeout);
    if (this.#world.now >= call.deadline) return this.#end(call, failureCodes.deadline);
    this.#attemptFailed(call, failureCodes.timeout);
  }

  /** Stops waiting for an attempt. */
  #detach(attempt: Attempt): void {
    const { call } = attempt;
    attempt.call = undefined;
    if (call === undefined) return;
    if (call.first === attempt) {
      call.first = call.second;
      call.second = undefined;
    } else if (call.second === attempt) {
      call.second = undefined;
    }
  }

  #record(call: Readonly<Call>, failure: number): void {
    const { breaker, throttle } = call.client;
    const now = this.#world.now;
    if (throttle !== undefined && !notAccepted.has(failure)) throttle.recordAccept(now);
    if (breaker?.record(now, failure === noFailure) !== true) return;
    const { from, to, clients } = call.site;
    const callerName = from.isSource ? from.name : `${from.name}-${clients.indexOf(call.client) + 1}`;
    this.#world.logEvent("breaker", from.name, `The breaker from ${callerName} to ${to.name} is ${breaker.state}.`);
  }

  #attemptFailed(call: Call, failure: number): void {
    call.lastFailure = failure;
    // A hedge may still succeed.
    if (call.first !== undefined) return;
    const { retry } = call.site.config;
    if (retry === undefined || call.attempts >= retry.attempts || call.site.to.retryBlockCount > 0) {
      return this.#end(call, failure);
    }
    if (call.site.to.retryLimit?.allows(call.client, call.attempts) === false) return this.#end(call, failure);
    if (call.client.budget?.spend() === false) {
      call.site.withoutBudget += 1;
      return this.#end(call, failure);
    }
    const delay = this.#backoff(call, retry.backoff);
    if (delay === undefined) return this.#end(call, failure);
    this.#disconnect(call);
    const world = this.#world;
    call.lastDelay = delay;
    const at = world.now + delay;
    if (at >= call.deadline) return this.#end(call, failure);
    call.site.retries += 1;
    world.schedule(at, eventKinds.retryIsDue, call.id, call.generation);
  }

  /** Returns the delay before the next attempt, or `undefined` to give up. */
  #backoff(call: Readonly<Call>, backoff: Backoff): Microseconds | undefined {
    const { random, replay, customBackoff, now } = this.#world;
    if (replay !== undefined) return replay.backoff(call.request, call.attempts);
    const unit = random.unit(graphStreams.backoff, call.site.index, call.key, call.attempts);
    if (customBackoff !== undefined) return computeCustomDelay(customBackoff, call, now, unit);
    return computeBackoffDelay(backoff, call.attempts, call.lastDelay, unit);
  }

  onHedgeDue(call: Call): void {
    const { client, site } = call;
    if (call.isHedged || call.attempts !== 1 || call.first === undefined) return;
    if (client.hedges + 1 > (site.hedge!.limit ?? 1) * client.calls) return;
    call.isHedged = true;
    client.hedges += 1;
    site.hedges += 1;
    this.#send(call);
  }

  /** Completes a call and notifies everything that's waiting for it. */
  #end(call: Call, failure: number): void {
    const { site } = call;
    this.#abandon(call.second, call);
    this.#abandon(call.first, call);
    this.#disconnect(call);
    if (site.caches === undefined) this.settle(call, failure);
    else this.#cached.end(call, failure);
  }

  #abandon(attempt: Attempt | undefined, call: Readonly<Call>): void {
    if (attempt === undefined) return;
    this.#detach(attempt);
    if (attempt.isLost) this.#world.attempts.release(attempt);
    else if (call.site.hedge?.cancels === true) this.#server.cancel(attempt);
  }

  settle(call: Call, failure: number): void {
    const { site } = call;
    if (failure === noFailure) site.successes += 1;
    else site.failures[failure]! += 1;
    traceCall(this.#world, call, failure);
    this.#world.failureTracer?.callEnded(call, failure);
    const { origin, parent, parentGeneration, parentStep, source, isDegraded } = call;
    if (origin === origins.source) source!.onSettled(call, failure);
    else if (origin === origins.renewal) this.#renewalEnded(call, failure);
    else if (origin === origins.delivery) this.queues.get(site)!.deliveryEnded(call, failure);
    this.#world.calls.release(call);
    if (origin === origins.lookup) return this.#cached.lookupEnded(call.lookupFor!, failure);
    if (origin !== origins.step || parent === undefined) return;
    if (parent.generation !== parentGeneration || parent.step !== parentStep || parent.phase !== phases.calling) return;
    const isSoft = failure !== noFailure && site.config.optional === true;
    this.#server.stepEnded(parent, isSoft ? noFailure : failure, isDegraded || isSoft);
  }
}
