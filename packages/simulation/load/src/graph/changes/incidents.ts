import type { Microseconds } from "@fieldbook/kernel";
import type { CallSite } from "../clients/call-site.ts";
import type { Network } from "../clients/network.ts";
import type { Incident } from "../declaration.ts";
import { createDurationSampler } from "../durations/duration-sampler.ts";
import { describeCondition } from "../request-fields.ts";
import type { ConditionalFault, Instance, Service } from "../services/service.ts";
import { graphStreams } from "../streams.ts";
import type { Source } from "../sources/source.ts";
import type { World } from "../world.ts";
import type { Credentials } from "./credentials.ts";
import type { Failures } from "./failures.ts";
import type { InstanceChanges } from "./instance-changes.ts";

/** Schedules a change. */
export type Scheduler = (at: Microseconds, change: () => void) => void;

/** The parts of a run that incidents can change. */
export interface IncidentContext {
  readonly world: World;
  readonly services: ReadonlyMap<string, Service>;
  readonly sources: readonly Source[];
  readonly sites: readonly CallSite[];
  readonly zones: readonly string[];
  readonly network: Network;
  readonly changes: InstanceChanges;
  readonly failures: Failures;
  readonly credentials: Credentials;
}

/** An incident's start and end actions. */
interface Effect {
  readonly description: string;
  begin(): void;
  end(): void;
}

const noop = (): void => undefined;

/**
 * An incident that starts once and ends once, either on schedule or by an operator's action. Sources and services apply
 * traffic and speed changes themselves, so those are only reported here.
 */
export class IncidentRun {
  readonly incident: Incident;
  readonly #world: World;
  readonly #effect: Effect;
  readonly #description: string;
  #state: "pending" | "active" | "ended" = "pending";

  constructor(incident: Incident, id: number, context: IncidentContext) {
    this.incident = incident;
    this.#world = context.world;
    this.#effect = createEffect(incident, id, context);
    const when = "when" in incident ? incident.when : undefined;
    const description = this.#effect.description + (when === undefined ? "" : `, where ${describeCondition(when)}`);
    this.#description = incident.description === undefined ? description : `${description} (${incident.description})`;
  }

