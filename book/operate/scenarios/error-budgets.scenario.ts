import type { AnyExperiment, RunResult, Visualization } from "@fieldbook/lab";
import { choice, defineExperiment, flag, integer } from "@fieldbook/lab";
import type { KeyedRandom } from "@fieldbook/kernel";
import { keyedRandom, naturalLogarithm, RunningHash } from "@fieldbook/kernel";
import { budgetOf, workbookAlerts } from "@fieldbook/slo";
import type { Recorder } from "@fieldbook/lab/internal";

const streams = { minutes: 1, customers: 2 } as const;
const objective = { name: "service", target: 0.999, days: 30 } as const;
const minutes = objective.days * 1_440;
const perMinute = 200;
/** The background error rate, a fifth of what the objective allows. */
const backgroundErrorRate = 0.000_2;
const outageAt = minutes / 2;

/** Samples a Poisson count with the given mean by summing exponential gaps. */
function samplePoisson(mean: number, random: KeyedRandom, stream: number, a: number): number {
  let count = -1;
  for (let time = 0; time < mean; count += 1) time -= naturalLogarithm(1 - random.unit(stream, a, count + 1));
  return Math.max(0, count);
}

interface MonthValues {
  readonly rule: "one-percent" | "burn-rates";
  readonly wait: number;
  readonly hiccup: number;
  readonly outage: number;
}

/** Cumulative failures for each minute of the month. */
function accumulateFailures({ hiccup, outage }: MonthValues, seed: number): Float64Array {
  const random = keyedRandom(seed);
  const bad = new Float64Array(minutes + 1);
  for (let minute = 1; minute <= minutes; minute += 1) {
    const isDown = minute > outageAt && minute <= outageAt + outage;
    const errorRate = minute % 60 === 0 ? hiccup / 100 : backgroundErrorRate;
    const failed = isDown
      ? perMinute
      : Math.min(perMinute, samplePoisson(perMinute * errorRate, random, streams.minutes, minute));
    bad[minute] = bad[minute - 1]! + failed;
  }
  return bad;
}

/** Only the hours around the outage are recorded. */
const isRecorded = (minute: number): boolean => minute >= outageAt - 60 && minute <= outageAt + 300;

/** The minutes at which an alert starts firing. */
function listPageTimes({ rule, wait }: MonthValues, bad: Float64Array, record?: Recorder): readonly number[] {
  const computeErrorRate = (minute: number, window: number): number =>
    (bad[minute]! - bad[Math.max(0, minute - window)]!) / (window * perMinute);
  const pageConditions = workbookAlerts(objective.name, objective.target, objective.days)
    .filter(({ severity }) => severity === "page")
    .flatMap(({ conditions }) => conditions);
  const isBad = (minute: number): boolean =>
    rule === "one-percent"
      ? computeErrorRate(minute, 1) > 0.01
      : pageConditions.some(({ long, short, factor }) =>
          [long, short].every((window) => computeErrorRate(minute, window) > factor * (1 - objective.target)),
        );
  const requiredMinutes = rule === "one-percent" ? wait : 0;
  const starts: number[] = [];
  let since: number | undefined;
  for (let minute = 1; minute <= minutes; minute += 1) {
    since = isBad(minute) ? (since ?? minute) : undefined;
    if (since !== undefined && minute - since === requiredMinutes) starts.push(minute);
    if (isRecorded(minute)) record?.({ kind: "state", at: minute, of: "timer", value: minute - (since ?? minute) });
  }
  return starts;
}

interface MonthResult {
  readonly pages: number;
  readonly unnoticed: number;
  readonly used: number;
}

function recordBudget({ outage }: MonthValues, bad: Float64Array, record: Recorder): void {
  record({ kind: "mark", at: outageAt, until: outageAt + outage, name: "danger", label: `${outage}-minute outage` });
  record({ kind: "mark", at: outageAt + outage + 1, name: "over" });
  const getLeft = (minute: number): number =>
    100 * budgetOf(objective, { total: minutes * perMinute, bad: bad[minute]! }).left;
  for (let at = 1; at <= minutes; at += 1) {
    if (!isRecorded(at)) continue;
    record({ kind: "state", at, of: "budget", value: getLeft(at) });
    if (getLeft(at) <= 0 && getLeft(at - 1) > 0) record({ kind: "mark", at, name: "spent" });
  }
}

function simulateMonth(values: MonthValues, seed: number, record?: Recorder): MonthResult {
  const bad = accumulateFailures(values, seed);
  const starts = listPageTimes(values, bad, record);
  const first = starts.find((minute) => minute > outageAt && minute <= outageAt + values.outage);
  if (record) recordBudget(values, bad, record);
  if (first !== undefined) record?.({ kind: "mark", at: first, name: "page" });
  const budget = budgetOf(objective, { total: minutes * perMinute, bad: bad[minutes]! });
  return {
    pages: starts.length,
    unnoticed: first === undefined ? values.outage : first - outageAt,
    used: (1 - budget.left) * 100,
  };
}

