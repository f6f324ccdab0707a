import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import type { EventQueue } from "./event-queue.ts";
import { fleetEvent } from "./event-queue.ts";
import type { Connections } from "./connections.ts";
import { deviceState } from "./device-state.ts";
import type { Devices } from "./devices.ts";
import type { FleetLog } from "./fleet-log.ts";
import type { RolloutModel } from "./fleet-model.ts";
import type { FleetRecorder } from "./fleet-series.ts";
import { fleetStreams } from "./fleet-streams.ts";
import { WaveOrder } from "./wave-order.ts";

const newGeneration = 1;

export interface RolloutOutcome {
  readonly wavesBegun: number;
  /** Devices that applied the new generation at least once, and how many of those it broke. */
  readonly exposed: number;
  readonly fellIll: number;
  /** The zero-based wave in which the first device broke, or `undefined` if none did. */
  readonly firstIllWave: number | undefined;
  readonly healthReports: number;
  readonly illReports: number;
  readonly haltedAt: Microseconds | undefined;
  /** The total time spent running a broken generation, in device-microseconds. */
  readonly illTime: number;
  /** Devices that are healthy on the new generation at the end. */
  readonly onNew: number;
}

/** Rolls out a new generation in waves, gated on health reports. An offline device updates when it reconnects. */
export class Rollout {
  readonly #model: RolloutModel;
  readonly #devices: Devices;
  readonly #queue: EventQueue;
  readonly #connections: Connections;
  readonly #recorder: FleetRecorder;
  readonly #log: FleetLog;
  readonly #random: KeyedRandom;
  readonly #order: WaveOrder;
  readonly #counted: Uint8Array;
  #wavesStarted = 0;
  #assigned = 0;
  #exposed = 0;
  #failures = 0;
  #firstBrokenWave: number | undefined;
  #healthReports = 0;
  #unhealthyReports = 0;
  #haltedAt: Microseconds | undefined;
  #brokenTime = 0;
  #brokenSince: Microseconds = 0;

  constructor(
    model: RolloutModel,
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
    this.#order = new WaveOrder(parts.devices.count, random);
    this.#counted = new Uint8Array(parts.devices.count);
  }

  start(): void {
    this.#queue.schedule(this.#model.at, fleetEvent.waveBegins, 0);
  }

