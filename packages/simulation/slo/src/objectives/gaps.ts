import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import type { Grid, TimeSeries } from "../promql/time-series.ts";

/** A period with no samples, in Unix ms. */
export interface Gap {
  readonly from: number;
  readonly to: number;
}

const hour = 3_600_000;
/** A gap is at least this many times the median interval, and at least an hour. */
const gapFactor = 10;

/** Finds the periods in which no series has samples. */
export function findGaps(series: readonly TimeSeries[], { start, step, count }: Grid): readonly Gap[] {
  const isMeasured = new Uint8Array(count);
  for (const { times } of series) for (const time of times) isMeasured[Math.floor((time - start) / step)] = 1;
  const sampledSteps: number[] = [];
  for (let position = 0; position < count; position += 1) if (isMeasured[position] === 1) sampledSteps.push(position);
  const intervals = Uint32Array.from(sampledSteps.slice(1), (position, index) => position - sampledSteps[index]!);
  const medianInterval = percentileOfUnsorted(intervals, 50) ?? 0;
  const minGap = Math.max(hour / step, medianInterval * gapFactor);
  const gaps: Gap[] = [];
  for (const [index, interval] of intervals.entries()) {
    if (interval > minGap)
      gaps.push({ from: start + sampledSteps[index]! * step, to: start + sampledSteps[index + 1]! * step });
  }
  return gaps;
}
