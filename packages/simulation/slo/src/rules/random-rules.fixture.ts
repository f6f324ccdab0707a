import { keyedRandom } from "@fieldbook/kernel";
import type { Labels, TimeSeries } from "../promql/time-series.ts";
import type { Rule } from "./rule.ts";

const minute = 60_000;

/** A generated history, and rules to run on it. */
export interface RandomCase {
  readonly minutes: number;
  readonly series: readonly TimeSeries[];
  readonly rules: readonly Rule[];
}

/** The modulo makes the alert flip on any small difference in the value. */
const buildSensitiveCondition = (value: string): string => `abs(${value} * 7.3171 + 0.377) % 2 > 0.7`;

class Generator {
  readonly #random;
  #draws = 0;

  constructor(seed: number) {
    this.#random = keyedRandom(seed);
  }

  below(limit: number): number {
    this.#draws += 1;
    return Math.floor(this.#random.unit(1, this.#draws) * limit);
  }

  pick<Item>(...items: readonly Item[]): Item {
    return items[this.below(items.length)]!;
  }

  /** A series that may start late, end early, and have gaps. Counters also reset. */
  series(labels: Labels, minutes: number, step: number, isExport: boolean): TimeSeries {
    const count = (minutes * minute) / step + 1;
    const first = this.pick(0, 0, this.below(count / 2));
    const last = this.pick(count, count, count - this.below(count / 3));
    const samples: [number, number][] = [];
    let value = this.below(50);
    for (let index = first; index < last; index += this.below(15) === 0 ? 2 + this.below((8 * minute) / step) : 1) {
      if (labels["__name__"] === "depth") value = this.below(20) - 4;
      else value = this.below(20) === 0 ? this.below(3) : value + this.below(30);
      samples.push([index * step, value]);
    }
    return {
      labels,
      times: Float64Array.from(samples, ([time]) => time),
      values: Float64Array.from(samples, ([, sample]) => sample),
      ...(isExport ? { step } : {}),
    };
  }

  /** A pod's latency buckets. They share their gaps and resets, and are sometimes idle. */
  histogram(pod: string, minutes: number, step: number, isExport: boolean): readonly TimeSeries[] {
    const total = this.series({ pod }, minutes, step, isExport);
    const bounds = ["0.1", "0.5", "2.5", "10", "+Inf"];
    let counts = bounds.map(() => 0);
    const rows = Array.from(total.values, (value, index) => {
      const isReset = value < (total.values[index - 1] ?? 0);
      const limit = this.pick(1, 5, 30);
      let added = 0;
      counts = counts.map((count) => (isReset ? 0 : count) + (added += this.below(limit)));
      return counts;
    });
    return bounds.map((le, index) => ({
      ...total,
      labels: { __name__: "latency_bucket", pod, le },
      values: Float64Array.from(rows, (row) => row[index]!),
    }));
  }

  /** A latency alert that flips on any small difference in the quantile. */
  histogramQuery(): string {
    const rates = `${this.pick("rate", "increase")}(latency_bucket[${this.pick("2m", "5m", "10m")}])`;
    const buckets = this.pick(rates, `sum by (le) (${rates})`, `sum by (le, pod) (${rates})`, "latency_bucket");
    return buildSensitiveCondition(
      `histogram_quantile(${this.pick(0.1013, 0.3037, 0.5011, 0.7507, 0.9901)}, ${buckets})`,
    );
  }

  /** An expression with one series for each pod. */
  perPod(depth: number): string {
    const range = `[${this.pick("2m", "3m", "5m", "10m")}]`;
    const modifier = this.pick("", "", "", "", "", " offset 2m", " @ 600");
    const counter = `hits_total{code=${this.pick('"200"', '"500"', '~"5.."')}}`;
    const overTime = this.pick("avg", "min", "max", "sum", "count", "last", "stddev", "present");
    if (depth === 0) {
      return this.pick(
        `depth${modifier}`,
        `timestamp(depth)`,
        `pod:depth:high`,
        `${overTime}_over_time(depth${range}${modifier})`,
        `${this.pick("delta", "idelta", "deriv", "changes")}(depth${range}${modifier})`,
        `predict_linear(depth${range}${modifier}, 60)`,
        `quantile_over_time(0.9, depth${range})`,
        `sum by (pod) (${this.pick("rate", "increase", "irate", "resets")}(${counter}${range}${modifier}))`,
        `max without (code) (rate(hits_total${range}))`,
      );
    }
    const left = this.perPod(depth - 1);
    const right = this.perPod(this.below(depth));
    return this.pick(
      `(${left} ${this.pick("+", "-", "*", "/", "and", "or", "unless")} ${this.pick("", "on (pod)")} ${right})`,
      `(${left} ${this.pick(">", "<=", "> bool")} ${this.below(8)}.0137)`,
      `(${left} / on () group_left ${this.pick("sum", "count", "max")}(${right}))`,
      `${this.pick("avg", "min", "max", "count")}_over_time((${left})[${this.pick("4m:1m", "7m:2m", "3m:30s")}])`,
      `${this.pick("abs", "sqrt")}(${left})`,
      `clamp(${left}, 1, 9)`,
    );
  }

  query(): string {
    const inner = this.perPod(this.below(3));
    return this.pick(
      buildSensitiveCondition(inner),
      buildSensitiveCondition(inner),
      buildSensitiveCondition(`${this.pick("sum", "avg", "min", "count", "stddev")}(${inner})`),
      `${inner} > 3.0137`,
      `absent(${inner})`,
      this.pick('absent(depth{pod="a"})', 'absent_over_time(depth{pod="b"}[3m])'),
    );
  }
}

/** A series that spans the whole history, whenever the others start and end. */
const buildClock = (minutes: number): TimeSeries => ({
  labels: { __name__: "clock" },
  times: Float64Array.from({ length: minutes + 1 }, (_, index) => index * minute),
  values: new Float64Array(minutes + 1),
});

/** Generates a case. Odd seeds are `query_range` exports, and even seeds are raw scrapes. */
export function generateRandomCase(seed: number, alerts: number): RandomCase {
  const random = new Generator(seed);
  const minutes = random.pick(12, 25, 45);
  const step = random.pick(15_000, 30_000, minute);
  const labels = ["a", "b", "c"].flatMap((pod): readonly Labels[] => [
    { __name__: "depth", pod },
    { __name__: "hits_total", pod, code: "200" },
    { __name__: "hits_total", pod, code: "500" },
  ]);
  const rules = Array.from({ length: alerts }, (_, index): Rule => ({
    kind: "alert",
    name: `Alert${index}`,
    query: random.query(),
    labels: {},
    annotations: {},
    wait: random.pick(0, 0, 1, 3) * minute,
    keep: random.pick(0, 0, 0, 2) * minute,
  }));
  // Alerts before the recording rule see its previous result, and alerts after it see the current one.
  rules.splice(alerts / 2, 0, { kind: "record", name: "pod:depth:high", query: "depth > 2", labels: {} });
  return {
    minutes,
    series: [buildClock(minutes), ...labels.map((label) => random.series(label, minutes, step, seed % 2 === 1))],
    rules,
  };
}

/** Generates latency histograms and alerts on their quantiles. Odd seeds are exports here too. */
export function generateHistogramCase(seed: number, alerts: number): RandomCase {
  const random = new Generator(seed);
  const minutes = 25;
  const step = random.pick(15_000, 30_000, minute);
  const histograms = ["a", "b", "c"].flatMap((pod) => random.histogram(pod, minutes, step, seed % 2 === 1));
  const rules = Array.from({ length: alerts }, (_, index): Rule => ({
    kind: "alert",
    name: `Alert${index}`,
    query: random.histogramQuery(),
    labels: {},
    annotations: {},
    wait: 0,
    keep: 0,
  }));
  return { minutes, series: [buildClock(minutes), ...histograms], rules };
}