const buildPointChart = (
  title: string,
  x: { label: string; value: number },
  y: number,
  description: string,
): Visualization => ({
  kind: "curve",
  title,
  x: { label: x.label, unit: "" },
  y: { label: title, unit: "", scale: "linear" },
  series: [{ label: "this run", role: "run", points: [{ x: x.value, y }] }],
  here: x.value,
  description,
});

const describeMonth = ({ pages, used }: MonthResult): string =>
  `${pages} pages in a month that used ${used.toFixed(0)}% of its error budget.`;

function runMonth(values: MonthValues, seed: number, record?: Recorder): RunResult {
  const result = simulateMonth(values, seed, record);
  const hash = new RunningHash();
  for (const value of Object.values(result)) hash.add(Math.round(value * 1_000));
  return { verdicts: {}, metrics: { ...result }, traceHash: hash.digest(), events: minutes };
}

/** Compares two rules for when to page. */
export const alertRules: AnyExperiment = defineExperiment({
  id: "alert-rules",
  title: "When to page someone",
  summary:
    "A service with 200 requests per minute and a 99.9% SLO runs for a month. One rule alerts on the per-minute error rate, and the other on the error budget's burn rate.",
  leavesOut: "Traffic is constant, day and night. Tickets aren't counted.",
  parameters: {
    rule: choice(
      "rule",
      { "one-percent": "error rate above 1%", "burn-rates": "high burn rate" },
      "one-percent",
      "The burn rate rule has two alerts: 14.4 over one hour and 6 over six hours.",
    ),
    wait: integer(
      "error rate alert delay",
      { unit: "min", min: 0, max: 120, default: 0 },
      "How long the error rate must stay above 1% before the first rule pages. This is `for:` in Prometheus.",
    ),
    hiccup: integer(
      "error rate in one minute of each hour",
      { unit: "%", min: 0, max: 20, default: 3 },
      "Caused by an hourly job, for example.",
    ),
    outage: integer(
      "outage duration",
      { unit: "min", min: 0, max: 240, default: 0 },
      "A total outage in the middle of the month.",
    ),
  },
  metrics: {
    pages: { label: "pages per month", unit: "", digits: 0 },
    unnoticed: { label: "time until someone is paged", unit: "min", digits: 0 },
    used: { label: "budget used", unit: "%", digits: 0 },
  },
  run: (values, seed) => runMonth(values, seed),
  record: runMonth,
  picture(values, seed) {
    const result = simulateMonth(values, seed);
    return buildPointChart(
      "Pages per month",
      { label: "error rate in one minute of each hour (%)", value: values.hiccup },
      result.pages,
      describeMonth(result),
    );
  },
});

const customers = 2_000;
const requests = 2_000;

/** The success rate, in percent, overall and for the worst-hit customer. */
function computeSuccessRates(
  { together: isConcentrated }: { readonly together: boolean },
  seed: number,
): { all: number; worst: number } {
  const random = keyedRandom(seed);
  const meanFailures = requests * backgroundErrorRate + (isConcentrated ? 0 : requests / customers);
  const failed = Array.from({ length: customers }, (_, customer) =>
    isConcentrated && customer === 0 ? requests : samplePoisson(meanFailures, random, streams.customers, customer),
  );
  const sum = failed.reduce((total, count) => total + count, 0);
  return { all: (1 - sum / customers / requests) * 100, worst: (1 - Math.max(...failed) / requests) * 100 };
}

/** The same number of failures, either spread across all customers or concentrated on one. */
export const perCustomerErrors: AnyExperiment = defineExperiment({
  id: "customers-apart",
  title: "One customer in 2,000",
  summary:
    "2,000 customers send 2,000 requests each. The same number of requests fails either way: all of one customer's, or a few of everyone's.",
  leavesOut:
    "All customers are the same size. A large customer's failures would be noticed sooner, and a small one's later.",
  parameters: {
    together: flag("all failures hit one customer", true, "Off: they're spread across all customers."),
  },
  metrics: {
    all: { label: "success rate, all customers", unit: "%", digits: 2 },
    worst: { label: "success rate, worst customer", unit: "%", digits: 2 },
  },
  run(values, seed) {
    const result = computeSuccessRates(values, seed);
    const hash = new RunningHash();
    for (const value of Object.values(result)) hash.add(Math.round(value * 10_000));
    return { verdicts: {}, metrics: { ...result }, traceHash: hash.digest(), events: customers };
  },
  picture(values, seed) {
    const { all, worst } = computeSuccessRates(values, seed);
    const description = `${all.toFixed(2)}% of all requests succeed, and ${worst.toFixed(2)}% of the worst-hit customer's.`;
    return buildPointChart(
      "Success rate, worst customer (%)",
      { label: "customers", value: customers },
      worst,
      description,
    );
  },
});
