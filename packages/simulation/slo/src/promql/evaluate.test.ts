import { describe, expect, it } from "vitest";
import { evaluate } from "./evaluate.ts";
import { QueryError } from "./expression.ts";
import { parseQuery } from "./parse-query.ts";
import type { TimeSeries } from "./time-series.ts";
import { absent, seriesText } from "./time-series.ts";
import { isColumns } from "./value.ts";

const minute = 60_000;
const series = (labels: Record<string, string>, ...values: readonly number[]): TimeSeries => ({
  labels,
  times: Float64Array.from(values.keys(), (index) => index * minute),
  values: Float64Array.from(values),
});
const history = [
  series({ __name__: "hits", code: "200", host: "a" }, 0, 10, 20, 30),
  series({ __name__: "hits", code: "500", host: "a" }, 0, 1, 1, 4),
  series({ __name__: "hits", code: "200", host: "b" }, 0, 30, 60, 90),
  series({ __name__: "heat" }, 5, 7, 3, 9),
];

/** Returns the results at the fourth minute, keyed by series. */
function run(query: string): Readonly<Record<string, number>> | number {
  const value = evaluate(parseQuery(query), {
    series: history,
    grid: { start: 0, step: minute, count: 4 },
    release: "2.0",
  });
  if (!isColumns(value)) return typeof value === "number" ? value : value[3]!;
  const entries = value.map(({ labels, values }) => [seriesText(labels), values[3]!] as const);
  return Object.fromEntries(entries.filter(([, last]) => last !== absent));
}

describe("NaN", () => {
  const quiet = [series({ __name__: "bad" }, 0, 0, 5, 5), series({ __name__: "all" }, 0, 10, 10, 10)];
  const evaluateRatio = (query: string, skipsNaN = false) => {
    const grid = { start: 3 * minute, step: minute, count: 1 };
    const value = evaluate(parseQuery(query), { series: quiet, grid, release: "2.0", skipsNaN });
    return isColumns(value) ? value[0]!.values[0] : value;
  };

  it("only affects the windows that contain it, as in Prometheus", () => {
    expect(evaluateRatio("avg_over_time((bad / all)[3m:1m])")).toBeNaN();
    expect(evaluateRatio("avg_over_time((bad / all)[2m:1m])")).toBeCloseTo(1 / 3, 12);
    expect(evaluateRatio("sum_over_time((bad / all)[1m:1m])")).toBe(1);
    expect(evaluateRatio("max_over_time((bad / all)[3m:1m])")).toBe(0.5);
    expect(evaluateRatio("avg_over_time((bad / all)[3m:1m])", true)).toBeCloseTo(1 / 3, 12);
  });
});

describe("a query", () => {
  it.each([
    ["2 + 3 * 2 ^ 2 ^ 0 - -1", 9],
    ["-2 ^ 2", -4],
    ["sum(increase(hits[3m]))", { "{}": 124 }],
    ["sum by (host) (increase(hits[3m]))", { '{host="a"}': 34, '{host="b"}': 90 }],
    ['sum(increase(hits{code=~"5..",host!=""}[3m])) without (code)', { '{host="a"}': 4 }],
    ["count(hits > 50)", { "{}": 1 }],
    ["heat > 10 or vector(0)", { "{}": 0 }],
    ["heat > bool 8", { "{}": 1 }],
    ["avg_over_time(heat[3m]) and on() hits", { "{}": 6 }],
    ["heat unless vector(1)", {}],
    ["max_over_time(heat[2m] offset 1m)", { "{}": 7 }],
    ["sum_over_time((heat > 4)[3m:1m])", { "{}": 21 }],
    ['hits{code="500"} / on(host) group_left hits{code="200"}', { '{code="500",host="a"}': 4 / 30 }],
    ['hits{code="500"} / ignoring(code) hits{code="200"}', { '{host="a"}': 4 / 30 }],
    ["vector(0) / vector(0) > 0", {}],
    ["clamp_max(heat, 4)", { "{}": 4 }],
    ["max_over_time((heat / (heat > bool 3))[3m:1m])", { "{}": Infinity }],
    ["topk(1, increase(hits[3m]))", { '{code="200",host="b"}': 90 }],
    ["quantile(0.5, heat)", { "{}": 9 }],
    ["absent(hits > 100)", { "{}": 1 }],
    ['absent(misses{job="a"})', { '{job="a"}': 1 }],
    ["time() - heat", { "{}": 171 }],
    ["delta(heat[3m])", { "{}": 4 }],
    ["changes(heat[3m])", { "{}": 3 }],
    ['label_replace(heat, "room", "$1", "__name__", "he(.*)")', { 'heat{room="at"}': 9 }],
    ['hits{host=~"[[:alpha:]]\\\\-?",code="500"}', { 'hits{code="500",host="a"}': 4 }],
  ])("gives the same result as Prometheus: %s", (query, expected) => {
    expect(run(query)).toEqual(expected);
  });

  it.each([
    ["sum(rate(hits[5m])", /Expected "\)" but found the end/],
    ["hits{code~500}", /Syntax error at "~500}"/],
    ["rate(hits)", /takes a metric with a range/],
    ["hits[5m]", /A range must be passed to a function/],
    ["holt_winters(heat[5m], 0.5, 0.5)", /holt_winters\(\) isn't supported\. Supported functions: rate/],
    ["hits / on(host) heat + hits / on() heat", /matches several series, such as hits\{.*Sum them first/],
    ['hits{code=~"("}', /isn't a supported regular expression/],
  ])("throws a descriptive error: %s", (query, message) => {
    expect(() => run(query)).toThrow(QueryError);
    expect(() => run(query)).toThrow(message);
  });
});
