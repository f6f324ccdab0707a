import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { exponential, sample } from "@fieldbook/kernel";
import type { Outage } from "./outages.ts";
import { streams } from "./streams.ts";

/** A component that alternates between up and down, with independent exponential times. */
export interface FailureAndRepair {
  readonly meanTimeToFailure: Microseconds;
  readonly meanTimeToRepair: Microseconds;
}

/** Returns the long-run uptime fraction, MTTF / (MTTF + MTTR). */
export function availabilityOf({ meanTimeToFailure, meanTimeToRepair }: FailureAndRepair): number {
  return meanTimeToFailure / (meanTimeToFailure + meanTimeToRepair);
}

/** Returns the failure and repair times for an availability between 0 and 1, exclusive. */
export function failureAndRepair(availability: number, meanTimeToRepair: Microseconds): FailureAndRepair {
  if (!(availability > 0 && availability < 1)) {
    throw new RangeError(`Availability must be between 0 and 1; got ${availability}.`);
  }
  return { meanTimeToFailure: (meanTimeToRepair * availability) / (1 - availability), meanTimeToRepair };
}

/**
 * Returns one process's outages from 0 to `duration`. It's an alternating renewal process that starts in steady state,
 * so the expected uptime equals the availability with no warm-up.
 *
 * @param process The ID that keys its randomness, so that its outages stay the same when anything else changes.
 */
export function simulateOutages(
  model: FailureAndRepair,
  duration: Microseconds,
  random: KeyedRandom,
  process: number,
): Outage[] {
  const outages: Outage[] = [];
  const timeUp = exponential(model.meanTimeToFailure);
  const timeDown = exponential(model.meanTimeToRepair);
  let at = 0;
  // Exponential times are memoryless, so the rest of the first period has the same distribution as a whole one.
  let isUp = random.unit(streams.firstState, process) < availabilityOf(model);
  for (let k = 0; at < duration; k += 1) {
    if (isUp) at += sample(timeUp, random.unit(streams.timeToFailure, process, k));
    isUp = true;
    if (at >= duration) break;
    const repaired = at + sample(timeDown, random.unit(streams.timeToRepair, process, k));
    if (repaired > at) outages.push({ from: at, to: Math.min(repaired, duration) });
    at = repaired;
  }
  return outages;
}
