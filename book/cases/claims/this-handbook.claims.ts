import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { bestOfMany, passingTests, withAndWithout } from "../scenarios/this-handbook.scenario.ts";

const controlAlsoRecovers = claim({
  id: "a-true-sentence-can-prove-nothing",
  description:
    "At 20 requests per second and a capacity of 100, a service recovers from ten bad seconds with or without a " +
    "retry limit.",
  experiment: withAndWithout,
  parameters: { offered: 20 },
  expect: violated("matters", { seeds: 20, atLeast: 20 }),
  label: "20 requests per second",
  control: {
    label: "80 requests per second",
    description: "At 80 requests per second, the service recovers with the limit but not without it.",
    parameters: { offered: 80 },
    expect: holds("matters", { seeds: 20 }),
  },
  figure: { kind: "bars", metrics: ["limited", "free"] },
  sources: ["bronson-2021"],
  leavesOut: "Multiple services, and different kinds of requests.",
  breaksWhen: "Traffic is high enough that the service can’t keep up with four attempts per request.",
});

const missRate = { value: 35.8, formula: "0.95²⁰", seeds: 60 } as const;

const passingTestsMissBug = claim({
  id: "twenty-clean-tests",
  description: "If a bug shows up in one run out of twenty, 36% of the teams that run the test twenty times miss it.",
  experiment: passingTests,
  parameters: { runs: 20 },
  expect: agrees("clean", { ...missRate, within: 1 }),
  label: "Twenty runs",
  control: {
    label: "A hundred runs",
    description: "If each team does a hundred runs, almost none of them miss it.",
    parameters: { runs: 100 },
    expect: differs("clean", { ...missRate, by: 30 }),
  },
  figure: { kind: "sweep", parameter: "runs", values: [1, 5, 10, 20, 40, 60, 80, 100], metrics: ["clean"], runs: 60 },
  sources: ["jovanovic-1997"],
  breaksWhen: "The bug shows up in every run, or in none.",
});

const falsePositiveRate = { value: 64.2, formula: "1 − 0.95²⁰", seeds: 60 } as const;

const multipleComparisons = claim({
  id: "the-best-of-twenty-useless-ideas",
  description:
    "If teams test twenty useless ideas and report the first one that passes, 64% of them have a success to report.",
  experiment: bestOfMany,
  parameters: { ideas: 20, again: false },
  expect: agrees("fooled", { ...falsePositiveRate, within: 1 }),
  label: "Report the first success",
  control: {
    label: "Retest it first",
    description: "If teams retest a success before reporting it, few of them are fooled.",
    parameters: { ideas: 20, again: true },
    expect: differs("fooled", { ...falsePositiveRate, by: 55 }),
  },
  figure: { kind: "sweep", parameter: "ideas", values: [1, 5, 10, 20, 30, 40, 60], metrics: ["fooled"], runs: 4 },
  knobs: ["again"],
  sources: ["herndon-2013"],
  breaksWhen: "The team commits in advance to which idea it will report on.",
});

export const claims: readonly Claim[] = [controlAlsoRecovers, passingTestsMissBug, multipleComparisons];
