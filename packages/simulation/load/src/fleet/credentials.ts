import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { microsecondsPerSecond } from "@fieldbook/kernel";
import type { EventQueue } from "./event-queue.ts";
import { fleetEvent } from "./event-queue.ts";
import type { Connections } from "./connections.ts";
import { deviceState } from "./device-state.ts";
import type { Devices } from "./devices.ts";
import type { FleetLog } from "./fleet-log.ts";
import type { CredentialModel, FleetFault } from "./fleet-model.ts";
import type { FleetRecorder } from "./fleet-series.ts";
import { fleetStreams } from "./fleet-streams.ts";
import { ReconnectWaits } from "./reconnect-policy.ts";

type IssuerFault = Extract<FleetFault, { kind: "issuer" }>;

/**
 * Expiring credentials. A device renews at a fraction of the lifetime and keeps retrying if that fails. It keeps its
 * session until the credential expires, and then only forwards traffic until it gets a new one.
 */
export class Credentials {
  readonly #model: CredentialModel;
  readonly #devices: Devices;
  readonly #queue: EventQueue;
  readonly #connections: Connections;
  readonly #recorder: FleetRecorder;
  readonly #log: FleetLog;
  readonly #random: KeyedRandom;
  readonly #waits: ReconnectWaits;
  readonly #expiresAt: Float64Array;
  readonly #expired: Uint8Array;
  readonly #failed: Uint8Array;
  readonly #renewals: Uint16Array;
  /** The active faults. */
  readonly #faults: { readonly fault: IssuerFault; failures: number }[] = [];
  #issuerFreeAt: Microseconds = 0;
  expiredCount = 0;
  /** The peak number of devices without a valid credential. */
  peakExpired = 0;

  constructor(
    model: CredentialModel,
    parts: { devices: Devices; queue: EventQueue; connections: Connections; recorder: FleetRecorder },
    log: FleetLog,
    random: KeyedRandom,
  ) {
    this.#model = model;
    this.#devices = parts.devices;
    this.#queue = parts.queue;
    this.#connections = parts.connections;
    this.#recorder = parts.recorder;
    this.#log = log;
    this.#random = random;
    const { count } = parts.devices;
    this.#waits = new ReconnectWaits(model.retry, count, random, fleetStreams.renewalWait);
    this.#expiresAt = new Float64Array(count);
    this.#expired = new Uint8Array(count);
    this.#failed = new Uint8Array(count);
    this.#renewals = new Uint16Array(count);
  }

  start(): void {
    const { lifetime, issued } = this.#model;
    for (let device = 0; device < this.#devices.count; device += 1) {
      const unit = this.#random.unit(fleetStreams.issuedAt, device);
      const renewAfter = issued.kind === "steady" ? this.#sampleCurrentInterval(device) : this.#renewAfter(device, 0);
      const age = issued.kind === "steady" ? Math.floor(unit * renewAfter) : Math.floor(unit * issued.span);
      this.#expiresAt[device] = lifetime - age;
      if (lifetime - age <= 0) this.#queue.schedule(0, fleetEvent.expire, device);
      this.#queue.schedule(Math.max(0, renewAfter - age), fleetEvent.renew, device);
    }
  }

  isValid(device: number): boolean {
    return this.#expired[device] === 0;
  }

  renew(device: number): void {
    if (!this.#canReachIssuer(device)) {
      this.#handleFailedRenewal(device);
      return;
    }
    const { renewalsPerSecond } = this.#model;
    if (renewalsPerSecond === undefined) {
      this.onRenewed(device);
      return;
    }
    this.#issuerFreeAt = Math.max(this.#issuerFreeAt, this.#queue.now) + microsecondsPerSecond / renewalsPerSecond;
    const doneAt = Math.ceil(this.#issuerFreeAt);
    if (doneAt > this.#expiresAt[device]! && this.#failed[device] === 0) this.#scheduleExpiry(device);
    this.#queue.schedule(doneAt, fleetEvent.renewed, device);
  }

  onRenewed(device: number): void {
    this.#recorder.renewals += 1;
    this.#failed[device] = 0;
    const renewal = (this.#renewals[device]! + 1) & 0xffff;
    this.#renewals[device] = renewal;
    const { now } = this.#queue;
    this.#expiresAt[device] = now + this.#model.lifetime;
    this.#queue.schedule(now + this.#renewAfter(device, renewal), fleetEvent.renew, device);
    if (this.#expired[device] === 0) return;
    this.#expired[device] = 0;
    this.expiredCount -= 1;
    if (this.#devices.getState(device) === deviceState.degraded) this.#connections.attempt(device);
  }

  expire(device: number): void {
    if (this.#expired[device] === 1 || this.#expiresAt[device]! > this.#queue.now) return;
    this.#expired[device] = 1;
    this.expiredCount += 1;
    this.peakExpired = Math.max(this.peakExpired, this.expiredCount);
    if (!this.#devices.isConnected(device)) return;
    this.#devices.markLost(device);
    this.#devices.transition(device, deviceState.degraded);
  }

  startFault(fault: IssuerFault): void {
    this.#faults.push({ fault, failures: 0 });
  }

  endFault(fault: IssuerFault): void {
    this.#faults.splice(
      this.#faults.findIndex((active) => active.fault === fault),
      1,
    );
  }

  #canReachIssuer(device: number): boolean {
    if (!this.#devices.hasPower(device) || !this.#devices.hasUplink(device)) return false;
    for (const { fault } of this.#faults) {
      if (fault.region === undefined || fault.region === this.#devices.getRegion(device)) return false;
    }
    return true;
  }

  #handleFailedRenewal(device: number): void {
    this.#recorder.failedRenewals += 1;
    const failed = Math.min(255, this.#failed[device]! + 1);
    this.#failed[device] = failed;
    if (failed === 1) {
      this.#scheduleExpiry(device);
      this.#countFailure();
    }
    const wait = this.#waits.wait(device, failed, this.#renewals[device]! * 256 + failed);
    this.#queue.schedule(this.#queue.now + wait, fleetEvent.renew, device);
  }

  /** Detects the fault once enough renewals have failed. */
  #countFailure(): void {
    for (const active of this.#faults) {
      const { to } = active.fault;
      if (typeof to === "number") continue;
      active.failures += 1;
      if (active.failures !== to.failedRenewals) continue;
      this.#log.add("noticed", `${to.failedRenewals} renewals have failed`);
      this.#queue.schedule(this.#queue.now + to.repair, fleetEvent.faultEnds, this.faultIndex(active.fault));
    }
  }

  /** Returns a fault's index in the model. Set when the run is wired up. */
  faultIndex: (fault: FleetFault) => number = () => 0;

  #scheduleExpiry(device: number): void {
    this.#queue.schedule(Math.max(this.#queue.now, this.#expiresAt[device]!), fleetEvent.expire, device);
  }

  #renewAfter(device: number, renewal: number): Microseconds {
    const [min, max] = this.#model.renewAt;
    const unit = this.#random.u32(fleetStreams.renewal, device, renewal) / 0x1_0000_0000;
    return Math.round((min + unit * (max - min)) * this.#model.lifetime);
  }

  /**
   * Samples the renewal interval that a random time falls into. Longer intervals are more likely (the inspection
   * paradox), so the density is proportional to the length.
   */
  #sampleCurrentInterval(device: number): Microseconds {
    const [min, max] = this.#model.renewAt;
    const unit = this.#random.unit(fleetStreams.renewalAge, device);
    return Math.round(Math.sqrt(min * min + unit * (max * max - min * min)) * this.#model.lifetime);
  }
}
