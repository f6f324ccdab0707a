import { avalanche } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import { computeFinishTime } from "../../capacity.ts";
import type { Caller } from "../clients/caller.ts";
import type { Network } from "../clients/network.ts";
import { failureCodes, noFailure } from "../observation/request-stats.ts";
import type { Attempt } from "../records.ts";
import { isInside, origins, phases } from "../records.ts";
import { copyContext } from "../request-context.ts";
import { graphStreams } from "../streams.ts";
import type { World } from "../world.ts";
import { eventKinds } from "../world.ts";
import type { Instance } from "./service.ts";
import { CallSampler } from "./step-plan.ts";
import type { CallPlan, StepPlan } from "./step-plan.ts";
import { traceService } from "./trace-service.ts";
import { ProcessorSharing } from "./processor-sharing.ts";
import { isShed } from "./shedding.ts";
import type { QueuedAttempt } from "./queue-disciplines.ts";

/**
 * The server side of calls. An attempt is admitted or rejected, queued, served step by step, and responded to. If its
 * caller has given up, it's still served and counts as wasted.
 */
export class Server {
  readonly #world: World;
  readonly #random: KeyedRandom;
  readonly #network: Network;
  readonly #callSampler: CallSampler;
  /** The steps that serve each call site's requests, indexed by site. */
  readonly steps: (readonly StepPlan[])[] = [];
  /** Indexed by service and instance. */
  readonly #processors: ProcessorSharing[][] = [];
  /** Set after construction, because the two depend on each other. */
  caller!: Caller;
  /** Called when a poison request reaches an instance. */
  onPoison: (instance: Instance) => void = () => undefined;
  /** Called when a draining instance has finished its last request. */
  onDrained: (instance: Instance) => void = () => undefined;

  constructor(world: World, network: Network) {
    this.#world = world;
    this.#random = world.random;
    this.#network = network;
    this.#callSampler = new CallSampler(world.random);
  }

  /** Returns an instance's shared processor. */
  #getProcessor({ service, number }: Instance): ProcessorSharing {
    return ((this.#processors[service.index] ??= [])[number] ??= new ProcessorSharing());
  }

  arrive(attempt: Attempt): void {
    if (this.admits(attempt)) this.enter(attempt);
  }

  /** Reports whether an attempt is admitted and responds to it if it isn't. */
  admits(attempt: Attempt): boolean {
    const instance = attempt.instance!;
    const { service } = instance;
    service.stats.recordArrival();
    instance.stats?.arrive();
    if (!instance.isUp) return this.#reject(attempt, failureCodes.unavailable);
    const sheds = service.shed !== undefined || service.shedding !== undefined;
    if (sheds && isShed(attempt, instance, this.#world)) return this.#reject(attempt, failureCodes.shed);
    if (!instance.isFree && instance.waiting >= service.bound) return this.#reject(attempt, failureCodes.rejected);
    return true;
  }

  /** Serves or queues an admitted attempt. */
  enter(attempt: Attempt): void {
    const instance = attempt.instance!;
    const { use } = instance.service;
    const { now } = this.#world;
    use.advanceTo(now);
    use.inside += 1;
    use.entered += 1;
    instance.inFlight += 1;
    attempt.enteredAt = now;
    attempt.queuedAt = now;
    if (instance.isFree) this.#start(attempt, instance);
    else this.#queue(attempt, instance);
  }

  #reject(attempt: Attempt, failure: number): false {
    attempt.enteredAt = this.#world.now;
    attempt.failure = failure;
    this.#record(attempt, attempt.instance!);
    this.#respond(attempt);
    return false;
  }

  #queue(attempt: Attempt, instance: Instance): void {
    attempt.phase = phases.waiting;
    instance.waiting += 1;
    instance.service.use.waiting += 1;
    instance.queue.enqueue(attempt);
  }

  /** Starts serving. The utilization stats must already be at the current time. */
  #start(attempt: Attempt, instance: Instance): void {
    const { now } = this.#world;
    const { service } = instance;
    instance.busy += 1;
    if (!service.isSharing || instance.busy === 1) service.use.busy += 1;
    if (attempt.step > 0) {
      service.use.recordRequeue(now - attempt.queuedAt);
      return this.#run(attempt, instance);
    }
    service.use.recordStart(now - attempt.queuedAt);
    attempt.startedAt = now;
    if (attempt.isPoison) {
      attempt.phase = phases.working;
      return this.onPoison(instance);
    }
    this.#run(attempt, instance);
  }

