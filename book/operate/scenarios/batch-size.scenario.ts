import { keyedRandom, naturalLogarithm, RunningHash } from "@fieldbook/kernel";
import { controlSeries, decimal, defineExperiment, integer, pointsOf } from "@fieldbook/lab";
import type { RunResult, ValuesOf } from "@fieldbook/lab";
import type { Recorder } from "@fieldbook/lab/internal";
import { mark, state } from "../../modeling/scene-events.ts";

const streams = { arrival: 1, fails: 2 } as const;
const changes = 2_000;

const parameters = {
  batch: integer(
    "changes per deployment",
    { min: 1, max: 50, default: 20 },
    "A deployment starts once this many changes are ready.",
  ),
  failPercent: decimal(
    "bad changes",
    { unit: "%", min: 0, max: 20, step: 0.5, default: 2 },
    "The probability that a change is bad, independent of the others.",
  ),
  perDay: decimal(
    "change rate",
    { unit: "/day", min: 1, max: 100, default: 10 },
    "Changes arrive at random, day and night.",
  ),
  deployHours: decimal(
    "deployment time",
    { unit: "h", min: 0, max: 8, step: 0.5, default: 0.5 },
    "How long a deployment takes, regardless of its size.",
  ),
  searchHours: decimal(
    "time to check one change",
    { unit: "h", min: 0, max: 8, step: 0.5, default: 1 },
    "A bad deployment is rolled back, its changes are checked one by one, and the good ones are redeployed. Other deployments wait.",
  ),
} as const;
type Values = ValuesOf<typeof parameters>;

interface Delivery {
  /** Mean hours from ready to successfully deployed. */
  readonly leadTime: number;
  /** The percentage of deployments that were rolled back. */
  readonly failed: number;
  readonly deployments: number;
  readonly hash: string;
}

/** The scene draws the first changes, in rows. */
const shown = 120;
const rowSize = 20;
const toCell = (change: number): string => `${Math.floor(change / rowSize)}/${change % rowSize}`;

/** Records the outcome of a batch's first deployment. */
function recordDeployment(
  record: Recorder,
  [first, last]: readonly [number, number],
  bad: readonly number[],
  at: number,
): void {
  const failed = bad.length > 0;
  record(mark(at, failed ? "rollback" : "deployed"));
  if (last >= shown) return;
  for (let change = first; change <= last; change += 1) {
    record(state(at, toCell(change), bad.includes(change) ? "bad" : failed ? "held" : "live"));
  }
  record(state(at, `${toCell(first)}-${last % rowSize}`, "", failed ? "bad" : "idle"));
  const summary = `${bad.length} bad, **${last + 1 - first - bad.length} good** rolled back`;
  if (failed) record(state(at, Math.floor(first / rowSize), summary, "bad"));
}

/** Deploys batches in arrival order, one at a time. */
function deliver(
  { batch, failPercent, perDay, deployHours, searchHours }: Values,
  seed: number,
  record?: Recorder,
): Delivery {
  const random = keyedRandom(seed);
  const hash = new RunningHash();
  let readyAt = 0;
  let freeAt = 0;
  let totalWait = 0;
  let failed = 0;
  let deployments = 0;
  let readyTimes: number[] = [];
  let bad: number[] = [];
  for (let change = 0; change < changes; change += 1) {
    readyAt += (-naturalLogarithm(1 - random.unit(streams.arrival, change)) * 24) / perDay;
    readyTimes.push(readyAt);
    if (random.unit(streams.fails, change) * 100 < failPercent) bad.push(change);
    if (change < shown) record?.(state(readyAt, toCell(change), "ready"));
    if (readyTimes.length < batch && change < changes - 1) continue;
    deployments += 1;
    freeAt = Math.max(freeAt, readyAt) + deployHours;
    const deployedAt = freeAt;
    // Check the whole batch to find the bad change, then redeploy the good ones.
    if (bad.length > 0) {
      failed += 1;
      freeAt += readyTimes.length * searchHours + deployHours;
    }
    if (record) recordDeployment(record, [change + 1 - readyTimes.length, change], bad, deployedAt);
    for (const at of readyTimes) totalWait += freeAt - at;
    hash.add(Math.round(freeAt * 1_000));
    readyTimes = [];
    bad = [];
  }
  return { leadTime: totalWait / changes, failed: (failed / deployments) * 100, deployments, hash: hash.digest() };
}

const predictFailureRate = (failPercent: number, batch: number): number => {
  let good = 1;
  for (let change = 0; change < batch; change += 1) good *= 1 - failPercent / 100;
  return (1 - good) * 100;
};

function runDelivery(values: Values, seed: number, record?: Recorder): RunResult {
  const { leadTime, failed, deployments, hash } = deliver(values, seed, record);
  const message = `A change goes live ${leadTime.toFixed(1)} h after it's ready, and ${failed.toFixed(1)}% of ${deployments} deployments are rolled back.`;
  return {
    verdicts: { withinADay: { verdict: leadTime <= 24 ? "holds" : "violated", message } },
    metrics: { failed, leadTime },
    traceHash: hash,
    events: changes,
  };
}

/** Small batches are both faster and safer. */
export const batchSize = defineExperiment({
  id: "batch-size",
  title: "Batch size",
  summary:
    "Changes become ready at random and are deployed in batches. Each has the same probability of being bad. A deployment with a bad change is rolled back while the team finds the culprit.",
  leavesOut:
    "Changes are independent, a bad change is always noticed immediately, and a deployment costs only time. Changes that are bad only in combination would make large batches even worse.",
  parameters,
  properties: { withinADay: { description: "On average, a change is live within a day of being ready." } },
  metrics: {
    failed: { label: "deployments rolled back", unit: "%", digits: 1 },
    leadTime: { label: "change lead time", unit: "h", digits: 1 },
  },
  run: (values, seed) => runDelivery(values, seed),
  record: runDelivery,
  picture(values, seed, comparison) {
    const { leadTime, failed } = deliver(values, seed);
    const maxBatch = Math.max(30, values.batch);
    return {
      kind: "curve",
      title: "Deployments rolled back, by batch size",
      x: { label: "changes per deployment", unit: "" },
      y: { label: "rolled back", unit: "%", scale: "linear" },
      series: [
        {
          label: "1 − (1 − p)ⁿ",
          role: "reference",
          points: pointsOf(1, maxBatch, (batch) => predictFailureRate(values.failPercent, batch)),
        },
        ...controlSeries(comparison, (control) => ({
          points: [{ x: control.values.batch, y: deliver(control.values, seed).failed }],
        })),
        { label: "this run", role: "run", points: [{ x: values.batch, y: failed }] },
      ],
      here: values.batch,
      description: `With ${values.batch} changes per deployment, ${failed.toFixed(1)}% are rolled back, and a change goes live ${leadTime.toFixed(1)} h after it's ready.`,
    };
  },
});
