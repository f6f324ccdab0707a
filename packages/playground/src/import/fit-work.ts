import { meanDuration } from "@fieldbook/load/internal";
import { mean } from "../numbers.ts";
import { formatExactDuration } from "../write-service-graph.ts";

/** Fewer samples than this can't show a distribution's tail. */
export const minSamples = 20;

/** How far a log-normal's mean may be from the measured mean, which determines a service's capacity. */
const tolerance = 0.1;
const maxValues = 50;
const minTime = 10;

export function quantile(values: readonly number[], fraction: number): number {
  return values.toSorted((a, b) => a - b)[Math.ceil(fraction * values.length) - 1]!;
}

const round = (time: number): number => Number(time.toPrecision(2));

/** Returns the means of equally large slices of the sorted times, which together keep the overall mean. */
function summarize(times: readonly number[]): number[] {
  const sorted = times.toSorted((a, b) => a - b);
  if (sorted.length <= maxValues) return sorted;
  const width = sorted.length / maxValues;
  return Array.from({ length: maxValues }, (_, slice) => {
    const from = slice * width;
    const to = Math.min(sorted.length, from + width);
    let total = 0;
    for (let index = Math.floor(from); index < to; index += 1)
      total += sorted[index]! * (Math.min(to, index + 1) - Math.max(from, index));
    return total / width;
  });
}

/** Writes times in µs as a log-normal distribution if one fits, and otherwise as a list of values. */
export function fitWork(measured: readonly number[]): string {
  const times = measured.map((time) => Math.max(minTime, time));
  const median = round(quantile(times, 0.5));
  const p99 = round(Math.max(quantile(times, 0.99), times.length < minSamples ? 2 * median : 0));
  if (Math.abs(meanDuration({ kind: "log-normal", median, p99 }) / mean(times) - 1) > tolerance) {
    const values = summarize(times).map((time) => formatExactDuration(round(time)));
    return `empirical ${values.join(", ")}`;
  }
  return median === p99
    ? formatExactDuration(median)
    : `log-normal median ${formatExactDuration(median)} p99 ${formatExactDuration(p99)}`;
}
