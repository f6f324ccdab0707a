import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { microsecondsPerSecond } from "@fieldbook/kernel";
import type { EventQueue } from "./event-queue.ts";
import { fleetEvent } from "./event-queue.ts";
import { deviceState, deviceStateNames } from "./device-state.ts";
import type { DeviceStateName } from "./device-state.ts";
import type { Devices } from "./devices.ts";
import type { TelemetryModel } from "./fleet-model.ts";
import type { FleetRate } from "./fleet-series.ts";
import { fleetStreams } from "./fleet-streams.ts";

/** One message from a sampled device, or a record that it was silent when one was due. */
export interface SampledMessage {
  readonly at: Microseconds;
  readonly device: number;
  readonly state: DeviceStateName;
  readonly generation: number;
  /** Only a ready device sends. */
  readonly sent: boolean;
}

const maxSampledMessages = 20_000;

/**
 * Models telemetry as a fluid. In each interval, a cell's ready devices send their messages, and the cell ingests what
 * it can, buffers some, and loses the rest. A few devices are tracked message by message.
 */
export class Telemetry {
  readonly messages: SampledMessage[] = [];
  /** Message totals since the start. */
  readonly totals = { sent: 0, taken: 0, lost: 0 };
  readonly #model: TelemetryModel;
  readonly #devices: Devices;
  readonly #queue: EventQueue;
  readonly #random: KeyedRandom;
  readonly #backlogs: Float64Array;
  readonly #resolution: Microseconds;

  constructor(
    model: TelemetryModel,
    devices: Devices,
    queue: EventQueue,
    { random, resolution }: { random: KeyedRandom; resolution: Microseconds },
  ) {
    this.#model = model;
    this.#devices = devices;
    this.#queue = queue;
    this.#random = random;
    this.#resolution = resolution;
    this.#backlogs = new Float64Array(devices.cells);
  }

  start(): void {
    const { sampledDevices, interval, phase } = this.#model;
    for (let index = 0; index < sampledDevices; index += 1) {
      const first = phase === "aligned" ? 0 : this.#random.below(interval, fleetStreams.telemetryPhase, index);
      this.#queue.schedule(first, fleetEvent.message, index);
    }
  }

  message(index: number): void {
    const device = this.#sampledDevice(index);
    const state = this.#devices.getState(device);
    if (this.messages.length < maxSampledMessages) {
      this.messages.push({
        at: this.#queue.now,
        device,
        state: deviceStateNames[state]!,
        generation: this.#devices.reported[device]!,
        sent: state === deviceState.ready,
      });
    }
    this.#queue.schedule(this.#queue.now + this.#model.interval, fleetEvent.message, index);
  }

  get backlog(): number {
    return this.#backlogs.reduce((sum, backlog) => sum + backlog, 0);
  }

  /** Advances by one zero-based interval and returns its rates in messages per second. */
  flow(entry: number): Record<FleetRate, number> {
    const { ingestPerSecond, buffer } = this.#model;
    const span = this.#resolution / microsecondsPerSecond;
    const perDevice = this.#messagesPerDevice(entry);
    let sent = 0;
    let taken = 0;
    let lost = 0;
    for (let cell = 0; cell < this.#backlogs.length; cell += 1) {
      const offered = this.#devices.readyInCell[cell]! * perDevice;
      const pending = this.#backlogs[cell]! + offered;
      const ingested = Math.min(pending, ingestPerSecond * span);
      const remaining = pending - ingested;
      const buffered = Math.min(remaining, buffer);
      this.#backlogs[cell] = buffered;
      sent += offered;
      taken += ingested;
      lost += remaining - buffered;
    }
    this.totals.sent += sent;
    this.totals.taken += taken;
    this.totals.lost += lost;
    return { telemetrySent: sent / span, telemetryTaken: taken / span, telemetryLost: lost / span };
  }

  /** Returns how much a ready device sends in an interval. */
  #messagesPerDevice(entry: number): number {
    const { interval, phase } = this.#model;
    if (phase === "spread") return this.#resolution / interval;
    const countDue = (end: number): number => Math.ceil((end * this.#resolution) / interval);
    return countDue(entry + 1) - countDue(entry);
  }

  /** Samples one device from each equal part of the fleet. */
  #sampledDevice(index: number): number {
    const unit = this.#random.unit(fleetStreams.sampledDevice, index);
    return Math.floor(((index + unit) / this.#model.sampledDevices) * this.#devices.count);
  }
}
