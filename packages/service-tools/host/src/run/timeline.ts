import type { SystemRun } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import type { TimelineLine } from "@fieldbook/lab";

/** A timeline this short is printed in full. */
const shortTimeline = 24;

/** In a longer one, each kind of line is printed this many times. */
const maxRepeats = 3;

/** The maximum number of lines, not counting those that show the violation. */
const maxContextLines = 40;

const involvesClient = ({ where, description }: TimelineLine): boolean =>
  /^c\d/.test(where) || /\bc\d+(?!\w)/.test(description);

/** Lines have the same pattern if they differ only in their numbers. */
const getPattern = ({ description }: TimelineLine): string => description.replaceAll(/\d+/g, "#");

/** The times at which the operations that show a violation reached a node or returned. */
export function collectViolationTimes({ run: { handled }, operations }: SystemRun): ReadonlySet<Microseconds> {
  const violating = new Set(operations);
  const events = handled.filter(({ kind, body, cause }) =>
    kind === "return"
      ? violating.has(body?.in_reply_to ?? -1)
      : handled[cause]?.kind === "call" && violating.has(body?.msg_id ?? -1),
  );
  return new Set(events.map(({ time }) => time));
}

/**
 * Shortens a timeline by omitting repetitive lines, such as heartbeats, and then the earliest ones. Lines at `keyTimes`
 * are never omitted.
 */
export function condenseTimeline(
  lines: readonly TimelineLine[],
  keyTimes: ReadonlySet<Microseconds>,
): readonly TimelineLine[] {
  if (lines.length <= shortTimeline) return lines;
  const keepsClientLines = lines.filter(involvesClient).length <= shortTimeline;
  const counts = new Map<string, number>();
  const context = lines.filter((line) => {
    if (keyTimes.has(line.time)) return false;
    const count = (counts.get(getPattern(line)) ?? 0) + 1;
    counts.set(getPattern(line), count);
    return count <= maxRepeats || (keepsClientLines && involvesClient(line));
  });
  const visible = new Set(context.slice(-maxContextLines));
  const condensed: TimelineLine[] = [];
  let omitted = 0;
  for (const line of lines) {
    if (keyTimes.has(line.time) || visible.has(line)) {
      omitted = 0;
      condensed.push(line);
      continue;
    }
    if (omitted > 0) condensed.pop();
    omitted += 1;
    condensed.push({
      time: line.time,
      where: "…",
      description: `${omitted} ${omitted === 1 ? "line" : "lines"} omitted`,
    });
  }
  return condensed;
}
