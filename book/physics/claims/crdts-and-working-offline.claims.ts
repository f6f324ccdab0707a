import type { Claim } from "@fieldbook/lab";
import { agrees, claim, crdtCountersSystem, differs, holds, systemExperiment, violated } from "@fieldbook/lab";
import { expiredTombstone, threeDesks, twoEditors } from "../scenarios/crdts-and-working-offline.scenario.ts";
import { tombstoneScene } from "../scenes/crdts-and-working-offline.scene.ts";

const summingDoubleCounts = claim({
  id: "a-sum-heard-twice-counts-twice",
  description: "Replicas that add up the totals they receive from each other count the same things over and over.",
  experiment: systemExperiment(crdtCountersSystem),
  parameters: { mistake: "merge-adds" },
  expect: violated("all-is-counted", { seeds: 60, atLeast: 45 }),
  label: "Add what you receive",
  control: {
    label: "One count per site",
    description:
      "Each site has its own count, and a merge keeps the larger of two versions, so duplicates change nothing.",
    parameters: { mistake: "none" },
    expect: holds("all-is-counted", { seeds: 60 }),
  },
  figure: { kind: "runs", runs: 40, violated: "overcounted", held: "counted correctly" },
  knobs: ["mistake", "strength", "faults"],
  sources: ["shapiro-2011"],
  leavesOut: "The growth of the state: each new site needs its own count.",
  breaksWhen: "Every message is delivered exactly once, which no network guarantees.",
});

const invalidConfigs = { value: 40, formula: "1,000 sites × 2/25 × 1/2", seeds: 60 } as const;

const fieldMergeBreaksConfig = claim({
  id: "merged-settings-nobody-chose",
  description: "Merging settings one at a time can produce a config that no one chose and that doesn’t work.",
  experiment: twoEditors,
  parameters: { unit: "setting" },
  expect: agrees("broken", { ...invalidConfigs, within: 3 }),
  label: "Merge each setting",
  control: {
    label: "Merge band and channel as one",
    description: "Band and channel are merged as one value, so one person’s choice wins, and it works.",
    parameters: { unit: "group" },
    expect: differs("broken", { ...invalidConfigs, by: 35 }),
  },
  figure: { kind: "bars", metrics: ["broken", "lost"], runs: 5 },
  sources: ["shapiro-2011"],
  leavesOut: "Devices that validate a new config and keep the old one if it’s invalid.",
  breaksWhen: "No setting depends on another.",
});

const allDevices = { value: 50, formula: "all access points", seeds: 30 } as const;

const deletedDataReturns = claim({
  id: "one-absent-device-undoes-a-deletion",
  scene: tombstoneScene,
  description: "A device that’s been offline for longer than tombstones are kept brings deleted data back everywhere.",
  experiment: expiredTombstone,
  parameters: { away: 11, kept: 10 },
  expect: agrees("onAir", { ...allDevices, within: 0.1 }),
  label: "Tombstones kept 10 days",
  control: {
    label: "Tombstones kept 30 days",
    description: "The others still know that the network was deleted, so the returning access point deletes it too.",
    parameters: { away: 11, kept: 30 },
    expect: differs("onAir", { ...allDevices, by: 45 }),
  },
  figure: { kind: "sweep", parameter: "away", values: [1, 3, 5, 7, 9, 10, 11, 14, 20], metrics: ["onAir"], runs: 3 },
  sources: ["cassandra-tombstones", "sync-gateway-2622"],
  leavesOut: "People who notice and delete the network again.",
  breaksWhen: "Devices that have been offline too long start over with an empty list.",
});

/** Expected customers beyond a quota of 30, with mean demands of 40, 26.7, and 13.3 at the three desks. */
const demandOverQuota = {
  value: 10.9,
  formula: "E(X₁ − 30)⁺ + E(X₂ − 30)⁺, binomial with means 40 and 26.7",
  seeds: 200,
};

const equalQuotasRejectDemand = claim({
  id: "equal-shares-refuse-customers",
  description: "With equal quotas, a busy desk turns customers away while a quiet one still has vouchers.",
  experiment: threeDesks,
  parameters: { every: 8 },
  expect: agrees("refused", { ...demandOverQuota, within: 1.5 }),
  label: "Allocate once",
  control: {
    label: "Rebalance every hour",
    description: "A brief connection once an hour is enough to move vouchers from the quiet desk to the busy one.",
    parameters: { every: 1 },
    expect: differs("refused", { ...demandOverQuota, by: 7 }),
  },
  figure: { kind: "sweep", parameter: "every", values: [1, 2, 3, 4, 6, 8], metrics: ["refused"], runs: 40 },
  sources: ["oneil-1986"],
  leavesOut: "Customers who go to another desk.",
  breaksWhen: "The quotas follow demand, based on last week’s sales at each desk, for example.",
});

export const claims: readonly Claim[] = [
  summingDoubleCounts,
  fieldMergeBreaksConfig,
  deletedDataReturns,
  equalQuotasRejectDemand,
];
