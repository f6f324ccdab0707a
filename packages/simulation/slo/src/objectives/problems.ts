import { minutesText } from "../promql/tokens.ts";
import type { AlertReport, BacktestResult } from "./backtest.ts";
import type { BurnCondition } from "./service-objective.ts";

/** A problem with an SLO or its alerts. */
export interface BacktestProblem {
  readonly kind:
    | "budget-overspent"
    | "never-fires"
    | "condition-never-holds"
    | "window-without-samples"
    | "blind-after-quiet-time"
    | "too-little-traffic"
    | "incident-missed";
  readonly message: string;
  readonly hint: string;
}

/** An alert is too noisy if a single failure can fire it more than this fraction of the time. */
const maxSingleFailureFraction = 0.01;

/** Formats a percentage: 0.0144 → "1.44%", 1.3913 → "139%". */
export const percentText = (fraction: number): string => `${Number((fraction * 100).toPrecision(3))}%`;

/** Formats a success rate so that the rarer outcome keeps two significant digits: 0.99861 → "99.86%". */
export function goodText(fraction: number): string {
  const rarer = Number((Math.min(fraction, 1 - fraction) * 100).toPrecision(2));
  return `${fraction < 0.5 ? rarer : Number((100 - rarer).toPrecision(12))}%`;
}

const formatWindows = ({ long, short }: BurnCondition): string => `${minutesText(long)}/${minutesText(short)}`;

/** Returns the fraction of one SLO window that a history covers. An export that's a few samples short counts as 1. */
export function computeWindowCoverage({ from, to, days }: BacktestResult): number {
  const coverage = (to - from) / (days * 86_400_000);
  return coverage > 0.99 ? 1 : coverage;
}

/** A history that's shorter than the window only shows a burn rate, and the rest of the window could make up for it. */
function describeOverspending(result: BacktestResult, spent: number): string {
  const coverage = computeWindowCoverage(result);
  if (coverage === 1) return `The service missed the target: it spent ${percentText(spent)} of its error budget.`;
  const rate = `The service burned its error budget ${Number(spent.toPrecision(3))}× as fast as the target allows.`;
  const budget = `${percentText(spent * coverage)} of the ${Number(result.days.toPrecision(3))}-day budget`;
  return spent * coverage > 1
    ? `${rate} At this traffic, that's already ${budget}.`
    : `${rate} At this traffic, that's ${budget} so far, and it'll miss the target if this continues.`;
}

export function problemsOf(result: BacktestResult): readonly BacktestProblem[] {
  const { budget, incidents } = result;
  const worst = Math.max(budget.spent, budget.worst?.spent ?? 0);
  const overspent: BacktestProblem = {
    kind: "budget-overspent",
    message: describeOverspending(result, worst),
    hint: "Improve the service, or lower the target to a level that users accept.",
  };
  const missed = incidents.filter(({ outcome }) => outcome === "missed");
  return [
    ...(worst > 1 ? [overspent] : []),
    ...result.alerts.flatMap((report) => findAlertProblems(report, result)),
    ...missed.map(({ incident: { name }, ticketAfter }): BacktestProblem => ({
      kind: "incident-missed",
      message: `No page was sent for the incident "${name}"${ticketAfter === undefined ? "" : ", only a ticket"}.`,
      hint: "Either its errors aren't in these metrics, or there were too few for this target. If they're there, add an alert for them. A higher target would also catch them, but would page more often.",
    })),
  ];
}

function findAlertProblems(
  { alert, canFire, neverHold, blindMinutes, alone: singleFailureRate }: AlertReport,
  { target }: BacktestResult,
): readonly BacktestProblem[] {
  const problems: BacktestProblem[] = [];
  const factor = Math.floor(10 / (1 - target)) / 10;
  const minEventsPerHour = Math.ceil(
    Math.max(...alert.conditions.map((condition) => 60 / (condition.long * condition.above))),
  );
  for (const condition of neverHold) {
    problems.push({
      kind: canFire ? "condition-never-holds" : "never-fires",
      message: `${alert.name} ${canFire ? "has a condition that never holds" : "can never fire"}: ${formatWindows(condition)} requires more than ${percentText(condition.above)} bad events.`,
      hint: `Use a burn rate below ${factor}, or a higher target.`,
    });
  }
  if (blindMinutes > 0) {
    problems.push({
      kind: "blind-after-quiet-time",
      message: `${alert.name} couldn't fire for ${minutesText(blindMinutes)}: its query divides by zero when there's no traffic, which makes the whole window NaN.`,
      hint: "Filter out those samples: use (errors / total >= 0) inside the subquery.",
    });
  }
  if (alert.severity === "page" && singleFailureRate > maxSingleFailureFraction) {
    problems.push({
      kind: "too-little-traffic",
      message: `Too little traffic: ${percentText(singleFailureRate)} of the time, a single failure is enough to fire ${alert.name}.`,
      hint: `This alert needs at least ${minEventsPerHour} events per hour. With fewer, use longer windows, combine services, or add synthetic requests.`,
    });
  }
  return problems;
}
