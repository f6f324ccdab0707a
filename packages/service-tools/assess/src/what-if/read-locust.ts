import { FileError } from "@fieldbook/kernel";
import type { TrafficRecord } from "@fieldbook/load";
import { findTextAt } from "../input/fields.ts";
import type { Row } from "../input/read-rows.ts";

const minute = 60_000;
const percentiles = [50, 75, 90, 95, 99];

export const locustKeys = [
  "name",
  "timestamp",
  "totalrequestcount",
  "totalfailurecount",
  "totalmedianresponsetime",
  ...percentiles.map(String),
];

export const isLocust = (rows: readonly Row[]): boolean =>
  rows.slice(0, 1).some(({ fields }) => "requestss" in fields && "failuress" in fields);

/**
 * Returns the rows that cover all endpoints.
 *
 * Locust only writes recent percentiles with `--csv-full-history`, which also adds a row for each endpoint. Otherwise
 * they cover the whole run so far and hide the slowdown at peak load. See `_percentile_fields` in its `stats.py`.
 *
 * @throws FileError if the percentiles are cumulative.
 */
export function selectLocustTotals(rows: readonly Row[]): readonly Row[] {
  const totals = rows.filter(({ fields }) => findTextAt(fields, ["name"]) === "Aggregated");
  // The endpoint rows may have been filtered out. If so, the median drifts away from the whole run's.
  const drifting = totals.filter(
    ({ fields }) => Math.abs(Number(fields["50"]) / Number(fields["totalmedianresponsetime"]) - 1) > 0.05,
  );
  if (totals.length > 0 && (totals.length < rows.length || drifting.length > totals.length / 4)) return totals;
  throw new FileError(
    rows[0]!.location,
    totals.length === 0
      ? 'This Locust file has no "Aggregated" rows.'
      : "These Locust percentiles cover the whole run so far, which hides how latency grows with load.",
    "Run Locust again with --csv-full-history, and use the file ending in _stats_history.csv.",
  );
}

interface Interval {
  readonly at: number;
  readonly seconds: number;
  readonly requests: number;
  readonly failures: number;
  /** In µs, one for each of `percentiles`. NaN where Locust wrote N/A. */
  readonly times: readonly number[];
}

/** Turns Locust's running totals into the traffic between one row and the next. */
function parseIntervals(rows: readonly Row[]): readonly Interval[] {
  const totals = rows
    .map(({ fields, location }) => {
      const read = (key: string): number => Number(findTextAt(fields, [key]));
      const time = read("timestamp");
      const requests = read("totalrequestcount");
      const failures = read("totalfailurecount");
      if (Number.isNaN(time + requests + failures)) {
        const problem = "This row needs a Timestamp, a Total Request Count, and a Total Failure Count.";
        throw new FileError(location, problem, "Use the file ending in _stats_history.csv that locust --csv writes.");
      }
      return { time, requests, failures, times: percentiles.map((percentile) => read(String(percentile)) * 1_000) };
    })
    .toSorted((a, b) => a.time - b.time);
  return totals.slice(1).flatMap((current, index): readonly Interval[] => {
    const previous = totals[index]!;
    const seconds = current.time - previous.time;
    // The totals restart with each run.
    if (seconds > 60 || current.requests < previous.requests) return [];
    const requests = current.requests - previous.requests;
    const failures = current.failures - previous.failures;
    return [{ at: previous.time * 1_000, seconds, requests, failures, times: current.times }];
  });
}

const sum = (intervals: readonly Interval[], metric: (interval: Interval) => number): number =>
  intervals.reduce((total, interval) => total + metric(interval), 0);

/**
 * Reads the totals in Locust's `_stats_history.csv` as one record per minute.
 *
 * @throws FileError for Locust's other CSV files, which have no timestamps.
 */
export const readLocust = (rows: readonly Row[]): readonly TrafficRecord[] =>
  [...Map.groupBy(parseIntervals(rows), ({ at }) => Math.floor(at / minute) * minute)]
    .map(([at, intervals]): TrafficRecord => {
      // Each row's percentiles cover the last ten seconds, so average them over the minute, weighted by requests.
      const times = percentiles.map((_, index) => {
        const valid = intervals.filter((interval) => interval.times[index]! > 0);
        return sum(valid, (item) => item.requests * item.times[index]!) / sum(valid, (item) => item.requests);
      });
      return {
        at,
        seconds: sum(intervals, ({ seconds }) => seconds),
        requests: sum(intervals, ({ requests }) => requests),
        failures: sum(intervals, ({ failures }) => failures),
        latencies: { kind: "percentiles", shares: percentiles.map((percentile) => percentile / 100), times },
      };
    })
    .filter(({ seconds }) => seconds > 0);
