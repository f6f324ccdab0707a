import type { AnyExperiment } from "@fieldbook/lab";
import { defineExperiment, flag, integer } from "@fieldbook/lab";
import { keyedRandom, milliseconds, naturalLogarithm, seconds } from "@fieldbook/kernel";
import type { GraphRun, Rollout, ServiceGraph } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import { smallModel } from "../../modeling/small-model.ts";
import { recordRelease } from "./release-events.ts";

const rate = 50;

/** Twenty lightly loaded instances, and a change that reaches them without a restart. */
const buildRolloutGraph = (durationSeconds: number, rollout: Omit<Rollout, "service" | "what">): ServiceGraph => ({
  name: "A service with twenty instances",
  duration: seconds(durationSeconds),
  sources: { users: { arrivals: { kind: "poisson", rate }, calls: { to: "api", timeout: seconds(1) } } },
  services: {
    api: {
      instances: 20,
      concurrency: 4,
      queue: { bound: 20 },
      steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(20) } }],
    },
  },
  rollouts: [{ service: "api", what: "configuration", ...rollout }],
});

interface Release {
  readonly failing: number;
  readonly waves: boolean;
  readonly gate: boolean;
  readonly noticed: number;
}

const buildReleaseGraph = ({ failing: errorPercent, waves, gate, noticed: noticedMinutes }: Release): ServiceGraph =>
  buildRolloutGraph(60 + 60 * noticedMinutes, {
    at: seconds(60),
    waves: waves ? [0.05, 0.25, 1] : [1],
    bake: seconds(120),
    defect: { errorShare: errorPercent / 100 },
    ...(gate ? { gate: { errorShare: 0.02, minimum: 50, rollBack: true } } : {}),
  });

/** A bad release with waves, a gate, both, or neither. */
export const wavesAndGate: AnyExperiment = smallModel({
  id: "waves-and-gate",
  title: "Waves with a gate",
  summary:
    "Twenty instances get 50 requests per second. After a minute, a bad version is released, either to all of them at once or to 5%, 25%, and 100%, two minutes apart. A gate rolls it back when the error rate on the updated instances exceeds 2%. Without a gate, it stays until engineers notice.",
  leavesOut: "The gate sees each failure instantly. Real gates lag by a minute or two.",
  parameters: {
    failing: integer("bad version's error rate", { unit: "%", min: 0, max: 100, step: 5, default: 20 }, ""),
    waves: flag("release in waves", true, "Off: all instances get it at once."),
    gate: flag("gate", false, "The gate checks every twelve seconds."),
    noticed: integer(
      "time until engineers notice",
      { unit: "min", min: 1, max: 60, default: 9 },
      "Measured from the start of the release. They then roll it back.",
    ),
  },
  metrics: { failed: { label: "failed requests", unit: "", digits: 0 } },
  chart: { metric: "failed", parameter: "failing", at: [0, 20, 50, 100] },
  graph: buildReleaseGraph,
  measure(values, seed, record) {
    const graph = buildReleaseGraph(values);
    const run = record ? recordRelease(graph, seed, record) : simulateGraph(graph, seed);
    const { requests, successes } = run.sources["users"]!.totals;
    return { failed: requests - successes };
  },
});

const releases = 100;

/** How often a small canary gives the wrong verdict. */
export const canarySample: AnyExperiment = smallModel({
  id: "canary-sample",
  title: "Canary sample size",
  summary:
    "The normal error rate is 1%, and a bad version's is higher. A gate checks the requests the canary has served and halts the release if more than 1.5% failed. The run includes 100 bad releases and 100 good ones.",
  leavesOut: "Requests fail independently. Real failures come in bursts, which requires a larger sample.",
  parameters: {
    requests: integer(
      "canary requests",
      { min: 20, max: 10_000, step: 20, default: 200 },
      "The gate decides after this many requests.",
    ),
    failing: integer("bad version's error rate", { unit: "%", min: 2, max: 50, default: 2 }, "A good version's is 1%."),
  },
  metrics: {
    passed: { label: "bad releases that pass", unit: "%", digits: 0 },
    halted: { label: "good releases that are halted", unit: "%", digits: 0 },
  },
  chart: { metric: "passed", parameter: "requests", at: [100, 200, 500, 1_000, 2_000, 5_000] },
  measure({ requests, failing: errorPercent }, seed) {
    const random = keyedRandom(seed);
    const countHalted = (errorRate: number, stream: number): number => {
      let halted = 0;
      for (let release = 0; release < releases; release += 1) {
        let failures = 0;
        for (let request = 0; request < requests; request += 1)
          if (random.unit(stream, release, request) < errorRate) failures += 1;
        if (failures > requests * 0.015) halted += 1;
      }
      return (100 * halted) / releases;
    };
    return { passed: 100 - countHalted(errorPercent / 100, 1), halted: countHalted(0.01, 2) };
  },
});

const instances = 1_000;
export const waveSizes = [10, 100, instances];

