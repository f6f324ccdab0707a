import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { commonCause, monthlyReport } from "../scenarios/delivery.scenario.ts";
import { batchSize } from "../scenarios/batch-size.scenario.ts";
import { batchScene } from "../scenes/delivery.scene.ts";

/** The percentage of deployments with at least one bad change. */
function computeRollbackRate(batch: number, bad: number): number {
  let good = 1;
  for (let change = 0; change < batch; change += 1) good *= 1 - bad;
  return (1 - good) * 100;
}

const largeBatchesFail = claim({
  id: "large-batches-fail",
  scene: batchScene,
  description: "If one change in fifty is bad, a third of twenty-change deployments are rolled back.",
  experiment: batchSize,
  parameters: { batch: 20, failPercent: 2 },
  expect: agrees("failed", { value: computeRollbackRate(20, 0.02), formula: "1 − 0.98²⁰", within: 2, seeds: 100 }),
  inFigure: "twenty at a time",
  label: "Twenty changes at a time",
  control: {
    inFigure: "one at a time",
    label: "One at a time",
    description: "Deployed one at a time, only the bad changes are rolled back: one deployment in fifty.",
    parameters: { batch: 1, failPercent: 2 },
    expect: differs("failed", { value: computeRollbackRate(20, 0.02), formula: "1 − 0.98²⁰", by: 25, seeds: 100 }),
  },
  figure: { kind: "sweep", parameter: "batch", values: [1, 5, 10, 20, 30, 40, 50], metrics: ["failed"], runs: 30 },
  sources: ["forsgren-2018"],
  leavesOut:
    "The number of deployments. Twenty times as many small ones produce about as many failures in total, but each failure holds up only one change.",
  breaksWhen: "Deployments are so expensive that you can't afford many. Make them cheap first.",
});

const smallBatchesAreFaster = claim({
  id: "small-batches-are-faster",
  description:
    "At ten changes per day, the average change is live within a day with batches of five, but not with batches of twenty.",
  experiment: batchSize,
  parameters: { batch: 5 },
  expect: holds("withinADay", { seeds: 100 }),
  inFigure: "five at a time",
  label: "Five at a time",
  control: {
    inFigure: "twenty at a time",
    label: "Twenty at a time",
    description:
      "A change waits for nineteen others. One deployment in three fails, and then the team has to check all twenty.",
    parameters: { batch: 20 },
    expect: violated("withinADay", { seeds: 100, atLeast: 100 }),
  },
  knobs: ["batch", "deployHours", "searchHours"],
  figure: { kind: "sweep", parameter: "batch", values: [1, 5, 10, 20, 30, 40, 50], metrics: ["leadTime"], runs: 100 },
  sources: ["forsgren-2018"],
  breaksWhen:
    "A deployment takes longer than the next batch takes to fill, so deployments queue up. With twice as many changes per day, a batch of twenty fills in half the time, and the gap narrows.",
});

const noDifference = { value: 0, formula: "deployment frequency has no effect on failures", seeds: 60 } as const;

const surveyIsConfounded = claim({
  id: "frequent-and-safe-without-a-cause",
  description:
    "The teams that deploy most can have a third the failure rate of those that deploy least, even if deployment frequency has no effect.",
  experiment: commonCause,
  parameters: { common: 100 },
  expect: differs("gap", { ...noDifference, by: 10 }),
  label: "Some systems are easier",
  control: {
    label: "All systems are alike",
    description: "Without a common cause, both groups fail equally often.",
    parameters: { common: 0 },
    expect: agrees("gap", { ...noDifference, within: 0.5 }),
  },
  figure: { kind: "bars", metrics: ["often", "seldom"], runs: 20 },
  sources: ["forsgren-2018"],
  leavesOut: "This shows what's possible, not that the surveys are wrong. Their authors are aware of the problem.",
  breaksWhen: "You change one thing in your own team and compare the team with its own past.",
});

const monthlyRatesAreNoisy = claim({
  id: "ten-deployments-say-nothing",
  description:
    "With a 10% failure rate and ten deployments a month, six out of ten monthly reports show either no failures or at least double the true rate.",
  experiment: monthlyReport,
  parameters: { deployments: 10 },
  expect: violated("near", { seeds: 1_000, atLeast: 500 }),
  label: "10 deployments per month",
  control: {
    label: "200 deployments per month",
    description: "With 200 deployments, the report is close to the true rate every month.",
    parameters: { deployments: 200 },
    expect: holds("near", { seeds: 300 }),
  },
  figure: { kind: "runs", runs: 200, violated: "zero, or double the rate", held: "close to the true rate" },
  sources: ["dora-metrics"],
  leavesOut: "If failures cluster in bad weeks, months vary even more.",
  breaksWhen: "You look at a whole year, or at a hundred deployments.",
});

export const claims: readonly Claim[] = [
  largeBatchesFail,
  smallBatchesAreFaster,
  surveyIsConfounded,
  monthlyRatesAreNoisy,
];
