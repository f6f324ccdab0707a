const minute = 60_000;
const hour = 60 * minute;
const day = 24 * hour;

const formatRounded = (value: number): string => value.toFixed(value < 9.95 ? 1 : 0).replace(/\.0$/, "");

interface Unit {
  readonly size: number;
  readonly name: string;
}

const chooseUnit = (duration: number): Unit =>
  duration < 1.5 * hour
    ? { size: minute, name: "minute" }
    : duration < 2 * day
      ? { size: hour, name: "hour" }
      : { size: day, name: "day" };

const formatInUnit = (duration: number, { size }: Unit): string =>
  size === minute ? String(Math.round(duration / size)) : formatRounded(duration / size);

/** Formats a duration: "35 minutes", "4.2 hours", "12 days". */
export function formatDuration(duration: number): string {
  const unit = chooseUnit(duration);
  const text = formatInUnit(duration, unit);
  return `${text} ${unit.name}${text === "1" ? "" : "s"}`;
}

/** Formats a range of durations: "3.7 to 4.7 days", "35 minutes to 4 hours", "3 days or more". */
export function formatDurationRange(low: number, high: number): string {
  if (!Number.isFinite(high)) return `${formatDuration(low)} or more`;
  const unit = chooseUnit(low);
  if (formatDuration(low) === formatDuration(high)) return `about ${formatDuration(low)}`;
  return `${unit.name === chooseUnit(high).name ? formatInUnit(low, unit) : formatDuration(low)} to ${formatDuration(high)}`;
}

export { pluralize as formatCount } from "@fieldbook/kernel/internal";

/** Formats a percentage, with a decimal below 1% so that a small rate doesn't round to "0%". */
export function formatPercent(fraction: number): string {
  const percent = fraction * 100;
  return `${percent > 0 && percent < 1 ? percent.toFixed(1) : String(Math.round(percent))}%`;
}

/** Picks the unit that gives the most readable frequency: per day, week, month, or year. */
export function pickFrequencyUnit(perWeek: number): {
  readonly name: string;
  readonly write: (perWeek: number) => string;
} {
  if (perWeek >= 14) return { name: "per day", write: (value) => formatRounded(value / 7) };
  if (perWeek >= 1) return { name: "per week", write: formatRounded };
  const perYear = 365.25 / 7;
  if (perWeek * perYear >= 12) return { name: "per month", write: (value) => formatRounded((value * perYear) / 12) };
  return { name: "per year", write: (value) => formatRounded(value * perYear) };
}
