import { keyedRandom } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { evaluate } from "./evaluate.ts";
import { parseQuery } from "./parse-query.ts";
import type { Labels, TimeSeries } from "./time-series.ts";
import { absent, seriesText } from "./time-series.ts";
import { isColumns } from "./value.ts";

/** Cumulative counts, keyed by `le`. */
type Buckets = Readonly<Record<string, number>>;

const toSeries = (buckets: Buckets, labels: Labels = {}): TimeSeries[] =>
  Object.entries(buckets).map(([le, count]) => ({
    labels: { __name__: "latency_bucket", ...labels, le },
    times: Float64Array.of(0),
    values: Float64Array.of(count),
  }));

/** Returns the quantile of each histogram, keyed by its labels. */
function computeQuantiles(quantile: number, series: readonly TimeSeries[], time = 0): Record<string, number> {
  const query = parseQuery(`histogram_quantile(${quantile}, latency_bucket)`);
  const value = evaluate(query, { series, grid: { start: time, step: 60_000, count: 1 }, release: "3.0" });
  if (!isColumns(value)) throw new Error("histogram_quantile returned a scalar.");
  const present = value.filter(({ values }) => values[0] !== absent);
  return Object.fromEntries(present.map(({ labels, values }) => [seriesText(labels), values[0]!]));
}

describe("histogram_quantile", () => {
  const latencies = { "1": 50, "2": 75, "10": 95, "+Inf": 100 };

  it.each<[string, number, Buckets, number]>([
    ["interpolates within a bucket", 0.9, latencies, 8],
    ["interpolates from zero in the first bucket", 0.25, latencies, 0.5],
    ["returns a bucket's bound at its last observation", 0.75, latencies, 2],
    ["returns the highest finite bound in the +Inf bucket", 0.99, latencies, 10],
    ["skips empty buckets", 0.75, { "1": 50, "2": 50, "4": 100, "+Inf": 100 }, 3],
    ["doesn't interpolate below a negative first bound", 0.25, { "-1": 50, "+Inf": 100 }, -1],
    ["repairs counts that aren't cumulative", 0.75, { "1": 50, "2": 40, "4": 100, "+Inf": 100 }, 3],
    ["merges two spellings of a bound", 0.25, { "1": 20, "1.0": 30, "+Inf": 100 }, 0.5],
    ["ignores a bound that isn't a number", 0.9, { ...latencies, slow: 1000 }, 8],
    ["is NaN without observations", 0.5, { "1": 0, "+Inf": 0 }, NaN],
    ["is NaN without a +Inf bucket", 0.5, { "1": 50, "2": 100 }, NaN],
    ["is NaN with only a +Inf bucket", 0.5, { "+Inf": 100 }, NaN],
    ["is -Inf below 0", -0.1, latencies, -Infinity],
    ["is +Inf above 1", 1.1, latencies, Infinity],
  ])("%s", (_, quantile, buckets, expected) => {
    expect(computeQuantiles(quantile, toSeries(buckets))).toEqual({ "{}": expected });
  });

  it("keeps histograms with different labels apart", () => {
    const series = [...toSeries(latencies, { pod: "a" }), ...toSeries({ "8": 10, "+Inf": 10 }, { pod: "b" })];
    expect(computeQuantiles(0.5, series.toReversed())).toEqual({ '{pod="a"}': 1, '{pod="b"}': 4 });
  });

  it("has no result once the buckets are stale", () => {
    expect(computeQuantiles(0.5, toSeries(latencies), 3_600_000)).toEqual({});
  });

  it("is exact for a uniform distribution, wherever the bounds are", () => {
    for (let seed = 1; seed <= 50; seed += 1) {
      const random = keyedRandom(seed);
      const bounds = [...Array.from({ length: 5 }, (_, index) => 1 + random.below(99, 0, index)), 100];
      const buckets = { ...Object.fromEntries(bounds.map((bound) => [bound, 7 * bound])), "+Inf": 700 };
      const percentile = 1 + random.below(99, 1, 0);
      expect(computeQuantiles(percentile / 100, toSeries(buckets))["{}"], `seed ${seed}`).toBeCloseTo(percentile, 9);
    }
  });
});
