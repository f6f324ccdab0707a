import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import {
  costlyRule,
  delayedCrash,
  removedServers,
  dnsWithdrawal,
  backupMethods,
  coldStart,
} from "../scenarios/outages-replayed.scenario.ts";
import { delayedCrashScene } from "../scenes/outages-replayed.scene.ts";

const alwaysFails = violated("serves", { seeds: 20, atLeast: 20 });
const neverFails = holds("serves", { seeds: 20 });

const removingHalfFailsAll = claim({
  id: "half-of-the-servers-answer-nobody",
  description:
    "If a command removes half of forty servers at 60% utilization, almost no requests succeed, even though five " +
    "sixths of the required capacity is left.",
  experiment: removedServers,
  parameters: { taken: 20 },
  expect: alwaysFails,
  label: "The command removes 20 of 40",
  control: {
    label: "The tool has a guardrail",
    description:
      "Given the same command, a tool that won’t push the remaining servers above 70% utilization keeps nearly " +
      "all requests succeeding.",
    parameters: { taken: 20, busiest: 70 },
    expect: neverFails,
  },
  figure: {
    kind: "time",
    panel: "Successful requests",
    run: "{answered:0}% succeed",
    reference: "requests",
    loss: "below",
  },
  sources: ["aws-2017"],
  breaksWhen: "Users wait longer than the queueing delay, or the service sheds requests that it can’t serve in time.",
});

const untestedLossRate = { value: 64.4, formula: "the mean of (1 − e⁻ᵗ)⁵ for t from 2 to 3 years", seeds: 60 } as const;

const untestedBackupsFail = claim({
  id: "five-untried-backups",
  description:
    "Among companies with five kinds of backup that are never tested, 64% can’t restore anything in the third year.",
  experiment: backupMethods,
  parameters: { ways: 5, tried: false },
  expect: agrees("nothing", { ...untestedLossRate, within: 2 }),
  label: "Five kinds, never tested",
  control: {
    label: "One kind, tested monthly",
    description: "With one kind of backup that’s restored every month, almost no company loses everything.",
    parameters: { ways: 1, tried: true },
    expect: differs("nothing", { ...untestedLossRate, by: 55 }),
  },
  figure: { kind: "sweep", parameter: "ways", values: [1, 2, 3, 4, 5, 7, 10], metrics: ["nothing"], runs: 60 },
  knobs: ["tried"],
  sources: ["gitlab-2017"],
  breaksWhen: "Failed backups trigger an alert that someone reads.",
});

const globalRuleOutage = claim({
  id: "one-rule-on-all-servers",
  description:
    "A rule that makes each request take forty times as long causes nearly all requests to fail if it reaches all " +
    "fifty servers at once.",
  experiment: costlyRule,
  parameters: { servers: 50 },
  expect: alwaysFails,
  label: "All servers at once",
  control: {
    label: "One server first",
    description:
      "If the same rule goes to one server first, a check on that server’s error rate rolls it back before the " +
      "others get it.",
    parameters: { servers: 50, first: true },
    expect: neverFails,
  },
  figure: {
    kind: "time",
    panel: "Successful requests",
    run: "{answered:0}% succeed",
    reference: "requests",
    loss: "below",
  },
  sources: ["cloudflare-2019"],
  breaksWhen: "Each rule has a CPU time limit and is skipped if it exceeds it.",
});

const noLookups = { value: 0, formula: "every site has withdrawn", seeds: 30 } as const;

const allSitesWithdraw = claim({
  id: "healthy-name-servers-leave-together",
  description:
    "If DNS servers withdraw from service when they can’t reach the data center, and none of them can, no lookups " +
    "succeed, even though every server is healthy.",
  experiment: dnsWithdrawal,
  parameters: { cut: 20, doubt: false },
  expect: agrees("named", { ...noLookups, within: 0.5 }),
  label: "Each site decides for itself",
  control: {
    label: "Each site checks three peers",
    description:
      "If each site first checks with three peers and stays in service when two have the same problem, users " +
      "still get an address.",
    parameters: { cut: 20, doubt: true },
    expect: differs("named", { ...noLookups, by: 90 }),
  },
  figure: { kind: "sweep", parameter: "cut", values: [0, 5, 10, 12, 14, 16, 18, 20], metrics: ["named"], runs: 30 },
  knobs: ["doubt"],
  sources: ["janardhan-2021"],
  leavesOut:
    "Sites that can’t reach each other either. In that case, a site has to stay in service when it gets no response.",
  breaksWhen: "A few sites never withdraw.",
});

const coldCacheRecovery = claim({
  id: "let-in-all-at-once",
  description:
    "After an outage that emptied the caches, a service that admits all users at once doesn’t recover within " +
    "three minutes. One that admits them gradually does.",
  experiment: coldStart,
  parameters: { steps: false },
  expect: alwaysFails,
  label: "Admit all users at once",
  control: {
    label: "Ramp up gradually",
    description: "If users are admitted in stages of forty seconds each, the service recovers.",
    parameters: { steps: true },
    expect: neverFails,
  },
  figure: {
    kind: "time",
    panel: "Successful requests",
    run: "{answered:0}% succeed",
    reference: "requests",
    loss: "below",
  },
  sources: ["roblox-2022"],
  breaksWhen: "The database can handle the full load without the cache.",
});

const entireFleet = {
  value: 100,
  formula: "four waves × 1 min end before the first crash at 4 min",
  seeds: 60,
} as const;

const rolloutOutrunsCrash = claim({
  id: "a-rollout-outruns-a-delayed-crash",
  scene: delayedCrashScene,
  description:
    "A staged rollout that finishes before a delayed crash appears takes down every site and marks the bad config as good.",
  experiment: delayedCrash,
  parameters: { bake: 1 },
  expect: agrees("crashed", { ...entireFleet, within: 1 }),
  label: "Bake for 1 minute",
  control: {
    label: "Bake for 10 minutes",
    description:
      "The first wave crashes while the rollout is still waiting, so it stops there, and the last known good config stays intact.",
    parameters: { bake: 10 },
    expect: differs("crashed", { ...entireFleet, by: 95 }),
  },
  figure: { kind: "sweep", parameter: "bake", values: [1, 2, 3, 4, 5, 6, 8, 10], metrics: ["crashed"], runs: 60 },
  sources: ["azure-front-door-2025"],
  breaksWhen: "The crash is immediate. Then even a one-minute check stops the rollout after the first wave.",
});

export const claims: readonly Claim[] = [
  removingHalfFailsAll,
  untestedBackupsFail,
  globalRuleOutage,
  allSitesWithdraw,
  coldCacheRecovery,
  rolloutOutrunsCrash,
];
