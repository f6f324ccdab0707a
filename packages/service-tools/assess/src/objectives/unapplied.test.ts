import { expect, it } from "vitest";
import { readObjectives } from "./read-objectives.ts";

function listUnapplied(text: string): readonly string[] {
  const unapplied: string[] = [];
  readObjectives([{ path: "slo.yaml", text }], false, (warning, isUnapplied) => {
    if (isUnapplied) unapplied.push(warning);
  });
  return unapplied;
}

const formatSloth = (alerting: string): string => `version: prometheus/v1
service: shop
slos:
  - name: orders
    objective: 99.9
    sli: { raw: { error_ratio_query: "avg_over_time(errors[{{.window}}])" } }
    alerting: { ${alerting} }`;

const formatPyrra = (alerting: string): string => `apiVersion: pyrra.dev/v1alpha1
kind: ServiceLevelObjective
metadata: { name: orders }
spec:
  target: "99.9"
  window: 4w
  indicator: { bool_gauge: { metric: up } }
  alerting: { ${alerting} }`;

const formatOpenSlo = (indicator: string, objective: string): string => `apiVersion: openslo/v1
kind: SLO
metadata: { name: orders }
spec:
  indicator: { spec: { ${indicator} } }
  objectives: [{ ${objective} }]`;

const datadog = "{ metricSource: { type: Datadog } }";

it.each([
  formatSloth("name: Orders, labels: { team: a }, page_alert: { disable: true }, ticket_alert: { disable: true }"),
  formatPyrra("name: Orders, disabled: true, burnrates: true"),
  formatPyrra("absentName: Gone, severities: { absent: warning }"),
  formatOpenSlo(`thresholdMetric: ${datadog}`, "target: 0.99, op: lte, value: 0.5"),
  formatOpenSlo(`ratioMetric: { rawType: success, raw: ${datadog} }`, "target: 0.99"),
])("accepts settings that can't change a backtest: %#", (text) => {
  expect(listUnapplied(text)).toEqual([]);
});

it.each([formatSloth("page_alert: { disabled: true }"), formatPyrra("disable: true")])(
  "reports a misspelled key that would have disabled an alert: %#",
  (text) => {
    expect(listUnapplied(text)).toEqual([expect.stringContaining('Ignored "disable')]);
  },
);
