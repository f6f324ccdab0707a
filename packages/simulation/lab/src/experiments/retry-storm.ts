import { simulateService } from "@fieldbook/load";
import { defineExperiment } from "../experiment.ts";
import type { RunResult } from "../experiment.ts";
import type { Recorder } from "../scenes/recording.ts";
import { observeRetryStorm } from "./retry-storm-events.ts";
import type { RetryStormValues } from "./retry-storm-parameters.ts";
import { findParameterError, buildServiceModel } from "./retry-storm-model.ts";
import { computeOutcome } from "./retry-storm-outcome.ts";
import { retryStormParameters } from "./retry-storm-parameters.ts";
import { describeOutcome, drawRetryStorm } from "./retry-storm-chart.ts";

function runStorm(values: RetryStormValues, seed: number, record?: Recorder): RunResult {
  const run = simulateService(buildServiceModel(values), seed, record && observeRetryStorm(values, record));
  const outcome = computeOutcome(values, run);
  const restOfRun = values.duration - values.calmSeconds - values.dipSeconds;
  return {
    verdicts: {
      recovers: { verdict: outcome.recovers ? "holds" : "violated", message: describeOutcome(outcome) },
    },
    metrics: {
      goodput: outcome.goodput,
      wastedShare: outcome.wastedShare,
      secondsToRecover: outcome.secondsToRecover ?? restOfRun,
      amplification: outcome.amplification,
      peakAmplification: outcome.peakAmplification,
    },
    traceHash: run.traceHash,
    events: run.events,
  };
}

/** Simulates a brief capacity dip with clients that time out and retry. */
export const retryStorm = defineExperiment({
  id: "retry-storm",
  title: "Retry storm",
  summary:
    "Requests arrive at random at a service with a few workers and a queue. The service briefly loses " +
    "capacity. Clients time out and may retry, but the service doesn't know they've given up.",
  leavesOut:
    "One service and one kind of request, with no network delay, cache, autoscaling, or page reloads. All clients " +
    "share one retry budget, and rejections are immediate. Service times are exponential and don't depend on the load.",
  parameters: retryStormParameters,
  properties: {
    recovers: { description: "Goodput in the last 60 s is at least 95% of the offered load." },
  },
  metrics: {
    goodput: { label: "goodput in the last minute", unit: "requests/s", digits: 1 },
    wastedShare: { label: "work wasted in the last minute", unit: "%", digits: 1 },
    secondsToRecover: { label: "recovery time after the dip, or the rest of the run", unit: "s", digits: 0 },
    amplification: { label: "attempts per request in the last minute", unit: "", digits: 2 },
    peakAmplification: { label: "attempts per request, peak", unit: "", digits: 2 },
  },
  validate: findParameterError,
  run: (values, seed) => runStorm(values, seed),
  record: runStorm,
  picture(values, seed, comparison) {
    const main = { values, run: simulateService(buildServiceModel(values), seed) };
    return drawRetryStorm(
      main,
      comparison === undefined
        ? undefined
        : { ...comparison, run: simulateService(buildServiceModel(comparison.values), seed) },
    );
  },
});
