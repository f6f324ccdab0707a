import type { TimeUnit } from "@fieldbook/content/browser";

const milliseconds: Readonly<Record<TimeUnit, number>> = {
  ms: 1,
  s: 1000,
  min: 60_000,
  h: 3_600_000,
  days: 86_400_000,
  weeks: 604_800_000,
};

/** Largest first. Weeks are left out, because no one says "1.4 weeks." */
const spokenUnits = [
  { size: milliseconds.days, one: "a day", many: "days" },
  { size: milliseconds.h, one: "an hour", many: "hours" },
  { size: milliseconds.min, one: "a minute", many: "minutes" },
  { size: milliseconds.s, one: "a second", many: "seconds" },
  { size: milliseconds.ms, one: "1 ms", many: "ms" },
] as const;

/** Enough to keep any parameter exact, and to drop the floating-point error in 1.1 × 3,600,000. */
const exactDigits = 12;

export const isTimeUnit = (unit: string): unit is TimeUnit => Object.hasOwn(milliseconds, unit);

/** Returns a duration's amount in each unit, largest unit first. */
const convert = (value: number, unit: TimeUnit) =>
  spokenUnits.map(({ size, ...words }) => ({
    ...words,
    amount: Number(((value * milliseconds[unit]) / size).toPrecision(exactDigits)),
  }));

const spell = (amount: number, { one, many }: { readonly one: string; readonly many: string }): string =>
  amount === 1 ? one : `${amount.toLocaleString("en", { maximumSignificantDigits: exactDigits })} ${many}`;

const noTime = "0 seconds";

/** Spells out a duration in the largest unit that gives a whole number or a half: "a day," but "100 minutes." */
export function spellExactDuration(value: number, unit: TimeUnit): string {
  if (value === 0) return noTime;
  const options = convert(value, unit);
  const best = options.find(({ amount }) => Math.abs(amount) >= 1 && Number.isInteger(2 * amount)) ?? options.at(-1)!;
  return spell(best.amount, best);
}

/** Spells out a duration in the largest unit that it fills, with at least two significant digits: "51 seconds." */
export function spellRoundedDuration(value: number, unit: TimeUnit): string {
  if (value === 0) return noTime;
  const options = convert(value, unit);
  // 59.7 s is "a minute," not "60 seconds."
  const best = options.find(({ amount }) => Math.abs(amount) >= 0.99) ?? options.at(-1)!;
  const { amount } = best;
  if (Math.abs(amount) < 0.99) return spell(Number(amount.toPrecision(2)), best);
  return spell(Number(amount.toFixed(Math.abs(amount) < 10 ? 1 : 0)), best);
}
