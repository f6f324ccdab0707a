import { keyedRandom, naturalExponential } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { integer } from "@fieldbook/lab";
import { withBound } from "../../modeling/with-bound.ts";
import { smallModel } from "../../modeling/small-model.ts";

const streams = { ease: 1, frequency: 2, fails: 3, deployment: 4 } as const;

/** Approximates a standard normal by summing four uniform samples, scaled to mean 0 and variance 1. */
const sampleApproximateNormal = (random: KeyedRandom, stream: number, team: number): number =>
  (random.unit(stream, team, 0) +
    random.unit(stream, team, 1) +
    random.unit(stream, team, 2) +
    random.unit(stream, team, 3) -
    2) *
  Math.sqrt(3);

const teams = 2_000;

/** A survey in which deployment frequency has no effect, and a confounder makes teams both fast and safe. */
export const commonCause: AnyExperiment = smallModel({
  id: "common-cause",
  title: "What a survey of teams can show",
  summary:
    "Of 2,000 teams, some have a system that's easy to change, so they deploy more often and fewer of their changes fail. Deployment frequency itself has no effect on failures.",
  leavesOut: "Everyone answers truthfully, and systems don't get easier or harder to change.",
  parameters: {
    common: integer(
      "strength of the common cause",
      { unit: "%", min: 0, max: 100, step: 10, default: 100 },
      "How strongly ease of change affects both deployment frequency and failures. 0 means not at all.",
    ),
  },
  metrics: {
    often: { label: "change failure rate, most frequent quartile", unit: "%", digits: 0 },
    seldom: { label: "change failure rate, least frequent quartile", unit: "%", digits: 0 },
    gap: { label: "difference between the two", unit: "%", digits: 0 },
  },
  chart: { metric: "gap", parameter: "common", at: [0, 20, 40, 60, 80, 100] },
  measure({ common }, seed) {
    const random = keyedRandom(seed);
    const responses = Array.from({ length: teams }, (_, team) => {
      const ease = (common / 100) * sampleApproximateNormal(random, streams.ease, team);
      const frequency = ease + sampleApproximateNormal(random, streams.frequency, team);
      const safety = ease + sampleApproximateNormal(random, streams.fails, team);
      return { frequency, fails: Math.min(100, 15 * naturalExponential(-0.6 * safety)) };
    }).toSorted((a, b) => a.frequency - b.frequency);
    const mean = (group: typeof responses): number => group.reduce((sum, { fails }) => sum + fails, 0) / group.length;
    const bottomQuartile = mean(responses.slice(0, teams / 4));
    const topQuartile = mean(responses.slice(-teams / 4));
    return { often: topQuartile, seldom: bottomQuartile, gap: bottomQuartile - topQuartile };
  },
});

const oneMonth = smallModel({
  id: "one-month-of-deployments",
  title: "One month's report",
  summary:
    "The true failure rate is 10% every month. The report shows the percentage of this month's deployments that failed.",
  leavesOut: "Deployments fail independently, and everyone agrees on what counts as a failure.",
  parameters: {
    deployments: integer("deployments per month", { min: 5, max: 500, default: 10 }, "For one team."),
  },
  metrics: {
    shown: { label: "reported failure rate", unit: "%", digits: 0 },
    off: { label: "difference from the true rate", unit: "%", digits: 0 },
  },
  chart: { metric: "shown", parameter: "deployments", at: [5, 10, 20, 50, 100, 200, 500] },
  measure({ deployments }, seed) {
    const random = keyedRandom(seed);
    let failed = 0;
    for (let deployment = 0; deployment < deployments; deployment += 1)
      if (random.chance(100_000, streams.deployment, deployment)) failed += 1;
    const reportedRate = (100 * failed) / deployments;
    return { shown: reportedRate, off: Math.abs(reportedRate - 10) };
  },
});

/** How far one month's report is from the true rate. */
export const monthlyReport: AnyExperiment = withBound(oneMonth, "near", {
  description: "The report shows more than 0% and less than 20%.",
  metric: "off",
  atMost: 9.9,
});
