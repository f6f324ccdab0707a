import { inMs } from "@fieldbook/kernel";
import type { TimelineLine } from "./timeline-line.ts";
import { formatList } from "./group-events.ts";

/** The longest cycle of lines to collapse. Longer ones may only look alike. */
const maxCycleLength = 6;
/** The number of repetitions to show. */
const shownRepetitions = 2;

/**
 * Merges consecutive deliveries of the same message to different nodes. The last line is never merged, because it shows
 * the failure.
 */
export function mergeDeliveries(lines: readonly TimelineLine[]): readonly TimelineLine[] {
  const groups: TimelineLine[][] = [];
  for (const line of lines) {
    const group = groups.at(-1);
    const first = group?.[0];
    const isSame =
      line.description.startsWith("receives ") && line.description === first?.description && line.time > first.time;
    if (isSame && line !== lines.at(-1) && group!.every(({ where }) => where !== line.where)) group!.push(line);
    else groups.push([line]);
  }
  return groups.map(([first, ...others]) => {
    if (others.length === 0) return first!;
    const deliveries = others.map(({ time, where }) => `${where} at ${inMs(time)}`);
    return {
      ...first!,
      description: `${first!.description}; so ${others.length > 1 ? "do" : "does"} ${formatList(deliveries)}`,
    };
  });
}

/** Normalizes a line, so that lines that differ only in times and numbers compare equal. */
const getPattern = ({ where, description }: TimelineLine): string => `${where} ${description.replaceAll(/\d+/g, "#")}`;

/** Shows a repeating cycle of lines twice, followed by a count of the remaining repetitions. */
export function collapseRepetitions(lines: readonly TimelineLine[]): readonly TimelineLine[] {
  const patterns = lines.map(getPattern);
  const shortened: TimelineLine[] = [];
  for (let index = 0; index < lines.length;) {
    const cycle = findCycle(patterns, index);
    if (cycle === undefined) {
      shortened.push(lines[index]!);
      index += 1;
      continue;
    }
    const { length, times } = cycle;
    const end = index + length * times;
    const last = lines[end - 1]!;
    shortened.push(...lines.slice(index, index + length * shownRepetitions), {
      time: last.time,
      where: "…",
      description: `repeats ${times - shownRepetitions} more times`,
    });
    index = end;
  }
  return shortened;
}

/** Finds the shortest cycle that starts here and repeats at least twice more than is shown. */
function findCycle(patterns: readonly string[], start: number): { length: number; times: number } | undefined {
  for (let length = 1; length <= maxCycleLength; length += 1) {
    let end = start + length;
    while (end < patterns.length && patterns[end] === patterns[end - length]) end += 1;
    const times = Math.floor((end - start) / length);
    if (times >= shownRepetitions + 2) return { length, times };
  }
  return undefined;
}
