/** Matches a time in ISO 8601's format, or in PostgreSQL's. The first group is its time zone. */
export const time = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[\d.]*(Z|[+-]\d\d(?::?\d\d)?)?/g;

const dayMs = 86_400_000;
/** Moves the boundary between two days away from whole hours, which many durations are. A case takes minutes. */
const marginMs = 250 * 60_000;
const maxDays = 3700;

function readTimesMs(value: unknown): number[] {
  const text = String(value);
  if (/^\d{10}(\d{3})?$/.test(text)) return [Number(text.padEnd(13, "0"))];
  return [...text.matchAll(time)].map(([whole, zone]) => Date.parse(zone === undefined ? `${whole}Z` : whole));
}

/** Returns how many days from now a time is, given as a string or in epoch seconds or milliseconds. Otherwise, it's 0. */
export function countDaysAhead(value: unknown, nowMs: number | undefined): number {
  const [timeMs = Number.NaN] = readTimesMs(value);
  const days = Math.floor((timeMs - (nowMs ?? Number.NaN) + marginMs) / dayMs);
  return days > 0 && days <= maxDays ? days : 0;
}
