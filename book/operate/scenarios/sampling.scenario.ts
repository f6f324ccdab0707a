import { keyedRandom, naturalLogarithm, RunningHash } from "@fieldbook/kernel";
import { choice, controlSeries, decimal, defineExperiment, flag, integer, pointsOf } from "@fieldbook/lab";
import type { ValuesOf } from "@fieldbook/lab";

const streams = { sampled: 1, authored: 2, review: 3 } as const;
const incidents = 500;

const headParameters = {
  keptPercent: decimal(
    "sampling rate",
    { unit: "%", min: 0.1, max: 100, step: 1, default: 1 },
    "The decision is made when a trace starts, before its outcome is known.",
  ),
  errors: integer(
    "failed requests per incident",
    { min: 1, max: 1_000, step: 10, default: 10 },
    "Each produces a trace, which may or may not be kept.",
  ),
} as const;
type HeadValues = ValuesOf<typeof headParameters>;

/** The percentage of incidents with no sampled trace. */
function simulateMisses(
  { keptPercent: samplePercent, errors }: HeadValues,
  seed: number,
): { readonly missedPercent: number; readonly hash: string } {
  const random = keyedRandom(seed);
  const hash = new RunningHash();
  let missed = 0;
  for (let incident = 0; incident < incidents; incident += 1) {
    let sampled = 0;
    for (let error = 0; error < errors; error += 1) {
      if (random.unit(streams.sampled, incident, error) * 100 < samplePercent) sampled += 1;
    }
    hash.add(sampled);
    if (sampled === 0) missed += 1;
  }
  return { missedPercent: (missed / incidents) * 100, hash: hash.digest() };
}

function missProbability(samplePercent: number, errors: number): number {
  let probability = 1;
  for (let error = 0; error < errors; error += 1) probability *= 1 - samplePercent / 100;
  return probability * 100;
}

/** A sampler that decides before it knows the outcome. */
export const headSampling = defineExperiment({
  id: "head-sampling",
  title: "Head sampling",
  summary: `${incidents} incidents, each with some failed requests. Every trace is sampled with the same probability, whether or not its request fails.`,
  leavesOut: "Traces are sampled independently, and one trace is enough to diagnose an incident.",
  parameters: headParameters,
  metrics: { missed: { label: "incidents without a trace", unit: "%", digits: 1 } },
  run(values, seed) {
    const { missedPercent, hash } = simulateMisses(values, seed);
    return { verdicts: {}, metrics: { missed: missedPercent }, traceHash: hash, events: incidents * values.errors };
  },
  picture(values, seed, comparison) {
    const { missedPercent } = simulateMisses(values, seed);
    return {
      kind: "curve",
      title: "Incidents without a trace, by number of failed requests",
      x: { label: "failed requests", unit: "" },
      y: { label: "without a trace", unit: "%", scale: "linear" },
      series: [
        {
          label: "(1 − p)ⁿ",
          role: "reference",
          points: pointsOf(1, Math.max(50, values.errors), (errors) => missProbability(values.keptPercent, errors)),
        },
        ...controlSeries(comparison, (control) => ({
          points: [{ x: control.values.errors, y: simulateMisses(control.values, seed).missedPercent }],
        })),
        { label: "this run", role: "run", points: [{ x: values.errors, y: missedPercent }] },
      ],
      here: values.errors,
      description: `${missedPercent.toFixed(1)}% of incidents leave no trace, even though ${values.errors} requests failed in each.`,
    };
  },
});

const changes = 1_000;
const leadParameters = {
  from: choice(
    "lead time starts from",
    { author: "when the change was written", commit: "the merged commit's timestamp" },
    "author",
    "A squashed commit carries the time of the merge.",
  ),
  squash: flag("squash on merge", true, "Off: commits keep their original time."),
  reviewHours: decimal(
    "review time",
    { unit: "h", min: 0, max: 240, step: 4, default: 48 },
    "Mean time from first commit to merge, exponentially distributed.",
  ),
  deployHours: decimal(
    "deployment interval",
    { unit: "h", min: 1, max: 168, step: 1, default: 24 },
    "Merged changes wait for the next deployment.",
  ),
} as const;
type LeadValues = ValuesOf<typeof leadParameters>;

function simulateLeadTimes(
  { from, squash, reviewHours, deployHours }: LeadValues,
  seed: number,
): { readonly measured: number; readonly actual: number; readonly hash: string } {
  const random = keyedRandom(seed);
  const hash = new RunningHash();
  let measured = 0;
  let actual = 0;
  for (let change = 0; change < changes; change += 1) {
    const writtenAt = random.unit(streams.authored, change) * 24 * 365;
    const mergedAt = writtenAt - naturalLogarithm(1 - random.unit(streams.review, change)) * reviewHours;
    const deployedAt = Math.ceil(mergedAt / deployHours) * deployHours;
    actual += deployedAt - writtenAt;
    measured += deployedAt - (from === "commit" && squash ? mergedAt : writtenAt);
    hash.add(Math.round(deployedAt * 60));
  }
  return { measured: measured / changes, actual: actual / changes, hash: hash.digest() };
}

/** How the choice of timestamp affects measured lead time. */
export const leadTimeClock = defineExperiment({
  id: "lead-time-clock",
  title: "Measuring lead time",
  summary:
    "Changes are written, reviewed, merged, and shipped with the next deployment. Lead time is computed from the repository's history.",
  leavesOut: "Rebases, which also change commit timestamps, and changes that are never merged.",
  parameters: leadParameters,
  properties: { honest: { description: "The measured lead time is within 10% of the actual lead time." } },
  metrics: {
    measured: { label: "measured lead time", unit: "h", digits: 1 },
    actual: { label: "actual lead time", unit: "h", digits: 1 },
  },
  run(values, seed) {
    const { measured, actual, hash } = simulateLeadTimes(values, seed);
    const message = `Measured ${measured.toFixed(1)} h, actual ${actual.toFixed(1)} h.`;
    return {
      verdicts: { honest: { verdict: Math.abs(measured / actual - 1) <= 0.1 ? "holds" : "violated", message } },
      metrics: { measured, actual },
      traceHash: hash,
      events: changes,
    };
  },
  picture(values, seed, comparison) {
    const { measured, actual } = simulateLeadTimes(values, seed);
    const hours = Array.from({ length: 11 }, (_, index) => index * 24);
    const buildMeasuredCurve = (runValues: LeadValues): { readonly x: number; readonly y: number }[] =>
      hours.map((reviewHours) => ({
        x: reviewHours,
        y: simulateLeadTimes({ ...runValues, reviewHours }, seed).measured,
      }));
    return {
      kind: "curve",
      title: "Measured lead time, by review time",
      x: { label: "review time (h)", unit: "" },
      y: { label: "lead time", unit: "h", scale: "linear" },
      series: [
        {
          label: "actual",
          role: "reference",
          points: hours.map((reviewHours) => ({
            x: reviewHours,
            y: simulateLeadTimes({ ...values, reviewHours }, seed).actual,
          })),
        },
        ...controlSeries(comparison, (control) => ({ points: buildMeasuredCurve(control.values) })),
        { label: "this run", role: "run", points: buildMeasuredCurve(values) },
      ],
      here: values.reviewHours,
      description: `Measured ${measured.toFixed(1)} h, actual ${actual.toFixed(1)} h.`,
    };
  },
});
