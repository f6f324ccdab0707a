const day = 86_400;

interface CivilDate {
  readonly year: number;
  readonly month: number;
  readonly day: number;
}

/**
 * Converts days since 1970 to a date with Howard Hinnant's `civil_from_days`. Starting the year in March puts the leap
 * day last.
 */
function civilFromDays(days: number): CivilDate {
  const shifted = days + 719_468;
  const era = Math.floor(shifted / 146_097);
  const dayOfEra = shifted - era * 146_097;
  const yearOfEra = Math.floor(
    (dayOfEra - Math.floor(dayOfEra / 1_460) + Math.floor(dayOfEra / 36_524) - Math.floor(dayOfEra / 146_096)) / 365,
  );
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const shiftedMonth = Math.floor((5 * dayOfYear + 2) / 153);
  const month = shiftedMonth < 10 ? shiftedMonth + 3 : shiftedMonth - 9;
  const year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
  return { year, month, day: dayOfYear - Math.floor((153 * shiftedMonth + 2) / 5) + 1 };
}

const toCivilDate = (seconds: number): CivilDate => civilFromDays(Math.floor(seconds / day));

const isLeap = (year: number): boolean => (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;

/** PromQL's date functions. They take a Unix time in seconds and use UTC. */
export const calendar: Readonly<Record<string, (seconds: number) => number>> = {
  minute: (seconds) => Math.floor(seconds / 60) % 60,
  hour: (seconds) => Math.floor(seconds / 3_600) % 24,
  day_of_week: (seconds) => (Math.floor(seconds / day) + 4) % 7,
  day_of_month: (seconds) => toCivilDate(seconds).day,
  days_in_month: (seconds) => {
    const { year, month } = toCivilDate(seconds);
    if (month === 2) return isLeap(year) ? 29 : 28;
    return [4, 6, 9, 11].includes(month) ? 30 : 31;
  },
  month: (seconds) => toCivilDate(seconds).month,
  year: (seconds) => toCivilDate(seconds).year,
};