  onWaveStart(wave: number): void {
    const { waves, waveWithin, applyTime, healthAfter, soak } = this.#model;
    if (this.#haltedAt !== undefined) return;
    const size = waves[wave]!;
    this.#log.add("wave-begins", `wave ${wave + 1} of ${waves.length}: ${size} devices`);
    this.#wavesStarted += 1;
    for (let position = this.#assigned; position < this.#assigned + size; position += 1) {
      const device = this.#order.deviceAt(position);
      const delay = Math.floor(this.#unit(fleetStreams.updateStart, device) * (waveWithin + 1));
      this.#queue.schedule(this.#queue.now + delay, fleetEvent.update, device);
    }
    this.#assigned += size;
    this.#queue.schedule(this.#queue.now + waveWithin + applyTime[1] + healthAfter + soak, fleetEvent.waveEnds, wave);
  }

  onWaveEnd(wave: number): void {
    if (this.#haltedAt !== undefined) return;
    if (wave + 1 < this.#model.waves.length) this.onWaveStart(wave + 1);
    else this.#log.add("rollout-done", `${this.#exposed} devices have the new generation`);
  }

  /** Sets a device's desired generation. A disconnected device finds out when it reconnects. */
  update(device: number): void {
    if (this.#haltedAt !== undefined) return;
    this.#devices.desired[device] = newGeneration;
    if (this.#devices.getState(device) === deviceState.ready) this.reconcile(device);
  }

  /** Returns true if the device has an update and has started applying it. */
  reconcile(device: number): boolean {
    const devices = this.#devices;
    if (devices.desired[device] === devices.reported[device]) return false;
    const [min, max] = this.#model.applyTime;
    const unit = this.#random.unit(fleetStreams.applyTime, device, devices.desired[device]);
    const doneAt = this.#queue.now + min + Math.floor(unit * (max - min + 1));
    if (this.#model.kind === "firmware") {
      this.#queue.schedule(doneAt, fleetEvent.restarted, device, this.#connections.stop(device));
    } else {
      this.#queue.schedule(doneAt, fleetEvent.applied, device, devices.transition(device, deviceState.syncing));
    }
    return true;
  }

  /** Handles a device that has applied the generation it fetched. */
  onApplied(device: number): void {
    const devices = this.#devices;
    const generation = devices.desired[device]!;
    devices.reported[device] = generation;
    if (generation === newGeneration) {
      this.#recorder.updates += 1;
      if (this.#counted[device] === 0) {
        this.#counted[device] = 1;
        this.#exposed += 1;
        this.#queue.schedule(this.#queue.now + this.#model.healthAfter, fleetEvent.health, device);
      }
      if (this.#unit(fleetStreams.defect, device) < this.#model.defect) {
        this.#fail(device);
        return;
      }
    }
    if (this.#model.kind === "firmware") this.#connections.attempt(device);
    else this.#connections.settle(device);
  }

  onHealthReport(device: number): void {
    this.#healthReports += 1;
    if (!this.#devices.isBroken(device) && this.#devices.reported[device] === newGeneration) return;
    // Don't report a device that operators have rolled back.
    if (this.#haltedAt !== undefined && !this.#devices.isBroken(device)) return;
    this.#unhealthyReports += 1;
    const { haltAt } = this.#model;
    if (haltAt !== undefined && this.#unhealthyReports >= haltAt && this.#haltedAt === undefined) this.#halt();
  }

  /** Reverts a broken device to its previous generation when its watchdog fires. */
  fallBack(device: number): void {
    this.#setBroken(device, false);
    this.#devices.desired[device] = 0;
    this.#devices.reported[device] = 0;
    if (this.#model.kind === "firmware") this.#connections.boot(device);
    else this.#connections.attempt(device);
  }

  /** Handles restored power. Returns true if the device is still broken, which restarts its watchdog. */
  staysBroken(device: number): boolean {
    if (!this.#devices.isBroken(device)) return false;
    this.#startWatchdog(device);
    return true;
  }

  rollBack(device: number): void {
    if (this.#devices.getState(device) === deviceState.ready) this.reconcile(device);
  }

  outcome(): RolloutOutcome {
    this.#accumulateBrokenTime();
    const devices = this.#devices;
    const runsNew = (generation: number, device: number): boolean =>
      generation === newGeneration && !devices.isBroken(device);
    return {
      wavesBegun: this.#wavesStarted,
      exposed: this.#exposed,
      fellIll: this.#failures,
      firstIllWave: this.#firstBrokenWave,
      healthReports: this.#healthReports,
      illReports: this.#unhealthyReports,
      haltedAt: this.#haltedAt,
      illTime: this.#brokenTime,
      onNew: devices.reported.filter(runsNew).length,
    };
  }

  #fail(device: number): void {
    const devices = this.#devices;
    this.#failures += 1;
    this.#firstBrokenWave ??= this.#wavesStarted - 1;
    this.#setBroken(device, true);
    devices.markLost(device);
    this.#startWatchdog(device);
  }

  /** Marks a device as broken at startup and starts its watchdog. */
  #startWatchdog(device: number): void {
    const state = this.#model.kind === "firmware" ? deviceState.offline : deviceState.degraded;
    const epoch = this.#devices.transition(device, state);
    const { fallBackAfter } = this.#model;
    if (fallBackAfter !== undefined) {
      this.#queue.schedule(this.#queue.now + fallBackAfter, fleetEvent.fallBack, device, epoch);
    }
  }

  #halt(): void {
    this.#haltedAt = this.#queue.now;
    const reason = `${this.#unhealthyReports} of ${this.#exposed} updated devices reported unhealthy`;
    this.#log.add("rollout-halted", reason);
    const { desired, reported } = this.#devices;
    for (let position = 0; position < this.#assigned; position += 1) {
      const device = this.#order.deviceAt(position);
      const isUpdated = reported[device] === newGeneration;
      if (this.#model.onHalt === "stop" && isUpdated) continue;
      desired[device] = 0;
      if (!isUpdated) continue;
      const delay = Math.floor(this.#unit(fleetStreams.updateStart, device) * (this.#model.waveWithin + 1));
      this.#queue.schedule(this.#queue.now + delay, fleetEvent.rollBack, device);
    }
  }

  #setBroken(device: number, isBroken: boolean): void {
    this.#accumulateBrokenTime();
    this.#devices.setBroken(device, isBroken);
  }

  #accumulateBrokenTime(): void {
    this.#brokenTime += this.#devices.brokenCount * (this.#queue.now - this.#brokenSince);
    this.#brokenSince = this.#queue.now;
  }

  #unit(stream: number, device: number): number {
    return this.#random.unit(stream, device);
  }
}
