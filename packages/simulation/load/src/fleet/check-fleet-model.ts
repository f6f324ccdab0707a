import { UserError } from "@fieldbook/kernel";
import type { FleetFault, FleetModel } from "./fleet-model.ts";
import type { ReconnectPolicy } from "./reconnect-policy.ts";

/** One error in a fleet model, with its location and fix. */
export interface FleetProblem {
  /** A path such as "faults[0].to". */
  readonly place: string;
  readonly message: string;
}

/** An invalid fleet model. The message lists each problem on its own line. */
export class FleetModelError extends UserError {
  override readonly name = "FleetModelError";
  readonly problems: readonly FleetProblem[];
  constructor(problems: readonly FleetProblem[]) {
    super(problems.map(({ place: path, message }) => `${path}: ${message}`).join("\n"));
    this.problems = problems;
  }
}

const maxDevices = 4_000_000;
const maxEntries = 1_000_000;
/** A longer run could reach times at which sums aren't exact. */
const maxDuration = 20 * 365 * 86_400 * 1_000_000;

/** @throws FleetModelError */
export function checkFleetModel(model: FleetModel): void {
  const checks = new Checks();
  checks.integer("devices", model.devices, 1, maxDevices);
  checks.integer("duration", model.duration, 1, maxDuration);
  checks.integer("resolution", model.resolution ?? 1_000_000, 1, maxDuration);
  if (model.duration / (model.resolution ?? 1_000_000) > maxEntries) {
    checks.add("resolution", `the series would have more than ${maxEntries} entries; make it longer`);
  }
  checkTopology(checks, model);
  checkDevice(checks, model);
  for (const [index, fault] of (model.faults ?? []).entries()) checkFault(checks, `faults[${index}]`, fault, model);
  checkCredentials(checks, model);
  checkRollout(checks, model);
  checkTelemetry(checks, model);
  checks.finish();
}

function checkTopology(checks: Checks, { sites, cloud }: FleetModel): void {
  checks.integer("sites.devicesPerSite", sites.devicesPerSite, 1, maxDevices);
  for (const kind of ["power", "uplink"] as const) {
    const times = sites[kind];
    if (times === undefined) continue;
    checks.integer(`sites.${kind}.meanTimeBetween`, times.meanTimeBetween, 1_000_000, maxDuration);
    checks.integer(`sites.${kind}.meanTimeToRepair`, times.meanTimeToRepair, 1_000_000, maxDuration);
  }
  checks.integer("cloud.regions", cloud.regions, 1, 1_000);
  checks.integer("cloud.cellsPerRegion", cloud.cellsPerRegion, 1, 10_000);
  checks.number("cloud.frontDoor.connectionsPerSecond", cloud.frontDoor.connectionsPerSecond, 0.001, 1_000_000);
  checks.integer("cloud.frontDoor.queueBound", cloud.frontDoor.queueBound, 0, maxDevices * 4);
}

function checkDevice(checks: Checks, { device }: FleetModel): void {
  checks.integer("device.noticesWithin", device.noticesWithin, 0, maxDuration);
  checks.integer("device.clientTimeout", device.clientTimeout, 1, maxDuration);
  checks.integer("device.syncTime", device.syncTime, 0, maxDuration);
  checks.span("device.bootTime", device.bootTime, 0, maxDuration);
  checkPolicy(checks, "device.retry", device.retry);
}

function checkPolicy(checks: Checks, path: string, policy: ReconnectPolicy): void {
  if (policy.kind === "range") {
    checks.span(`${path}.min and max`, [policy.min, policy.max], 0, maxDuration);
    if (policy.max < 1_000)
      checks.add(`${path}.max`, "with a delay under 1 ms, the run would never finish; increase it");
  } else if (policy.kind === "tr-369") {
    checks.integer(`${path}.minimumWait`, policy.minimumWait, 1_000, 65_535_000_000);
    checks.number(`${path}.multiplier`, policy.multiplier, 1_000, 65_535);
  } else {
    checks.span(`${path}.base and cap`, [policy.base, policy.cap], 1_000, maxDuration);
  }
}

