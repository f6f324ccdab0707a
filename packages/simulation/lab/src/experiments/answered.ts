import type { AnyExperiment, RunResult } from "../experiment.ts";

const addAnswered = <Result extends Pick<RunResult, "metrics">>(result: Result): Result => ({
  ...result,
  metrics: { answered: 100 - result.metrics["unanswered"]!, ...result.metrics },
});

/** Register experiments also report the success rate. Other experiments only report the failure rate. */
export const withAnsweredMetric = (experiment: AnyExperiment): AnyExperiment => ({
  ...experiment,
  metrics: { answered: { label: "answered operations", unit: "%", digits: 1 }, ...experiment.metrics },
  run: (values, seed, propertyIds) => addAnswered(experiment.run(values, seed, propertyIds)),
  ...(experiment.record && { record: (values, seed) => addAnswered(experiment.record!(values, seed)) }),
});
