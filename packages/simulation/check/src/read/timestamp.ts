import { HistoryError } from "../history-error.ts";
import type { TextLocation } from "../history-error.ts";
import type { Value } from "../history.ts";
import { showValue } from "../value.ts";

/** A recorded time. Numbers and bigints compare exactly with each other. */
export type Timestamp = number | bigint;

const integerPattern = /^[+-]?\d+N?$/;
const isoDatePattern =
  /^(\d{4})-(\d\d)-(\d\d)[Tt ](\d\d):(\d\d)(?::(\d\d)(?:[.,](\d{1,9})\d*)?)?\s*(?:([Zz])|([+-])(\d\d):?(\d\d))?(?:\s.*)?$/;

/** Parses one history's timestamps, which must all be numbers or all be dates. */
export class Timestamps {
  #first: { readonly isDate: boolean; readonly line: number } | undefined;

  /** Like `read`, but returns undefined instead of throwing. */
  find(value: Value | undefined, location: TextLocation): Timestamp | undefined {
    try {
      return this.read(value, "time", location);
    } catch (error) {
      if (error instanceof HistoryError) return undefined;
      throw error;
    }
  }

  /**
   * Parses a number in any unit, a numeric string, or an ISO date, which becomes a bigint of nanoseconds. Returns
   * undefined for null, -1, and "".
   *
   * @throws HistoryError for anything else, or if dates and numbers are mixed.
   */
  read(value: Value | undefined, name: string, location: TextLocation): Timestamp | undefined {
    if (value === undefined || value === null || value === -1 || value === "") return undefined;
    const number = parseNumeric(value);
    const timestamp = number ?? (typeof value === "string" ? parseIsoNanoseconds(value) : undefined);
    if (timestamp === undefined) {
      const expected = `"${name}" must be a timestamp or a position`;
      throw new HistoryError(
        `${expected}, or a date such as 2024-11-01T10:00:00.5Z; got ${showValue(value)}`,
        location,
      );
    }
    const isDate = number === undefined;
    this.#first ??= { isDate, line: location.line };
    if (this.#first.isDate === isDate) return timestamp;
    const [thisKind, firstKind] = isDate ? ["a date", "a number"] : ["a number", "a date"];
    throw new HistoryError(
      `"${name}" is ${thisKind} here and ${firstKind} on line ${this.#first.line}. Use one format for all times`,
      location,
    );
  }
}

function parseNumeric(value: Value): Timestamp | undefined {
  if (typeof value === "number") return Number.isFinite(value) ? value : undefined;
  if (typeof value !== "string") return undefined;
  if (integerPattern.test(value)) return BigInt(value.replace(/^\+|N$/g, ""));
  return /^[+-]?\d+\.\d+$/.test(value) ? Number(value) : undefined;
}

function parseIsoNanoseconds(text: string): bigint | undefined {
  const match = isoDatePattern.exec(text);
  if (match === null) return undefined;
  const parsePart = (index: number): number => Number(match[index] ?? 0);
  const offset = (match[9] === "-" ? -1 : 1) * (parsePart(10) * 60 + parsePart(11));
  const minutes =
    toEpochDays(parsePart(1), parsePart(2), parsePart(3)) * 1440 + parsePart(4) * 60 + parsePart(5) - offset;
  return BigInt(minutes * 60 + parsePart(6)) * 1_000_000_000n + BigInt((match[7] ?? "").padEnd(9, "0"));
}

/** Converts a Gregorian date to days since 1970. Years start in March, so that leap days come last. */
function toEpochDays(year: number, month: number, day: number): number {
  const years = month > 2 ? year : year - 1;
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  const monthDays = Math.floor((153 * ((month + 9) % 12) + 2) / 5);
  return years * 365 + leapDays + monthDays + day - 719_469;
}

/** Maps timestamps to positions: their values if they all fit in a double, otherwise their ranks. */
export function createPositionLookup(timestamps: readonly Timestamp[]): (timestamp: Timestamp) => number {
  if (timestamps.every((timestamp) => typeof timestamp === "number" || BigInt(Number(timestamp)) === timestamp)) {
    return Number;
  }
  const ranks = new Map<Timestamp, number>();
  const sorted = timestamps.toSorted(compareTimestamps);
  let rank = -1;
  sorted.forEach((timestamp, index) => {
    if (index === 0 || compareTimestamps(sorted[index - 1]!, timestamp) !== 0) rank += 1;
    ranks.set(timestamp, rank);
  });
  return (timestamp) => ranks.get(timestamp)!;
}

export function compareTimestamps(a: Timestamp, b: Timestamp): number {
  if (a < b) return -1;
  return a > b ? 1 : 0;
}
