import type { Microseconds } from "@fieldbook/kernel";
import { avalanche, milliseconds } from "@fieldbook/kernel";
import type { CallSite } from "../clients/call-site.ts";
import type { Caller } from "../clients/caller.ts";
import type { FactorChange } from "../changes/factor-changes.ts";
import { computeFactorAt } from "../changes/factor-changes.ts";
import type { InstanceChanges } from "../changes/instance-changes.ts";
import type { Source as SourceDeclaration } from "../declaration.ts";
import type { DurationSampler } from "../durations/duration-sampler.ts";
import { createDurationSampler } from "../durations/duration-sampler.ts";
import { failureCodes, noFailure, RequestStats } from "../observation/request-stats.ts";
import type { Call } from "../records.ts";
import { origins } from "../records.ts";
import type { FieldCondition, RequestFields } from "../request-fields.ts";
import { matchesCondition } from "../request-fields.ts";
import type { Instance } from "../services/service.ts";
import { graphStreams } from "../streams.ts";
import type { World } from "../world.ts";
import { eventKinds } from "../world.ts";
import type { ArrivalTimes } from "./arrival-times.ts";
import { createArrivalTimes } from "./arrival-times.ts";
import { ContextSampler } from "./context-sampler.ts";
import { Population } from "./population.ts";

/** The maximum number of arrival streams per source. An event packs the source and stream into one number. */
const streamsPerSource = 1_000;

/** The delay before a shed job sends its next request. With none, it would use up all of its requests instantly. */
const delayAfterRejection = milliseconds(10);

/** Returns the number of users who wait for a response before sending again. */
function countUsers(arrivals: SourceDeclaration["arrivals"]): number {
  if (arrivals.kind === "job") return arrivals.together;
  return arrivals.kind === "closed" ? arrivals.users : 0;
}

/** A fraction of requests to shed before sending. */
interface ShedRule {
  readonly share: number;
  readonly when?: FieldCondition;
}

/** An external source of requests. */
export class Source {
  readonly name: string;
  readonly stats: RequestStats;
  readonly site: CallSite;
  readonly population: Population | undefined;
  readonly #world: World;
  readonly #caller: Caller;
  readonly #declaration: SourceDeclaration;
  readonly #index: number;
  readonly #contextSampler: ContextSampler;
  readonly #times: readonly ArrivalTimes[];
  readonly #think: DurationSampler | undefined;
  readonly #changes: readonly FactorChange[];
  #requests = 0;
  /** Each is applied independently. */
  #shedRules: readonly ShedRule[] = [];
  succeeded = 0;
  failed = 0;

  constructor(options: {
    readonly world: World;
    readonly caller: Caller;
    readonly site: CallSite;
    readonly name: string;
    readonly index: number;
    readonly declaration: SourceDeclaration;
    readonly changes: readonly (FactorChange & { readonly when?: FieldCondition })[];
    readonly slices: number;
  }) {
    const { world, declaration, index } = options;
    // The population skips the arrivals that a change for only some clients doesn't call for.
    const changes = options.changes.map((change) =>
      change.when === undefined ? change : { ...change, factor: Math.max(1, change.factor) },
    );
    const conditional = options.changes.flatMap(({ when, ...change }) =>
      when === undefined ? [] : { ...change, when },
    );
    const { population } = declaration;
    this.population =
      population === undefined ? undefined : new Population(population, conditional, world.random, index);
    this.#world = world;
    this.#caller = options.caller;
    this.site = options.site;
    this.name = options.name;
    this.#index = index;
    this.#declaration = declaration;
    this.#changes = changes;
    this.stats = new RequestStats(options.slices);
    this.#contextSampler = new ContextSampler(declaration, world.random, index);
    const { arrivals } = declaration;
    const isOpen = arrivals.kind !== "closed" && arrivals.kind !== "job";
    this.#times = isOpen ? createArrivalTimes(arrivals, changes, world.random, index) : [];
    this.#think =
      arrivals.kind === "closed"
        ? createDurationSampler(arrivals.think, world.random, graphStreams.think, index)
        : undefined;
  }

  /** Sheds requests until the incident ends. */
  shed(rule: ShedRule): void {
    this.#shedRules = [...this.#shedRules, rule];
  }

  stopShedding(rule: ShedRule): void {
    this.#shedRules = this.#shedRules.toSpliced(this.#shedRules.indexOf(rule), 1);
  }