/** Returns the hour of the first crash, and how many instances have the leak by then. */
export function rollOutLeak(
  bakeHours: number,
  seed: number,
): { readonly reached: number; readonly firstCrash: number } {
  const random = keyedRandom(seed);
  let reached = 0;
  let firstCrash = Infinity;
  for (const [wave, size] of waveSizes.entries()) {
    const now = wave * bakeHours;
    if (firstCrash <= now) break;
    // Weibull with scale 6 and shape 4.
    for (; reached < size; reached += 1)
      firstCrash = Math.min(firstCrash, now + 6 * Math.sqrt(Math.sqrt(-naturalLogarithm(1 - random.unit(1, reached)))));
  }
  return { reached, firstCrash };
}

/** A version that leaks memory, rolled out with too short a bake time. */
export const slowLeak: AnyExperiment = smallModel({
  id: "slow-leak",
  title: "A slow memory leak",
  summary:
    "A new version leaks memory. Most instances crash four to eight hours after the update, and a few much sooner. The release goes to 10, 100, and then all 1,000 instances. The first crash halts it.",
  leavesOut: "All instances are equally busy, and the first crash is noticed immediately.",
  parameters: {
    watched: integer(
      "bake time per wave",
      { unit: "h", min: 1, max: 24, default: 1 },
      "How long to wait before starting the next wave.",
    ),
  },
  metrics: { reached: { label: "instances with the leak at the first crash", unit: "", digits: 0 } },
  chart: { metric: "reached", parameter: "watched", at: [1, 2, 3, 4, 6, 8, 12] },
  measure: ({ watched }, seed) => ({ reached: rollOutLeak(watched, seed).reached }),
});

const durationSeconds = 120;
const releasedAt = 20;
const slice = seconds(1);

const buildRollbackGraph = ({
  data: changesData,
  back: rollsBack,
}: {
  readonly data: boolean;
  readonly back: boolean;
}): ServiceGraph =>
  buildRolloutGraph(durationSeconds, {
    at: seconds(releasedAt),
    waves: [1],
    bake: seconds(60),
    defect: { errorShare: 0.1, after: seconds(20) },
    gate: { errorShare: 0.02, minimum: 50, rollBack: rollsBack },
    ...(changesData ? { dataChangesAt: seconds(releasedAt) } : {}),
  });

const getSuccessSeries = (run: GraphRun): readonly number[] => [...run.sources["users"]!.series.successes];

/** The percentage of requests that succeeded in the last minute. */
function computeFinalSuccessRate(run: GraphRun): number {
  const { requests, successes } = run.sources["users"]!.series;
  const sum = (values: Readonly<Float64Array>): number =>
    values.slice(durationSeconds - 60, durationSeconds).reduce((total, value) => total + value, 0);
  return Math.min(100, (100 * sum(successes)) / sum(requests));
}

const describeRun = (run: GraphRun): string =>
  `${computeFinalSuccessRate(run).toFixed(0)}% of requests succeed in the last minute.`;

/** A rollback to an old version after the new one has changed the data. */
export const rollbackAfterMigration: AnyExperiment = defineExperiment({
  id: "back-to-new-data",
  title: "Rolling back after a data change",
  summary:
    "A new version changes data that all instances share. Twenty seconds later, one request in ten starts failing. A gate notices and rolls back to the old version.",
  leavesOut:
    "The whole service switches versions instantly, in both directions. A real rollout takes minutes, with both versions side by side.",
  parameters: {
    data: flag("only the new version can read the data", true, "Off: both versions can."),
    back: flag("the gate rolls back", true, "Off: it only halts the release."),
  },
  properties: { recovers: { description: "At least 95% of requests succeed in the last minute." } },
  metrics: { answered: { label: "successful in the last minute", unit: "%", digits: 0 } },
  graph: buildRollbackGraph,
  run(values, seed) {
    const run = simulateGraph(buildRollbackGraph(values), seed, { slice });
    const successRate = computeFinalSuccessRate(run);
    return {
      verdicts: { recovers: { verdict: successRate >= 95 ? "holds" : "violated", message: describeRun(run) } },
      metrics: { answered: successRate },
      traceHash: run.traceHash,
      events: run.handledEvents,
    };
  },
  picture(values, seed, comparison) {
    const run = simulateGraph(buildRollbackGraph(values), seed, { slice });
    const controlSuccesses =
      comparison && getSuccessSeries(simulateGraph(buildRollbackGraph(comparison.values), seed, { slice }));
    return {
      kind: "time-series",
      x: getSuccessSeries(run).map((_, second) => second),
      panels: [
        {
          title: "Responses",
          unit: "/s",
          series: [
            { label: "requests", role: "reference", values: getSuccessSeries(run).map(() => rate) },
            ...(controlSuccesses === undefined
              ? []
              : [{ label: comparison!.name, role: "control" as const, values: controlSuccesses }]),
            { label: "successful", role: "run", values: getSuccessSeries(run) },
          ],
        },
      ],
      spans: [{ from: releasedAt, to: releasedAt + 20, label: "new version healthy" }],
      description: describeRun(run),
    };
  },
});