function checkFault(checks: Checks, path: string, fault: FleetFault, { duration, cloud }: FleetModel): void {
  checks.integer(`${path}.from`, fault.from, 0, maxDuration);
  if (typeof fault.to === "number") {
    checks.integer(`${path}.to`, fault.to, 0, maxDuration);
    if (fault.to <= fault.from) checks.add(`${path}.to`, "a fault must end after it starts; make it later than from");
  } else {
    checks.integer(`${path}.to.failedRenewals`, fault.to.failedRenewals, 1, maxDevices);
    checks.integer(`${path}.to.repair`, fault.to.repair, 0, maxDuration);
  }
  if (fault.from > duration)
    checks.add(`${path}.from`, "it starts after the run ends; make it earlier or make the run longer");
  if (fault.kind === "power" || fault.kind === "uplink") checks.number(`${path}.share`, fault.share, 0, 1);
  else if ("region" in fault && fault.region !== undefined)
    checks.integer(`${path}.region`, fault.region, 0, cloud.regions - 1);
}

function checkCredentials(checks: Checks, { credentials, faults }: FleetModel): void {
  if (credentials === undefined) {
    const issuerIndex = (faults ?? []).findIndex(({ kind }) => kind === "issuer");
    if (issuerIndex >= 0)
      checks.add(`faults[${issuerIndex}]`, "there's no issuer without credentials; declare credentials");
    return;
  }
  checks.integer("credentials.lifetime", credentials.lifetime, 1_000_000, maxDuration);
  checks.span("credentials.renewAt", credentials.renewAt, 0.001, 1);
  if (credentials.issued.kind === "within") {
    checks.integer("credentials.issued.span", credentials.issued.span, 0, maxDuration);
  }
  if (credentials.renewalsPerSecond !== undefined) {
    checks.number("credentials.renewalsPerSecond", credentials.renewalsPerSecond, 1e-6, 1_000_000);
  }
  checkPolicy(checks, "credentials.retry", credentials.retry);
}

function checkRollout(checks: Checks, { rollout, devices }: FleetModel): void {
  if (rollout === undefined) return;
  checks.integer("rollout.at", rollout.at, 0, maxDuration);
  if (rollout.waves.length === 0 || rollout.waves.length > 1_000) {
    checks.add("rollout.waves", "expected 1 to 1,000 waves; give each one a device count");
  }
  let sum = 0;
  for (const [index, size] of rollout.waves.entries()) {
    checks.integer(`rollout.waves[${index}]`, size, 1, maxDevices);
    sum += size;
  }
  if (sum > devices) {
    checks.add("rollout.waves", `${sum} devices in waves, ${devices} in the fleet; make the waves smaller`);
  }
  checks.integer("rollout.waveWithin", rollout.waveWithin, 0, maxDuration);
  checks.span("rollout.applyTime", rollout.applyTime, 0, maxDuration);
  checks.number("rollout.defect", rollout.defect, 0, 1);
  checks.integer("rollout.healthAfter", rollout.healthAfter, 0, maxDuration);
  checks.integer("rollout.soak", rollout.soak, 0, maxDuration);
  if (rollout.haltAt !== undefined) checks.integer("rollout.haltAt", rollout.haltAt, 1, maxDevices);
  if (rollout.fallBackAfter !== undefined)
    checks.integer("rollout.fallBackAfter", rollout.fallBackAfter, 0, maxDuration);
}

function checkTelemetry(checks: Checks, { telemetry, devices }: FleetModel): void {
  if (telemetry === undefined) return;
  checks.integer("telemetry.interval", telemetry.interval, 1_000_000, maxDuration);
  checks.number("telemetry.ingestPerSecond", telemetry.ingestPerSecond, 0, 1e9);
  checks.number("telemetry.buffer", telemetry.buffer, 0, 1e12);
  checks.integer("telemetry.sampledDevices", telemetry.sampledDevices, 0, Math.min(devices, 1_000));
}

class Checks {
  readonly #problems: FleetProblem[] = [];

  add(path: string, message: string): void {
    this.#problems.push({ place: path, message });
  }

  integer(path: string, value: number, min: number, max: number): void {
    if (Number.isSafeInteger(value)) this.number(path, value, min, max);
    else this.add(path, `expected an integer; got ${value}`);
  }

  number(path: string, value: number, min: number, max: number): void {
    if (!(value >= min && value <= max)) {
      this.add(path, `expected a number from ${min} to ${max}; got ${value}`);
    }
  }

  span(path: string, [first, second]: readonly [number, number], min: number, max: number): void {
    this.number(path, first, min, max);
    this.number(path, second, min, max);
    if (second < first) this.add(path, `the second value must be at least the first; got ${first} and ${second}`);
  }

  finish(): void {
    if (this.#problems.length > 0) throw new FleetModelError(this.#problems);
  }
}
