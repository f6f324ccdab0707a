import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import { meanDuration } from "@fieldbook/load/internal";
import { mean } from "../numbers.ts";
import { formatExactDuration } from "../write-service-graph.ts";

/** Fewer samples than this can't show a distribution's tail. */
export const minSamples = 20;

/** How far a log-normal's mean may be from the measured mean, which determines a service's capacity. */
const tolerance = 0.1;
/** The lengths to try for a list of times. */
const listLengths = [50, 200, 1_000];
const minTime = 10;

const round = (time: number): number => Number(time.toPrecision(2));

/** Returns the means of equally large slices of the sorted times, which together keep the overall mean. */
function summarize(times: readonly number[], maxValues: number): number[] {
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

/** Returns the shortest summary that doesn't average away rare slow times. */
function summarizeWithTail(times: readonly number[]): number[] {
  const [p99, p999] = [percentileOfUnsorted(times, 99)!, percentileOfUnsorted(times, 99.9)!];
  const summaries = listLengths.map((length) => summarize(times, length));
  const keepsTail = (values: readonly number[]): boolean =>
    Math.abs(percentileOfUnsorted(values, 99)! / p99 - 1) <= 0.2 && values.at(-1)! >= p999 / 2;
  return summaries.find(keepsTail) ?? summaries.at(-1)!;
}

/** Writes times in µs as a list of values. A few similar times get a guessed tail instead. */
export function fitWork(measured: readonly number[]): string {
  const times = measured.map((time) => Math.max(minTime, time));
  const median = round(percentileOfUnsorted(times, 50)!);
  const p99 = round(2 * median);
  const fitsGuess =
    times.length < minSamples &&
    times.every((time) => time >= median / 2 && time <= p99) &&
    Math.abs(meanDuration({ kind: "log-normal", median, p99 }) / mean(times) - 1) <= tolerance;
  if (fitsGuess) return `log-normal median ${formatExactDuration(median)} p99 ${formatExactDuration(p99)}`;
  const values = summarizeWithTail(times).map((time) => formatExactDuration(round(time)));
  return new Set(values).size === 1 ? values[0]! : `empirical ${values.join(", ")}`;
}
