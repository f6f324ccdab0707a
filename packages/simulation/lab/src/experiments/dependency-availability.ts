import { defineExperiment } from "../experiment.ts";
import { measure, findParameterError, simulate } from "./dependency-availability-model.ts";
import { dependencyAvailabilityParameters } from "./dependency-availability-parameters.ts";
import { drawDependencyAvailability } from "./dependency-availability-diagram.ts";
import type { RunResult } from "../experiment.ts";
import type { Recorder } from "../scenes/recording.ts";
import { recordOutages } from "./dependency-availability-events.ts";
import type { DependencyAvailabilityValues } from "./dependency-availability-parameters.ts";

function runOnce(values: DependencyAvailabilityValues, seed: number, record?: Recorder): RunResult {
  const run = simulate(values, seed);
  if (record) recordOutages(values, run, record);
  const measurement = measure(values, run);
  return {
    verdicts: {},
    metrics: {
      availability: measurement.availability,
      hoursDown: measurement.hoursDownPerMonth,
      hoursDegraded: measurement.hoursDegradedPerMonth,
    },
    traceHash: run.traceHash,
    events: run.events,
  };
}

/** Simulates years of failures and repairs for a service's dependencies. */
export const dependencyAvailability = defineExperiment({
  id: "dependency-availability",
  title: "Dependencies in series",
  summary:
    "A service calls several others. Each fails and recovers independently, at random. The service is down while a " +
    "hard dependency is down, and degraded while only soft ones are.",
  leavesOut:
    "Dependencies fail independently of one another and are either up or down. The service itself never fails, every " +
    "request needs every hard dependency, and a fallback always works.",
  parameters: dependencyAvailabilityParameters,
  metrics: {
    availability: { label: "service availability", unit: "%", digits: 2 },
    hoursDown: { label: "downtime per 30 days", unit: "h", digits: 1 },
    hoursDegraded: { label: "degraded time per 30 days", unit: "h", digits: 1 },
  },
  validate: findParameterError,
  run: (values, seed) => runOnce(values, seed),
  record: runOnce,
  picture(values, seed, comparison) {
    return drawDependencyAvailability(
      { values, run: simulate(values, seed) },
      comparison === undefined ? undefined : { ...comparison, run: simulate(comparison.values, seed) },
    );
  },
});
