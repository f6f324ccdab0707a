import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { meanOfPercentiles, oneCombination } from "../scenarios/measuring.scenario.ts";
import { coordinatedOmission, traceSampling } from "../scenarios/coordinated-omission.scenario.ts";
import { headSampling, leadTimeClock } from "../scenarios/sampling.scenario.ts";
import { loadTestScene } from "../scenes/measuring.scene.ts";

const bufferSize = 5_000;
const waitSeconds = 30;
const rate = 200;
/** The overflow: by Little's law, the sampler can handle bufferSize / waitSeconds traces per second. */
const dropPercent = (1 - bufferSize / waitSeconds / rate) * 100;

const omittedRequests = claim({
  id: "tester-that-waits-sees-nothing",
  description:
    "A load test that sends requests on schedule detects a 10 s stall. One that waits for each response doesn't, even at p99.",
  experiment: coordinatedOmission,
  parameters: { waits: false, stopSeconds: 10 },
  expect: holds("seen", { seeds: 1 }),
  inFigure: "open loop",
  label: "Send on schedule",
  control: {
    inFigure: "closed loop",
    label: "Wait for each response",
    description: "During the stall, it sends one request instead of a thousand, and reports a p99 of 1 ms.",
    parameters: { waits: true, stopSeconds: 10 },
    expect: violated("seen", { seeds: 1 }),
  },
  scene: loadTestScene,
  figure: { kind: "bars", metrics: ["p99"] },
  sources: ["tene-2013"],
  breaksWhen:
    "The test has so many connections that it never waits, or it corrects its results for the omitted requests.",
});

const tailSamplerFull = claim({
  id: "tail-sampler-overflows",
  description:
    "A sampler that buffers 5,000 traces for 30 s each drops a sixth of 200 traces per second without examining them.",
  experiment: traceSampling,
  parameters: { rate, room: bufferSize, waitSeconds },
  expect: agrees("lost", {
    value: dropPercent,
    formula: "1 − 5,000 / 30 / 200, by Little's law",
    within: 0.4,
    seeds: 40,
  }),
  inFigure: "200 per second",
  label: "200 traces per second",
  control: {
    inFigure: "150 per second",
    label: "150 traces per second",
    description: "The sampler holds 4,500 traces on average, and the buffer has room for 5,000.",
    parameters: { rate: 150, room: bufferSize, waitSeconds },
    expect: differs("lost", { value: dropPercent, formula: "at 200/s", by: 10, seeds: 40 }),
  },
  figure: { kind: "sweep", parameter: "rate", values: [100, 150, 175, 200, 250, 300], metrics: ["lost"], runs: 40 },
  sources: ["otel-tail-sampling", "little-1961"],
  leavesOut: "The real default buffer is ten times larger and fills up at 1,667 traces per second.",
  breaksWhen: "The sampler decides sooner, has a larger buffer, or is sharded by trace ID.",
});

/** The probability, in percent, that none of ten failed requests is sampled. */
function missProbability(sampleRate: number): number {
  let probability = 1;
  for (let error = 0; error < 10; error += 1) probability *= 1 - sampleRate;
  return probability * 100;
}

const headSamplerMisses = claim({
  id: "head-sampler-misses",
  description:
    "If you sample 1% of traces, nine out of ten incidents with ten failed requests leave no trace of a failure.",
  experiment: headSampling,
  parameters: { keptPercent: 1, errors: 10 },
  expect: agrees("missed", { value: missProbability(0.01), formula: "0.99¹⁰", within: 1, seeds: 60 }),
  inFigure: "1% sampled",
  label: "Sample 1%",
  control: {
    inFigure: "50% sampled",
    label: "Sample 50%",
    description: "If you sample half of all traces, only one such incident in a thousand leaves no trace of a failure.",
    parameters: { keptPercent: 50, errors: 10 },
    expect: differs("missed", { value: missProbability(0.01), formula: "0.99¹⁰", by: 85, seeds: 60 }),
  },
  figure: { kind: "sweep", parameter: "keptPercent", values: [1, 5, 10, 20, 30, 40, 50], metrics: ["missed"], runs: 4 },
  sources: ["otel-tail-sampling"],
  leavesOut: "Some services keep related traces together.",
  breaksWhen: "Errors are always kept, or there are hundreds of them.",
});

const leadTimeStart = claim({
  id: "lead-time-needs-the-authors-clock",
  description:
    "Lead time is accurate if you measure from the pull request's first commit. Measuring from the squashed commit leaves out code review.",
  experiment: leadTimeClock,
  parameters: { from: "author", squash: true },
  expect: holds("honest", { seeds: 50 }),
  whatever: ["squash", "reviewHours", "deployHours"],
  inFigure: "from the first commit",
  label: "From the first commit",
  control: {
    inFigure: "from the squashed commit",
    label: "From the squashed commit",
    description:
      "A squashed commit carries the time of the merge, even as its author date, so the metric leaves out two days of review.",
    parameters: { from: "commit", squash: true },
    expect: violated("honest", { seeds: 50, atLeast: 50 }),
  },
  figure: { kind: "bars", metrics: ["measured", "actual"], runs: 20 },
  sources: ["forsgren-2018"],
  breaksWhen: "You merge without squashing. Then commits keep their dates, and both measurements agree.",
});

const averagedPercentiles = claim({
  id: "half-are-slower-than-the-dashboard-says",
  description:
    "If 5 minutes out of 30 are a traffic spike, nearly half of all responses are slower than the average of the per-minute p99s.",
  experiment: meanOfPercentiles,
  parameters: { rush: 5, together: false },
  expect: violated("honest", { seeds: 10, atLeast: 10 }),
  label: "Average the percentiles",
  control: {
    label: "Pool all requests",
    description: "A percentile computed over all requests is correct.",
    parameters: { rush: 5, together: true },
    expect: holds("honest", { seeds: 10 }),
  },
  figure: { kind: "sweep", parameter: "rush", values: [0, 1, 2, 5, 10, 20, 30], metrics: ["slower"], runs: 5 },
  knobs: ["together", "rush"],
  sources: ["prometheus-histograms"],
  leavesOut: "Requests that would queue for three seconds are rejected and not counted.",
  breaksWhen: "Every minute is equally busy and equally fast. Then the average is close to correct.",
});

/** Of the 80 combinations with the affected firmware, one fails half the time and the rest fail 1 time in 200. */
const dilutedFault = { value: 1.12, formula: "(50% + 79 × 0.5%) / 80", seeds: 100 } as const;

const hiddenCombination = claim({
  id: "one-field-hides-the-fault",
  description:
    "A bug that fails half the requests from one combination shows up as a 1% error rate on a graph by firmware.",
  experiment: oneCombination,
  parameters: { fields: 1 },
  expect: agrees("failing", { ...dilutedFault, within: 0.1 }),
  label: "Group by firmware",
  control: {
    label: "Firmware, model, and region",
    description: "Grouping by all three fields makes the bug stand out.",
    parameters: { fields: 3 },
    expect: differs("failing", { ...dilutedFault, by: 40 }),
  },
  figure: { kind: "sweep", parameter: "fields", values: [0, 1, 2, 3], metrics: ["failing"], runs: 100 },
  sources: ["prometheus-instrumentation"],
  leavesOut: "Here you know which fields matter. In an incident, you have to find them by trial and error.",
  breaksWhen: "The bug affects every device with that firmware. Then one field is enough.",
});

export const claims: readonly Claim[] = [
  omittedRequests,
  averagedPercentiles,
  hiddenCombination,
  tailSamplerFull,
  headSamplerMisses,
  leadTimeStart,
];
