type MetricFormat = { readonly unit: string; readonly digits: number };

/** The maximum number of extra decimal places. */
const extraDigits = 4;
const minutesPerHour = 60;

/**
 * Formats values of one metric consistently. Adds decimal places if a percentage would otherwise round to 0 or 100
 * (99.998%), and converts small numbers of hours to minutes.
 */
export function formatMetricValues(
  values: readonly number[],
  { unit, digits }: MetricFormat,
): { texts: string[]; unit: string } {
  if (unit === "h") {
    const largest = Math.max(0, ...values.map(Math.abs));
    if (largest > 0 && largest < 1) {
      return { texts: values.map((value) => (value * minutesPerHour).toFixed(1)), unit: "min" };
    }
  }
  const decimals = unit === "%" ? choosePercentDigits(values, digits) : digits;
  return { texts: values.map((value) => value.toFixed(decimals)), unit };
}

/** Formats a metric value with its unit, such as "98.02%" or "0.8 min". */
export function metricText(value: number, spec: MetricFormat): string {
  const { texts, unit } = formatMetricValues([value], spec);
  return texts[0]! + unitSuffix(unit);
}

function choosePercentDigits(values: readonly number[], digits: number): number {
  const isRoundedAway = (value: number, places: number): boolean => {
    const rounded = Number(value.toFixed(places));
    return value > 0 && value < 100 && (rounded === 0 || rounded === 100);
  };
  let decimals = digits;
  while (decimals < digits + extraDigits && values.some((value) => isRoundedAway(value, decimals))) decimals += 1;
  return decimals;
}

/** Returns the text that follows a number. Units are preceded by a space unless they start with "%". */
export const unitSuffix = (unit: string): string => (unit === "" || unit.startsWith("%") ? unit : ` ${unit}`);
