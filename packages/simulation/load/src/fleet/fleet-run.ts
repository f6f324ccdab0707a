import type { Microseconds } from "@fieldbook/kernel";
import { percentile } from "@fieldbook/kernel/internal";
import type { ConnectionTotals } from "./connections.ts";
import type { DeviceStateName } from "./device-state.ts";
import type { FleetNote } from "./fleet-log.ts";
import type { FleetSeries } from "./fleet-series.ts";
import type { RolloutOutcome } from "./rollout.ts";
import type { SampledMessage } from "./telemetry.ts";

/** An invariant that's checked at the end of every run. */
export interface FleetInvariant {
  readonly description: string;
  readonly holds: boolean;
  /** The values that were compared, formatted for display. */
  readonly figures: string;
}

/** The results of a fleet run. Times are in µs from the start unless a name says otherwise. */
export interface FleetRun {
  readonly series: FleetSeries;
  readonly resolution: Microseconds;
  readonly duration: Microseconds;
  readonly totals: Readonly<ConnectionTotals> & { readonly served: number; readonly swept: number };
  readonly inState: Readonly<Record<DeviceStateName, number>>;
  readonly notes: readonly FleetNote[];
  /** The time that reconnects are measured from: the end of the last scripted fault, or the start of the run. */
  readonly reconnectSince: Microseconds;
  /** One value per device that was ever disconnected, in ms and ascending. Infinity if it hasn't reconnected. */
  readonly timesToReconnect: Float64Array;
  readonly peakExpired: number;
  readonly rollout: RolloutOutcome | undefined;
  readonly telemetry: { readonly sent: number; readonly taken: number; readonly lost: number } | undefined;
  readonly messages: readonly SampledMessage[];
  readonly invariants: readonly FleetInvariant[];
  /** A 16-digit hex hash of every event in order. */
  readonly traceHash: string;
  readonly events: number;
}

/**
 * Returns the seconds until `percent`% of disconnected devices were ready again (nearest rank). It's Infinity if that
 * many never were, and `undefined` if none was disconnected.
 *
 * @param percent Above 0 and up to 100.
 */
export function reconnectPercentile(run: FleetRun, percent: number): number | undefined {
  const time = percentile(run.timesToReconnect, percent);
  return time === undefined ? undefined : time / 1_000;
}

/** Counts the disconnected devices that were ready within `seconds` of `reconnectSince`. */
export function reconnectedWithin(run: FleetRun, seconds: number): number {
  const bound = seconds * 1_000;
  let low = 0;
  let high = run.timesToReconnect.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (run.timesToReconnect[middle]! <= bound) low = middle + 1;
    else high = middle;
  }
  return low;
}
