/**
 * Detects counters that were summed across instances before the export. When one of three pods restarts, their sum
 * drops from 120 million to 80 million. `rate()` takes any drop for a restart from zero, so it adds 80 million requests
 * that never happened, which can hide an outage.
 */
import { UserError } from "@fieldbook/kernel";
import type { TimeSeries } from "@fieldbook/slo";
import { seriesText } from "@fieldbook/slo";
import { formatMinute } from "../input/timestamp.ts";

/** How many times its steepest rise a counter may gain right after a restart. bench/README.md has the tradeoff. */
const maxSpeedup = 3;

/** The number of events that even an idle counter may gain, such as a few errors at startup. */
const minAllowance = 10;

/**
 * Returns a counter's steepest rise per ms. A pod that misses a scrape leaves the sum and then returns with its whole
 * count, so an unusual rise that's large enough to undo a drop isn't traffic.
 */
function findPeakRate({ times, values }: TimeSeries): number {
  const changes = Array.from(values.subarray(1), (value, index) => {
    const size = value - values[index]!;
    return { size, rate: size / (times[index + 1]! - times[index]!) };
  });
  const smallestDrop = changes.reduce((min, { size }) => (size < 0 ? Math.min(min, -size) : min), Infinity);
  const rises = changes.filter(({ size }) => size > 0).toSorted((a, b) => a.rate - b.rate);
  const usualRate = rises[(rises.length - 1) >> 1]?.rate ?? 0;
  return rises.findLast(({ size, rate }) => rate <= maxSpeedup * usualRate || size <= smallestDrop / 2)?.rate ?? 0;
}

/** Returns the index of the first sample that's lower than the one before, but too high for a counter that restarted. */
export function findPartialDrop(series: TimeSeries): number | undefined {
  // Prometheus puts `instance` on everything it scrapes, so this series is what its own `rate()` saw.
  if ((series.labels["instance"] ?? "") !== "") return undefined;
  const { times, values } = series;
  let peak: number | undefined;
  const index = values.findIndex((value, at) => {
    if (at === 0 || !(value < values[at - 1]!)) return false;
    peak ??= findPeakRate(series);
    return value > Math.max(minAllowance, maxSpeedup * peak * (times[at]! - times[at - 1]!));
  });
  return index < 0 ? undefined : index;
}

/** @throws UserError if a counter seems to be the sum of several instances, one of which restarted. */
export function assertNotSummed(counters: readonly TimeSeries[]): void {
  for (const series of counters) {
    const index = findPartialDrop(series);
    if (index === undefined) continue;
    const { labels, times, values } = series;
    throw new UserError(
      [
        `The result is unknown, because ${seriesText(labels)} drops from ${values[index - 1]} to ${values[index]} at ${formatMinute(times[index]!)} UTC, which is too high for a counter that restarted.`,
        "A sum of counters does that when one instance restarts, and it would add events that never happened.",
        "Export each instance's series without sum(), or export sum(rate(…)) as a table and add --numbers rates.",
        "If each series already is one instance's counter, add --not-summed.",
      ].join("\n"),
    );
  }
}
