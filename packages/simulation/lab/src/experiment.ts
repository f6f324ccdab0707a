import { UserError } from "@fieldbook/kernel";
import { findRenamedField } from "@fieldbook/kernel/internal";
import type { ServiceGraph } from "@fieldbook/load";
import type { AnyValues, ParameterSpecs, ValuesOf } from "./parameters.ts";
import { fitParameters } from "./parameters.ts";
import type { Recorder, Recording, SceneEvent } from "./scenes/recording.ts";
import type { Visualization } from "./visualization.ts";

/** For `unknown`, the explanation names the limit that was reached. */
export interface PropertyVerdict {
  readonly verdict: "holds" | "violated" | "unknown";
  /** A one-sentence explanation, with numbers from this run. */
  readonly message: string;
}

/** A run's result without its recording, small enough to keep for every seed. */
export interface RunResult {
  readonly verdicts: Readonly<Record<string, PropertyVerdict>>;
  readonly metrics: Readonly<Record<string, number>>;
  /** 16 hex digits. The same experiment, parameters, and seed give the same hash on every machine. */
  readonly traceHash: string;
  /** The number of events handled. */
  readonly events: number;
}

export interface PropertySpec {
  /** "Each read returns the latest completed write." */
  readonly description: string;
}

export interface MetricSpec {
  readonly label: string;
  /** "%", "requests/s", "h"; empty for a plain number. */
  readonly unit: string;
  /** The number of decimal places to show. */
  readonly digits: number;
}

/** A comparison run with the same seed, drawn in gray. */
export interface ComparisonRun<Values> {
  readonly values: Values;
  /** Its label in the figure, such as "with a retry budget". */
  readonly name: string;
}

/** A system or load model, with its workload, faults, checks, and typed parameters. */
export interface Experiment<Specs extends ParameterSpecs = ParameterSpecs> {
  readonly id: string;
  readonly title: string;
  /** A sentence or two describing the simulation. */
  readonly summary: string;
  /** The model's limitations, shown with every result. */
  readonly leavesOut: string;
  /** The ID of the system it runs, if any. */
  readonly system?: string;
  readonly parameters: Specs;
  /** Default: none. */
  readonly properties?: Readonly<Record<string, PropertySpec>>;
  readonly metrics: Readonly<Record<string, MetricSpec>>;
  /**
   * Validates the combination of values, such as a read quorum of 3 with 2 nodes. Returns an error message, or
   * undefined.
   */
  validate?(values: ValuesOf<Specs>): string | undefined;
  /**
   * Runs the experiment. Must be deterministic, with no clock, I/O, or unseeded randomness.
   *
   * @param propertyIds The properties to check. Others may be omitted. Default: all.
   */
  run(values: ValuesOf<Specs>, seed: number, propertyIds?: readonly string[]): RunResult;
  /**
   * Repeats the run and records it for the figure.
   *
   * @param comparison A comparison run, drawn in gray if there's room.
   * @param property The property whose violation to highlight. Default: the first violated one.
   */
  picture(
    values: ValuesOf<Specs>,
    seed: number,
    comparison?: ComparisonRun<ValuesOf<Specs>>,
    property?: string,
  ): Visualization;
  /** Repeats the run and reports its events, for a scene. The result must be the same as `run`'s. */
  record?(values: ValuesOf<Specs>, seed: number, record: Recorder): RunResult;
  /** Returns the service graph that it simulates, if it has one. */
  graph?(values: ValuesOf<Specs>): ServiceGraph;
}

/** An experiment that accepts raw values from URLs and command lines. Only `defineExperiment` creates one. */
export interface AnyExperiment extends Omit<
  Experiment,
  "properties" | "validate" | "run" | "picture" | "record" | "graph"
> {
  readonly properties: Readonly<Record<string, PropertySpec>>;
  /** @throws ParameterError */
  validate(values: AnyValues): string | undefined;
  /** @throws ParameterError or ExperimentError for invalid values or an invalid seed. */
  run(values: AnyValues, seed: number, propertyIds?: readonly string[]): RunResult;
  /** @throws ParameterError or ExperimentError for invalid values or an invalid seed. */
  picture(values: AnyValues, seed: number, comparison?: ComparisonRun<AnyValues>, property?: string): Visualization;
  /** @throws ParameterError or ExperimentError for invalid values or an invalid seed. */
  record?(values: AnyValues, seed: number): Recording;
  /** @throws ParameterError or ExperimentError for invalid values. */
  graph?(values: AnyValues): ServiceGraph;
}

/** Seeds are integers from 0 to 2^32 − 1. */
export const maxSeed = 0xffff_ffff;

/** Thrown for an invalid run request. The message says how to fix it. */
export class ExperimentError extends UserError {
  override readonly name = "ExperimentError";
}

/**
 * Defines an experiment. Every method of the result parses and validates its values, so they can come straight from a
 * URL or command line.
 */
export function defineExperiment<const Specs extends ParameterSpecs>(definition: Experiment<Specs>): AnyExperiment {
  const rejectOldName = (subject: string, part: object, current: string): void => {
    const problem = findRenamedField(part, { says: current });
    if (problem !== undefined) throw new ExperimentError(`Experiment "${definition.id}": ${subject} ${problem}.`);
  };
  for (const [id, property] of Object.entries(definition.properties ?? {})) {
    rejectOldName(`property "${id}"`, property, "description");
  }
  const check = (rawValues: AnyValues, seed: number): ValuesOf<Specs> => {
    if (!Number.isInteger(seed) || seed < 0 || seed > maxSeed) {
      throw new ExperimentError(`A seed must be an integer from 0 to ${maxSeed}; got ${seed}.`);
    }
    return parseValues(rawValues);
  };
  const parseValues = (rawValues: AnyValues): ValuesOf<Specs> => {
    const values = fitParameters(definition.parameters, rawValues);
    const problem = definition.validate?.(values);
    if (problem !== undefined) throw new ExperimentError(problem);
    return values;
  };
  const { record, graph, ...rest } = definition;
  return {
    properties: {},
    ...rest,
    ...(record && {
      record(values: AnyValues, seed: number): Recording {
        const events: SceneEvent[] = [];
        const { metrics, traceHash } = record(check(values, seed), seed, (event) => void events.push(event));
        return { events: events.toSorted((a, b) => a.at - b.at), metrics, traceHash };
      },
    }),
    ...(graph && { graph: (values: AnyValues) => graph(parseValues(values)) }),
    validate: (rawValues: AnyValues) => definition.validate?.(fitParameters(definition.parameters, rawValues)),
    run(rawValues: AnyValues, seed: number, propertyIds?: readonly string[]) {
      const result = definition.run(check(rawValues, seed), seed, propertyIds);
      for (const [id, verdict] of Object.entries(result.verdicts)) {
        rejectOldName(`the verdict on "${id}"`, verdict, "message");
      }
      return result;
    },
    picture: (rawValues: AnyValues, seed: number, comparisonRun?: ComparisonRun<AnyValues>, property?: string) => {
      const comparison =
        comparisonRun === undefined
          ? undefined
          : { values: parseValues(comparisonRun.values), name: comparisonRun.name };
      const figure = definition.picture(check(rawValues, seed), seed, comparison, property);
      rejectOldName("its figure", figure, "description");
      return figure;
    },
  };
}
