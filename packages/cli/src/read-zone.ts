import type { ZoneOffset } from "@fieldbook/assess";
import { UserError } from "./terminal.ts";

const minute = 60_000;

/** @param zone A time zone such as "Europe/Berlin" or "+01:00". */
export function readZone(zone: string): ZoneOffset {
  const fixed = /^([+-])(\d{2}):?(\d{2})$/.exec(zone);
  if (fixed !== null) {
    const minutes = Number(fixed[2]) * 60 + Number(fixed[3]);
    return () => (fixed[1] === "-" ? -minutes : minutes) * minute;
  }
  try {
    const fields = { year: "numeric", month: "numeric", day: "numeric", hour: "numeric", minute: "numeric" } as const;
    const format = new Intl.DateTimeFormat("en", { timeZone: zone, hourCycle: "h23", ...fields });
    const getOffsetAt = (time: number): number => {
      const parts = new Map(format.formatToParts(time).map(({ type, value }) => [type, Number(value)]));
      const getPart = (name: Intl.DateTimeFormatPartTypes): number => parts.get(name) ?? 0;
      const local = Date.UTC(getPart("year"), getPart("month") - 1, getPart("day"), getPart("hour"), getPart("minute"));
      return local - time;
    };
    // Offsets only change on quarter hours, and a long table looks one up for every row.
    const cache = new Map<number, number>();
    return (time) => {
      const quarter = Math.floor(time / (15 * minute)) * 15 * minute;
      const offset = cache.get(quarter) ?? getOffsetAt(quarter);
      cache.set(quarter, offset);
      return offset;
    };
  } catch {
    throw new UserError(`--zone takes a time zone such as Europe/Berlin or +01:00; got "${zone}".`);
  }
}
