import { FileError } from "@fieldbook/kernel";
import type { TimeParser, ZoneOffset } from "../input/read-time.ts";
import { timeZonePattern, createTimeParser, isSerialDate } from "../input/read-time.ts";
import { msPerDay, toMilliseconds, parseTimestamp } from "../input/timestamp.ts";

/** Converts local times to UTC. When daylight saving time ends, the repeated hour is resolved by row order. */
function fromLocal(zone: ZoneOffset): (local: number) => number {
  let last = -Infinity;
  return (local) => {
    const first = local - zone(local - msPerDay);
    const second = local - zone(local + msPerDay);
    // These only differ near a daylight saving change.
    const isFirst = first + zone(first) === local && (first >= last || second + zone(second) !== local);
    last = isFirst ? first : second;
    return last;
  };
}

/** Creates a parser for a table's timestamps. Formats such as 12/25/2026 need the whole column to disambiguate. */
export function createTableTimeParser(
  texts: readonly string[],
  path: string,
  zone: ZoneOffset,
): (text: string, line: number) => number {
  let fallbackReader: TimeParser | undefined;
  const toUtc = fromLocal(zone);
  return (text, line) => {
    if (/^\d{9,19}(?:\.\d+)?$/.test(text)) return toMilliseconds(Number(text));
    const location = { path, line };
    const read = (): number | undefined => {
      fallbackReader ??= createTimeParser(
        texts.map((time) => ({ location, fields: { time } })),
        () => 0,
      );
      return fallbackReader(text);
    };
    const time = parseTimestamp(text) ?? read();
    if (time !== undefined) return timeZonePattern.test(text) ? time : toUtc(time);
    throw new FileError(
      location,
      `"${text}" is ${isSerialDate(text) ? "a spreadsheet serial number, not a" : "an invalid or ambiguous"} timestamp.`,
      "Write it as 2026-12-03 14:05, with a zone such as +01:00 unless it's UTC.",
    );
  };
}
