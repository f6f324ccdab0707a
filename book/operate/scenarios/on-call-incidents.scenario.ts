import type { AnyExperiment, Visualization } from "@fieldbook/lab";
import { choice, defineExperiment, integer } from "@fieldbook/lab";
import type { KeyedRandom } from "@fieldbook/kernel";
import { keyedRandom, naturalExponential, naturalLogarithm, RunningHash } from "@fieldbook/kernel";

const streams = { pairs: 1, change: 2, phone: 3 } as const;

/** Half of incidents take less than 40 minutes, and one in ten takes more than three hours. */
const median = 40;
const spread = 1.27;

/** Samples a standard normal using Marsaglia's polar method, which avoids the cosine. */
function sampleNormal(random: KeyedRandom, a: number, b: number): number {
  for (let attempt = 0; ; attempt += 2) {
    const x = 2 * random.unit(streams.pairs, a, b, attempt) - 1;
    const y = 2 * random.unit(streams.pairs, a, b, attempt + 1) - 1;
    const square = x * x + y * y;
    if (square > 0 && square < 1) return x * Math.sqrt((-2 * naturalLogarithm(square)) / square);
  }
}

/** Minutes to find an incident's cause. */
export const sampleDiagnosisMinutes = (random: KeyedRandom, series: number, incident: number): number =>
  median * naturalExponential(spread * sampleNormal(random, series, incident));

const sum = (count: number, value: (index: number) => number): number =>
  Array.from({ length: count }, (_, index) => value(index)).reduce((total, term) => total + term, 0);

/** Plots a single run's few values as points, in order. */
const buildPointChart = (
  title: string,
  unit: string,
  values: readonly number[],
  description: string,
): Visualization => ({
  kind: "curve",
  title,
  x: { label: "in order", unit: "" },
  y: { label: title, unit, scale: "linear" },
  series: [{ label: "this run", role: "run", points: values.map((y, index) => ({ x: index + 1, y })) }],
  description,
});

interface QuarterValues {
  readonly incidents: number;
  readonly faster: number;
}

/** Mean time to repair for two consecutive quarters. Every incident in the second is shorter. */
function computeQuarterlyMeans(
  values: QuarterValues,
  seed: number,
): { readonly before: number; readonly after: number } {
  const random = keyedRandom(seed);
  const mean = (quarter: number): number =>
    sum(values.incidents, (incident) => sampleDiagnosisMinutes(random, quarter, incident)) / values.incidents;
  return { before: mean(1), after: mean(2) * (1 - values.faster / 100) };
}

const describeMeans = ({ before, after }: { readonly before: number; readonly after: number }): string =>
  `Mean time to repair went from ${before.toFixed(0)} minutes to ${after.toFixed(0)}.`;

/** A report that compares two quarters of incidents. */
export const repairTimes: AnyExperiment = defineExperiment({
  id: "repair-times",
  title: "Mean time to repair",
  summary: "A team learns to fix every incident faster. Its report compares this quarter's mean with last quarter's.",
  leavesOut:
    "Incidents are independent and all of one kind. In reality, their number and the way they're counted change too.",
  parameters: {
    incidents: integer(
      "incidents per quarter",
      { min: 2, max: 2_000, default: 12 },
      "The same number in both quarters.",
    ),
    faster: integer(
      "repair speedup",
      { unit: "%", min: 0, max: 90, step: 5, default: 25 },
      "From one quarter to the next.",
    ),
  },
  properties: { shows: { description: "Mean time to repair improves." } },
  metrics: {
    before: { label: "mean before", unit: "min", digits: 0 },
    after: { label: "mean after", unit: "min", digits: 0 },
  },
  run(values, seed) {
    const means = computeQuarterlyMeans(values, seed);
    const hash = new RunningHash();
    hash.add(Math.round(means.before * 1_000));
    hash.add(Math.round(means.after * 1_000));
    return {
      verdicts: {
        shows: { verdict: means.after < means.before ? "holds" : "violated", message: describeMeans(means) },
      },
      metrics: { ...means },
      traceHash: hash.digest(),
      events: 2 * values.incidents,
    };
  },
  picture(values, seed) {
    const means = computeQuarterlyMeans(values, seed);
    return buildPointChart("Mean time to repair", "min", [means.before, means.after], describeMeans(means));
  },
});

