import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import type { EventQueue } from "./event-queue.ts";
import { fleetEvent } from "./event-queue.ts";
import { deviceState } from "./device-state.ts";
import type { Devices } from "./devices.ts";
import type { FleetModel } from "./fleet-model.ts";
import type { FleetRecorder } from "./fleet-series.ts";
import { fleetStreams } from "./fleet-streams.ts";
import { FrontDoor } from "./front-door.ts";
import { ReconnectWaits } from "./reconnect-policy.ts";

/** Observes a front door without changing the run. The device and its epoch identify an attempt. */
export type ConnectionObserver = (
  what: "queued" | "rejected" | "connected" | "wasted",
  at: Microseconds,
  device: number,
  epoch: number,
) => void;

/** Totals over the whole run, for the invariants. */
export interface ConnectionTotals {
  attempts: number;
  connected: number;
  refused: number;
  timedOut: number;
  /** Attempts that were interrupted by a power failure. */
  cutOff: number;
  vanished: number;
  wasted: number;
}

/** Hooks that decide whether a device can connect and what it does afterward. */
export interface ConnectionHooks {
  /** Returns false if the device has no valid credential. */
  canConnect(device: number): boolean;
  /** Called when power returns. Returns true if the device comes back up on a broken generation. */
  staysBroken(device: number): boolean;
  /** Returns true if the cloud wants a different generation and the device has started applying it. */
  reconcile(device: number): boolean;
}

/** Models how devices lose their cloud connection and reconnect. */
export class Connections {
  readonly frontDoors: readonly FrontDoor[];
  readonly totals: ConnectionTotals = {
    attempts: 0,
    connected: 0,
    refused: 0,
    timedOut: 0,
    cutOff: 0,
    vanished: 0,
    wasted: 0,
  };
  /** Set once, when the run is wired up. */
  hooks: ConnectionHooks = { canConnect: () => true, staysBroken: () => false, reconcile: () => false };
  observe: ConnectionObserver | undefined = undefined;
  readonly #devices: Devices;
  readonly #queue: EventQueue;
  readonly #recorder: FleetRecorder;
  readonly #random: KeyedRandom;
  readonly #waits: ReconnectWaits;
  readonly #noticesWithin: Microseconds;
  readonly #syncTime: Microseconds;
  readonly #bootTime: readonly [Microseconds, Microseconds];
  readonly #isAbandoned: (device: number, epoch: number) => boolean;

  constructor(model: FleetModel, devices: Devices, queue: EventQueue, recorder: FleetRecorder, random: KeyedRandom) {
    this.#devices = devices;
    this.#queue = queue;
    this.#recorder = recorder;
    this.#random = random;
    this.#waits = new ReconnectWaits(model.device.retry, devices.count, random, fleetStreams.reconnectWait);
    this.#noticesWithin = model.device.noticesWithin;
    this.#syncTime = model.device.syncTime;
    this.#bootTime = model.device.bootTime;
    this.frontDoors = Array.from({ length: devices.cells }, () => new FrontDoor(model.cloud.frontDoor));
    this.#isAbandoned = (device, epoch) => !devices.isCurrent(device, epoch);
  }

