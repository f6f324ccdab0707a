import type { Microseconds } from "@fieldbook/kernel";
import { PackedEventQueue } from "@fieldbook/kernel";
import { DelayLine } from "./delay-line.ts";
import type { Devices } from "./devices.ts";

/** The event kinds. An event code has its kind in the low 8 bits and a device's epoch in the next 16. */
export const fleetEvent = {
  /** The payload is a device. These events are ignored once its epoch has changed. */
  attempt: 1,
  lossNoticed: 2,
  timeout: 3,
  synced: 4,
  restarted: 5,
  applied: 6,
  fallBack: 7,
  /** The payload is a cell, and the epoch is its front door's incarnation. */
  served: 8,
  /** The payload is a device. These events are valid for the whole run. */
  renew: 9,
  renewed: 10,
  expire: 11,
  update: 12,
  health: 13,
  /** The payload is a fault, site, wave, or sampled device. */
  faultBegins: 14,
  faultEnds: 15,
  powerFails: 16,
  powerReturns: 17,
  uplinkFails: 18,
  uplinkReturns: 19,
  waveBegins: 20,
  waveEnds: 21,
  message: 22,
  rollBack: 23,
} as const;

/**
 * A run's pending events. The two delays that are the same for every device use their own FIFO lists instead of the
 * priority queue. At equal times, timeouts go first, then syncs, then queued events in insertion order.
 */
export class EventQueue {
  readonly #queue: PackedEventQueue;
  readonly #timeouts: DelayLine;
  readonly #syncs: DelayLine;
  now: Microseconds = 0;
  kind = 0;
  /** The index of a device, cell, fault, site, or wave. */
  data = 0;
  epoch = 0;
  events = 0;

  constructor(clientTimeout: Microseconds, syncTime: Microseconds, devices: Devices) {
    this.#queue = new PackedEventQueue(devices.count, devices);
    this.#timeouts = new DelayLine(clientTimeout, devices);
    this.#syncs = new DelayLine(syncTime, devices);
  }

  schedule(time: Microseconds, kind: number, data: number, epoch = 0): void {
    this.#queue.push(time, kind | (epoch << 8), data);
  }

  timeout(device: number, epoch: number): void {
    this.#timeouts.add(this.now, device, epoch);
  }

  sync(device: number, epoch: number): void {
    this.#syncs.add(this.now, device, epoch);
  }

  /** The time of the next event, or Infinity if there's none. */
  get nextTime(): Microseconds {
    return Math.min(this.#timeouts.nextTime, this.#syncs.nextTime, this.#queue.nextTime);
  }

  /** Dequeues the next event into `now`, `kind`, `data`, and `epoch`. Returns false if none is due by `until`. */
  next(until: Microseconds): boolean {
    const timeout = this.#timeouts.nextTime;
    const sync = this.#syncs.nextTime;
    const queued = this.#queue.nextTime;
    if (timeout <= sync && timeout <= queued) {
      if (timeout > until || timeout === Infinity) return false;
      this.#timeouts.take();
      this.#takeFromLine(timeout, fleetEvent.timeout, this.#timeouts);
    } else if (sync <= queued) {
      if (sync > until) return false;
      this.#syncs.take();
      this.#takeFromLine(sync, fleetEvent.synced, this.#syncs);
    } else {
      if (queued > until) return false;
      this.#queue.pop();
      this.now = queued;
      this.kind = this.#queue.code & 0xff;
      this.epoch = (this.#queue.code >>> 8) & 0xffff;
      this.data = this.#queue.data;
    }
    this.events += 1;
    return true;
  }

  #takeFromLine(time: Microseconds, kind: number, line: DelayLine): void {
    this.now = time;
    this.kind = kind;
    this.data = line.device;
    this.epoch = line.epoch;
  }
}
