import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import {
  crashAfterOutage,
  prematureFailover,
  memberList,
  missedHeartbeats,
} from "../scenarios/membership-and-failure-detection.scenario.ts";
import { failoverScene } from "../scenes/membership-and-failure-detection.scene.ts";

const writesDuringPartition = {
  value: 430,
  formula: "10 writes per second for the 43 s partition",
  seeds: 30,
} as const;

const failoverLosesWrites = claim({
  id: "a-failover-that-is-faster-than-the-cut-loses-writes",
  description:
    "If two of three sites vote to replace a partitioned primary that can acknowledge writes without them, every " +
    "write it acknowledges during the partition is lost.",
  experiment: prematureFailover,
  parameters: { patience: 10 },
  expect: agrees("lost", { ...writesDuringPartition, within: 1 }),
  label: "The primary ignores the vote",
  control: {
    label: "A write needs two sites",
    description:
      "The partition and the vote are the same, but the old primary can’t acknowledge anything alone. Its users " +
      "get errors, and nothing is lost.",
    parameters: { patience: 10, binds: true },
    expect: differs("lost", { ...writesDuringPartition, by: 400 }),
  },
  scene: failoverScene,
  figure: { kind: "bars", metrics: ["lost", "refused"] },
  knobs: ["patience", "cut", "binds"],
  sources: ["github-2018"],
  leavesOut: "Recovering the lost writes by hand from the old site’s log.",
  breaksWhen: "The failover waits until the partition heals (try 45 s). Until then, users in the west can’t write.",
});

const expectedFalseAlarms = {
  value: 40_500,
  formula: "72,000 bursts a day, of which 0.75² last for three heartbeats",
  seeds: 30,
} as const;

const burstyLossFalseAlarms = claim({
  id: "three-missed-heartbeats-are-no-rule",
  description:
    "With 1% heartbeat loss, “three missed heartbeats” causes 40,500 false alarms a day if losses come in bursts, " +
    "and 29 if they’re independent.",
  experiment: missedHeartbeats,
  parameters: { burst: 4 },
  expect: agrees("alarms", { ...expectedFalseAlarms, within: 200 }),
  label: "Bursty loss",
  control: {
    label: "Independent loss",
    description: "The odds of losing three heartbeats in a row are one in a million.",
    parameters: { burst: 1 },
    expect: differs("alarms", { ...expectedFalseAlarms, by: 40_000 }),
  },
  figure: { kind: "sweep", parameter: "burst", values: [1, 2, 3, 4, 6, 8, 12], metrics: ["alarms"] },
  knobs: ["missed", "burst"],
  sources: [],
  leavesOut: "Losses that affect many devices at once, as when a bad switch takes out a whole floor.",
  breaksWhen: "The alert waits much longer than a typical burst: here, 25 heartbeats, or 12 minutes.",
});

const completeLists = { value: 0, formula: "every healthy member is on every list", seeds: 30 } as const;

const directProbesEvictHealthy = claim({
  id: "ask-others-before-you-doubt",
  description:
    "With 10% message loss and only direct probes, one membership list in three is missing a healthy member.",
  experiment: memberList,
  parameters: { loss: 10, helpers: 0 },
  expect: differs("missing", { ...completeLists, by: 20 }),
  label: "Direct probes only",
  control: {
    label: "Four indirect probes",
    description: "One of the four almost always reaches the silent member, so it isn’t suspected.",
    parameters: { loss: 10, helpers: 4 },
    expect: agrees("missing", { ...completeLists, within: 0.5 }),
  },
  figure: { kind: "bars", metrics: ["missing"], runs: 5 },
  knobs: ["helpers", "loss"],
  sources: ["das-2002"],
  leavesOut: "Correlated loss. Indirect probes from behind the same bad switch wouldn’t help.",
  breaksWhen: "The indirect probes use the same bad path as the direct one.",
});

const noFalseEvictions = { value: 0, formula: "no healthy member is removed from a list", seeds: 60 } as const;

const lossyMemberEvictsHealthy = claim({
  id: "a-deaf-member-gets-healthy-ones-removed",
  description:
    "A member that drops most incoming messages gets healthy members removed from other members’ lists. A dead " +
    "one doesn’t.",
  experiment: memberList,
  parameters: { first: "deaf" },
  expect: differs("removed", { ...noFalseEvictions, by: 0.5 }),
  label: "It drops 90% of messages",
  control: {
    label: "It’s dead",
    description: "A dead member can’t accuse anyone. The others detect that it’s gone and keep going.",
    parameters: { first: "down" },
    expect: agrees("removed", { ...noFalseEvictions, within: 0.5 }),
  },
  figure: { kind: "bars", metrics: ["removed"], runs: 10 },
  knobs: ["first", "helpers"],
  sources: ["currey-2017"],
  leavesOut: "Anything after the first 20 s. The longer a half-dead member stays, the more members it accuses.",
  breaksWhen:
    "Members notice when they’re receiving few messages and wait longer before accusing others, as in Consul.",
});

const learnedTimeout = {
  value: 45,
  formula: "the mean of 60 intervals, one of them 60 s, plus 5.6 standard deviations",
  seeds: 30,
} as const;

const outageSlowsDetection = claim({
  id: "one-outage-hides-the-next-crash",
  description:
    "A failure detector that learns from a one-minute outage takes 45 seconds to detect the next crash instead of 3.",
  experiment: crashAfterOutage,
  parameters: { mistake: "outage-in-the-window" },
  expect: agrees("unnoticed", { ...learnedTimeout, within: 1 }),
  label: "Learn from every interval",
  control: {
    label: "Ignore the outage",
    description: "Intervals longer than 5 s are discarded, so the detector still expects a heartbeat every second.",
    parameters: { mistake: "none" },
    expect: differs("unnoticed", { ...learnedTimeout, by: 40 }),
  },
  figure: {
    kind: "sweep",
    parameter: "outage",
    values: [0, 60, 120, 180, 240, 300],
    metrics: ["unnoticed"],
    runs: 30,
  },
  knobs: ["mistake", "outage"],
  sources: ["datastax-failure-detection"],
  leavesOut: "Heartbeats that are late or lost on an ordinary day. They make the detector slower too.",
  breaksWhen: "Enough heartbeats have arrived since the outage to push it out of the detector’s window.",
});

export const claims: readonly Claim[] = [
  failoverLosesWrites,
  burstyLossFalseAlarms,
  directProbesEvictHealthy,
  lossyMemberEvictsHealthy,
  outageSlowsDetection,
];
