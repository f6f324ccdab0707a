import type { GraphRun, ServiceGraph, SimulationOptions } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import type { AnyExperiment, Experiment, MetricSpec, PropertyVerdict, RunResult } from "../experiment.ts";
import { defineExperiment } from "../experiment.ts";
import type { ParameterSpecs, ValuesOf } from "../parameters.ts";
import type { Recorder } from "../scenes/recording.ts";
import { buildServiceDashboard } from "./service-figure.ts";

/** The result of a service graph experiment. */
export interface GraphFindings {
  readonly verdicts?: Readonly<Record<string, PropertyVerdict>>;
  readonly metrics: Readonly<Record<string, number>>;
  /** The run in one or two sentences, with its numbers. */
  readonly description: string;
}

/** A service graph experiment: how to build the graph from parameters, and how to measure a run. */
export interface GraphExperiment<Specs extends ParameterSpecs> extends Pick<
  Experiment<Specs>,
  "id" | "title" | "summary" | "leavesOut" | "parameters" | "properties"
> {
  readonly metrics: Readonly<Record<string, MetricSpec>>;
  validate?(values: ValuesOf<Specs>): string | undefined;
  graph(values: ValuesOf<Specs>): ServiceGraph;
  findings(values: ValuesOf<Specs>, run: GraphRun): GraphFindings;
  /** Reports a run's events for a scene. It calls `simulate` with the observers that it needs, and returns that run. */
  record?(values: ValuesOf<Specs>, simulate: (options: SimulationOptions) => GraphRun, record: Recorder): GraphRun;
}

/** Defines a service graph experiment. Its figure shows the graph, time series, heat map, and changes. */
export function defineGraphExperiment<const Specs extends ParameterSpecs>(
  definition: GraphExperiment<Specs>,
): AnyExperiment {
  const simulate = (values: ValuesOf<Specs>, seed: number): GraphRun => simulateGraph(definition.graph(values), seed);
  const toResult = (values: ValuesOf<Specs>, run: GraphRun): RunResult => {
    const { verdicts = {}, metrics } = definition.findings(values, run);
    return { verdicts, metrics, traceHash: run.traceHash, events: run.handledEvents };
  };
  const { record, ...rest } = definition;
  return defineExperiment<Specs>({
    ...rest,
    ...(record && {
      record(values: ValuesOf<Specs>, seed: number, recorder: Recorder): RunResult {
        const run = record(values, (options) => simulateGraph(definition.graph(values), seed, options), recorder);
        return toResult(values, run);
      },
    }),
    run: (values, seed) => toResult(values, simulate(values, seed)),
    picture(values, seed, comparison) {
      const run = simulate(values, seed);
      const { description } = definition.findings(values, run);
      if (comparison === undefined) return buildServiceDashboard({ graph: definition.graph(values), run, description });
      const control = simulate(comparison.values, seed);
      const controlSummary = definition.findings(comparison.values, control).description;
      return buildServiceDashboard(
        { graph: definition.graph(values), run, description },
        { run: control, name: comparison.name, description: controlSummary },
      );
    },
  });
}
