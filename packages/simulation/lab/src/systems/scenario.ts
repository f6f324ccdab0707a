import type { Fault, System } from "@fieldbook/engine";
import { drawExponential, exponential, keyedRandom, milliseconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { ExperimentError } from "../experiment.ts";
import type { AnyExperiment } from "../experiment.ts";
import type { ChoiceParameter, ParameterSpecs, ValuesOf } from "../parameters.ts";
import { createMutantParameter, parseMutant } from "./mutant-parameter.ts";
import { findSetupProblem } from "./setup.ts";
import type { Setup } from "./setup.ts";
import { createSteadyWorkload } from "./steady-calls.ts";
import { defineSystemExperiment } from "./define-system-experiment.ts";
import type { ProtocolEvents } from "../scenes/record-protocol.ts";
import type { Recorder } from "../scenes/recording.ts";

export interface ScenarioDefinition<Specs extends ParameterSpecs> {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly system: System;
  /** The adjustable parameters. A `mistake` parameter for the system's mutants is added automatically. */
  readonly parameters: Specs;
  /** The properties to check. Default: none, because long histories are slow to check. */
  readonly properties?: readonly string[];
  /** The scenario's limitations, in addition to the system's. */
  readonly leavesOut?: string;
  /** Turns a run's messages and states into the events of a scene. Default: they're recorded as they are. */
  narrate?(events: ProtocolEvents, values: ValuesOf<Specs> & { readonly mistake: string }, record: Recorder): void;
  validate?(values: ValuesOf<Specs>): string | undefined;
  setup(values: ValuesOf<Specs>, seed: number): Setup;
}

/**
 * Defines an experiment that runs a system with scripted faults and a steady workload. It uses the system's verdicts,
 * metrics, and visualizations.
 */
export function scenario<const Specs extends ParameterSpecs>(definition: ScenarioDefinition<Specs>): AnyExperiment {
  const { id, title, summary, system, properties = [], leavesOut } = definition;
  const parameters = { ...definition.parameters, mistake: createMutantParameter(system.mutants) };
  return defineSystemExperiment<Specs & { readonly mistake: ChoiceParameter }>({
    id,
    title,
    summary,
    leavesOut: leavesOut === undefined ? system.leavesOut : `${leavesOut} ${system.leavesOut}`,
    parameters,
    system,
    properties,
    validate: (values) => definition.validate?.(values),
    ...(definition.narrate && { narrate: definition.narrate }),
    prepare(values, seed, leader) {
      const setup = definition.setup(values, seed);
      const problem = findSetupProblem(setup, system);
      if (problem !== undefined) throw new ExperimentError(`Scenario "${id}": ${problem}`);
      const { nodes, clients, calls, duration, config, faults = [], absent, measuredFrom } = setup;
      const { retry } = calls;
      const { latency: latencyDistribution = exponential(milliseconds(5), milliseconds(1)) } = setup;
      return {
        system: system.with({
          latency: { calm: system.calmLatency, drawn: latencyDistribution },
          // One connection each way, as between servers.
          fifo: true,
          workload: createSteadyWorkload(calls, system, leader),
        }),
        measuredFrom,
        plan: {
          mutant: parseMutant(values.mistake),
          config,
          absent,
          retry,
          nodes,
          clients,
          operations: 100_000,
          faults,
          clocks: [],
          calm: false,
          healedAt: duration,
          recovers: false,
          core: [],
          until: duration,
        },
      };
    },
  });
}

/** The random stream for `outages`. */
const outageStream = 3_002;

/**
 * Generates independent crashes. Each node alternates between up and down for random durations with the given means.
 */
export function outages(
  seed: number,
  { nodes, up, down, until }: { nodes: number; up: Microseconds; down: Microseconds; until: Microseconds },
): readonly Fault[] {
  const random = keyedRandom(seed);
  return Array.from({ length: nodes }, (_, node) => {
    const draws = random.series(outageStream, node);
    const faults: Fault[] = [];
    let time = 0;
    for (let k = 0; ; k += 2) {
      const at = time + Math.round(drawExponential(draws, k) * up);
      if (at >= until) return faults;
      time = at + 1 + Math.round(drawExponential(draws, k + 1) * down);
      faults.push({ kind: "crash", at, until: time, node: `n${node + 1}` });
    }
  }).flat();
}
