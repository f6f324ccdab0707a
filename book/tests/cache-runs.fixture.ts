import type { AnyExperiment, AnyValues, RunResult } from "@fieldbook/lab";

/** Returns a function that runs an experiment once per parameter set and seed, so tests can share a run. */
export function cacheRuns(experiment: AnyExperiment): (values: AnyValues, seed: number) => RunResult {
  const results = new Map<string, RunResult>();
  return (values, seed) => {
    const key = JSON.stringify([values, seed]);
    if (!results.has(key)) results.set(key, experiment.run(values, seed));
    return results.get(key)!;
  };
}
