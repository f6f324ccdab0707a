import { keyedRandom, naturalLogarithm, RunningHash } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import { workbookAlerts } from "@fieldbook/slo";
import type { Objective } from "@fieldbook/slo";
import { controlSeries, decimal, defineExperiment, flag, integer, pointsOf } from "@fieldbook/lab";
import type { ValuesOf } from "@fieldbook/lab";

const streams = { arrivals: 1, errors: 2, deploy: 3, fails: 4 } as const;
const minutesPerDay = 1_440;
const objective: Objective = { name: "service", target: 0.999, days: 30 };
const errorBudget = 1 - objective.target;
/** The paging alert's burn rate conditions, fastest first. */
const pageConditions = workbookAlerts(objective.name, objective.target, objective.days)
  .filter(({ severity }) => severity === "page")
  .flatMap(({ conditions }) => conditions);

const alertParameters = {
  perHour: integer(
    "requests",
    { unit: "/h", min: 1, max: 10_000, step: 10, default: 69 },
    "Requests per hour. They arrive at random, day and night.",
  ),
  errorPercent: decimal(
    "errors",
    { unit: "% of the budget", min: 0, max: 100, step: 10, default: 50 },
    "The budget burns at a constant rate. Below 100%, the SLO is met.",
  ),
  days: integer("run length", { unit: "days", min: 1, max: 60, default: 30 }, "Simulated time."),
} as const;
type AlertValues = ValuesOf<typeof alertParameters>;

/** Samples a Poisson count by summing exponential gaps (Knuth 1969), which suits the small per-minute means here. */
function samplePoisson(mean: number, random: KeyedRandom, stream: number, minute: number): number {
  let count = 0;
  let time = -naturalLogarithm(1 - random.unit(stream, minute, 0));
  while (time < mean) {
    count += 1;
    time -= naturalLogarithm(1 - random.unit(stream, minute, count));
  }
  return count;
}

/** Counts how many times either paging alert starts firing during a run. */
function countPages(
  { perHour, errorPercent, days }: AlertValues,
  seed: number,
): { readonly pages: number; readonly hash: string } {
  const random = keyedRandom(seed);
  const minutes = days * minutesPerDay;
  const total = new Float64Array(minutes + 1);
  const bad = new Float64Array(minutes + 1);
  const errorRate = (errorBudget * errorPercent) / 100;
  const hash = new RunningHash();
  for (let minute = 1; minute <= minutes; minute += 1) {
    const failed = samplePoisson((perHour / 60) * errorRate, random, streams.errors, minute);
    const good = samplePoisson((perHour / 60) * (1 - errorRate), random, streams.arrivals, minute);
    total[minute] = total[minute - 1]! + good + failed;
    bad[minute] = bad[minute - 1]! + failed;
    if (failed > 0) hash.add(minute);
  }
  const maxWindow = Math.max(...pageConditions.map(({ long }) => long));
  let pages = 0;
  let wasFiring = false;
  // Start once every window is full. Otherwise, one failure in the first minute would be a huge error rate.
  for (let minute = maxWindow; minute <= minutes; minute += 1) {
    const isFiring = pageConditions.some(({ long, short, factor }) =>
      [long, short].every((window) => {
        const requests = total[minute]! - total[minute - window]!;
        return requests > 0 && (bad[minute]! - bad[minute - window]!) / requests > factor * errorBudget;
      }),
    );
    // Two rules that fire together count as one page.
    if (isFiring && !wasFiring) pages += 1;
    wasFiring = isFiring;
  }
  return { pages: (pages * 30) / days, hash: hash.digest() };
}