  schedule(scheduleAt: Scheduler): void {
    scheduleAt(this.incident.at, () => this.#begin());
    if (this.incident.kind !== "cache-flush") scheduleAt(this.incident.until, () => this.end());
  }

  #begin(): void {
    if (this.#state !== "pending") return;
    this.#state = "active";
    this.#world.logEvent("incident", getIncidentSubject(this.incident), `${this.#description}.`);
    this.#effect.begin();
  }

  end(): void {
    const wasActive = this.#state === "active";
    this.#state = "ended";
    if (!wasActive) return;
    this.#world.logEvent("recovery", getIncidentSubject(this.incident), `Ended: ${this.#description}.`);
    this.#effect.end();
  }
}

function getIncidentSubject(incident: Incident): string {
  switch (incident.kind) {
    case "traffic":
    case "turn-away":
    case "set-field":
      return incident.source;
    case "zone-down":
      return incident.zone;
    case "partition":
      return incident.between.join(" and ");
    case "issuer-down":
      return incident.credential;
    default:
      return incident.service;
  }
}

function createEffect(incident: Incident, id: number, context: IncidentContext): Effect {
  const { network, credentials, services, sites } = context;
  switch (incident.kind) {
    case "traffic":
      return {
        description: `${incident.source} sends ${incident.factor} times its usual traffic`,
        begin: noop,
        end: noop,
      };
    case "speed":
      return {
        description: `${incident.service} runs at ${Math.round(incident.factor * 1_000) / 10}% speed`,
        begin: noop,
        end: noop,
      };
    case "slow":
    case "down":
    case "errors":
    case "zone-down":
      return createInstanceEffect(incident, id, context);
    case "partition": {
      const { between } = incident;
      return {
        description: `${between[0]} and ${between[1]} can't reach each other`,
        begin: () => network.partition(between),
        end: () => network.heal(between),
      };
    }
    case "latency":
      return createLatencyEffect(incident, id, context);
    case "cache-flush":
      return {
        description: `the caches in front of ${incident.service} are flushed`,
        begin: () => {
          for (const { to, store, caches } of sites)
            if ([to.name, store?.to.name].includes(incident.service)) caches?.flush();
        },
        end: noop,
      };
    case "no-retries": {
      const service = services.get(incident.service)!;
      return {
        description: `retries to ${incident.service} are disabled`,
        begin: () => void (service.retryBlockCount += 1),
        end: () => void (service.retryBlockCount -= 1),
      };
    }
    case "add-instances":
      return addInstancesEffect(incident, context);
    case "turn-away":
      return createShedEffect(incident, context);
    case "set-field":
      return createFieldEffect(incident, id, context);
    case "queue-bound":
      return createQueueBoundEffect(incident, context);
    case "issuer-down":
      return {
        description: `${incident.credential} can't be renewed`,
        begin: () => credentials.stop(incident.credential),
        end: () => credentials.resume(incident.credential),
      };
  }
}

function createQueueBoundEffect(
  { service: name, bound }: Extract<Incident, { readonly kind: "queue-bound" }>,
  context: IncidentContext,
): Effect {
  const service = context.services.get(name)!;
  const declared = service.bound;
  return {
    description: `each ${name} instance queues at most ${bound} requests`,
    begin: () => void (service.bound = bound),
    end: () => void (service.bound = declared),
  };
}

function createLatencyEffect(
  incident: Extract<Incident, { readonly kind: "latency" }>,
  id: number,
  { network, services, world }: IncidentContext,
): Effect {
  const service = services.get(incident.service)!;
  const createSampler = (stream: number): ReturnType<typeof createDurationSampler> =>
    createDurationSampler(incident.added, world.random, stream, id);
  const added = { out: createSampler(graphStreams.incident), back: createSampler(graphStreams.incidentBack) };
  return {
    description: `messages to ${incident.service} take longer`,
    begin: () => network.addDelay(service, added),
    end: () => network.removeDelay(service, added),
  };
}

function createShedEffect(
  incident: Extract<Incident, { readonly kind: "turn-away" }>,
  context: IncidentContext,
): Effect {
  const { source: name, share: fraction } = incident;
  const source = context.sources.find((candidate) => candidate.name === name)!;
  return {
    description: `${Math.round(fraction * 1_000) / 10}% of requests from ${name} are shed`,
    begin: () => source.shed(incident),
    end: () => source.stopShedding(incident),
  };
}

function createFieldEffect(
  { source, field, value, share = 1, when }: Extract<Incident, { readonly kind: "set-field" }>,
  id: number,
  context: IncidentContext,
): Effect {
  const population = context.sources.find(({ name }) => name === source)!.population!;
  const override = { id, field, value, share, when };
  return {
    description: `${field} is set to ${value} for ${Math.round(share * 1_000) / 10}% of the clients of ${source}`,
    begin: () => population.addOverride(override),
    end: () => population.removeOverride(override),
  };
}

/** Adds instances that serve immediately and are drained at the end. */
function addInstancesEffect(
  { service: name, instances }: Extract<Incident, { readonly kind: "add-instances" }>,
  { services, changes, failures }: IncidentContext,
): Effect {
  const service = services.get(name)!;
  let added: readonly Instance[] = [];
  return {
    description: `${name} has ${instances} extra ${instances === 1 ? "instance" : "instances"}`,
    begin: () => {
      added = Array.from({ length: instances }, () => changes.add(service));
      for (const instance of added) failures.scheduleFailure(instance, 0);
    },
    end: () => {
      for (const instance of added) changes.drain(instance);
    },
  };
}

type InstanceIncident = Extract<Incident, { readonly kind: "slow" | "down" | "errors" | "zone-down" }>;

/** Creates an effect on some or all of a service's instances, or on every instance in a zone. */
function createInstanceEffect(
  incident: InstanceIncident,
  id: number,
  { services, zones, changes }: IncidentContext,
): Effect {
  const reason = `incident ${id}`;
  const listAffected = (): readonly Instance[] => {
    if (incident.kind === "zone-down") {
      const zone = zones.indexOf(incident.zone);
      return [...services.values()].flatMap(({ instances }) => instances.filter((instance) => instance.zone === zone));
    }
    const { instances } = services.get(incident.service)!;
    if (incident.instance !== undefined) return instances.slice(incident.instance - 1, incident.instance);
    return instances.filter(({ isRetired }) => !isRetired).slice(0, incident.instances ?? instances.length);
  };
  let targets: readonly Instance[] = [];
  const forEachTarget = (change: (instance: Instance) => void): void => targets.forEach(change);
  const begin = (change: (instance: Instance) => void): void => {
    targets = listAffected();
    forEachTarget(change);
  };
  // Instances that an operator adds later get the same fault.
  let applyToInstance: (instance: Instance) => void = noop;
  const service = incident.kind === "zone-down" ? undefined : services.get(incident.service)!;
  const affectsAll =
    incident.kind !== "zone-down" && incident.instance === undefined && incident.instances === undefined;
  const beginForAll = (change: (instance: Instance) => void): void => {
    begin(change);
    applyToInstance = (instance) => {
      targets = [...targets, instance];
      change(instance);
    };
    if (affectsAll) service?.onAdded.add(applyToInstance);
  };
  const endForAll = (change: (instance: Instance) => void): void => {
    service?.onAdded.delete(applyToInstance);
    forEachTarget(change);
  };
  const subject =
    incident.kind === "zone-down" ? `zone ${incident.zone} is` : describeTargets(incident, service!.instances.length);
  if (incident.kind === "zone-down" || incident.kind === "down") {
    return {
      description: `${subject} down`,
      begin: () => begin((instance) => changes.takeDown(instance, reason)),
      end: () => forEachTarget((instance) => changes.bringUp(instance, reason)),
    };
  }
  const { apply, revert } = createInstanceFault(incident);
  return {
    description: `${subject} ${describeFault(incident)}`,
    begin: () => beginForAll(apply),
    end: () => endForAll(revert),
  };
}

type FaultIncident = Extract<Incident, { readonly kind: "slow" | "errors" }>;

function describeFault(incident: FaultIncident): string {
  if (incident.kind === "errors") return `failing ${Math.round(incident.share * 1_000) / 10}% of requests`;
  const { factor } = incident;
  return factor < 1 ? `${Number((1 / factor).toPrecision(3))} times as fast` : `${factor} times slower`;
}

function createInstanceFault(incident: FaultIncident): Record<"apply" | "revert", (instance: Instance) => void> {
  const [slowness, errorRate] = incident.kind === "slow" ? [incident.factor, 0] : [1, incident.share];
  if (incident.when !== undefined) {
    const fault: ConditionalFault = { when: incident.when, slowness, errorRate };
    return {
      apply: (instance) => (instance.conditionalFaults = [...instance.conditionalFaults, fault]),
      revert: (instance) =>
        (instance.conditionalFaults = instance.conditionalFaults.filter((other) => other !== fault)),
    };
  }
  if (incident.kind === "slow") {
    return {
      apply: (instance) => (instance.slowness *= slowness),
      revert: (instance) => (instance.slowness /= slowness),
    };
  }
  return {
    apply: (instance) => (instance.errorRates = [...instance.errorRates, errorRate]),
    revert: (instance) =>
      (instance.errorRates = instance.errorRates.toSpliced(instance.errorRates.indexOf(errorRate), 1)),
  };
}

function describeTargets(
  { service, instance, instances }: Exclude<InstanceIncident, { readonly kind: "zone-down" }>,
  instanceCount: number,
): string {
  if (instance !== undefined) return `${service}-${instance} is`;
  if (instances === undefined) return `${service} is`;
  // The service may or may not have scaled out by the time the incident starts.
  if (instances > instanceCount) return `up to ${instances} instances of ${service} are`;
  return instances === 1 ? `one instance of ${service} is` : `${instances} instances of ${service} are`;
}