interface ResponseValues {
  readonly fromChange: number;
  readonly first: "back" | "cause";
}

const outagesPerRun = 500;
const rollbackMinutes = 10;

/** Mean outage duration, in minutes. */
function computeMeanOutage({ fromChange, first }: ResponseValues, seed: number): number {
  const random = keyedRandom(seed);
  const total = sum(outagesPerRun, (outage) => {
    const causeFirst = sampleDiagnosisMinutes(random, 0, outage) + rollbackMinutes;
    if (first === "cause") return causeFirst;
    const helps = random.unit(streams.change, outage) * 100 < fromChange;
    return rollbackMinutes + (helps ? 0 : causeFirst);
  });
  return total / outagesPerRun;
}

/** Compares rolling back first with investigating first. */
export const firstResponse: AnyExperiment = defineExperiment({
  id: "first-act",
  title: "Roll back first or investigate first",
  summary:
    "An outage ends when its cause is found and fixed, or when the last change was the cause and is rolled back. A rollback takes ten minutes.",
  leavesOut: "Every change can be rolled back, and doing so breaks nothing else.",
  parameters: {
    fromChange: integer(
      "outages caused by the last change",
      { unit: "%", min: 0, max: 100, step: 5, default: 70 },
      "For the rest, the cause has to be found.",
    ),
    first: choice(
      "first step",
      { back: "roll back the last change", cause: "find the cause" },
      "back",
      "If the rollback doesn't help, the investigation starts afterward.",
    ),
  },
  metrics: { minutes: { label: "outage duration", unit: "min", digits: 0 } },
  run(values, seed) {
    const minutes = computeMeanOutage(values, seed);
    const hash = new RunningHash();
    hash.add(Math.round(minutes * 1_000));
    return { verdicts: {}, metrics: { minutes }, traceHash: hash.digest(), events: outagesPerRun };
  },
  picture(values, seed) {
    const minutes = computeMeanOutage(values, seed);
    return buildPointChart(
      "Mean outage duration",
      "min",
      [minutes],
      `The average outage lasts ${minutes.toFixed(0)} minutes.`,
    );
  },
});

interface PagingValues {
  readonly people: number;
  readonly shared: number;
}

const pages = 1_000;
const unreachableRate = 0.05;

/** The number of pages, out of 1,000, that no one hears. */
function countMissedPages({ people, shared }: PagingValues, seed: number): number {
  const random = keyedRandom(seed);
  const sharedFailureRate = (unreachableRate * shared) / 100;
  return sum(pages, (page) => {
    if (random.unit(streams.phone, page) < sharedFailureRate) return 1;
    const isReceived = Array.from({ length: people }, (_, person) => person).some(
      (person) => random.unit(streams.phone, page, person + 1) >= unreachableRate - sharedFailureRate,
    );
    return isReceived ? 0 : 1;
  });
}

/** Two phones that can be unreachable for the same reason. */
export const missedPages: AnyExperiment = defineExperiment({
  id: "who-hears",
  title: "Missed pages",
  summary:
    "Each on-call engineer misses one page in twenty. Some causes affect everyone, such as a shared network or app.",
  leavesOut: "Everyone who hears a page responds. In practice, tired people sometimes don't.",
  parameters: {
    people: integer("people on call", { min: 1, max: 5, default: 2 }, "They're paged in sequence."),
    shared: integer(
      "shared causes",
      { unit: "%", min: 0, max: 100, step: 10, default: 50 },
      "The percentage of misses whose cause affects everyone, such as the same mobile network, login, or app.",
    ),
  },
  metrics: { unheard: { label: "missed pages out of 1,000", unit: "", digits: 0 } },
  run(values, seed) {
    const missed = countMissedPages(values, seed);
    const hash = new RunningHash();
    hash.add(missed);
    return { verdicts: {}, metrics: { unheard: missed }, traceHash: hash.digest(), events: pages };
  },
  picture(values, seed) {
    const missed = countMissedPages(values, seed);
    return buildPointChart("Missed pages out of 1,000", "", [missed], `${missed} of 1,000 pages reach no one.`);
  },
});
