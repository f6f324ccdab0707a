import type { Microseconds } from "@fieldbook/kernel";
import { seconds } from "@fieldbook/kernel";
import type { Drill } from "./drill.ts";

export const minute: Microseconds = seconds(60);

/** Formats a simulation time as a time of day, such as "3:14". */
export function formatClock({ begins }: Pick<Drill, "begins">, at: Microseconds): string {
  const minutes = Math.floor(begins + at / minute) % 1_440;
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
}

/** Far longer than any drill. */
export const forever: Microseconds = 1_440 * minute;

/** Formats a delay, such as "30 s" or "3 min". */
export const formatDuration = (duration: Microseconds): string =>
  duration % minute === 0 ? `${duration / minute} min` : `${Math.round(duration / seconds(1))} s`;

/** Parses a time such as "3:00" into minutes after midnight. */
export function parseMinutes(text: string): number | undefined {
  const [, hours, minutes] = /^(\d\d?):(\d\d)$/.exec(text) ?? [];
  return Number(hours) < 24 && Number(minutes) < 60 ? Number(hours) * 60 + Number(minutes) : undefined;
}

/** Converts a time of day in the 24 hours before the handoff to a simulation time, which may be negative. */
export function parseClock({ begins, ends }: Pick<Drill, "begins" | "ends">, text: string): Microseconds | undefined {
  const minutes = parseMinutes(text);
  if (minutes === undefined) return undefined;
  const time = ((minutes - begins + 1_440) % 1_440) * minute;
  return time > ends ? time - 1_440 * minute : time;
}
