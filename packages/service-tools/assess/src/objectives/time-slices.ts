import type { Indicator, TimeSlices } from "@fieldbook/slo";
import { minutesText, shareAbove, windowMark } from "@fieldbook/slo";

/**
 * Converts an indicator that counts events into one that counts time slices.
 *
 * @param includesStart Whether a slice includes the sample at its start. Prometheus 3 excludes it, which would drop
 *   one row of a table from every slice.
 */
export function toTimeSlices(indicator: Indicator, slices: TimeSlices | undefined, includesStart = false): Indicator {
  if (slices === undefined) return indicator;
  const { badShare: errorRate, events, silenceIsGood } = indicator;
  const length = minutesText(slices.minutes);
  // An error counter may not exist until the first error, and the slices before that are good.
  const ratio = silenceIsGood && events !== undefined ? `(${errorRate}) or ((${events}) > 0) * 0` : errorRate;
  const sliceErrorRate = ratio.replaceAll(windowMark, includesStart ? `${slices.minutes * 60_000 + 1}ms` : length);
  // A slice with no events divides by 0, and the NaN would spread to every window that contains it.
  const perSlice =
    slices.target === undefined
      ? `(${sliceErrorRate}) >= 0`
      : `(${sliceErrorRate}) > bool ${shareAbove(slices.target, 1)}`;
  return {
    badShare: `avg_over_time((${perSlice})[${windowMark}:${length}])`,
    events: undefined,
    silenceIsGood: false,
    unsliced: indicator,
  };
}
