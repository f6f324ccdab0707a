import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { naturalLogarithm } from "@fieldbook/kernel";
import type { EventQueue } from "./event-queue.ts";
import { fleetEvent } from "./event-queue.ts";
import type { Connections } from "./connections.ts";
import type { Credentials } from "./credentials.ts";
import type { Devices } from "./devices.ts";
import type { FleetLog } from "./fleet-log.ts";
import type { FailureTimes, FleetFault, FleetModel } from "./fleet-model.ts";
import { fleetStreams } from "./fleet-streams.ts";

/** Cloud outages, power failures, and uplink failures, both scripted and random. */
export class Faults {
  readonly #model: FleetModel;
  readonly #devices: Devices;
  readonly #queue: EventQueue;
  readonly #connections: Connections;
  readonly #credentials: Credentials | undefined;
  readonly #log: FleetLog;
  readonly #random: KeyedRandom;
  readonly #cellOutages: Uint8Array;
  /** The number of random power and uplink transitions at each site. */
  readonly #powerTransitions: Uint16Array;
  readonly #uplinkTransitions: Uint16Array;

  constructor(
    model: FleetModel,
    parts: { devices: Devices; queue: EventQueue; connections: Connections; credentials: Credentials | undefined },
    log: FleetLog,
    random: KeyedRandom,
  ) {
    this.#model = model;
    this.#devices = parts.devices;
    this.#queue = parts.queue;
    this.#connections = parts.connections;
    this.#credentials = parts.credentials;
    this.#log = log;
    this.#random = random;
    this.#cellOutages = new Uint8Array(parts.devices.cells);
    this.#powerTransitions = new Uint16Array(model.sites.power === undefined ? 0 : parts.devices.sites);
    this.#uplinkTransitions = new Uint16Array(model.sites.uplink === undefined ? 0 : parts.devices.sites);
  }

  start(): void {
    for (const [index, fault] of (this.#model.faults ?? []).entries()) {
      this.#queue.schedule(fault.from, fleetEvent.faultBegins, index);
      if (typeof fault.to === "number") this.#queue.schedule(fault.to, fleetEvent.faultEnds, index);
    }
    const { power, uplink } = this.#model.sites;
    for (let site = 0; site < this.#devices.sites; site += 1) {
      if (power !== undefined) this.#scheduleTransition(site, power, "power", true);
      if (uplink !== undefined) this.#scheduleTransition(site, uplink, "uplink", true);
    }
  }

  begin(index: number): void {
    const fault = this.#model.faults![index]!;
    this.#log.add("fault-begins", describeFleetFault(fault));
    if (fault.kind === "outage") this.#beginOutage(fault.region);
    else if (fault.kind === "issuer") this.#credentials?.startFault(fault);
    else this.#forAffectedSites(index, fault.share, (site) => this.#failSite(site, fault.kind));
  }

  end(index: number): void {
    const fault = this.#model.faults![index]!;
    this.#log.add("fault-ends", describeFleetFault(fault));
    if (fault.kind === "outage") this.#endOutage(fault.region);
    else if (fault.kind === "issuer") this.#credentials?.endFault(fault);
    else this.#forAffectedSites(index, fault.share, (site) => this.#restoreSite(site, fault.kind));
  }

  /** Handles a random site failure or recovery. */
  handleSiteTransition(site: number, kind: "power" | "uplink", fails: boolean): void {
    const times = kind === "power" ? this.#model.sites.power! : this.#model.sites.uplink!;
    if (fails) this.#failSite(site, kind);
    else this.#restoreSite(site, kind);
    this.#scheduleTransition(site, times, kind, !fails);
  }

  #scheduleTransition(site: number, times: FailureTimes, kind: "power" | "uplink", nextFails: boolean): void {
    const transitions = kind === "power" ? this.#powerTransitions : this.#uplinkTransitions;
    const transition = transitions[site]!;
    transitions[site] = transition + 1;
    const [up, down] =
      kind === "power"
        ? [fleetStreams.powerUp, fleetStreams.powerDown]
        : [fleetStreams.uplinkUp, fleetStreams.uplinkDown];
    const unit = this.#random.unit(nextFails ? up : down, site, transition);
    const mean = nextFails ? times.meanTimeBetween : times.meanTimeToRepair;
    const code =
      kind === "power"
        ? nextFails
          ? fleetEvent.powerFails
          : fleetEvent.powerReturns
        : nextFails
          ? fleetEvent.uplinkFails
          : fleetEvent.uplinkReturns;
    this.#queue.schedule(this.#queue.now + Math.round(-naturalLogarithm(1 - unit) * mean), code, site);
  }

