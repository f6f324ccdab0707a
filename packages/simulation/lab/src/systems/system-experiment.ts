import { faultKinds, nodesProblem } from "@fieldbook/engine";
import type { Plan, System } from "@fieldbook/engine";
import type { AnyExperiment } from "../experiment.ts";
import { integer } from "../parameters.ts";
import type { AnyValues, ChoiceParameter, NumberParameter, ParameterSpecs } from "../parameters.ts";
import { faultFamilies, faultKindsOf } from "./fault-families.ts";
import { createMutantParameter, parseMutant } from "./mutant-parameter.ts";
import { defineSystemExperiment } from "./define-system-experiment.ts";

/** Creates a parameter that selects all tolerated faults, none, or one family or kind. */
export function createFaultsParameter({ survives }: System): ChoiceParameter {
  const toleratedFamilies = Object.entries(faultFamilies).filter(([, { family }]) =>
    faultKinds[family].some((kind) => survives.includes(kind)),
  );
  return {
    kind: "choice",
    label: "faults",
    options: [
      { value: "any", label: "a random mix" },
      { value: "none", label: "none" },
      ...toleratedFamilies.map(([value, { label }]) => ({ value, label })),
      ...survives.map((kind) => ({ value: kind, label: kind.replaceAll("-", " ") })),
    ],
    default: "any",
    help: "The faults to inject. A random mix differs for each seed and contains only faults that the protocol should survive.",
  };
}

export const strengthParameter = integer(
  "fault intensity",
  { unit: "%", min: 0, max: 100, step: 10, default: 100 },
  "Percentage of the random faults that are applied.",
);

/** Creates parameters for a system's settings. */
const createSettingParameters = ({ settings }: System): Readonly<Record<string, NumberParameter>> =>
  Object.fromEntries(
    Object.entries(settings).map(([name, setting]) => [
      name,
      { kind: setting.unit === "ms" ? "number" : "integer", ...setting } satisfies NumberParameter,
    ]),
  );

/** Converts parameter values to config overrides, ignoring parameters that aren't settings. */
const buildConfig = ({ settings }: System, values: AnyValues): Readonly<Record<string, number>> =>
  Object.fromEntries(
    Object.entries(settings)
      .filter(([name, setting]) => values[name] !== undefined && values[name] !== setting.default)
      .map(([name, { unit }]) => [
        name,
        unit === "ms" ? Math.round(Number(values[name]) * 1_000) : Number(values[name]),
      ]),
  );

/** Builds the plan for the given parameters and seed. */
export function buildPlan(system: System, values: AnyValues, seed: number): Plan {
  const faults = String(values["faults"]);
  return system.plan(
    {
      mutant: parseMutant(values["mistake"]),
      config: buildConfig(system, values),
      nodes: Number(values["nodes"]),
      clients: Number(values["clients"]),
      operations: Number(values["operations"]),
      faults: faults === "none" ? "calm" : "swarm",
      kinds: faults === "none" || faults === "any" ? undefined : faultKindsOf(faults),
      strength: Number(values["strength"]),
    },
    seed,
  );
}

/** Wraps a system as an experiment with random faults and a verdict for each property. */
export function systemExperiment(system: System): AnyExperiment {
  const { nodes } = system;
  const parameters = {
    mistake: createMutantParameter(system.mutants),
    nodes: {
      ...integer(
        "nodes",
        { default: nodes.default, min: nodes.min, max: nodes.max },
        nodes.description ?? "Number of nodes.",
      ),
      step: nodes.step,
    },
    clients: integer(
      "clients",
      { default: system.clients, min: Math.min(1, system.clients), max: 20 },
      "Number of clients. Each runs one operation at a time.",
    ),
    operations: integer(
      "operations per client",
      { default: system.operations, min: Math.min(1, system.operations), max: 200 },
      "Number of operations that each client runs.",
    ),
    faults: createFaultsParameter(system),
    strength: strengthParameter,
    ...createSettingParameters(system),
  } satisfies ParameterSpecs;
  return defineSystemExperiment<ParameterSpecs>({
    id: system.id,
    title: system.title,
    summary: system.description,
    leavesOut: system.leavesOut,
    parameters,
    system,
    validate: ({ nodes: count }) => nodesProblem(nodes, Number(count)),
    prepare: (values, seed) => ({ system, plan: buildPlan(system, values, seed) }),
  });
}
