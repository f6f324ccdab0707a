import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, partitionedLogSystem, systemExperiment, violated } from "@fieldbook/lab";
import {
  poisonMessage,
  visibilityTimeout,
  morePartitions,
  offsetCommits,
} from "../scenarios/logs-and-queues.scenario.ts";
import { poisonMessageScene } from "../scenes/logs-and-queues.scene.ts";

const yearOfCrashes = { value: 1_825, formula: "365 crashes × half of 10 payments", seeds: 60 } as const;

const lostOrDuplicated = claim({
  id: "lost-or-twice",
  description:
    "A consumer that commits its offset before making the payments loses some in a crash. One that commits " +
    "afterward makes some twice.",
  experiment: offsetCommits,
  parameters: { order: "first" },
  expect: agrees("lost", { ...yearOfCrashes, within: 30 }),
  label: "Commit, then pay",
  control: {
    label: "Pay, then commit",
    description: "The new consumer repeats payments that the old one had already made.",
    parameters: { order: "last" },
    expect: differs("lost", { ...yearOfCrashes, by: 1_700 }),
  },
  figure: { kind: "bars", metrics: ["lost", "twice"], runs: 10 },
  sources: ["kafka-design"],
  leavesOut: "Multiple consumers sharing the work.",
  breaksWhen:
    "The offset is committed last and each payment has an idempotency key, so the bank ignores the second " +
    "attempt. Or the offset and the payment are updated in one transaction.",
});

const redeliveryRate = { value: 22.3, formula: "e^(−30 s / 20 s)", seeds: 60 } as const;

const slowJobsAreRedelivered = claim({
  id: "an-average-is-no-timeout",
  description: "Even with a timeout well above the mean processing time, about one job in five runs more than once.",
  experiment: visibilityTimeout,
  parameters: { extends: false },
  expect: agrees("repeated", { ...redeliveryRate, within: 1 }),
  label: "Fixed timeout",
  control: {
    label: "Extend the timeout",
    description: "A worker that’s still busy extends the timeout, so the message stays hidden.",
    parameters: { extends: true },
    expect: differs("repeated", { ...redeliveryRate, by: 20 }),
  },
  figure: { kind: "sweep", parameter: "hidden", values: [10, 20, 30, 60, 90, 120], metrics: ["repeated"], runs: 5 },
  sources: ["sqs-visibility"],
  leavesOut: "Receivers that detect duplicates.",
  breaksWhen: "All jobs take about the same amount of time.",
});

const allProcessed = { value: 100, formula: "every record in the hour", seeds: 30 } as const;

const poisonMessageStallsTopic = claim({
  id: "one-bad-record-stops-all-readers",
  scene: poisonMessageScene,
  description:
    "With the default Kafka and Kubernetes timeouts, one record that crashes its consumers stops most of the work " +
    "on the whole topic.",
  experiment: poisonMessage,
  parameters: { tries: 0, noticed: 45, pause: 300 },
  expect: differs("done", { ...allProcessed, by: 80 }),
  label: "Retry forever",
  control: {
    label: "Dead-letter after 3 attempts",
    description: "After three crashes, the record is dead-lettered and the consumers catch up.",
    parameters: { tries: 3, noticed: 45, pause: 300 },
    expect: agrees("done", { ...allProcessed, within: 1 }),
  },
  figure: { kind: "sweep", parameter: "readers", values: [1, 2, 3, 4, 6, 8], metrics: ["done"], runs: 30 },
  sources: ["kubernetes-restarts", "kafka-consumer-settings"],
  leavesOut: "Multiple poison messages.",
  breaksWhen:
    "The record causes an error rather than a crash, so only one of the eight partitions stops. And if crashed " +
    "consumers restart within 30 s, most of the work gets done.",
});

/** Pairs of updates that straddle the resize, where the second goes to a new, empty partition. */
const overtaken = {
  value: 5.94,
  formula: "1/s × (30 s − 90 s · e^(−60/30)) × 1/3 of the keys",
  seeds: 200,
} as const;

const repartitioningReorders = claim({
  id: "more-partitions-another-order",
  description: "When you add partitions to a topic, a newer update can overtake an older one, and the older one wins.",
  experiment: morePartitions,
  parameters: { revisions: false },
  expect: agrees("wrong", { ...overtaken, within: 0.6 }),
  label: "Apply every update",
  control: {
    label: "Reject stale revisions",
    description:
      "Each update has an increasing revision number, and the receiver rejects anything older than its current revision.",
    parameters: { revisions: true },
    expect: differs("wrong", { ...overtaken, by: 5 }),
  },
  figure: { kind: "sweep", parameter: "behind", values: [0, 10, 30, 60, 120, 300], metrics: ["wrong"], runs: 30 },
  sources: ["kafka-operations"],
  leavesOut: "Sites that change their password again, which fixes it.",
  breaksWhen: "The consumers catch up before you add the partitions.",
});

const acknowledgedRecordLost = claim({
  id: "confirmed-by-the-leader-is-not-kept",
  description: "A record that’s acknowledged when only the leader has it can be lost in a crash.",
  experiment: systemExperiment(partitionedLogSystem),
  parameters: { mistake: "acknowledges-before-replication" },
  expect: violated("acknowledged-stays", { seeds: 120, atLeast: 15 }),
  label: "Wait for the leader only",
  control: {
    label: "Wait for all in-sync replicas",
    description: "The leader acknowledges a record only once every replica that could take over has it.",
    parameters: { mistake: "none" },
    expect: holds("acknowledged-stays", { seeds: 120 }),
  },
  figure: { kind: "runs", runs: 40, violated: "an acknowledged record was lost", held: "nothing was lost" },
  knobs: ["mistake", "strength", "faults"],
  sources: ["kafka-design"],
  leavesOut:
    "The long quiet periods in a real cluster. A short run has as many faults as a data center sees in months.",
  breaksWhen: "No leader fails.",
});

export const claims: readonly Claim[] = [
  lostOrDuplicated,
  slowJobsAreRedelivered,
  poisonMessageStallsTopic,
  repartitioningReorders,
  acknowledgedRecordLost,
];