  #failSite(site: number, kind: "power" | "uplink"): void {
    const faults = kind === "power" ? this.#devices.powerFaults : this.#devices.uplinkFaults;
    faults[site]! += 1;
    if (faults[site] !== 1) return;
    for (let device = this.#getFirstDevice(site); device < this.#devices.getSiteEnd(site); device += 1) {
      if (kind === "power") this.#connections.stop(device);
      else this.#connections.lose(device);
    }
  }

  #restoreSite(site: number, kind: "power" | "uplink"): void {
    const faults = kind === "power" ? this.#devices.powerFaults : this.#devices.uplinkFaults;
    faults[site]! -= 1;
    if (faults[site] !== 0 || kind === "uplink") return;
    for (let device = this.#getFirstDevice(site); device < this.#devices.getSiteEnd(site); device += 1) {
      if (!this.#connections.hooks.staysBroken(device)) this.#connections.boot(device);
    }
  }

  #getFirstDevice(site: number): number {
    return site * this.#devices.devicesPerSite;
  }

  #forAffectedSites(fault: number, fraction: number, visit: (site: number) => void): void {
    for (let site = 0; site < this.#devices.sites; site += 1) {
      if (this.#random.unit(fleetStreams.faultStrikes, fault, site) < fraction) visit(site);
    }
  }

  #beginOutage(region: number | undefined): void {
    const { cells, sites } = this.#devices;
    for (let cell = 0; cell < cells; cell += 1) {
      if (!this.#isInRegion(cell, region)) continue;
      this.#cellOutages[cell]! += 1;
      this.#connections.close(cell);
    }
    for (let site = 0; site < sites; site += 1) {
      if (!this.#isInRegion(this.#devices.getSiteCell(site), region)) continue;
      for (let device = this.#getFirstDevice(site); device < this.#devices.getSiteEnd(site); device += 1) {
        this.#connections.lose(device);
      }
    }
  }

  #endOutage(region: number | undefined): void {
    for (let cell = 0; cell < this.#devices.cells; cell += 1) {
      if (!this.#isInRegion(cell, region)) continue;
      this.#cellOutages[cell]! -= 1;
      this.#connections.frontDoors[cell]!.open = this.#cellOutages[cell] === 0;
    }
  }

  #isInRegion(cell: number, region: number | undefined): boolean {
    return region === undefined || Math.floor(cell / this.#devices.cellsPerRegion) === region;
  }
}

/** Describes a fault, such as "outage of region 2". */
function describeFleetFault(fault: FleetFault): string {
  switch (fault.kind) {
    case "outage":
      return fault.region === undefined ? "outage of every front door" : `outage of region ${fault.region}`;
    case "power":
    case "uplink":
      return `no ${fault.kind} at ${Math.round(fault.share * 1_000) / 10}% of sites`;
    case "issuer":
      return fault.region === undefined ? "no credentials are issued" : `region ${fault.region} can't reach the issuer`;
  }
}

/** Returns when the last scripted fault ended, or `undefined` if none ended during the run. */
export function findLastFaultEnd(faults: readonly FleetFault[], duration: Microseconds): Microseconds | undefined {
  const ends = faults.flatMap(({ to }) => (typeof to === "number" && to <= duration ? [to] : []));
  return ends.length === 0 ? undefined : Math.max(...ends);
}
