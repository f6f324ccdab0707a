import type { Microseconds, Prefetcher } from "@fieldbook/kernel";
import { microsecondsPerMillisecond } from "@fieldbook/kernel";
import { deviceState, deviceStateCount } from "./device-state.ts";
import type { FleetModel } from "./fleet-model.ts";

/** The value of `reconnectedAt` for a device that hasn't reconnected. */
const never = 0xffff_ffff;

/** The fields that every event needs are packed into one 32-bit record per device, so they cost one cache miss. */
const epochMask = 0xffff;
/** Failed attempts since the device was last connected, capped at 255. */
const retryShift = 16;
const maxRetries = 0xff;
const stateShift = 24;
const stateMask = 0b111 << stateShift;
const brokenBit = 1 << 27;

/**
 * A fleet's devices, stored in typed arrays. At the start, every device is ready and runs generation 0.
 *
 * Each state change gives a device a new epoch. Events carry the epoch in which they were scheduled and are ignored if
 * it has changed, so nothing ever has to be removed from a queue.
 */
export class Devices implements Prefetcher {
  readonly count: number;
  readonly devicesPerSite: number;
  readonly sites: number;
  readonly cells: number;
  readonly cellsPerRegion: number;
  /** The generation that the cloud wants, and the one that the device is running. */
  readonly desired: Uint8Array;
  readonly reported: Uint8Array;
  /** The number of active power and uplink faults at each site. */
  readonly powerFaults: Uint8Array;
  readonly uplinkFaults: Uint8Array;
  /** The number of devices in each state. */
  readonly inState = new Int32Array(deviceStateCount);
  readonly readyInCell: Int32Array;
  brokenCount = 0;
  /** The result of `prefetch`, stored only so that the compiler can't remove its reads. */
  prefetched = 0;
  readonly #records: Int32Array;
  /** When a disconnected device became ready again, in ms since the start, or `never`. */
  readonly #reconnectedAt: Uint32Array;
  readonly #lost: Uint8Array;

  constructor({ devices, sites, cloud }: FleetModel) {
    this.count = devices;
    this.devicesPerSite = sites.devicesPerSite;
    this.sites = Math.ceil(devices / sites.devicesPerSite);
    this.cellsPerRegion = cloud.cellsPerRegion;
    this.cells = cloud.regions * cloud.cellsPerRegion;
    this.#records = new Int32Array(devices).fill(deviceState.ready << stateShift);
    this.desired = new Uint8Array(devices);
    this.reported = new Uint8Array(devices);
    this.powerFaults = new Uint8Array(this.sites);
    this.uplinkFaults = new Uint8Array(this.sites);
    this.#reconnectedAt = new Uint32Array(devices).fill(never);
    this.#lost = new Uint8Array(devices);
    this.inState[deviceState.ready] = devices;
    this.readyInCell = new Int32Array(this.cells);
    for (let site = 0; site < this.sites; site += 1) {
      this.readyInCell[this.getSiteCell(site)]! += this.getSiteEnd(site) - site * this.devicesPerSite;
    }
  }

  /** Returns a site's cell. Adjacent sites are in different cells. */
  getSiteCell(site: number): number {
    return site % this.cells;
  }

  getCell(device: number): number {
    return this.getSiteCell(this.getSite(device));
  }

  getSite(device: number): number {
    return this.devicesPerSite === 1 ? device : Math.floor(device / this.devicesPerSite);
  }

  getRegion(device: number): number {
    return Math.floor(this.getCell(device) / this.cellsPerRegion);
  }

  /** Returns the index after a site's last device. */
  getSiteEnd(site: number): number {
    return Math.min(this.count, (site + 1) * this.devicesPerSite);
  }

  hasPower(device: number): boolean {
    return this.powerFaults[this.getSite(device)] === 0;
  }

  hasUplink(device: number): boolean {
    return this.uplinkFaults[this.getSite(device)] === 0;
  }

  /** Loads a device's record into the CPU cache. It's safe to pass an out-of-range index. */
  prefetch(device: number): void {
    if (device < this.count) this.prefetched ^= this.#records[device]!;
  }

  getState(device: number): number {
    return (this.#records[device]! & stateMask) >> stateShift;
  }

  /** Reports whether a device is running a broken generation. */
  isBroken(device: number): boolean {
    return (this.#records[device]! & brokenBit) !== 0;
  }

  isConnected(device: number): boolean {
    const state = this.getState(device);
    return state === deviceState.ready || state === deviceState.syncing;
  }

  /** Reports whether an event scheduled in `epoch` is still valid for the device. */
  isCurrent(device: number, epoch: number): boolean {
    return (this.#records[device]! & epochMask) === epoch;
  }

  /** Changes a device's state and returns its new epoch. */
  transition(device: number, state: number): number {
    const record = this.#records[device]!;
    const before = this.getState(device);
    this.inState[before]! -= 1;
    this.inState[state]! += 1;
    if (before === deviceState.ready) this.readyInCell[this.getCell(device)]! -= 1;
    if (state === deviceState.ready) this.readyInCell[this.getCell(device)]! += 1;
    const epoch = (record + 1) & epochMask;
    this.#records[device] = (record & ~(stateMask | epochMask)) | (state << stateShift) | epoch;
    return epoch;
  }

  /** Counts a failed attempt and returns the number of failures since the device was last connected. */
  countRetry(device: number): number {
    const retries = (this.#records[device]! >> retryShift) & maxRetries;
    if (retries === maxRetries) return retries;
    this.#records[device]! += 1 << retryShift;
    return retries + 1;
  }

  resetRetries(device: number): void {
    this.#records[device]! &= ~(maxRetries << retryShift);
  }

  setBroken(device: number, isBroken: boolean): void {
    if (this.isBroken(device) === isBroken) return;
    this.brokenCount += isBroken ? 1 : -1;
    this.#records[device]! ^= brokenBit;
  }

  markLost(device: number): void {
    this.#lost[device] = 1;
    this.#reconnectedAt[device] = never;
  }

  /** Records that a device has reconnected, rounding the time up to a millisecond. */
  markReady(device: number, now: Microseconds): void {
    if (this.#lost[device] === 1 && this.#reconnectedAt[device] === never) {
      this.#reconnectedAt[device] = Math.ceil(now / microsecondsPerMillisecond);
    }
  }

  /**
   * Returns each disconnected device's time from `since` to its final recovery, in ms and sorted ascending. It's
   * Infinity for a device that never recovered, and 0 for one that recovered before `since`.
   */
  timesToReconnect(since: Microseconds): Float64Array {
    const from = since / microsecondsPerMillisecond;
    const times = new Float64Array(this.#lost.reduce((sum, lost) => sum + lost, 0));
    let index = 0;
    for (let device = 0; device < this.count; device += 1) {
      if (this.#lost[device] === 0) continue;
      const reconnectedAt = this.#reconnectedAt[device]!;
      times[index] = reconnectedAt === never ? Infinity : Math.max(0, reconnectedAt - from);
      index += 1;
    }
    return times.sort();
  }
}