  /** Runs the attempt's current step. */
  #run(attempt: Attempt, instance: Instance): void {
    const { service } = instance;
    const steps = this.steps[attempt.site.index]!;
    attempt.step = this.#callSampler.nextStep(attempt, steps);
    const step = steps[attempt.step];
    if (step === undefined) return this.#complete(attempt, instance);
    if (step.work === undefined) {
      const { generation } = attempt;
      if (!service.holdsServer) this.#freeServer(instance);
      // The next request in the queue may have crashed the instance, taking this one with it.
      if (attempt.generation !== generation || attempt.phase === phases.responded) return;
      return this.#call(attempt, instance, step);
    }
    attempt.phase = phases.working;
    const { now, replay } = this.#world;
    const sampled = replay === undefined ? step.work.draw(attempt.key) : replay.work(attempt.request, attempt.number);
    const factor = attempt.weight * instance.slownessFor(attempt.fields);
    const demand = factor === 1 ? sampled : Math.round(sampled * factor);
    if (service.isSharing) {
      this.#getProcessor(instance).join(now, attempt, demand);
      return this.#scheduleSharing(instance);
    }
    const end = service.speeds.length === 0 ? now + demand : computeFinishTime(service.speeds, now, demand);
    this.#world.schedule(end, eventKinds.workEnds, attempt.id, attempt.generation);
  }

  #scheduleSharing(instance: Instance): void {
    instance.sharingEvent = (instance.sharingEvent + 1) & 0x7ff_ffff;
    const at = this.#getProcessor(instance).nextAt(this.#world.now);
    if (at === undefined) return;
    this.#world.schedule(
      at,
      eventKinds.sharedWorkEnds,
      instance.service.index * 100_000 + instance.number,
      instance.sharingEvent,
    );
  }

  advanceSharing(instance: Instance): void {
    for (;;) {
      const attempt = this.#getProcessor(instance).takeDone(this.#world.now);
      if (attempt === undefined) break;
      this.#stepDone(attempt, instance);
    }
    this.#scheduleSharing(instance);
  }

  onWorkEnd(attempt: Attempt): void {
    // The event still fires for work that was lost with its instance.
    if (attempt.phase !== phases.working) return;
    this.#stepDone(attempt, attempt.instance!);
  }

  #stepDone(attempt: Attempt, instance: Instance): void {
    attempt.step += 1;
    this.#run(attempt, instance);
  }

  #call(attempt: Attempt, instance: Instance, plan: CallPlan): void {
    const { calls } = this.#world;
    const sites = this.#callSampler.sampleCalls(attempt, plan);
    const { step, generation } = attempt;
    this.#recordBlocked(instance, 1);
    attempt.phase = phases.calling;
    attempt.outstanding = sites.length;
    attempt.needed = Math.min(plan.needed, sites.length);
    for (let index = 0; index < sites.length; index += 1) {
      const call = calls.take();
      copyContext(attempt, call);
      call.isPoison = false;
      call.origin = origins.step;
      call.source = undefined;
      call.parent = attempt;
      call.parentGeneration = generation;
      call.parentStep = step;
      call.fromZone = instance.zone;
      const salt = Math.imul(step * 1_024 + index + 1, 0x85eb_ca6b);
      call.key = avalanche(attempt.key + salt);
      call.routeKey = avalanche(attempt.routeKey + salt);
      this.caller.begin(call, sites[index]!, instance.number, sites[index] === sites[0] ? index : 0);
      // The responses so far may have completed the step.
      if (attempt.generation !== generation || attempt.step !== step || attempt.phase !== phases.calling) return;
    }
  }

  /** Records that a held server became blocked on another service, or unblocked. */
  #recordBlocked({ service }: Instance, change: 1 | -1): void {
    if (!service.holdsServer || service.isSharing) return;
    service.use.advanceTo(this.#world.now);
    service.use.calling += change;
  }

  /** Handles the end of one of a step's calls. */
  stepEnded(attempt: Attempt, failure: number, isDegraded: boolean): void {
    attempt.outstanding -= 1;
    if (failure === noFailure) {
      attempt.needed -= 1;
      if (isDegraded) attempt.isDegraded = true;
    }
    if (attempt.needed > 0 && attempt.outstanding >= attempt.needed) return;
    const instance = attempt.instance!;
    this.#recordBlocked(instance, -1);
    const steps = this.steps[attempt.site.index]!;
    if (attempt.needed > 0) attempt.failure = failureCodes.dependency;
    attempt.step = attempt.needed > 0 ? steps.length : attempt.step + 1;
    if (instance.service.holdsServer) return this.#run(attempt, instance);
    attempt.step = this.#callSampler.nextStep(attempt, steps);
    const { use } = instance.service;
    use.advanceTo(this.#world.now);
    // Resume when a server is free. A failure, another call, or the final response doesn't need one.
    const next = steps[attempt.step];
    if (attempt.failure !== noFailure || next === undefined) return this.#depart(attempt, instance);
    if (next.work === undefined) return this.#call(attempt, instance, next);
    attempt.queuedAt = this.#world.now;
    if (instance.isFree) return this.#start(attempt, instance);
    this.#queue(attempt, instance);
  }

  /** Releases an attempt's server. */
  #complete(attempt: Attempt, instance: Instance): void {
    const { service } = instance;
    service.use.advanceTo(this.#world.now);
    this.#injectError(attempt, instance);
    this.#leaveService(attempt, instance);
    // This attempt is finished, even if the next one crashes the instance.
    attempt.phase = phases.responded;
    this.#freeServer(instance);
    this.#finish(attempt, instance);
  }

  /** Finishes an attempt that isn't holding a server. The utilization stats must already be at the current time. */
  #depart(attempt: Attempt, instance: Instance): void {
    this.#injectError(attempt, instance);
    this.#leaveService(attempt, instance);
    this.#finish(attempt, instance);
  }

  /** Records the end of an attempt, whether it succeeded or failed. */
  #record({ failure, enteredAt, isDegraded }: Readonly<Attempt>, { service, stats }: Instance): void {
    const sojourn = this.#world.now - enteredAt;
    if (failure === noFailure) service.stats.recordSuccess(sojourn, isDegraded);
    else service.stats.recordFailure(failure);
    stats?.end(sojourn, failure !== noFailure);
  }

  #leaveService(attempt: Attempt, instance: Instance): void {
    instance.inFlight -= 1;
    instance.service.use.inside -= 1;
    instance.service.use.recordDeparture(this.#world.now - attempt.enteredAt);
  }

  #finish(attempt: Attempt, instance: Instance): void {
    const { service } = instance;
    if (attempt.call === undefined) service.use.recordWasted();
    if (instance.isNew) {
      instance.newServed += 1;
      if (attempt.failure !== noFailure) instance.newErrors += 1;
    }
    this.#record(attempt, instance);
    this.#respond(attempt);
    if (instance.isDraining && instance.inFlight === 0) this.onDrained(instance);
  }

  /** Applies error injection to an attempt that has succeeded so far. */
  #injectError(attempt: Attempt, instance: Instance): void {
    const { service } = instance;
    if (attempt.failure !== noFailure) return;
    const successRate = instance.successRateFor(attempt.fields);
    if (successRate < 1 && this.#random.unit(graphStreams.error, service.index, attempt.key) >= successRate)
      attempt.failure = failureCodes.error;
  }

  /** Gives a free server to the next queued attempt. The utilization stats must already be at the current time. */
  #freeServer(instance: Instance): void {
    const { service } = instance;
    const { use } = service;
    use.advanceTo(this.#world.now);
    instance.busy -= 1;
    if (!service.isSharing || instance.busy === 0) use.busy -= 1;
    if (instance.waiting > 0) this.#serveQueue(instance);
  }

  #serveQueue(instance: Instance): void {
    const { service, queue } = instance;
    const { attempts, now } = this.#world;
    while (instance.waiting > 0 && instance.busy < service.concurrency) {
      const queued = queue.next(now, ({ id }) => this.#drop(attempts.at(id), instance, failureCodes.shed));
      if (queued === undefined) return;
      const next = attempts.at(queued.id);
      if (next.isCanceled) {
        attempts.release(next);
        continue;
      }
      instance.waiting -= 1;
      service.use.waiting -= 1;
      if (service.dropsExpired && this.#isExpired(next)) this.#expire(next, instance);
      else this.#start(next, instance);
    }
  }

  #isExpired({ deadline, call, site }: Readonly<Attempt>): boolean {
    return this.#world.now >= deadline || (call === undefined && site.config.cancels === true);
  }

  /** Handles an attempt that the queue discipline dropped. */
  #drop(attempt: Attempt, instance: Instance, failure: number): void {
    if (attempt.isCanceled) return this.#world.attempts.release(attempt);
    instance.waiting -= 1;
    instance.service.use.waiting -= 1;
    this.#failQueued(attempt, instance, failure);
  }

  #expire(attempt: Attempt, instance: Instance): void {
    instance.service.use.recordExpired();
    this.#failQueued(attempt, instance, failureCodes.expired);
  }

  #failQueued(attempt: Attempt, instance: Instance, failure: number): void {
    this.#leaveService(attempt, instance);
    attempt.failure = failure;
    this.#record(attempt, instance);
    this.#respond(attempt);
  }

  /** Removes a queued attempt whose caller got a response from another one. */
  cancel(attempt: Attempt): void {
    if (attempt.phase !== phases.waiting || attempt.isCanceled) return;
    const instance = attempt.instance!;
    const { use } = instance.service;
    use.advanceTo(this.#world.now);
    attempt.isCanceled = true;
    instance.waiting -= 1;
    use.waiting -= 1;
    this.#leaveService(attempt, instance);
  }

  /** Fails every attempt at an instance and notifies the callers. O(all attempts in progress). */
  failAll(instance: Instance): void {
    const { use } = instance.service;
    use.advanceTo(this.#world.now);
    const lost = this.#world.attempts
      .inUse()
      .filter(({ instance: at, phase, isCanceled }) => at === instance && !isCanceled && isInside(phase));
    if (instance.service.isSharing) this.#getProcessor(instance).clear();
    const { queue } = instance;
    const release = ({ id }: QueuedAttempt): void => {
      const attempt = this.#world.attempts.at(id);
      if (attempt.isCanceled) this.#world.attempts.release(attempt);
    };
    for (let next = queue.next(this.#world.now, release); next !== undefined;) {
      release(next);
      next = queue.next(this.#world.now, release);
    }
    use.waiting -= instance.waiting;
    use.busy -= instance.service.isSharing ? Math.min(1, instance.busy) : instance.busy;
    instance.waiting = 0;
    instance.busy = 0;
    for (const attempt of lost) {
      if (attempt.phase === phases.calling) this.#recordBlocked(instance, -1);
      this.#leaveService(attempt, instance);
      attempt.failure = failureCodes.unavailable;
      this.#record(attempt, instance);
      attempt.phase = phases.responded;
    }
    // Notify callers only after the instance is empty, because a response can trigger new work.
    for (const attempt of lost) this.#respond(attempt);
  }

  /** Sends the response, if the caller is still waiting for it. */
  #respond(attempt: Attempt): void {
    const instance = attempt.instance!;
    attempt.phase = phases.responded;
    traceService(this.#world, attempt, instance);
    if (attempt.call === undefined) return this.#world.attempts.release(attempt);
    const delay = this.#network.responseDelay(attempt, attempt.site, instance);
    if (delay === 0) return this.caller.onResponse(attempt);
    if (delay < 0) attempt.isLost = true;
    else this.#world.schedule(this.#world.now + delay, eventKinds.responseArrives, attempt.id, attempt.generation);
  }
}
