import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { fastClock, externalCausality, settingsPage, sortedLog } from "../scenarios/time-and-order.scenario.ts";
import { fastClockScene } from "../scenes/time-and-order.scene.ts";

const allWritesLost = {
  value: 100,
  formula: "every write in that minute has an earlier timestamp",
  seeds: 30,
} as const;

const oneFastClock = claim({
  id: "one-fast-clock-hides-a-minute-of-saves",
  description: "After one write on a server whose clock is a minute fast, every write for the next minute is lost.",
  experiment: fastClock,
  parameters: { clock: "wall" },
  expect: agrees("lost", { ...allWritesLost, within: 1 }),
  label: "Wall clock",
  control: {
    label: "Hybrid clock",
    description: "Each server picks a timestamp later than any it has seen, so the later write wins.",
    parameters: { clock: "hybrid" },
    expect: differs("lost", { ...allWritesLost, by: 90 }),
  },
  scene: fastClockScene,
  figure: { kind: "sweep", parameter: "ahead", values: [0, 15, 30, 45, 60, 75], metrics: ["lost"], runs: 5 },
  sources: ["mehedees-scylla", "datastax-timestamps"],
  leavesOut: "Readers, which may see a stale value for a little longer in a real cluster.",
  breaksWhen: "The database rejects future timestamps, or a server with a bad clock shuts itself down.",
});

const invertedMessageRate = {
  value: 33.1,
  formula: "how often two clocks differ by more than the latency: E[(10 ms − latency)²] / 200 ms²",
  seeds: 60,
} as const;

const effectBeforeCause = claim({
  id: "logs-show-effects-before-causes",
  description:
    "With clock errors of up to 5 ms, a log sorted by time shows a third of all messages arriving before they were sent.",
  experiment: sortedLog,
  parameters: { clock: "wall" },
  expect: agrees("backwards", { ...invertedMessageRate, within: 2 }),
  label: "Wall clock",
  control: {
    label: "Hybrid clock",
    description: "Each message carries its timestamp, and the receiver advances its own clock past it.",
    parameters: { clock: "hybrid" },
    expect: differs("backwards", { ...invertedMessageRate, by: 25 }),
  },
  figure: { kind: "sweep", parameter: "error", values: [0, 1, 2, 5, 10, 20, 50], metrics: ["backwards"], runs: 5 },
  sources: ["lamport-1978"],
  leavesOut: "Realistic clock errors. Most real clocks are more accurate than this, and a few are way off.",
  breaksWhen: "Latency is greater than the difference between any two clocks, as it is between continents.",
});

const invertedWriteRate = {
  value: 38.3,
  formula: "two errors of up to 4 ms differ by more than 1 ms in the wrong direction: 7² / (2 · 8²)",
  seeds: 100,
} as const;

const skewReordersWrites = claim({
  id: "the-later-save-gets-the-earlier-time",
  description:
    "With clock errors of up to 4 ms, the later of two writes 1 ms apart gets the earlier timestamp 38% of the time.",
  experiment: externalCausality,
  parameters: { waits: false },
  expect: agrees("reversed", { ...invertedWriteRate, within: 1 }),
  label: "Acknowledge immediately",
  control: {
    label: "Wait out the uncertainty",
    description: "The first write is acknowledged after 8 ms, once its timestamp is in the past on every clock.",
    parameters: { waits: true },
    expect: differs("reversed", { ...invertedWriteRate, by: 30 }),
  },
  figure: { kind: "sweep", parameter: "error", values: [0, 1, 2, 4, 7, 12, 20], metrics: ["reversed"], runs: 5 },
  sources: ["lamport-1978", "corbett-2012"],
  leavesOut: "Passing the timestamp in the call, which would let the second server pick a later one.",
  breaksWhen: "The writes are further apart than any two clocks can differ.",
});

/**
 * S(t), the probability that one other person doesn't save within t minutes, is 0.0625 e^(−t/2) + 0.9375 (30
 * e^(−t/30) − 2 e^(−t/2)) / 28.
 */
const lostUpdateRate = {
  value: 20.45,
  formula: "1 − the probability that none of the other four saves while a page is open, ∫ S(t)⁴ e^(−t/2) / 2 dt",
  seeds: 60,
} as const;

const lostUpdatesWithPerfectClocks = claim({
  id: "true-clocks-do-not-save-two-editors",
  description: "Even with perfect clocks, a fifth of the saves on a busy settings page undo someone else’s change.",
  experiment: settingsPage,
  parameters: { versions: false },
  expect: agrees("overwritten", { ...lostUpdateRate, within: 1 }),
  label: "Last write wins",
  control: {
    label: "Check the version",
    description: "A save based on an old version is rejected, and its author starts over from the new one.",
    parameters: { versions: true },
    expect: differs("overwritten", { ...lostUpdateRate, by: 15 }),
  },
  figure: { kind: "sweep", parameter: "people", values: [1, 2, 3, 5, 8, 12], metrics: ["overwritten"], runs: 5 },
  sources: ["mdn-if-match"],
  leavesOut: "People who notice that a colleague has the page open.",
  breaksWhen: "A save only sends the field that changed, and no two people change the same field.",
});

export const claims: readonly Claim[] = [
  oneFastClock,
  effectBeforeCause,
  skewReordersWrites,
  lostUpdatesWithPerfectClocks,
];
