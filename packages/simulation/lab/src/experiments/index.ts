import { systems } from "@fieldbook/systems";
import type { AnyExperiment } from "../experiment.ts";
import { ExperimentError } from "../experiment.ts";
import { dependencyAvailability } from "./dependency-availability.ts";
import { causalRegisterExperiment, gossipRegisterExperiment, orderedRegisterExperiment } from "./local-registers.ts";
import { quorumRegisterExperiment } from "./quorum-register.ts";
import { systemExperiment } from "../systems/system-experiment.ts";
import { retryStorm } from "./retry-storm.ts";

const registry: AnyExperiment[] = [
  dependencyAvailability,
  quorumRegisterExperiment,
  orderedRegisterExperiment,
  causalRegisterExperiment,
  gossipRegisterExperiment,
  retryStorm,
  // The quorum register has a dedicated experiment above, which includes its mutants.
  ...systems.filter(({ id }) => id !== quorumRegisterExperiment.id).map(systemExperiment),
];

/** All registered experiments, in display order. */
export const experiments: readonly AnyExperiment[] = registry;

let hasChapterExperiments = false;

/** Registers chapter experiments, skipping any that are already registered. */
export function addExperiments(added: readonly AnyExperiment[]): void {
  hasChapterExperiments = true;
  registry.push(...added.filter(({ id }) => !registry.some((item) => item.id === id)));
}

/**
 * Finds an experiment by a user-supplied ID. Code should import the experiment directly.
 *
 * @throws ExperimentError listing the known IDs.
 */
export function findExperiment(id: string): AnyExperiment {
  const found = experiments.find((experiment) => experiment.id === id);
  if (found !== undefined) return found;
  const ids = experiments.map((experiment) => experiment.id).join(", ");
  // The chapters' experiments import this module, so it can't import them.
  const hint = hasChapterExperiments
    ? ""
    : ` For the chapters' experiments, add: import "@fieldbook/book/experiments";`;
  throw new ExperimentError(`Unknown experiment "${id}".${hint} Experiments: ${ids}.`);
}
