import { describe, expect, it } from "vitest";
import type { TimeSeries } from "../promql/time-series.ts";
import type { AlertingRule, Rule } from "./rule.ts";
import { runRules } from "./run-rules.ts";

const minute = 60_000;
const series = (labels: Record<string, string>, ...values: readonly number[]): TimeSeries => ({
  labels,
  times: Float64Array.from(values.keys(), (index) => index * minute),
  values: Float64Array.from(values),
});
const alert = (query: string, overrides: Partial<AlertingRule> = {}): AlertingRule => ({
  kind: "alert",
  name: "Hot",
  query,
  labels: {},
  annotations: {},
  wait: 0,
  keep: 0,
  ...overrides,
});
const heat = series({ __name__: "heat", room: "a" }, 1, 9, 9, 9, 1, 9, 1, 1, 1, 1);

/** Returns the first and last minute of each firing. */
function listFiredAlerts(rules: readonly Rule[], ...history: readonly TimeSeries[]) {
  return runRules([{ name: "all", interval: minute, rules }], history, "3.0").map(({ instances, unknown }) =>
    unknown === undefined
      ? instances.flatMap((instance) => instance.fired.map(({ from, to }) => [from / minute, to / minute]))
      : unknown.message,
  );
}

// promtool 2.42 gave the same firing times for these rules.
describe("an alerting rule", () => {
  it("fires while its query returns a result, once its `for` duration has passed", () => {
    expect(listFiredAlerts([alert("heat > 5")], heat)).toEqual([
      [
        [1, 3],
        [5, 5],
      ],
    ]);
    expect(listFiredAlerts([alert("heat > 5", { wait: 2 * minute })], heat)).toEqual([[[3, 3]]]);
    expect(listFiredAlerts([alert("heat > 5", { keep: 2 * minute })], heat)).toEqual([[[1, 7]]]);
  });

  it("sees recorded series immediately or one evaluation later, until they go stale", () => {
    const record: Rule = { kind: "record", name: "room:heat:hot", query: "heat > 5", labels: {} };
    const spans = [
      [1, 3],
      [5, 5],
    ];
    expect(listFiredAlerts([record, alert("room:heat:hot")], heat)).toEqual([spans]);
    expect(listFiredAlerts([alert("room:heat:hot"), record], heat)).toEqual([
      spans.map((span) => span.map((at) => at + 1)),
    ]);
    const recorded = series({ __name__: "room:heat:hot" }, 9, 9);
    expect(listFiredAlerts([record, alert("room:heat:hot > 8")], recorded)).toEqual([[[0, 1]]]);
  });

  it("keeps firing when another metric takes over", () => {
    const cold = series({ __name__: "cold", room: "a" }, 9, 1, 1, 9, 9, 1, 1, 1, 1, 1);
    expect(listFiredAlerts([alert("heat > 5 or cold > 5", { wait: 3 * minute })], heat, cold)).toEqual([[[3, 5]]]);
  });

  it("is unknown if its metrics are missing, and silent if nothing failed", () => {
    expect(listFiredAlerts([alert("frost > 5")], heat)).toEqual([
      'The query needs frost; the history has heat{room="a"}.',
    ]);
    expect(listFiredAlerts([alert("heat > 5 unless on() holiday == 1")], heat)[0]).toMatch(/^The query needs holiday/);
    expect(listFiredAlerts([alert('heat{room="b"} > 5')], heat)[0]).toMatch(/^The query needs heat\{room="b"\}/);
    const hits = series({ __name__: "hits", code: "200" }, 1, 2, 3);
    expect(listFiredAlerts([alert('hits{code="500"} > 0')], hits)).toEqual([[]]);
  });
});

describe("an alert with its value in a label", () => {
  const climbing = series({ __name__: "heat" }, 1, 6, 7, 8, 9, 10, 11, 1);
  const fire = (label: string, history: TimeSeries, wait = 2 * minute) =>
    listFiredAlerts([alert("heat > 5", { wait, labels: { label } })], history)[0];

  it.each(["{{ $value }}", "at {{$value | humanize}}", '{{ printf "%.1f" .Value }}', "{{ $.Value }}"])(
    "is unknown while the value keeps changing: %s",
    (label) => expect(fire(label, climbing)).toContain('"for" starts over'),
  );

  it("is unknown if a condition's branch prints the value", () => {
    expect(fire("{{ if gt $value 1.0 }}{{ $value }}{{ end }}", climbing)).toContain('"for" starts over');
  });

  it("fires if the label only compares the value", () => {
    const label = "{{ if gt $value 90.0 }}high{{ else if gt $value 50.0 }}medium{{ else }}low{{ end }}";
    expect(fire(label, climbing)).toEqual([[3, 6]]);
    expect(fire("{{- if gt $value 90.0 -}} high {{- end }}", climbing)).toEqual([[3, 6]]);
  });

  it("fires once the value settles", () => {
    expect(fire("{{ $value }}", series({ __name__: "heat" }, 1, 6, 7, 7, 7, 7, 1))).toEqual([[4, 5]]);
  });

  it("doesn't take keep_firing_for for a settled value", () => {
    const rule = alert("heat > 5", { wait: 2 * minute, keep: 5 * minute, labels: { label: "{{ $value }}" } });
    const history = series({ __name__: "heat" }, 1, 6, 7, 8, 9, 1, 1, 1, 1, 1);
    expect(listFiredAlerts([rule], history)[0]).toContain('"for" starts over');
  });

  it("fires at once without `for`", () => {
    expect(fire("{{ $value }}", climbing, 0)).toEqual([[1, 6]]);
  });

  it.each(["{{ $labels.value }}", "{{ .Labels.Value }}", "$value"])("isn't confused with %s", (label) => {
    expect(fire(label, climbing)).toEqual([[3, 6]]);
  });
});
