import type { Microseconds } from "@fieldbook/kernel";

/** A period of downtime from `from` up to, but not including, `to`. */
export interface Outage {
  readonly from: Microseconds;
  readonly to: Microseconds;
}

/**
 * Returns the periods in which at least `count` components are down. A count of 1 gives the union (components in
 * series), and the number of components gives the intersection (parallel replicas). O(n log n) for n outages.
 *
 * @param parts Each component's non-overlapping outages.
 * @param count At least 1.
 */
export function whenAtLeast(count: number, parts: readonly (readonly Outage[])[]): Outage[] {
  const outages = parts.flat();
  const starts = Float64Array.from(outages, (outage) => outage.from).sort();
  const ends = Float64Array.from(outages, (outage) => outage.to).sort();
  const result: Outage[] = [];
  let down = 0;
  let downSince = 0;
  let ended = 0;
  const end = (at: Microseconds): void => {
    // If one outage ends as another starts, they overlap for zero time.
    if (down === count && at > downSince) result.push({ from: downSince, to: at });
    down -= 1;
    ended += 1;
  };
  for (const start of starts) {
    // Sort starts first, so that back-to-back outages leave no gap.
    while (ends[ended]! < start) end(ends[ended]!);
    down += 1;
    if (down === count) downSince = start;
  }
  while (ended < ends.length) end(ends[ended]!);
  return result;
}

/** Returns the total length of non-overlapping outages. */
export function totalLength(outages: readonly Outage[]): Microseconds {
  return outages.reduce((sum, { from, to }) => sum + (to - from), 0);
}

/** Clips outages to the time before `end`. */
export function outagesBefore(end: Microseconds, outages: readonly Outage[]): Outage[] {
  return outages.filter(({ from }) => from < end).map(({ from, to }) => ({ from, to: Math.min(to, end) }));
}
