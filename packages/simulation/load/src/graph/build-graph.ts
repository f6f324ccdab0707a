import { buildCaches } from "./build-caches.ts";
import { CallSite } from "./clients/call-site.ts";
import type { CallerInfo } from "./clients/call-site.ts";
import { Caller } from "./clients/caller.ts";
import { MessageQueue } from "./clients/message-queue.ts";
import { Network } from "./clients/network.ts";
import { Autoscaler } from "./changes/autoscaler.ts";
import { Credentials } from "./changes/credentials.ts";
import { Failures } from "./changes/failures.ts";
import { toSpeedSteps } from "./changes/factor-changes.ts";
import { Actions } from "./changes/actions.ts";
import { IncidentRun } from "./changes/incidents.ts";
import { InstanceChanges } from "./changes/instance-changes.ts";
import { RolloutRun } from "./changes/rollouts.ts";
import type { Call, ServiceGraph, Step } from "./declaration.ts";
import { createDurationSampler } from "./durations/duration-sampler.ts";
import { createMeanWorkLookup } from "./offered-load.ts";
import { Server } from "./services/server.ts";
import type { StepPlan } from "./services/step-plan.ts";
import { Service } from "./services/service.ts";
import { Source } from "./sources/source.ts";
import { listCallFrequencies, listStepsByRequest } from "./steps.ts";
import { graphStreams } from "./streams.ts";
import type { World } from "./world.ts";

const maxStepsPerService = 64;

/** The wired-up components of a run. */
export interface BuiltGraph {
  readonly sources: readonly Source[];
  readonly services: readonly Service[];
  readonly sites: readonly CallSite[];
  readonly caller: Caller;
  readonly server: Server;
  readonly actions: Actions;
}

/** Builds a run from a validated graph and schedules its arrivals, incidents, and rollouts. */
export function buildGraph(graph: ServiceGraph, world: World, slices: number, perInstance: boolean): BuiltGraph {
  return new Builder(graph, world, slices, perInstance).build();
}

const hasSampledCalls = (sites: readonly CallSite[]): boolean => sites.some(({ config }) => config.share !== undefined);

class Builder {
  readonly #graph: ServiceGraph;
  readonly #world: World;
  readonly #slices: number;
  readonly #perInstance: boolean;
  readonly #zones: readonly string[];
  readonly #services = new Map<string, Service>();
  readonly #sites: CallSite[] = [];
  readonly #credentials: Credentials;
  readonly #items: number;

  constructor(graph: ServiceGraph, world: World, slices: number, perInstance: boolean) {
    this.#perInstance = perInstance;
    this.#graph = graph;
    this.#world = world;
    this.#slices = slices;
    this.#zones = Object.keys(graph.zones ?? {});
    this.#credentials = new Credentials(world, graph.credentials ?? {});
    this.#items = Math.max(1, ...Object.values(graph.sources).map(({ keys }) => keys?.count ?? 1));
  }

