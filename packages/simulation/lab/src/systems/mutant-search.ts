import type { ShrinkResult, System, SystemRun } from "@fieldbook/engine";
import { runSystem, shrinkSmallest } from "@fieldbook/engine";

/** The result of running the default campaign on a mutant. */
export interface MutantSearch {
  readonly system: string;
  readonly mutant: string;
  /** The first run that violated a property, or undefined if none did. */
  readonly found: SystemRun | undefined;
  readonly runs: number;
}

/**
 * Runs a mutant's default campaign, starting at seed 1, until a property is violated.
 *
 * @param shouldContinue Called after each run. Return false to stop.
 */
export function huntMutant(system: System, mutant: string, shouldContinue: (runs: number) => boolean): MutantSearch {
  let runs = 0;
  do {
    runs += 1;
    const result = runSystem(system, { mutant, seed: runs });
    if (result.verdict === "violated") return { system: system.id, mutant, found: result, runs };
  } while (shouldContinue(runs));
  return { system: system.id, mutant, found: undefined, runs };
}

/** Shrinks the counterexample that `huntMutant` found. */
export const shrinkHunted = (system: System, { mutant, found }: MutantSearch): ShrinkResult | undefined =>
  found === undefined ? undefined : shrinkSmallest(system, { mutant }, found);
