import { QueryError } from "../promql/expression.ts";
import type { Labels, TimeSeries } from "../promql/time-series.ts";
import { seriesText } from "../promql/time-series.ts";
import type { BacktestResult } from "./backtest.ts";
import { buildAlertLabels } from "./objective-rules.ts";
import type { ServiceObjective } from "./service-objective.ts";

/** An alert's identifying labels, and whether it's firing at each minute. */
export interface ExpectedAlert {
  readonly labels: Labels;
  readonly firing: readonly boolean[];
}

/** Converts a backtest's results to expectations for promtool. */
export function expectedAlerts(objective: ServiceObjective, result: BacktestResult): readonly ExpectedAlert[] {
  const minutes = (result.to - result.from) / 60_000 + 1;
  return result.alerts.map(({ alert, raised: spans }) => {
    const firing = Array<boolean>(minutes).fill(false);
    for (const { from, to } of spans) firing.fill(true, from, to + 1);
    return { labels: { alertname: alert.name, ...buildAlertLabels(objective, alert), ...result.labels }, firing };
  });
}

/** Picks the minutes around each state change, plus a sparse sample of the rest, because promtool is slow. */
const selectMinutesToCheck = (firing: readonly boolean[]): readonly number[] =>
  [...firing.keys()].filter(
    (minute) => minute % 25 === 0 || firing[minute] !== firing[minute - 1] || firing[minute] !== firing[minute + 1],
  );

/** Formats a series in promtool's notation: `_` for no sample, and `stale` where an exported series disappears. */
export function formatPromtoolValues(series: TimeSeries, start: number, step: number): string {
  const { labels, times, values } = series;
  const cells: string[] = [];
  const put = (time: number, value: string): void => {
    const position = (time - start) / step;
    if (!Number.isInteger(position)) {
      throw new QueryError(`The samples of ${seriesText(labels)} aren't evenly spaced, which promtool requires.`);
    }
    while (cells.length < position) cells.push("_");
    cells.push(value);
  };
  times.forEach((time, index) => {
    put(time, String(values[index]));
    const expiry = time + (series.step ?? Infinity);
    if (expiry < (times[index + 1] ?? Infinity)) put(expiry, "stale");
  });
  return cells.join(" ");
}

/**
 * Generates a `promtool test rules` file that passes if Prometheus fires the same alerts in the same minutes.
 *
 * @param ruleFile The rule file's path, relative to the test file.
 * @throws QueryError if the samples aren't evenly spaced.
 */
export function ruleCheck(ruleFile: string, series: readonly TimeSeries[], expected: readonly ExpectedAlert[]): string {
  const start = Math.min(...series.map(({ times }) => times[0] ?? Infinity));
  const gaps = series.flatMap(({ times }) => Array.from(times.subarray(1), (time, index) => time - times[index]!));
  const step = gaps.reduce((min, gap) => Math.min(min, gap), Infinity);
  const input = series.map((item) => ({
    series: seriesText(item.labels),
    values: formatPromtoolValues(item, start, step),
  }));
  const assertions = expected.flatMap(({ labels, firing }) =>
    selectMinutesToCheck(firing).map((minute) => ({
      expr: `count(${seriesText({ __name__: "ALERTS", alertstate: "firing", ...labels })}) or vector(0)`,
      eval_time: `${minute}m`,
      exp_samples: [{ labels: "{}", value: firing[minute] === true ? 1 : 0 }],
    })),
  );
  const test = { interval: `${step / 1_000}s`, input_series: input, promql_expr_test: assertions };
  // JSON is valid YAML.
  return `${JSON.stringify({ rule_files: [ruleFile], evaluation_interval: "1m", tests: [test] }, null, 1)}\n`;
}
