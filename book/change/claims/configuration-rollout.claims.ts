import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { drift, flagTests, rollbackSpeed, alertScope } from "../scenarios/configuration-rollout.scenario.ts";
import { constantWork } from "../scenarios/constant-work.scenario.ts";
import { rollbackScene } from "../scenes/configuration-rollout.scene.ts";

const thirdWave = {
  value: 40,
  formula: "the first wave in which a 10% error rate exceeds 1.5% of all requests: 1, 10, 40",
  seeds: 30,
} as const;

const globalAlertIsLate = claim({
  id: "an-alert-on-all-misses-the-first-wave",
  description: "A global error rate alert misses a config that fails 10% of requests until 40% of customers have it.",
  experiment: alertScope,
  parameters: { failing: 10, apart: false },
  expect: agrees("reached", { ...thirdWave, within: 1 }),
  label: "One global alert",
  control: {
    label: "Per-wave alert",
    description: "Measured separately, the first wave reveals the problem within minutes.",
    parameters: { failing: 10, apart: true },
    expect: differs("reached", { ...thirdWave, by: 30 }),
  },
  figure: { kind: "sweep", parameter: "failing", values: [3, 5, 10, 20, 50, 100], metrics: ["reached"], runs: 30 },
  knobs: ["apart", "failing"],
  sources: ["tang-2015"],
  leavesOut: "Background errors. Every normal day has some, and they hide the first wave even better.",
  breaksWhen: "The config fails every request. Then the alert fires when 10% of customers have it.",
});

const expectedDowntime = { value: 85.7, formula: "10 + 1 + (9% × 30 + 30% × 60 + 60% × 90) min", seeds: 30 } as const;

const stagedRollbackIsSlow = claim({
  id: "a-cure-in-waves",
  scene: rollbackScene,
  description: "If a bad config is rolled back in waves, the average customer is down for 86 minutes instead of 11.",
  experiment: rollbackSpeed,
  parameters: { rings: true, wait: 30 },
  expect: agrees("minutes", { ...expectedDowntime, within: 0.5 }),
  label: "Roll back in waves",
  control: {
    label: "Roll back at once",
    description: "A config that has already baked doesn't need another staged rollout.",
    parameters: { rings: false, wait: 30 },
    expect: differs("minutes", { ...expectedDowntime, by: 70 }),
  },
  figure: { kind: "bars", metrics: ["minutes"], runs: 30 },
  sources: ["cloudflare-november-2025"],
  breaksWhen:
    "The last known good config is bad too, or servers have to restart to apply it and overload their dependencies by all restarting at once.",
});

const pairwiseTesting = claim({
  id: "eight-runs-for-twenty-switches",
  description:
    "Eight test runs find every bug that depends on two of twenty flags. Testing each flag alone misses a quarter of them.",
  experiment: flagTests,
  parameters: { needs: 2, pairs: true },
  expect: holds("found", { seeds: 1_000 }),
  label: "Eight pairwise runs",
  control: {
    label: "Each flag alone, 21 runs",
    description: "The 21 runs that test each flag alone never turn on two together.",
    parameters: { needs: 2, pairs: false },
    expect: violated("found", { seeds: 1_000, atLeast: 150 }),
  },
  figure: { kind: "runs", runs: 100, violated: "bug missed", held: "bug triggered" },
  knobs: ["pairs", "needs"],
  sources: ["nist-interactions"],
  leavesOut: "In practice, noticing the bug is harder than triggering it.",
  breaksWhen: "The bug depends on three flags. Then the eight runs miss about a quarter.",
});

const driftRate = { value: 95.1, formula: "1 − (1 − 3/365)³⁶⁵", seeds: 60 } as const;

const manualChangesDrift = claim({
  id: "three-changes-a-year-by-hand",
  description: "After a year with three manual changes per server, 95% of servers differ from the repository.",
  experiment: drift,
  parameters: { days: 365, changes: 3 },
  expect: agrees("differ", { ...driftRate, within: 1 }),
  label: "Never reset",
  control: {
    label: "Reset every night",
    description: "A nightly reset leaves only today's changes.",
    parameters: { days: 1, changes: 3 },
    expect: differs("differ", { ...driftRate, by: 90 }),
  },
  figure: { kind: "sweep", parameter: "days", values: [1, 30, 90, 180, 365, 730], metrics: ["differ"], runs: 5 },
  sources: ["argo-cd-sync"],
  leavesOut: "Some servers are changed far more often than others.",
  breaksWhen: "Engineers can't log in to servers, and every change replaces the server with a new one.",
});

const workIsConstant = claim({
  id: "constant-work-is-calm",
  description:
    "If hosts poll for their entire config at a fixed interval, control plane load is the same during a crisis as before it.",
  experiment: constantWork,
  parameters: { constant: true },
  expect: holds("steady", { seeds: 50 }),
  whatever: ["factor", "hosts", "calm"],
  inFigure: "constant work",
  label: "Poll for everything",
  control: {
    inFigure: "changes pushed",
    label: "Push only changes",
    description: "Twenty times as many changes mean twenty times as much work, at the worst possible time.",
    parameters: { constant: false },
    expect: violated("steady", { seeds: 50, atLeast: 50 }),
  },
  knobs: ["constant", "factor", "hosts"],
  figure: { kind: "bars", metrics: ["calmBusy", "crisisBusy"] },
  sources: ["maccarthaigh-2021"],
  breaksWhen: "The config is so large that polling for it costs more than the worst crisis would.",
});

export const claims: readonly Claim[] = [
  globalAlertIsLate,
  stagedRollbackIsSlow,
  pairwiseTesting,
  manualChangesDrift,
  workIsConstant,
];
