import type { Microseconds } from "@fieldbook/kernel";
import type { ServiceRecord } from "../graph-run.ts";
import { emptySum } from "./empty-sum.ts";

const gauges = ["waiting", "busy", "inside", "calling", "servers", "instances"] as const;
type Gauge = (typeof gauges)[number];

const createGaugeRecord = (): Record<Gauge, number> => ({
  waiting: 0,
  busy: 0,
  inside: 0,
  calling: 0,
  servers: 0,
  instances: 0,
});

/** Indexes into the array of integrals that change with every request. */
const waitingIndex = 0;
const busyIndex = 1;
const inFlightIndex = 2;
const callingIndex = 3;

/** USE metrics for one service: queue length, busy servers, and capacity, integrated over time. */
export class UtilizationStats {
  waiting = 0;
  busy = 0;
  inside = 0;
  /** Busy servers that are blocked on another service. */
  calling = 0;
  #servers = 0;
  #instances = 0;
  /** Integrals since the slice started. The frequently updated ones are in an array for speed. */
  readonly #hotAreas = new Float64Array(4);
  readonly #capacity = { servers: 0, instances: 0 };
  #capacityAt: Microseconds = 0;
  readonly #slices: Readonly<Record<Gauge, Float64Array>>;
  readonly #wasted: Float64Array;
  readonly #expired: Float64Array;
  readonly #totals = createGaugeRecord();
  #busyBefore = emptySum;
  #blockedBefore = emptySum;
  #totalsStart: Microseconds = 0;
  #now: Microseconds = 0;
  #sliceStart: Microseconds = 0;
  #slice = 0;
  #totalWasted = 0;
  #started = 0;
  #totalWait = emptySum;
  #departures = 0;
  #sojourns = emptySum;
  #instanceTime = emptySum;
  /** The integral over the whole run, for checking Little's law. */
  insideArea = emptySum;
  sojourns = emptySum;
  entered = 0;
  left = 0;

  constructor(slices: number) {
    const createColumn = (): Float64Array => new Float64Array(slices);
    this.#slices = {
      waiting: createColumn(),
      busy: createColumn(),
      inside: createColumn(),
      calling: createColumn(),
      servers: createColumn(),
      instances: createColumn(),
    };
    this.#wasted = createColumn();
    this.#expired = createColumn();
  }

  /** Busy server-microseconds from the start to the last `advanceTo`. */
  get busyArea(): number {
    return this.#busyBefore + this.#hotAreas[busyIndex]!;
  }

  /** The part of `busyArea` spent blocked on another service. */
  get blockedArea(): number {
    return this.#blockedBefore + this.#hotAreas[callingIndex]!;
  }

  /** Advances to `now`. Call this before changing any count. */
  advanceTo(now: Microseconds): void {
    const elapsed = now - this.#now;
    if (elapsed === 0) return;
    const areas = this.#hotAreas;
    areas[waitingIndex]! += elapsed * this.waiting;
    areas[busyIndex]! += elapsed * this.busy;
    areas[inFlightIndex]! += elapsed * this.inside;
    areas[callingIndex]! += elapsed * this.calling;
    this.#now = now;
  }

  /** Changes the capacity as of the last `advanceTo`. */
  setCapacity(instances: number, servers: number): void {
    this.#advanceCapacity();
    this.#instances = instances;
    this.#servers = servers;
  }

  #advanceCapacity(): void {
    const elapsed = this.#now - this.#capacityAt;
    this.#capacity.servers += elapsed * this.#servers;
    this.#capacity.instances += elapsed * this.#instances;
    this.#capacityAt = this.#now;
  }

  /** Records that a request left the queue for a server. */
  recordStart(wait: Microseconds): void {
    this.#started += 1;
    this.#totalWait += wait;
  }

  /** Records a second wait by a request that had already started, without counting another start. */
  recordRequeue(wait: Microseconds): void {
    this.#totalWait += wait;
  }

  /** Records that a request left the service, whatever its outcome. */
  recordDeparture(sojourn: Microseconds): void {
    this.left += 1;
    this.sojourns += sojourn;
    this.#departures += 1;
    this.#sojourns += sojourn;
  }

  recordWasted(): void {
    this.#wasted[this.#slice]! += 1;
    this.#totalWasted += 1;
  }

  recordExpired(): void {
    this.#expired[this.#slice]! += 1;
  }

  closeSlice(now: Microseconds): void {
    this.advanceTo(now);
    this.#advanceCapacity();
    const [waiting = 0, busy = 0, inside = 0, calling = 0] = this.#hotAreas;
    const areas = { waiting, busy, inside, calling, ...this.#capacity };
    const length = now - this.#sliceStart;
    for (const gauge of gauges) {
      this.#slices[gauge][this.#slice] = length > 0 ? areas[gauge] / length : 0;
      this.#totals[gauge] += areas[gauge];
    }
    this.insideArea += inside;
    this.#busyBefore += busy;
    this.#blockedBefore += calling;
    this.#instanceTime += areas.instances;
    this.#hotAreas.fill(0);
    this.#capacity.servers = 0;
    this.#capacity.instances = 0;
    this.#sliceStart = now;
    this.#slice += 1;
  }

  /** Resets the totals at the end of the warm-up. */
  resetTotals(now: Microseconds): void {
    for (const gauge of gauges) this.#totals[gauge] = 0;
    this.#totalsStart = now;
    this.#totalWasted = 0;
    this.#started = 0;
    this.#totalWait = 0;
    this.#departures = 0;
    this.#sojourns = 0;
    this.#instanceTime = 0;
  }

  record(end: Microseconds, costPerHour: number): Pick<ServiceRecord, "use" | "means"> {
    const length = end - this.#totalsStart;
    const mean = (gauge: Gauge): number => (length > 0 ? this.#totals[gauge] / length : 0);
    const { waiting, busy, calling, servers, instances } = this.#slices;
    return {
      use: {
        waiting,
        busy,
        calling,
        servers,
        instances,
        utilisation: busy.map((value, slice) => (servers[slice]! > 0 ? value / servers[slice]! : 0)),
        wasted: this.#wasted,
        expired: this.#expired,
      },
      means: {
        inside: mean("inside"),
        waiting: mean("waiting"),
        busy: mean("busy"),
        utilisation: mean("servers") > 0 ? mean("busy") / mean("servers") : 0,
        wait: this.#totalWait / this.#started,
        sojourn: this.#sojourns / this.#departures,
        wasted: this.#totalWasted,
        cost: (this.#instanceTime / 3_600_000_000) * costPerHour,
      },
    };
  }
}
