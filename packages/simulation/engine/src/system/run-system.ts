import type { System, SystemRun } from "./define-system.ts";
import type { SystemSettings } from "../plans/plan.ts";
import type { RunOptions } from "../simulation/run.ts";

/**
 * Runs a system once, generating anything the settings don't specify from the seed.
 *
 * @example
 * const { verdict, message } = runSystem(raftSystem, { seed: 25, mutant: "vote-not-durable" });
 *
 * @throws PlanError if a setting is out of range.
 */
export function runSystem(
  system: System,
  settings: SystemSettings & { readonly seed: number },
  options: RunOptions = {},
): SystemRun {
  return system.run(system.plan(settings, settings.seed), settings.seed, options);
}

/** The result of a seed search. */
export interface SearchResult {
  /** The first failing run, if any. */
  readonly found: SystemRun | undefined;
  readonly runs: number;
  readonly events: number;
  readonly unknown: number;
}

/** Runs up to `count` seeds, starting at `firstSeed`, and stops at the first violation. */
export function searchSeeds(system: System, settings: SystemSettings, firstSeed: number, count: number): SearchResult {
  let events = 0;
  let unknown = 0;
  for (let seed = firstSeed; seed < firstSeed + count; seed += 1) {
    const result = runSystem(system, { ...settings, seed });
    events += result.run.events;
    if (result.verdict === "violated") return { found: result, runs: seed - firstSeed + 1, events, unknown };
    if (result.verdict === "unknown") unknown += 1;
  }
  return { found: undefined, runs: count, events, unknown };
}
