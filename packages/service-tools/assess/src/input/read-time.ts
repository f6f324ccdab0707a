import type { Timestamp } from "./timestamp.ts";
import { msPerDay, toMilliseconds, parseTimestamp } from "./timestamp.ts";
import type { Row } from "./read-rows.ts";

/** Parses a timestamp in a file's format. Returns undefined if it's invalid or ambiguous. */
export type TimeParser = (text: string) => Timestamp | undefined;

/** Returns a time zone's UTC offset in ms at a given time. Used for timestamps with no zone. */
export type ZoneOffset = (timestamp: Timestamp) => number;

const slashDatePattern = /^(\d{1,2})\/(\d{1,2})\/(\d{4})(?!\d)/;

/** 03/12/2026 is ambiguous, but a single 03/25/2026 settles the date order for the whole file. */
function isMonthFirst(rows: readonly Row[]): boolean | undefined {
  let monthFirst = false;
  let dayFirst = false;
  for (const { fields } of rows) {
    for (const value of Object.values(fields)) {
      const [, first, second] = (typeof value === "string" && slashDatePattern.exec(value)) || [];
      if (Number(first) > 12) dayFirst = true;
      if (Number(second) > 12) monthFirst = true;
    }
  }
  return monthFirst === dayFirst ? undefined : monthFirst;
}

/** Converts to 24-hour time: 4:05 PM → 16:05. */
const to24Hour = (_: string, hour: string, rest: string, meridiem: string): string =>
  `${(Number(hour) % 12) + (meridiem.toLowerCase() === "p" ? 12 : 0)}${rest}`;

/**
 * Rewrites the date formats of Git, email, issue trackers, web servers, and spreadsheets into one that can be parsed.
 */
function normalizeTimestamp(text: string, monthFirst: boolean | undefined): string {
  return text
    .replace(/^(\d{4})(\d{2})(\d{2})(?=$|T)/, "$1-$2-$3")
    .replace(/T(\d{2})(\d{2})(\d{2})(?!\d)/, "T$1:$2:$3")
    .replace(/^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? +/i, "")
    .replace(/^([a-z]{3}) +(\d{1,2}) (\d{1,2}:\d{2}:\d{2}) (\d{4})/i, "$2 $1 $4 $3")
    .replace(/^(\d{1,2}\/[a-z]{3}\/\d{4}):/i, "$1 ")
    .replace(/^(\d{1,2})\/([a-z]{3})\/(?:20)?(\d{2})(?!\d)/i, "$1 $2 20$3")
    .replace(slashDatePattern, monthFirst === undefined ? "$&" : monthFirst ? "$3-$1-$2" : "$3-$2-$1")
    .replace(/,(?= +\d{1,2}:\d{2})/, "")
    .replace(/\b(\d{1,2})(:\d{2}(?::\d{2})?) ?([ap])\.?m\.?(?![a-z])/i, to24Hour);
}

const timeOfDayPattern = /\d:\d{2}/;
/** Matches a timestamp that has a time zone. */
export const timeZonePattern = /\d:\d{2}.*(?:Z|UTC|GMT|[+-]\d{2}(?::?\d{2})?)\s*$/i;
const unixTimePattern = /^\d{9,19}(?:\.\d+)?$/;

/** Creates a parser for a file's timestamps and Unix times. A date with no time means noon. */
export function createTimeParser(rows: readonly Row[], zone: ZoneOffset): TimeParser {
  const monthFirst = isMonthFirst(rows);
  return (text) => {
    if (unixTimePattern.test(text)) return toMilliseconds(Number(text));
    const normalized = normalizeTimestamp(text, monthFirst);
    const timestamp = parseTimestamp(normalized);
    if (timestamp === undefined || timeZonePattern.test(normalized)) return timestamp;
    const local = timeOfDayPattern.test(normalized) ? timestamp : timestamp + msPerDay / 2;
    return local - zone(local - zone(local));
  };
}

/** Whether a value looks like a spreadsheet's day number, whose epoch depends on the workbook. */
export const isSerialDate = (text: string): boolean => /^4\d{4}(?:[.,]\d+)?$/.test(text);