  build(): BuiltGraph {
    const graph = this.#graph;
    const world = this.#world;
    const network = new Network(this.#zones, graph.links ?? [], world.random);
    const server = new Server(world, network);
    const caller = new Caller(world, network, server, (call, failure) => this.#credentials.renewalEnded(call, failure));
    server.caller = caller;
    this.#credentials.caller = caller;
    const steps = this.#addServices();
    const sources = this.#addSources(caller);
    this.#addIssuers();
    for (const { to, request } of this.#sites) server.steps.push(steps[to.index]![request]!);
    for (const site of this.#sites.filter(({ isAsync }) => isAsync)) {
      caller.queues.set(
        site,
        new MessageQueue(world, site, this.#slices, (call, branch) => caller.begin(call, site, 0, branch)),
      );
    }
    const actions = this.#scheduleChanges(server, network, sources);
    for (const site of this.#sites) this.#issueCredentials(site);
    return { sources, services: [...this.#services.values()], sites: this.#sites, caller, server, actions };
  }

  /** Returns the steps, indexed by service and request type. */
  #addServices(): readonly (readonly (readonly StepPlan[])[])[] {
    const { services, incidents = [] } = this.#graph;
    Object.entries(services).forEach(([name, declaration], index) => {
      const zones = (declaration.zones ?? this.#zones).map((zone) => this.#zones.indexOf(zone));
      const speeds = toSpeedSteps(
        incidents.filter((incident) => incident.kind === "speed").filter(({ service }) => service === name),
      );
      const options = { slices: this.#slices, perInstance: this.#perInstance };
      this.#services.set(name, new Service({ index, name, declaration, zones, speeds, ...options }));
    });
    const meanWork = createMeanWorkLookup(this.#graph);
    return [...this.#services.values()].map((service) => {
      const from: CallerInfo = { name: service.name, zone: -1, isSource: false };
      service.meanWork = meanWork(service.name);
      let number = 0;
      return listStepsByRequest(service.declaration).map(([path, steps]) =>
        steps.map((step, index) =>
          this.#step(step, from, service, `services.${service.name}.${path}[${index}]`, number++),
        ),
      );
    });
  }

  #step(step: Step, from: CallerInfo, service: Service, path: string, index: number): StepPlan {
    const { when } = step;
    if (step.kind === "work") {
      const id = service.index * maxStepsPerService + index;
      return { work: createDurationSampler(step.time, this.#world.random, graphStreams.work, id), when };
    }
    if (step.kind === "call") {
      const sites = [this.#site(step.call, from, `${path}.call`)];
      return { work: undefined, when, sites, needed: 1, isSampled: hasSampledCalls(sites) };
    }
    if (step.kind === "parallel" || step.kind === "one-of") {
      const sites = step.calls.map((call, callIndex) => this.#site(call, from, `${path}.calls[${callIndex}]`));
      if (step.kind === "one-of") {
        let total = 0;
        const thresholds = listCallFrequencies(step).map(([, share]) => (total += share));
        return { work: undefined, when, sites, needed: 1, isSampled: true, thresholds };
      }
      return { work: undefined, when, sites, needed: step.needed ?? sites.length, isSampled: hasSampledCalls(sites) };
    }
    const site = this.#site(step.call, from, `${path}.call`);
    return {
      work: undefined,
      when,
      sites: Array.from({ length: step.count }, () => site),
      needed: step.needed ?? step.count,
      isSampled: hasSampledCalls([site]),
    };
  }

  #site(call: Call, from: CallerInfo, path: string): CallSite {
    const to = this.#services.get(call.to)!;
    const site: CallSite = new CallSite({
      index: this.#sites.length,
      path,
      from,
      to,
      config: call,
      random: this.#world.random,
      onClient: (client, index) => this.#credentials.issue(site, client, index),
    });
    this.#sites.push(site);
    if (call.cache?.store !== undefined) site.store = this.#site(call.cache.store, from, `${path}.cache.store`);
    return site;
  }

  #addSources(caller: Caller): readonly Source[] {
    const { sources, incidents = [] } = this.#graph;
    return Object.entries(sources).map(([name, declaration], index) => {
      const zone = declaration.zone === undefined ? -1 : this.#zones.indexOf(declaration.zone);
      const changes = incidents.filter((incident) => incident.kind === "traffic" && incident.source === name);
      return new Source({
        world: this.#world,
        caller,
        site: this.#site(declaration.calls, { name, zone, isSource: true }, `sources.${name}.calls`),
        name,
        index,
        declaration,
        changes: changes.flatMap((incident) => (incident.kind === "traffic" ? [incident] : [])),
        slices: this.#slices,
      });
    });
  }

  #addIssuers(): void {
    for (const [name, { issuer, retryAfter }] of Object.entries(this.#graph.credentials ?? {})) {
      if (issuer === undefined) continue;
      const from: CallerInfo = { name: `holders of ${name}`, zone: -1, isSource: true };
      // One attempt is enough, because renewal is retried after `retryAfter` anyway.
      const site = this.#site({ to: issuer, timeout: retryAfter }, from, `credentials.${name}.issuer`);
      this.#credentials.issuerSites.set(name, site);
    }
  }

  /** Every caller that needs a credential starts with one. */
  #issueCredentials(site: CallSite): void {
    if (site.config.credential === undefined) return;
    const callers = site.from.isSource ? 1 : this.#services.get(site.from.name)!.instances.length;
    for (let index = 0; index < callers; index += 1) site.client(index);
  }

  #scheduleChanges(server: Server, network: Network, sources: readonly Source[]): Actions {
    const { incidents = [], rollouts = [] } = this.#graph;
    const world = this.#world;
    const changes = new InstanceChanges(world, server);
    const failures = new Failures(world, server, changes);
    for (const service of this.#services.values()) {
      failures.start(service);
      if (service.declaration.autoscaling !== undefined) new Autoscaler(world, service, changes, failures).start();
    }
    for (const source of sources) source.watchSessions(changes);
    const context = {
      world,
      services: this.#services,
      sources,
      sites: this.#sites,
      zones: this.#zones,
      network,
      changes,
      failures,
      credentials: this.#credentials,
    };
    buildCaches(context, world.random, this.#items);
    const incidentRuns = incidents.map((incident, number) => new IncidentRun(incident, number, context));
    for (const incident of incidentRuns) incident.schedule((at, change) => world.scheduleCallback(at, change));
    const runs = rollouts.map((rollout) => {
      const run = new RolloutRun(world, this.#services.get(rollout.service)!, rollout, changes);
      run.start((at, change) => world.scheduleCallback(at, change));
      return run;
    });
    server.onDrained = (instance) => {
      if (!runs.some((run) => run.handleDrained(instance))) changes.retire(instance);
    };
    return new Actions(context, incidentRuns, runs);
  }
}