  #isShed(request: number, fields: RequestFields | undefined): boolean {
    if (this.#shedRules.length === 0) return false;
    const admitRate = this.#shedRules.reduce(
      (product, { share, when }) =>
        when === undefined || matchesCondition(fields, when) ? product * (1 - share) : product,
      1,
    );
    return this.#world.random.unit(graphStreams.shed, this.#index, request) >= admitRate;
  }

  get requests(): number {
    return this.#requests;
  }

  start(): void {
    this.#times.forEach((_, stream) => this.#scheduleNext(stream));
    const { arrivals } = this.#declaration;
    const users = countUsers(arrivals);
    const maxFactor = this.#changes.reduce((highest, { factor }) => Math.max(highest, factor), 1);
    for (let user = 0; user < Math.ceil(users * maxFactor); user += 1) {
      if (arrivals.kind === "job") this.#scheduleUser(arrivals.startsAt, user);
      else this.#startUser(user);
    }
  }

  /** Makes a job with `reconnects` send a request again when the instance that served it stops. */
  watchSessions(changes: Pick<InstanceChanges, "onStopped">): void {
    const { arrivals } = this.#declaration;
    if (arrivals.kind !== "job" || arrivals.reconnects !== true) return;
    const sessions = new Map<Instance, number[]>();
    const reconnect = (user: number): void => this.#world.scheduleCallback(this.#world.now, () => this.#send(user));
    this.site.onSuccess = (instance, user) => {
      // The instance can stop while its response is in transit.
      if (!instance.isUp) return reconnect(user);
      if (!sessions.has(instance)) sessions.set(instance, []);
      sessions.get(instance)!.push(user);
    };
    changes.onStopped((instance) => {
      for (const user of sessions.get(instance) ?? []) reconnect(user);
      sessions.delete(instance);
    });
  }

  /** Each user starts with think time. */
  #startUser(user: number): void {
    this.#scheduleUser(this.#think!.draw(avalanche(user)), user);
  }

  #scheduleUser(at: Microseconds, user: number): void {
    this.#world.schedule(at, eventKinds.userReturns, this.#index, user);
  }

  #scheduleNext(stream: number): void {
    const at = this.#times[stream]!.next();
    this.#world.schedule(at, eventKinds.requestIsDue, this.#index * streamsPerSource + stream, 0);
  }

  /** Returns the source index packed into an event's payload. */
  static indexFrom(data: number): number {
    return Math.floor(data / streamsPerSource);
  }

  onRequestDue(data: number): void {
    this.#send(0);
    this.#scheduleNext(data % streamsPerSource);
  }

  onUserReturn(user: number): void {
    const { arrivals } = this.#declaration;
    if (arrivals.kind === "job" && this.#requests >= arrivals.requests) return;
    if (user < this.#activeUsers()) return this.#send(user);
    // This user is inactive for now, so check again when the traffic changes.
    const now = this.#world.now;
    const next = this.#changes.flatMap(({ at, until }) => [at, until]).filter((time) => time > now);
    if (next.length > 0) this.#scheduleUser(Math.min(...next), user);
  }

  #activeUsers(): number {
    return Math.round(countUsers(this.#declaration.arrivals) * computeFactorAt(this.#changes, this.#world.now));
  }

  #send(user: number): void {
    const world = this.#world;
    const member = this.population?.nextClient(world.now) ?? 0;
    if (member < 0) return;
    const fields = this.population?.fieldsOf(member);
    const request = this.#requests;
    this.#requests += 1;
    this.stats.recordArrival();
    if (this.#isShed(request, fields)) return this.#reject(user);
    const call = world.calls.take();
    call.origin = origins.source;
    call.source = this;
    call.request = request;
    call.user = user;
    call.member = member;
    call.fields = fields;
    call.parent = undefined;
    call.fromZone = this.site.from.zone;
    call.key = avalanche(request ^ Math.imul(this.#index, 0x9e37_79b1));
    call.routeKey = call.key;
    this.#contextSampler.assign(request, call);
    const { deadline } = this.#declaration;
    call.deadline = deadline === undefined ? Infinity : world.now + deadline;
    call.trace = world.tracing.nextTrace();
    this.#caller.begin(call, this.site, 0);
  }

  #reject(user: number): void {
    this.failed += 1;
    this.stats.recordFailure(failureCodes.shed);
    if (this.#declaration.arrivals.kind === "job") this.#scheduleUser(this.#world.now + delayAfterRejection, user);
    else this.#finishRequest(user, avalanche(this.#requests));
  }

  /** Handles the end of one of this source's requests. */
  onSettled(call: Readonly<Call>, failure: number): void {
    const world = this.#world;
    if (failure === noFailure) {
      this.succeeded += 1;
      this.stats.recordSuccess(world.now - call.dueAt, call.isDegraded);
      world.replay?.recordResponse(world.now - call.dueAt);
    } else {
      this.failed += 1;
      this.stats.recordFailure(failure);
    }
    this.#finishRequest(call.user, call.key);
  }

  /** Schedules a closed-source user's next request after their think time. */
  #finishRequest(user: number, key: number): void {
    const { now } = this.#world;
    if (this.#declaration.arrivals.kind === "job") this.#scheduleUser(now, user);
    if (this.#think !== undefined) this.#scheduleUser(now + this.#think.draw(avalanche(key + 1)), user);
  }
}
