import type { Scene, System } from "@fieldbook/engine";
import { planScene } from "@fieldbook/engine";
import type { AnyExperiment } from "../experiment.ts";
import { createMutantParameter, parseMutant } from "./mutant-parameter.ts";
import { defineSystemExperiment } from "./define-system-experiment.ts";

export interface PlannedRunDefinition {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly system: System;
  /** Its calls and faults. */
  readonly scene: Scene;
}

/**
 * Creates an experiment with scripted calls and faults, for a claim about a bug that random faults rarely trigger. The
 * run is the same for every seed, and a parameter selects the mutant.
 */
export function plannedRun({ id, title, summary, system, scene }: PlannedRunDefinition): AnyExperiment {
  const experiment = defineSystemExperiment({
    id,
    title,
    summary,
    leavesOut: system.leavesOut,
    parameters: { mistake: createMutantParameter(system.mutants) },
    system,
    prepare: ({ mistake }) => ({ system, plan: planScene(system, scene, parseMutant(mistake)) }),
  });
  const { seed = 1 } = scene;
  return {
    ...experiment,
    run: (values, _seed, propertyIds) => experiment.run(values, seed, propertyIds),
    picture: (values, _seed, comparison, property) => experiment.picture(values, seed, comparison, property),
  };
}
