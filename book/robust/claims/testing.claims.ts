import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { smallChaosExperiment, knownBugs, rampUpAndDown } from "../scenarios/testing.scenario.ts";

const oneOfNine = { value: 1, formula: "one of the nine appears without any fault", seeds: 30 } as const;

const faultFreeTestsMissBugs = claim({
  id: "tests-without-faults-miss-eight-of-nine",
  description:
    "Of nine known bugs in a protocol, fault-free tests find one. The same number of tests with fault injection finds seven.",
  experiment: knownBugs,
  parameters: { faults: false },
  expect: agrees("found", { ...oneOfNine, within: 0.1 }),
  label: "No faults",
  control: {
    label: "Fault injection",
    description: "Each run injects different faults, so the error handling finally gets exercised.",
    parameters: { faults: true },
    expect: differs("found", { ...oneOfNine, by: 5 }),
  },
  figure: { kind: "sweep", parameter: "runs", values: [1, 2, 5, 10], metrics: ["found"] },
  knobs: ["runs", "faults"],
  sources: ["yuan-2014"],
  breaksWhen: "The bug is in code that runs every day. Then any test that checks the result will find it.",
});

const noSuccesses = { value: 0, formula: "the retries keep it down", seeds: 30 } as const;

const noRecoveryAfterOverload = claim({
  id: "a-load-test-has-to-come-back",
  description:
    "Two minutes after being pushed past its limit for 30 seconds, a service is serving no one, at a load it used to handle easily.",
  experiment: rampUpAndDown,
  parameters: { budget: false },
  expect: agrees("answered", { ...noSuccesses, within: 0.1 }),
  label: "Unlimited retries",
  control: {
    label: "10% retry budget",
    description: "The queue drains, and the service recovers on its own.",
    parameters: { budget: true },
    expect: differs("answered", { ...noSuccesses, by: 90 }),
  },
  figure: {
    kind: "sweep",
    parameter: "peak",
    values: [80, 90, 95, 100, 105, 110, 130, 200],
    metrics: ["answered"],
    runs: 30,
  },
  sources: ["bronson-2021"],
  leavesOut: "Users who give up for the day, which would help.",
  breaksWhen: "The test stays below the limit, in which case it tells you nothing about recovery.",
});

const everyTeam = { value: 100, formula: "the impact is real for every team", seeds: 30 } as const;

const smallExperimentMissesImpact = claim({
  id: "a-small-experiment-sees-no-harm",
  description:
    "When a 200-user experiment doubles the number of users with problems, two out of three teams don't notice.",
  experiment: smallChaosExperiment,
  parameters: { people: 200 },
  expect: differs("seen", { ...everyTeam, by: 55 }),
  label: "200 users",
  control: {
    label: "5,000 users",
    description: "200 users have problems instead of 100. That's too many to be chance.",
    parameters: { people: 5_000 },
    expect: agrees("seen", { ...everyTeam, within: 0.5 }),
  },
  figure: {
    kind: "sweep",
    parameter: "people",
    values: [50, 100, 200, 500, 1_000, 2_000, 5_000],
    metrics: ["seen"],
    runs: 30,
  },
  sources: ["chaos-principles"],
  leavesOut: "Support calls, which reveal problems that no graph shows.",
  breaksWhen: "The fault affects everyone in the group. Then ten users are enough.",
});

export const claims: readonly Claim[] = [faultFreeTestsMissBugs, noRecoveryAfterOverload, smallExperimentMissesImpact];
