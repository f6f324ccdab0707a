import type { ExpectedAlert, PrometheusRelease, ServiceObjective, TimeSeries } from "@fieldbook/slo";
import { backtest, expectedAlerts, measure } from "@fieldbook/slo";
import { buildEvenSeries } from "./promtool.fixture.ts";
import { readObjectives } from "./read-objectives.ts";

/**
 * Checks each SLO format end to end, from its YAML to the minutes in which its alerts fire. `testdata` has the expected
 * minutes for two releases. promtool 2.42.0 confirmed those for 2.0, and any installed promtool checks them again.
 */

const minutes = 500;
const buildRequestLabels = (code: string, extra = {}): Record<string, string> => ({
  __name__: "requests_total",
  code,
  ...extra,
});

/** Builds a counter from per-minute counts. */
function counter(perMinute: (minute: number) => number): readonly number[] {
  let sum = 0;
  return Array.from({ length: minutes }, (_, minute) => (sum += minute === 0 ? 0 : perMinute(minute)));
}

const getErrorsAt = (minute: number): number =>
  minute > 60 && minute <= 75 ? 30 : minute > 200 && minute <= 330 ? 3 : minute % 50 === 0 ? 1 : 0;
const good = counter((minute) => 100 - getErrorsAt(minute));
const bad = counter(getErrorsAt);
/** Adds a counter reset and half an hour of failed scrapes. */
const addGapAndReset = (values: readonly number[]): readonly number[] =>
  values.map((value, minute) => (minute > 300 && minute < 330 ? NaN : minute > 220 ? value - values[220]! : value));

const sloth = `version: prometheus/v1
service: shop
labels: { tier: "1" }
slos:
  - name: answers
    objective: 99.9
    sli:
      events:
        error_query: sum(rate(requests_total{code=~"5.."}[{{.window}}]))
        total_query: sum(rate(requests_total[{{.window}}]))
    alerting:
      name: ShopFails
      page_alert: { labels: { severity: wake } }
  - name: satisfaction
    objective: 95
    sli:
      events:
        error_query: sum_over_time((count(satisfaction < 0.75))[{{.window}}:]) OR on() vector(0)
        total_query: sum_over_time((count(satisfaction))[{{.window}}:])
    alerting: { name: Unhappy, ticket_alert: { disable: true } }
  - name: mean
    objective: 95
    sli:
      raw:
        error_ratio_query: 1 - (sum(sum_over_time(satisfaction[{{.window}}])) / sum(count_over_time(satisfaction[{{.window}}])))
    alerting: { name: Sad, ticket_alert: { disable: true } }
`;

const pyrra = `apiVersion: pyrra.dev/v1alpha1
kind: ServiceLevelObjective
metadata: { name: by-handler }
spec:
  target: "99"
  window: 2w
  indicator:
    ratio:
      errors: { metric: 'requests_total{code=~"5.."}' }
      total: { metric: requests_total }
      grouping: [handler]
---
apiVersion: pyrra.dev/v1alpha1
kind: ServiceLevelObjective
metadata: { name: probe }
spec:
  target: "99"
  window: 4w
  indicator: { bool_gauge: { metric: probe_success } }
`;

/** A single one-hour condition, which promtool evaluates faster than the SRE Workbook's alerts. */
const policy = `  alertPolicies:
    - kind: AlertPolicy
      spec:
        conditions:
          - kind: AlertCondition
            metadata: { name: burns }
            spec: { severity: page, condition: { op: gte, threshold: 3, lookbackWindow: 1h, alertAfter: 2m } }
`;

const buildOpenSlo = (method: string, alerts = policy): string => `apiVersion: openslo/v1
kind: SLO
metadata: { name: ${method.toLowerCase()} }
spec:
  service: shop
  budgetingMethod: ${method}
  timeWindow: [{ duration: 28d, isRolling: true }]
  objectives: [{ target: 0.99, timeSliceTarget: 0.9, timeSliceWindow: 5m }]
  indicator:
    spec:
      ratioMetric:
        counter: true
        good: { metricSource: { type: Prometheus, spec: { query: 'sum(requests_total{code!~"5.."})' } } }
        total: { metricSource: { type: Prometheus, spec: { query: "sum(requests_total)" } } }
${alerts}`;

const satisfaction = [0.1, 0.7].map((worst, index) =>
  buildEvenSeries(
    { __name__: "satisfaction", room: `room ${index}` },
    Array.from({ length: minutes }, (_, minute) => (minute > 100 && minute < 200 + 50 * index ? worst : 0.99)),
  ),
);
const handlers = ["/pay", "/list"].flatMap((handler, index) => [
  buildEvenSeries(buildRequestLabels("200", { handler }), good),
  buildEvenSeries(buildRequestLabels("500", { handler }), index === 0 ? bad : counter(() => 0)),
]);

export const cases = {
  Sloth: {
    text: sloth,
    series: [
      buildEvenSeries(buildRequestLabels("200"), good),
      buildEvenSeries(buildRequestLabels("500"), bad),
      ...satisfaction,
    ],
  },
  "Sloth, with a restart and a gap": {
    text: sloth,
    series: [
      buildEvenSeries(buildRequestLabels("200"), addGapAndReset(good)),
      buildEvenSeries(buildRequestLabels("500"), addGapAndReset(bad)),
    ],
  },
  "Sloth, scraped every 15 s": {
    text: sloth,
    series: [
      buildEvenSeries(buildRequestLabels("200"), good, 15_000),
      buildEvenSeries(buildRequestLabels("500"), bad, 15_000),
    ],
  },
  Pyrra: {
    text: pyrra,
    series: [
      ...handlers,
      buildEvenSeries(
        { __name__: "probe_success" },
        Array.from({ length: minutes }, (_, minute) => (getErrorsAt(minute) > 1 ? 0 : 1)),
      ),
    ],
  },
  "OpenSLO, by events": { text: buildOpenSlo("Occurrences", ""), series: handlers },
  "OpenSLO, by slices": { text: buildOpenSlo("Timeslices"), series: handlers },
  "OpenSLO, by slice ratios": { text: buildOpenSlo("RatioTimeslices"), series: handlers },
} as const;

/** Returns the minutes in which each alert fires in a backtest. */
export const replayAlerts = (
  objective: ServiceObjective,
  series: readonly TimeSeries[],
  release: PrometheusRelease,
): readonly ExpectedAlert[] =>
  measure(objective, series, release).flatMap((measured) =>
    expectedAlerts(objective, backtest(objective, measured, undefined)),
  );

export const read = (text: string): readonly ServiceObjective[] => readObjectives([{ path: "slo.yaml", text }]);
