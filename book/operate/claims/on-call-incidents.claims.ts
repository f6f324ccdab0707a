import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { firstResponse, repairTimes, missedPages } from "../scenarios/on-call-incidents.scenario.ts";

const expectedMissedPages = {
  value: 25.6,
  formula: "1,000 × (2.5% + 97.5% × 2.5% × 2.5%)",
  seeds: 200,
} as const;

const correlatedMissedPages = claim({
  id: "a-second-phone-on-the-same-network",
  description:
    "If half the reasons for missing a page affect both on-call engineers, they both miss 26 pages in 1,000, not 2 or 3.",
  experiment: missedPages,
  parameters: { people: 2, shared: 50 },
  expect: agrees("unheard", { ...expectedMissedPages, within: 2 }),
  label: "On the same network",
  control: {
    label: "Nothing in common",
    description: "Two phones that fail independently are rarely unreachable at the same time.",
    parameters: { people: 2, shared: 0 },
    expect: differs("unheard", { ...expectedMissedPages, by: 20 }),
  },
  figure: { kind: "sweep", parameter: "shared", values: [0, 20, 40, 50, 60, 80, 100], metrics: ["unheard"], runs: 20 },
  knobs: ["shared", "people"],
  sources: ["rogers-report-2024", "pagerduty-response"],
  leavesOut: "One missed page in twenty is an assumption. Measure your own rate.",
  breaksWhen: "The phones have nothing in common: different networks, different apps, different locations.",
});

const expectedOutage = {
  value: 79.7,
  formula: "10 min + 70% × (10 min + 40 min × e^(1.27² / 2))",
  seeds: 100,
} as const;

const rollBackFirst = claim({
  id: "take-the-last-change-back-first",
  description:
    "Even if the last change causes only 30% of outages, rolling it back before investigating cuts the average outage from 100 minutes to 80.",
  experiment: firstResponse,
  parameters: { fromChange: 30, first: "back" },
  expect: agrees("minutes", { ...expectedOutage, within: 3 }),
  label: "Roll back, then investigate",
  control: {
    label: "Find the cause first",
    description: "Customers have to wait until an engineer understands the cause.",
    parameters: { fromChange: 30, first: "cause" },
    expect: differs("minutes", { ...expectedOutage, by: 15 }),
  },
  figure: {
    kind: "sweep",
    parameter: "fromChange",
    values: [0, 10, 20, 40, 60, 80, 100],
    metrics: ["minutes"],
    runs: 100,
  },
  knobs: ["first", "fromChange"],
  sources: ["sre-book-introduction"],
  leavesOut:
    "Half of all causes are found within 40 minutes, whether or not the last change was to blame. Engineers who suspect it early find it sooner and gain less.",
  breaksWhen: "The last change causes fewer than 10% of outages, or it can't be rolled back.",
});

const mttrIsNoisy = claim({
  id: "the-mean-hides-the-improvement",
  description:
    "With twelve incidents per quarter, mean time to repair often gets worse even though every repair is 25% faster.",
  experiment: repairTimes,
  parameters: { incidents: 12, faster: 25 },
  expect: violated("shows", { seeds: 1_000, atLeast: 250 }),
  label: "12 incidents per quarter",
  control: {
    label: "2,000 incidents per quarter",
    description: "With 2,000 incidents per quarter, the mean improves every time.",
    parameters: { incidents: 2_000, faster: 25 },
    expect: holds("shows", { seeds: 100 }),
  },
  figure: { kind: "runs", runs: 200, violated: "the mean got worse", held: "it got better" },
  sources: ["davidovic-2021"],
  breaksWhen: "All incidents take about the same time, or there are hundreds of them.",
});

export const claims: readonly Claim[] = [correlatedMissedPages, rollBackFirst, mttrIsNoisy];
