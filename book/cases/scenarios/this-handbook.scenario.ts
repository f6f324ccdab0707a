import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { defineExperiment, fitParameters, flag, integer, retryStorm } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";

/** Runs the service from the metastable failure chapter with and without the retry limit. */
function runWithAndWithoutLimit(offered: number, seed: number) {
  const run = (policy: string) =>
    retryStorm.run(fitParameters(retryStorm.parameters, { offered, policy, budget: 10 }), seed);
  const limited = run("budget");
  const unlimited = run("naive");
  const toPercent = (goodput = 0): number => Math.min(100, (100 * goodput) / offered);
  return {
    limited: toPercent(limited.metrics["goodput"]),
    free: toPercent(unlimited.metrics["goodput"]),
    matters:
      limited.verdicts["recovers"]?.verdict === "holds" && unlimited.verdicts["recovers"]?.verdict === "violated",
    traceHash: limited.traceHash,
    events: limited.events + unlimited.events,
  };
}

/** Removes a mechanism to see whether it made any difference. */
export const withAndWithout: AnyExperiment = defineExperiment({
  id: "with-and-without",
  title: "With and without the fix",
  summary:
    "A service’s capacity drops from 100 to 40 requests per second for ten seconds. It runs twice: once with a " +
    "retry limit and once without.",
  leavesOut: "Everything that the retry-storm experiment leaves out, since both runs use it.",
  parameters: {
    offered: integer("requests", { unit: "/s", min: 10, max: 95, step: 5, default: 20 }, "The capacity is 100."),
  },
  properties: { matters: { description: "The service recovers with the limit but not without it." } },
  metrics: {
    limited: { label: "final success rate with the limit", unit: "%", digits: 0 },
    free: { label: "final success rate without it", unit: "%", digits: 0 },
  },
  run({ offered }, seed) {
    const { limited, free: unlimited, matters, traceHash, events } = runWithAndWithoutLimit(offered, seed);
    const message = `By the end, ${limited.toFixed(0)}% succeed with the limit and ${unlimited.toFixed(0)}% without it.`;
    return {
      verdicts: { matters: { verdict: matters ? "holds" : "violated", message } },
      metrics: { limited, free: unlimited },
      traceHash,
      events,
    };
  },
  picture({ offered }, seed) {
    const points = [10, 20, 30, 40, 60, 80, 90].map((x) => ({ x, ...runWithAndWithoutLimit(x, seed) }));
    return {
      kind: "curve",
      title: "With and without the limit",
      x: { label: "requests", unit: "/s" },
      y: { label: "final success rate", unit: "%", scale: "linear" },
      series: [
        { label: "without it", role: "control", points: points.map(({ x, free: unlimited }) => ({ x, y: unlimited })) },
        { label: "with the limit", role: "run", points: points.map(({ x, limited }) => ({ x, y: limited })) },
      ],
      here: offered,
      description: "At low traffic, the limit makes no difference.",
    };
  },
});

/** Tests that pass even though there's a bug. */
export const passingTests: AnyExperiment = smallModel({
  id: "clean-tests",
  title: "Tests that find nothing",
  summary: "A program fails in one run out of twenty. A thousand teams each test it several times.",
  leavesOut: "Runs are independent. Tests that do the same thing every time find fewer bugs.",
  parameters: {
    runs: integer("test runs per team", { min: 1, max: 200, default: 20 }, "Each run passes or fails at random."),
  },
  metrics: { clean: { label: "teams that see no failure", unit: "%", digits: 0 } },
  chart: { metric: "clean", parameter: "runs", at: [1, 5, 10, 20, 40, 60, 80, 100] },
  measure({ runs }, seed) {
    const random = keyedRandom(seed);
    let missed = 0;
    for (let team = 0; team < 1_000; team += 1) {
      let hasFailed = false;
      for (let run = 0; run < runs && !hasFailed; run += 1) hasFailed = random.unit(1, team, run) < 0.05;
      if (!hasFailed) missed += 1;
    }
    return { clean: missed / 10 };
  },
});

/** Teams try useless ideas and report the best one. */
export const bestOfMany: AnyExperiment = smallModel({
  id: "best-of-many",
  title: "The best of many useless ideas",
  summary:
    "A thousand teams try ideas that change nothing. The test gives a false positive one time in twenty. Each " +
    "team reports its first success.",
  leavesOut: "Ideas that actually work, and teams that report every attempt.",
  parameters: {
    ideas: integer("ideas per team", { min: 1, max: 60, default: 20 }, "All of them are useless."),
    again: flag("retest a success", false, "A success only counts if a second test confirms it."),
  },
  metrics: { fooled: { label: "teams that report a success", unit: "%", digits: 0 } },
  chart: { metric: "fooled", parameter: "ideas", at: [1, 5, 10, 20, 30, 40, 60] },
  measure({ ideas, again: retests }, seed) {
    const random = keyedRandom(seed);
    let falsePositives = 0;
    for (let team = 0; team < 1_000; team += 1) {
      let idea = 0;
      while (idea < ideas && random.unit(1, team, idea) >= 0.05) idea += 1;
      if (idea < ideas && (!retests || random.unit(2, team) < 0.05)) falsePositives += 1;
    }
    return { fooled: falsePositives / 10 };
  },
});
