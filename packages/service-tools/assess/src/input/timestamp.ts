/** Unix time in milliseconds. */
export type Timestamp = number;

export const msPerDay = 86_400_000;

/** Converts a Unix time in s, ms, µs, or ns to ms. Only one of those units gives a plausible year. */
export function toMilliseconds(time: number): number {
  const size = Math.abs(time);
  return size < 1e11 ? Math.round(time * 1_000) : size < 1e14 ? time : size < 1e17 ? time / 1e3 : time / 1e6;
}

/** Formats a UTC date: "2026-12-03". */
export const formatDate = (timestamp: Timestamp): string => new Date(timestamp).toISOString().slice(0, 10);

/** Formats a UTC date and time: "2026-10-04 12:03". */
export const formatMinute = (timestamp: Timestamp): string =>
  new Date(timestamp).toISOString().slice(0, 16).replace("T", " ");

/** Returns the preceding midnight UTC. */
export const startOfDay = (timestamp: Timestamp): Timestamp => Math.floor(timestamp / msPerDay) * msPerDay;

const months = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

const parseMonth = (name: string): number => months.indexOf(name.slice(0, 3).toLowerCase()) + 1;

/** Returns undefined for an invalid date. */
function parseDateParts(year: string, month: string | number, day: string): Timestamp | undefined {
  const timestamp = Date.UTC(Number(year), Number(month) - 1, Number(day));
  const date = new Date(timestamp);
  return date.getUTCMonth() === Number(month) - 1 && date.getUTCDate() === Number(day) ? timestamp : undefined;
}

/** Parses the common unambiguous date formats. */
function parseDate(text: string): Timestamp | undefined {
  const yearFirst = /^(\d{4})([-/.])(\d{1,2})\2(\d{1,2})$/.exec(text);
  if (yearFirst !== null) return parseDateParts(yearFirst[1]!, yearFirst[3]!, yearFirst[4]!);
  const dotted = /^(\d{1,2})\.\s?(\d{1,2})\.\s?(\d{4})$/.exec(text);
  if (dotted !== null) return parseDateParts(dotted[3]!, dotted[2]!, dotted[1]!);
  const dayFirst = /^(\d{1,2})[ -]([a-z]{3,9})\.?[ -](\d{4})$/i.exec(text);
  if (dayFirst !== null) return parseDateParts(dayFirst[3]!, parseMonth(dayFirst[2]!), dayFirst[1]!);
  const monthFirst = /^([a-z]{3,9})\.? (\d{1,2}),? (\d{4})$/i.exec(text);
  if (monthFirst !== null) return parseDateParts(monthFirst[3]!, parseMonth(monthFirst[1]!), monthFirst[2]!);
  return undefined;
}

/**
 * Parses a date or timestamp. The default time zone is UTC.
 *
 * @returns Undefined for invalid dates, and for ambiguous ones such as 03/12/2026.
 */
export function parseTimestamp(input: string): Timestamp | undefined {
  const text = input.trim();
  const dateTime =
    /^(.*\d)[T ]+(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,]\d+)?)?\s*(?:(Z|UTC|GMT)|([+-])(\d{2}):?(\d{2})?)?$/i.exec(text);
  if (dateTime === null) return parseDate(text);
  const [, date = "", hour, minute, second = "0", , sign, zoneHours = "0", zoneMinutes = "0"] = dateTime;
  const day = parseDate(date);
  if (day === undefined || Number(hour) > 23 || Number(minute) > 59 || Number(second) > 60) return undefined;
  const offset = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === "-" ? -1 : 1);
  return day + ((Number(hour) * 60 + Number(minute) - offset) * 60 + Number(second)) * 1000;
}
