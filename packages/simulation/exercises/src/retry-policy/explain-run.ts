import { pluralize } from "@fieldbook/kernel/internal";
import type { GraphRun } from "@fieldbook/load";
import type { FailingRun } from "../verdict.ts";
import { measuredSeconds, incidentStart } from "./shop.ts";
import type { Scenario, ShopIncident } from "./shop.ts";

const sum = (values: ArrayLike<number>): number => Array.from(values).reduce((total, value) => total + value, 0);

const formatSeconds = (count: number): string => `${count} ${count === 1 ? "second" : "seconds"}`;

/** Describes an incident, such as "the shop stalls for 3 seconds". */
export function describeIncident({ kind, magnitude, seconds }: ShopIncident): string {
  const length = formatSeconds(seconds);
  if (kind === "spike") return `traffic spikes to ${magnitude} times normal for ${length}`;
  if (kind === "errors") return `${Math.round(100 * magnitude)}% of requests fail for ${length}`;
  return magnitude === 0
    ? `the shop stalls for ${length}`
    : `the shop’s capacity drops from 100 to ${Math.round(100 * magnitude)} requests per second for ${length}`;
}

/** The result of one scenario. */
export interface ScenarioResult {
  /** The success rate as a percentage: overall if there's no incident, and otherwise at the end of the run. */
  readonly successRate: number;
  readonly passed: boolean;
  /** The result as a sentence that starts in lowercase. */
  readonly message: string;
}

/** The success rates, in percent, required in normal operation and after an incident. */
const healthyThreshold = 99.5;
const recoveryThreshold = 90;

export function summarizeRun({ incident }: Scenario, run: GraphRun): ScenarioResult {
  const { series, totals } = run.sources["customers"]!;
  if (incident === undefined) {
    const successRate = (100 * totals.successes) / (totals.successes + sum(Object.values(totals.failures)));
    const message = `the shop is healthy, but ${roundPercent(100 - successRate)}% of requests fail`;
    return { successRate, passed: successRate >= healthyThreshold, message };
  }
  const successRate = Math.min(
    100,
    (100 * sum(series.successes.slice(-measuredSeconds))) / sum(series.requests.slice(-measuredSeconds)),
  );
  const message = `${describeIncident(incident)}, and 30 seconds later the success rate is ${roundPercent(successRate)}%`;
  return { successRate, passed: successRate >= recoveryThreshold, message };
}

const roundPercent = (percent: number): string =>
  percent > 0 && percent < 1 ? percent.toFixed(1) : percent.toFixed(0);

/** Explains a failed run in terms of the retries that the policy allowed. */
export function explainCause({ requestRate, incident, history }: Scenario, run: GraphRun): string {
  const earlierIncident = history?.incident === undefined ? "" : "an incident and ";
  const prefix = history && `After ${earlierIncident}${pluralize(history.quietHours, "hour")} of normal traffic, your`;
  const policy = `${prefix ?? "Your"} policy`;
  if (incident === undefined) {
    const { attempts, successes, retries } = run.calls[0]!;
    const hint =
      history === undefined
        ? ""
        : " It passes the same test right after startup, so it doesn't refill its retry budget fast enough.";
    return `${policy} retried ${retries} of ${attempts - successes} failed requests within the 5-second deadline.${hint}`;
  }
  const rate = sum(run.services["shop"]!.series.requests.slice(-measuredSeconds)) / measuredSeconds;
  const hint =
    history === undefined
      ? ""
      : " It passes the same test right after startup, so check whether unused retries pile up.";
  return `${policy} was still turning ${requestRate} new requests per second into ${rate.toFixed(0)} attempts, 30 seconds after the incident. The shop can serve 100, so its queue never drained and requests timed out while waiting.${hint}`;
}

/** Builds the chart data and timeline for a scenario. */
export function buildFailingRun(
  { requestRate, incident }: Scenario,
  run: GraphRun,
): Extract<FailingRun, { kind: "service" }> {
  const { series } = run.sources["customers"]!;
  const chartData = { kind: "service", requests: [...series.requests], successes: [...series.successes] } as const;
  const [call] = run.calls;
  if (incident === undefined) {
    const failed = call!.attempts - call!.successes;
    const description = `Your policy retried ${call!.retries} of ${failed} failed requests before the 5-second deadline.`;
    return { ...chartData, steps: [{ title: "2% of attempts fail at random", description }] };
  }
  const end = incidentStart + incident.seconds;
  const formatArrivalRate = (from: number, until: number): string =>
    (sum(run.services["shop"]!.series.requests.slice(from, until)) / (until - from)).toFixed(0);
  const last = series.requests.length;
  return {
    ...chartData,
    span: { from: incidentStart, to: end, label: formatSeconds(incident.seconds) },
    steps: [
      {
        title: `Second ${incidentStart}: ${describeIncident(incident)}`,
        description: `Up to this point, customers have been sending ${requestRate} requests per second, and the shop can serve 100.`,
      },
      {
        title: `Second ${end}: the incident ends`,
        description: `Over the next ten seconds, the shop gets ${formatArrivalRate(end, end + 10)} requests per second, including retries.`,
      },
      {
        title: `Second ${last - measuredSeconds}: the success rate is ${roundPercent(summarizeRun({ requestRate, incident }, run).successRate)}%`,
        description: `The shop is still getting ${formatArrivalRate(last - measuredSeconds, last)} requests per second, and working on ones that have already timed out.`,
      },
    ],
  };
}