  /** Disconnects a device, which notices a little later. */
  lose(device: number): void {
    if (!this.#devices.isConnected(device)) return;
    this.#devices.markLost(device);
    const epoch = this.#devices.transition(device, deviceState.degraded);
    const delay = Math.floor(this.#unit(fleetStreams.notice, device, epoch) * (this.#noticesWithin + 1));
    this.#queue.schedule(this.#queue.now + delay, fleetEvent.lossNoticed, device, epoch);
  }

  /** Starts a device, which tries to connect once it has booted. */
  boot(device: number): void {
    const epoch = this.#devices.transition(device, deviceState.offline);
    const [min, max] = this.#bootTime;
    const delay = min + Math.floor(this.#unit(fleetStreams.boot, device, epoch) * (max - min + 1));
    this.#queue.schedule(this.#queue.now + delay, fleetEvent.attempt, device, epoch);
  }

  /** Stops a device for a power failure or restart. */
  stop(device: number): number {
    if (this.#devices.getState(device) === deviceState.connecting) this.totals.cutOff += 1;
    this.#devices.markLost(device);
    this.#devices.resetRetries(device);
    return this.#devices.transition(device, deviceState.offline);
  }

  attempt(device: number): void {
    const { hooks, totals } = this;
    const devices = this.#devices;
    if (!hooks.canConnect(device)) {
      devices.transition(device, deviceState.degraded);
      return;
    }
    this.#recorder.attempts += 1;
    totals.attempts += 1;
    const epoch = devices.transition(device, deviceState.connecting);
    const cell = devices.getCell(device);
    const frontDoor = this.frontDoors[cell]!;
    if (!frontDoor.open || !devices.hasUplink(device)) {
      this.#recorder.vanished += 1;
      totals.vanished += 1;
      this.#queue.timeout(device, epoch);
    } else if (frontDoor.accept(device, epoch)) {
      this.observe?.("queued", this.#queue.now, device, epoch);
      this.#queue.timeout(device, epoch);
      if (!frontDoor.busy) this.#serveNext(cell);
    } else {
      this.#recorder.refused += 1;
      totals.refused += 1;
      this.observe?.("rejected", this.#queue.now, device, epoch);
      this.#backOff(device);
    }
  }

  onTimeout(device: number): void {
    this.#recorder.timedOut += 1;
    this.totals.timedOut += 1;
    this.#backOff(device);
  }

  /** Handles a front door finishing a connection setup. */
  onServed(cell: number): void {
    const frontDoor = this.frontDoors[cell]!;
    frontDoor.end();
    this.#recorder.served += 1;
    const { device, epoch } = frontDoor;
    const isWanted = this.#devices.isCurrent(device, epoch) && this.#devices.hasUplink(device);
    this.observe?.(isWanted ? "connected" : "wasted", this.#queue.now, device, epoch);
    if (isWanted) this.#onConnected(device);
    else {
      this.#recorder.wasted += 1;
      this.totals.wasted += 1;
    }
    this.#serveNext(cell);
  }

  /** Handles a device that has fetched its desired config. */
  onSynced(device: number): void {
    if (!this.hooks.reconcile(device)) this.settle(device);
  }

  /** Marks a device as connected, with nothing left to apply. */
  settle(device: number): void {
    this.#devices.transition(device, deviceState.ready);
    this.#devices.markReady(device, this.#queue.now);
  }

  /** Applies an outage by closing front doors, flushing their queues, and dropping connections. */
  close(cell: number): void {
    const frontDoor = this.frontDoors[cell]!;
    frontDoor.open = false;
    frontDoor.flush(this.#queue.now);
  }

  #onConnected(device: number): void {
    this.#recorder.connected += 1;
    this.totals.connected += 1;
    this.#devices.resetRetries(device);
    const epoch = this.#devices.transition(device, deviceState.syncing);
    if (this.#syncTime === 0) this.onSynced(device);
    else this.#queue.sync(device, epoch);
  }

  #backOff(device: number): void {
    const devices = this.#devices;
    const epoch = devices.transition(device, deviceState.backOff);
    const wait = this.#waits.wait(device, devices.countRetry(device), epoch);
    this.#queue.schedule(this.#queue.now + wait, fleetEvent.attempt, device, epoch);
  }

  #serveNext(cell: number): void {
    const frontDoor = this.frontDoors[cell]!;
    const endTime = frontDoor.begin(this.#queue.now, this.#isAbandoned);
    if (endTime !== undefined) this.#queue.schedule(endTime, fleetEvent.served, cell, frontDoor.incarnation);
  }

  /** 32 random bits are enough for a time, and cost half as much as 53. */
  #unit(stream: number, device: number, id: number): number {
    return this.#random.u32(stream, device, id) / 0x1_0000_0000;
  }
}