/** Pages for a service that's meeting its SLO. */
export const alertQuality = defineExperiment({
  id: "alert-quality",
  title: "False pages",
  summary:
    "A service meets its 99.9% SLO, with random errors at a constant rate. The two standard paging alerts are evaluated every minute.",
  leavesOut:
    "Errors are independent, but real ones cluster. Tickets aren't counted. Windows are exact sums with no gaps in the data.",
  parameters: alertParameters,
  properties: { quiet: { description: "No one is paged." } },
  metrics: { pages: { label: "pages in 30 days", unit: "", digits: 1 } },
  run(values, seed) {
    const { pages, hash } = countPages(values, seed);
    const message = `${pages.toFixed(1)} pages in 30 days, even though only ${values.errorPercent}% of the budget is used.`;
    return {
      verdicts: { quiet: { verdict: pages === 0 ? "holds" : "violated", message } },
      metrics: { pages },
      traceHash: hash,
      events: values.days * minutesPerDay,
    };
  },
  picture(values, seed, comparison) {
    const { pages } = countPages(values, seed);
    const rates = [10, 30, 69, 100, 300, 1_000];
    const { long, above } = pageConditions[0]!;
    // The long window fills with errors until its mean crosses the threshold.
    const detection = (long * above) / 0.1;
    return {
      kind: "curve",
      title: "Pages in 30 days, by traffic",
      x: { label: "requests per hour", unit: "" },
      y: { label: "pages", unit: "in 30 days", scale: "linear" },
      series: [
        ...controlSeries(comparison, (control) => ({
          points: [{ x: control.values.perHour, y: countPages(control.values, seed).pages }],
        })),
        {
          label: "this error rate",
          role: "run",
          points: rates.map((perHour) => ({ x: perHour, y: countPages({ ...values, perHour }, seed).pages })),
        },
      ],
      here: values.perHour,
      description: `${pages.toFixed(1)} pages in 30 days at ${values.perHour} requests per hour. A real outage with a 10% error rate is detected after ${detection.toFixed(1)} minutes.`,
    };
  },
});

const policyParameters = {
  perDay: decimal(
    "deployments",
    { unit: "/day", min: 0.1, max: 20, step: 0.5, default: 4 },
    "Deployments per day, unless there's a freeze.",
  ),
  failPercent: decimal(
    "bad deployments",
    { unit: "%", min: 0, max: 50, default: 5 },
    "The probability that a deployment is bad, independent of the others.",
  ),
  costPercent: decimal(
    "cost of a bad deployment",
    { unit: "% of the budget", min: 1, max: 100, step: 5, default: 25 },
    "The percentage of the error budget that one bad deployment uses.",
  ),
  freeze: flag("freeze when the budget runs out", true, "No more deployments until the 30-day window ends."),
} as const;
type PolicyValues = ValuesOf<typeof policyParameters>;

function runMonth(
  { perDay, failPercent, costPercent, freeze }: PolicyValues,
  seed: number,
): { readonly used: number; readonly deployed: number; readonly hash: string } {
  const random = keyedRandom(seed);
  const hash = new RunningHash();
  let time = 0;
  let used = 0;
  let deployed = 0;
  for (let deploy = 0; ; deploy += 1) {
    time -= naturalLogarithm(1 - random.unit(streams.deploy, deploy)) / perDay;
    if (time >= objective.days) break;
    if (freeze && used >= 100) continue;
    deployed += 1;
    if (random.unit(streams.fails, deploy) * 100 < failPercent) used += costPercent;
    hash.add(Math.round(time * 1_000) ^ used);
  }
  return { used, deployed, hash: hash.digest() };
}

/** The benefit and cost of a deployment freeze. */
export const budgetPolicy = defineExperiment({
  id: "budget-policy",
  title: "An error budget policy",
  summary:
    "Deployments happen at random over a month. Some are bad and use up part of the error budget. With a freeze, deployments stop when the budget runs out.",
  leavesOut:
    "Only deployments use budget, and each month starts with a full one. The freeze also blocks fixes, which a real policy would allow.",
  parameters: policyParameters,
  properties: { bounded: { description: "The month uses at most the budget plus the cost of one bad deployment." } },
  metrics: {
    used: { label: "budget used", unit: "%", digits: 1 },
    deployed: { label: "deployments", unit: "", digits: 1 },
  },
  run(values, seed) {
    const { used, deployed, hash } = runMonth(values, seed);
    const message = `${deployed} deployments used ${used.toFixed(0)}% of the budget.`;
    return {
      verdicts: { bounded: { verdict: used < 100 + values.costPercent ? "holds" : "violated", message } },
      metrics: { used, deployed },
      traceHash: hash,
      events: deployed,
    };
  },
  picture(values, seed, comparison) {
    const { used, deployed } = runMonth(values, seed);
    const computeExpectedCost = (days: number): number =>
      days * values.perDay * (values.failPercent / 100) * values.costPercent;
    return {
      kind: "curve",
      title: "Budget used over the month",
      x: { label: "days", unit: "" },
      y: { label: "used", unit: "% of the budget", scale: "linear" },
      series: [
        {
          label: "expected without a freeze",
          role: "reference",
          points: pointsOf(0, objective.days, computeExpectedCost),
        },
        ...controlSeries(comparison, (control) => ({
          points: [{ x: objective.days, y: runMonth(control.values, seed).used }],
        })),
        { label: "this run", role: "run", points: [{ x: objective.days, y: used }] },
      ],
      description: `${deployed} deployments used ${used.toFixed(0)}% of the budget.`,
    };
  },
});
