import type { Microseconds } from "@fieldbook/kernel";

/** Counters, summed over each interval. */
export const fleetCounts = [
  "attempts",
  "connected",
  "refused",
  "vanished",
  "timedOut",
  "served",
  "wasted",
  "renewals",
  "failedRenewals",
  "updates",
] as const;

/** Gauges, sampled at the end of each interval. */
export const fleetLevels = [
  "offline",
  "backOff",
  "connecting",
  "syncing",
  "ready",
  "degraded",
  "ill",
  "queue",
  "telemetryBacklog",
] as const;

/** Rates, in messages per second over each interval. */
export const fleetRates = ["telemetrySent", "telemetryTaken", "telemetryLost"] as const;

export type FleetCount = (typeof fleetCounts)[number];
export type FleetLevel = (typeof fleetLevels)[number];
export type FleetRate = (typeof fleetRates)[number];
type Column = FleetCount | FleetLevel | FleetRate;

/**
 * The fleet's metrics, with one value per `resolution` interval.
 *
 * - attempts: connection attempts started. Each ends as connected, refused (queue full), timedOut, or interrupted.
 * - vanished: attempts lost to an outage or a dead uplink, which time out later
 * - served: connections that front doors set up. Of those, wasted counts the ones whose client had given up.
 * - renewals and failedRenewals: credential renewals
 * - updates: devices that finished applying the new generation
 * - the six device states, plus ill (running a broken generation) and queue (attempts queued at front doors)
 */
export type FleetSeries = Readonly<Record<Column, Float64Array>>;

/** Records the time series. Hot counters are plain fields that are reset after each interval. */
export class FleetRecorder {
  readonly series: FleetSeries;
  readonly resolution: Microseconds;
  readonly entries: number;
  attempts = 0;
  connected = 0;
  refused = 0;
  vanished = 0;
  timedOut = 0;
  served = 0;
  wasted = 0;
  renewals = 0;
  failedRenewals = 0;
  updates = 0;
  #entry = 0;

  constructor(duration: Microseconds, resolution: Microseconds) {
    this.resolution = resolution;
    this.entries = Math.ceil(duration / resolution);
    const series: Partial<Record<Column, Float64Array>> = {};
    for (const name of [...fleetCounts, ...fleetLevels, ...fleetRates]) series[name] = new Float64Array(this.entries);
    this.series = series as FleetSeries;
  }

  /** When the current interval ends. */
  get entryEnd(): Microseconds {
    return (this.#entry + 1) * this.resolution;
  }

  get entry(): number {
    return this.#entry;
  }

  /** Closes the current interval. */
  closeEntry(levels: Readonly<Record<FleetLevel, number>>, rates: Readonly<Record<FleetRate, number>>): void {
    const index = this.#entry;
    if (index >= this.entries) return;
    for (const name of fleetCounts) {
      this.series[name][index] = this[name];
      this[name] = 0;
    }
    for (const name of fleetLevels) this.series[name][index] = levels[name];
    for (const name of fleetRates) this.series[name][index] = rates[name];
    this.#entry += 1;
  }
}
