import type { FileLocation } from "@fieldbook/kernel";
import { toSingleLine } from "@fieldbook/kernel/printable";
import type { Timestamp } from "./timestamp.ts";
import type { Fields } from "./read-rows.ts";
import { isMap } from "./read-rows.ts";
import { toHalfWidth } from "./delimited.ts";
import type { TimeParser } from "./read-time.ts";

/** A problem with a record: its location, and a message that says how to fix it. */
export interface RecordProblem {
  readonly location: FileLocation;
  readonly message: string;
}

/** A record that couldn't be fully read, with the fields that could. They may show that it doesn't affect a report. */
export interface UnreadRecord {
  readonly problem: RecordProblem;
  readonly service: string | undefined;
  readonly environment: string | undefined;
  readonly at: Timestamp | undefined;
}

/** Returns a field's value. The path can be nested, as in "environment.name". */
function getValueAt(fields: Fields, path: string): unknown {
  if (!path.includes(".")) return fields[path];
  let value: unknown = fields;
  for (const key of path.split(".")) {
    value = isMap(value) || Array.isArray(value) ? (value as Readonly<Record<string, unknown>>)[key] : undefined;
  }
  return value;
}

/** Returns a scalar as a single normalized line with no control characters, or undefined if that leaves nothing. */
const toText = (value: string | number | boolean): string | undefined =>
  toSingleLine(toHalfWidth(String(value)).normalize()) || undefined;

const isPresent = (value: unknown): value is string | number | boolean =>
  typeof value === "number" || typeof value === "boolean" || (typeof value === "string" && value !== "");

/** Returns the text at the first path that has a value. */
export function findTextAt(fields: Fields, paths: readonly string[]): string | undefined {
  for (const path of paths) {
    const value = getValueAt(fields, path);
    if (isPresent(value)) return toText(value);
  }
  return undefined;
}

const truthy = new Set(["true", "yes", "y", "1"]);
const falsy = new Set(["false", "no", "n", "0"]);

/** Reads a boolean. Returns undefined if it's missing or not recognized. */
export function findFlagAt(fields: Fields, paths: readonly string[]): boolean | undefined {
  const text = findTextAt(fields, paths)?.toLowerCase() ?? "";
  return truthy.has(text) ? true : falsy.has(text) ? false : undefined;
}

const suffixes = ["at", "on", "date", "time", "datetime", "timestamp"];

/** Expands stems into common timestamp field names: "finished" → finishedat, finisheddate, and so on. */
export const buildTimeKeys = (stems: string): readonly string[] =>
  stems.split(" ").flatMap((stem) => suffixes.map((suffix) => stem + suffix));

/** Placeholders that tables use for a missing timestamp: a flag, a dash, a word, or a number of minutes. */
const placeholder =
  /^(?:true|false|yes|no|[-–—]|n\/?a|null|nil|none|open|ongoing|unknown|(?:0001|1970)-01-01.*|\d{1,7}(?:\.\d+)?(?: ?[a-z]+)?)$/i;

function findTimeText(fields: Fields, paths: readonly string[]): string | undefined {
  for (const path of paths) {
    const value = getValueAt(fields, path);
    const text = isPresent(value) ? toText(value) : undefined;
    if (text !== undefined && !placeholder.test(text)) return text;
  }
  return undefined;
}

/**
 * Reads the timestamp at the first path that has one.
 *
 * @returns A problem if the value isn't a timestamp.
 */
export function findTimestampAt(
  fields: Fields,
  paths: readonly string[],
  location: FileLocation,
  readTime: TimeParser,
): Timestamp | undefined | RecordProblem {
  const text = findTimeText(fields, paths);
  if (text === undefined) return undefined;
  // Some tables have the date and time in separate columns.
  const date = /^\d{1,2}:\d{2}(?::\d{2})?$/.test(text) ? findTextAt(fields, ["date", "day"]) : undefined;
  const timestamp = readTime(date === undefined ? text : `${date} ${text}`);
  return timestamp ?? { location, message: `"${text}" is invalid or ambiguous; write it as 2026-12-03T14:05:00Z` };
}

export const isRecordProblem = (value: unknown): value is RecordProblem => isMap(value) && "message" in value;
