import type { TimeSeries } from "../promql/time-series.ts";
import type { CounterNames } from "./counter-objective.ts";
import type { Counts } from "./objective.ts";

/** Cumulative counters scraped once a minute, possibly with resets. NaN marks a failed scrape. */
export interface CounterSamples {
  readonly total: readonly number[];
  readonly bad: readonly number[];
}

/** Returns the increase from the first sample to the last, adjusted for counter resets. */
export function countsOf({ total, bad }: CounterSamples): Counts {
  return { total: computeTotalIncrease(total), bad: computeTotalIncrease(bad) };
}

function computeTotalIncrease(samples: readonly number[]): number {
  let last = NaN;
  let sum = 0;
  for (const value of samples) {
    if (Number.isNaN(value)) continue;
    // A drop means that the counter reset to 0.
    if (!Number.isNaN(last)) sum += value >= last ? value - last : value;
    last = value;
  }
  return sum;
}

const minute = 60_000;

/** @param samples One per minute, starting at minute 0. NaN means no sample. */
export function toTimeSeries(name: string, samples: readonly number[]): TimeSeries {
  const present = [...samples.keys()].filter((index) => !Number.isNaN(samples[index]));
  return {
    labels: { __name__: name },
    times: Float64Array.from(present, (index) => index * minute),
    values: Float64Array.from(present, (index) => samples[index]!),
  };
}

/** Converts two counters to a history for `measure`. */
export const counterSeries = (
  samples: CounterSamples,
  names: CounterNames = { total: "total", bad: "bad" },
): readonly TimeSeries[] => [toTimeSeries(names.total, samples.total), toTimeSeries(names.bad, samples.bad)];
