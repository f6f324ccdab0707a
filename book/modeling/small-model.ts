import { hashPlain } from "@fieldbook/kernel";
import { controlSeries, defineExperiment } from "@fieldbook/lab";
import type { AnyExperiment, CurveChart, MetricSpec, ParameterSpecs, RunResult, ValuesOf } from "@fieldbook/lab";
import type { Recorder } from "@fieldbook/lab/internal";
import type { ServiceGraph } from "@fieldbook/load";

/** A short model that computes metrics and plots one of them against a parameter. */
export interface SmallModel<Specs extends ParameterSpecs, Metric extends string> {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly leavesOut: string;
  /** The ID of the system it runs, if any. */
  readonly system?: string;
  readonly parameters: Specs;
  readonly metrics: Readonly<Record<Metric, MetricSpec>>;
  readonly chart: {
    readonly metric: NoInfer<Metric>;
    readonly parameter: keyof Specs & string;
    readonly at: readonly number[];
  };
  /** Runs the model once. It must be pure, with the seed as its only source of randomness. A scene passes `record`. */
  measure(values: ValuesOf<Specs>, seed: number, record?: Recorder): Readonly<Record<NoInfer<Metric>, number>>;
  /** Returns the service graph that it simulates, if it has one. */
  graph?(values: ValuesOf<Specs>): ServiceGraph;
}

/** Builds an experiment from a small model. */
export function smallModel<const Specs extends ParameterSpecs, Metric extends string>(
  model: SmallModel<Specs, Metric>,
): AnyExperiment {
  const { id, title, summary, leavesOut, system, parameters, metrics, chart, graph } = model;
  const { metric, parameter, at } = chart;
  const { label, unit, digits } = metrics[metric];
  const computePoints = (values: ValuesOf<Specs>, seed: number): CurveChart["series"][number]["points"] =>
    at.map((x) => ({ x, y: model.measure({ ...values, [parameter]: x }, seed)[metric] }));
  const run = (values: ValuesOf<Specs>, seed: number, record?: Recorder): RunResult => {
    const measurement = model.measure(values, seed, record);
    const hashToHex = (value: unknown): string => (hashPlain(value) >>> 0).toString(16).padStart(8, "0");
    return {
      verdicts: {},
      metrics: measurement,
      traceHash: hashToHex(measurement) + hashToHex([measurement, seed]),
      events: 1,
    };
  };
  return defineExperiment<Specs>({
    id,
    title,
    summary,
    leavesOut,
    ...(system !== undefined && { system }),
    ...(graph && { graph }),
    parameters,
    metrics,
    run: (values, seed) => run(values, seed),
    record: run,
    picture(values, seed, comparison) {
      const spec = parameters[parameter]!;
      return {
        kind: "curve",
        title,
        x: { label: spec.label, unit: "unit" in spec ? spec.unit : "" },
        y: { label, unit, scale: "linear" },
        series: [
          ...controlSeries(comparison, (control) => ({ points: computePoints(control.values, seed) })),
          { label: "this run", role: "run", points: computePoints(values, seed) },
        ],
        here: Number(values[parameter]),
        description: `${label}: ${model.measure(values, seed)[metric].toFixed(digits)} ${unit}`.trim(),
      };
    },
  });
}
