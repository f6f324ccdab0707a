import type { Meter, NodeMeasures, Run, SystemMetric } from "@fieldbook/engine";
import type { MetricSpec } from "../experiment.ts";

type Metric = SystemMetric<unknown>;

const second = 1_000_000;

export const toMetricSpec = (metric: Metric): MetricSpec => ({
  label: metric.label,
  unit: "duration" in metric ? "s" : "",
  digits: 2,
});

/** A meter's reading since `at`, in µs. */
interface Reading {
  readonly at: number;
  readonly value: number;
}

interface TrackedMetric {
  readonly name: string;
  readonly isDuration: boolean;
  readonly meter: Meter<unknown, boolean | number>;
  /** Each change of a condition, or each occurrence of an event. */
  readonly readings: Reading[];
}

/** Collects a system's custom metrics for one run. */
export class Meters {
  readonly #metrics: readonly (readonly [name: string, metric: Metric])[];
  readonly #tracked: readonly TrackedMetric[];
  /** Whether any metric needs per-event readings. */
  readonly active: boolean;

  constructor(metrics: NodeMeasures<unknown>["metrics"] = {}) {
    this.#metrics = Object.entries(metrics);
    this.#tracked = this.#metrics.flatMap(([name, metric]): TrackedMetric[] => {
      if ("count" in metric) return [];
      const isDuration = !("happens" in metric);
      const meter = "happens" in metric ? metric.happens() : metric.duration();
      return [{ name, isDuration, meter, readings: [] }];
    });
    this.active = this.#tracked.length > 0;
  }

  readonly read: Meter<unknown, void> = (node, nodes, time) => {
    for (const { isDuration, meter, readings } of this.#tracked) {
      const value = Number(meter(node, nodes, time));
      if (value !== (isDuration ? (readings.at(-1)?.value ?? 0) : 0)) readings.push({ at: time, value });
    }
  };

  /** @param from Ignores anything before this time, in µs. */
  metrics(run: Run, from: number): Record<string, number> {
    const metrics: Record<string, number> = {};
    for (const [name, metric] of this.#metrics) {
      if (!("count" in metric)) continue;
      const counted = metric.count(run);
      metrics[name] = typeof counted === "number" ? counted : counted.filter(({ calledAt }) => calledAt >= from).length;
    }
    for (const { name, isDuration, readings } of this.#tracked) {
      metrics[name] = isDuration
        ? sumActiveSeconds(readings, from, run.endedAt)
        : readings.reduce((sum, { at, value }) => (at >= from ? sum + value : sum), 0);
    }
    return metrics;
  }
}

const sumActiveSeconds = (readings: readonly Reading[], from: number, until: number): number =>
  readings.reduce(
    (sum, { at, value }, index) =>
      value === 0 ? sum : sum + Math.max(0, (readings[index + 1]?.at ?? until) - Math.max(at, from)),
    0,
  ) / second;
