import type { Microseconds } from "@fieldbook/kernel";
import { microsecondsPerSecond } from "@fieldbook/kernel";

const initialCapacity = 64;

/** A cell's admission settings. */
export interface FrontDoorModel {
  /**
   * Connections per second that a cell can set up, one at a time, including TLS, authentication, and the first
   * response.
   */
  readonly connectionsPerSecond: number;
  /** The queue limit per cell. Further attempts are rejected immediately. */
  readonly queueBound: number;
  readonly order: "fifo" | "lifo";
  /** Whether to check that the client is still there before serving it. If not, abandoned attempts are served too. */
  readonly dropsAbandoned: boolean;
}

/**
 * A cell's entry point: a server with a fixed time per connection and a bounded queue. It never idles while the queue
 * isn't empty, so the k-th connection of a busy period ends k / rate after the period starts.
 */
export class FrontDoor {
  readonly #model: FrontDoorModel;
  #devices = new Int32Array(initialCapacity);
  #epochs = new Uint16Array(initialCapacity);
  #head = 0;
  #waiting = 0;
  #busySince: Microseconds = 0;
  #servedInPeriod = 0;
  /** Whether a connection is being set up, and for which device and attempt. */
  busy = false;
  device = 0;
  epoch = 0;
  /** False during an outage, when attempts are lost. */
  open = true;
  /** Incremented by each outage, so that the completion event of an interrupted connection can be ignored. */
  incarnation = 0;
  accepted = 0;
  refused = 0;
  served = 0;
  dropped = 0;
  /** Attempts that an outage flushed from the queue. */
  swept = 0;
  /** The total length of completed busy periods. */
  busyTime: Microseconds = 0;
  busyPeriods = 0;

  constructor(model: FrontDoorModel) {
    this.#model = model;
  }

  get waiting(): number {
    return this.#waiting;
  }

  /** Queues an attempt, or returns false if the queue is full. If the server was idle, the caller starts serving. */
  accept(device: number, epoch: number): boolean {
    if (this.busy && this.#waiting >= this.#model.queueBound) {
      this.refused += 1;
      return false;
    }
    if (this.#waiting === this.#devices.length) this.#grow();
    const index = (this.#head + this.#waiting) & (this.#devices.length - 1);
    this.#devices[index] = device;
    this.#epochs[index] = epoch;
    this.#waiting += 1;
    this.accepted += 1;
    return true;
  }

  /**
   * Dequeues the next attempt into `device` and `epoch`.
   *
   * @returns When its service ends, or `undefined` if the queue is empty.
   */
  begin(now: Microseconds, isAbandoned: (device: number, epoch: number) => boolean): Microseconds | undefined {
    while (this.#waiting > 0) {
      this.#takeNext();
      if (this.#model.dropsAbandoned && isAbandoned(this.device, this.epoch)) {
        this.dropped += 1;
        continue;
      }
      if (!this.busy) {
        this.busy = true;
        this.#busySince = now;
        this.#servedInPeriod = 0;
      }
      const endOffset = (this.#servedInPeriod + 1) * (microsecondsPerSecond / this.#model.connectionsPerSecond);
      return this.#busySince + Math.ceil(endOffset);
    }
    this.#becomeIdle(now);
    return undefined;
  }

  end(): void {
    this.#servedInPeriod += 1;
    this.served += 1;
  }

  /** Starts an outage, silently dropping queued attempts and the one in service. */
  flush(now: Microseconds): void {
    this.swept += this.#waiting + (this.busy ? 1 : 0);
    this.#waiting = 0;
    this.incarnation = (this.incarnation + 1) & 0xffff;
    this.#becomeIdle(now);
  }

  #becomeIdle(now: Microseconds): void {
    if (!this.busy) return;
    this.busy = false;
    this.busyTime += now - this.#busySince;
    this.busyPeriods += 1;
  }

  /** Returns the time spent on connections so far. */
  busyUntil(now: Microseconds): Microseconds {
    return this.busyTime + (this.busy ? now - this.#busySince : 0);
  }

  #takeNext(): void {
    const mask = this.#devices.length - 1;
    const index = this.#model.order === "fifo" ? this.#head : (this.#head + this.#waiting - 1) & mask;
    if (this.#model.order === "fifo") this.#head = (this.#head + 1) & mask;
    this.device = this.#devices[index]!;
    this.epoch = this.#epochs[index]!;
    this.#waiting -= 1;
  }

  #grow(): void {
    const capacity = this.#devices.length;
    const devices = new Int32Array(capacity * 2);
    const epochs = new Uint16Array(capacity * 2);
    const first = capacity - this.#head;
    devices.set(this.#devices.subarray(this.#head), 0);
    devices.set(this.#devices.subarray(0, this.#head), first);
    epochs.set(this.#epochs.subarray(this.#head), 0);
    epochs.set(this.#epochs.subarray(0, this.#head), first);
    this.#devices = devices;
    this.#epochs = epochs;
    this.#head = 0;
  }
}
