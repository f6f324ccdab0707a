import type { Plan, Run, System, SystemRun } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import type { AnyExperiment, PropertySpec, RunResult } from "../experiment.ts";
import { defineExperiment, ExperimentError } from "../experiment.ts";
import type { ParameterSpecs, ValuesOf } from "../parameters.ts";
import type { Visualization } from "../visualization.ts";
import { Measurement, buildMetricSpecs } from "./system-metrics.ts";
import { drawRunSeries } from "./run-series-chart.ts";
import { visualizeSystem } from "./system-diagram.ts";
import { readProtocolEvents } from "../scenes/record-protocol.ts";
import type { ProtocolEvents } from "../scenes/record-protocol.ts";
import type { Recorder } from "../scenes/recording.ts";

/** The run that an experiment builds from its parameters and seed. */
export interface PreparedRun {
  readonly system: System;
  readonly plan: Plan;
  /** Metrics ignore operations that start before this time, in µs. Default: none are ignored. */
  readonly measuredFrom?: Microseconds;
}

export interface SystemExperiment<Specs extends ParameterSpecs> {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly leavesOut: string;
  readonly parameters: Specs;
  /** The system that supplies the properties and metrics. */
  readonly system: System;
  /** IDs of the properties to check. Default: all. */
  readonly properties?: readonly string[];
  /** Whether to draw every message regardless of run length. Default: only for runs up to 10 s. */
  readonly drawsMessages?: boolean;
  /** Turns a run's messages and states into the events of a scene. Default: they're recorded as they are. */
  narrate?(events: ProtocolEvents, values: ValuesOf<Specs>, record: Recorder): void;
  validate?(values: ValuesOf<Specs>): string | undefined;
  /** @param leader The index of the most recent leader, for leader-aware clients. */
  prepare(values: ValuesOf<Specs>, seed: number, leader: () => number): PreparedRun;
}

/** Runs that exceed this duration (µs) or event count are drawn as time series instead of individual messages. */
const maxDiagramDuration = 10_000_000;
const maxDiagramEvents = 5_000;
const fitsDiagram = ({ endedAt, events }: Run): boolean => endedAt <= maxDiagramDuration && events <= maxDiagramEvents;
/** Replies are bucketed per second in long runs, and per 100 ms in short ones. */
const getSlotWidth = ({ endedAt }: Run): number => (endedAt > maxDiagramDuration ? 1_000_000 : 100_000);
/** A minute of steady calls is a few hundred thousand events. */
const maxEvents = 5_000_000;

type FinishedRun = PreparedRun & { readonly result: SystemRun; readonly measured: Measurement };

const summarize = ({ result: { run, verdicts }, measured, measuredFrom }: FinishedRun): RunResult => ({
  verdicts: Object.fromEntries(
    Object.entries(verdicts).map(([name, { verdict, message }]) => [name, { verdict, message }]),
  ),
  metrics: measured.metrics(run, measuredFrom),
  traceHash: run.traceHash,
  events: run.events,
});

/** Defines an experiment that runs a system and uses its verdicts, metrics, and figures. */
export function defineSystemExperiment<const Specs extends ParameterSpecs>(
  definition: SystemExperiment<Specs>,
): AnyExperiment {
  const { id, title, summary, leavesOut, parameters, system, drawsMessages = false } = definition;
  const isStepProperty = (name: string): boolean =>
    system.properties.some(({ id: propertyId, kind }) => propertyId === name && kind === "step");
  // List outcomes before protocol rules, because the figure highlights the first violated property.
  const checkedProperties = (definition.properties ?? system.properties.map((property) => property.id)).toSorted(
    (a, b) => Number(isStepProperty(a)) - Number(isStepProperty(b)),
  );
  const specs: Record<string, PropertySpec> = {};
  for (const name of checkedProperties) {
    const property = system.properties.find((candidate) => candidate.id === name);
    if (property === undefined) throw new ExperimentError(`System "${system.id}" has no property "${name}".`);
    specs[name] = { description: property.description };
  }
  const runOnce = (values: ValuesOf<Specs>, seed: number, judge: readonly string[], record = false): FinishedRun => {
    const prepared = definition.prepare(values, seed, () => measurement.leader);
    const measurement: Measurement = new Measurement(prepared.system);
    const result = prepared.system.run(prepared.plan, seed, { judge, record, maxEvents, observe: measurement.observe });
    return { ...prepared, result, measured: measurement };
  };
  return defineExperiment<Specs>({
    id,
    title,
    summary,
    leavesOut,
    system: system.id,
    parameters,
    properties: specs,
    metrics: buildMetricSpecs(system),
    validate: (values) => definition.validate?.(values),
    run: (values, seed, propertyIds) => summarize(runOnce(values, seed, propertyIds ?? checkedProperties)),
    record(values, seed, record): RunResult {
      const finished = runOnce(values, seed, checkedProperties, true);
      const events = readProtocolEvents(finished.result.run);
      if (definition.narrate) definition.narrate(events, values, record);
      else for (const event of [...events.messages, ...events.states]) record(event);
      return summarize(finished);
    },
    picture(values, seed, _comparison, property): Visualization {
      if (property !== undefined && !checkedProperties.includes(property)) {
        throw new ExperimentError(`Experiment "${id}" has no property "${property}".`);
      }
      const judge = property === undefined ? checkedProperties : [property];
      const { system: preparedSystem, result, measured: measurement } = runOnce(values, seed, judge);
      const { run } = result;
      return drawsMessages || fitsDiagram(run)
        ? visualizeSystem(preparedSystem, runOnce(values, seed, judge, true).result)
        : drawRunSeries(preparedSystem, result, measurement.leaderships, getSlotWidth(run));
    },
  });
}
