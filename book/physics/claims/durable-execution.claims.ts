import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { changedWorkflow, strandedOrders, unrecordedActivity } from "../scenarios/durable-execution.scenario.ts";
import { journalScene } from "../scenes/durable-execution.scene.ts";

const restartDuringWait = { value: 40.81, formula: "1,000 × (1 − e^(−1 h / 24 h))", seeds: 60 } as const;

const restartStrandsOrders = claim({
  id: "a-restart-strands-a-workflow",
  description: "If orders wait an hour in the memory of workers that restart daily, 4% are charged but never shipped.",
  experiment: strandedOrders,
  parameters: { durable: false },
  expect: agrees("stranded", { ...restartDuringWait, within: 3 }),
  label: "Progress in memory",
  control: {
    label: "Progress in a journal",
    description: "Another worker replays the journal, skips the finished steps, and waits out the rest of the hour.",
    parameters: { durable: true },
    expect: differs("stranded", { ...restartDuringWait, by: 40 }),
  },
  figure: { kind: "sweep", parameter: "wait", values: [1, 15, 60, 120, 240], metrics: ["stranded"], runs: 5 },
  sources: ["temporal-history"],
  leavesOut: "The time it takes to notice that a worker is gone.",
  breaksWhen: "Something else finds unfinished orders, such as a job that scans a status column.",
});

const firstResultLost = { value: 10, formula: "1,000 orders × 1% whose first result is lost", seeds: 60 } as const;

const unrecordedChargeRepeats = claim({
  id: "a-journal-does-not-stop-duplicates",
  scene: journalScene,
  description:
    "A workflow engine charges a customer again whenever the first charge’s result doesn’t reach the journal.",
  experiment: unrecordedActivity,
  parameters: { key: false },
  expect: agrees("twice", { ...firstResultLost, within: 1.5 }),
  label: "Journal only",
  control: {
    label: "Journal and idempotency key",
    description: "The activity still runs again, but the payment provider recognizes the key and doesn’t charge again.",
    parameters: { key: true },
    expect: differs("twice", { ...firstResultLost, by: 9 }),
  },
  figure: { kind: "sweep", parameter: "lost", values: [0, 1, 2, 5, 10], metrics: ["twice"], runs: 5 },
  sources: ["temporal-activities"],
  leavesOut: "Activities that are never retried, which leave the outcome unknown instead.",
  breaksWhen: "The activity’s effect and its journal entry are committed in the same transaction.",
});

const pastTheChange = { value: 600, formula: "1,000 orders × 3/5 that are past step 2", seeds: 60 } as const;

const codeChangeBreaksReplay = claim({
  id: "a-deployment-breaks-running-workflows",
  description:
    "Removing a step from a workflow’s code stops every running workflow that has already recorded that step.",
  experiment: changedWorkflow,
  parameters: { marker: false },
  expect: agrees("stuck", { ...pastTheChange, within: 7 }),
  label: "Delete the step",
  control: {
    label: "Use a version marker",
    description: "Orders that already passed the step replay the old path, and all others record a marker and skip it.",
    parameters: { marker: true },
    expect: differs("stuck", { ...pastTheChange, by: 599 }),
  },
  figure: { kind: "sweep", parameter: "removed", values: [1, 2, 3, 4, 5], metrics: ["stuck"], runs: 3 },
  sources: ["temporal-versioning", "posthog-2026"],
  leavesOut: "Engines that record a step when it’s scheduled, where orders at that step get stuck too.",
  breaksWhen: "Running workflows stay on workers with the old code until they finish.",
});

export const claims: readonly Claim[] = [restartStrandsOrders, unrecordedChargeRepeats, codeChangeBreaksReplay];
