import type { Measured, Metrics, Proportion, WaitingTime } from "@fieldbook/assess";
import {
  pickFrequencyUnit,
  formatCount as count,
  formatDuration,
  formatDurationRange,
  formatPercent,
} from "@fieldbook/assess";
import type { ServiceReport } from "./report.ts";

const formatRange = ({ low, high }: WaitingTime): string => formatDurationRange(low, high);

export const formatRateRange = ({ low, high }: Proportion): string =>
  `${formatPercent(low).replace("%", "")} to ${formatPercent(high)}`;

function formatLeadTime({ leadTime: time }: Metrics): string {
  if (time === undefined) return "Change lead time: unknown. No commits follow a deployment with a known SHA.";
  const { median, open } = time;
  const total = count(time.count, "change");
  if (!Number.isFinite(median))
    return `Change lead time: unknown. ${open.toLocaleString("en-US")} of ${total} weren't live by the end of the period.`;
  const waiting = open === 0 ? "" : ` ${count(open, "change is", "changes are")} still undeployed.`;
  return `Change lead time: median ${formatDuration(median)} (${formatRange(time)}; ${total}).${waiting}`;
}

/** With less data than this, a rate would be misleading. */
const minDaysForRate = 7;
const minDeploymentsForRate = 3;

function formatFrequency({ frequency: { count: deployments, days, perWeek, low, high, medianGap } }: Metrics): string {
  if (deployments === 0) return "Deployment frequency: nothing was deployed in this period.";
  const unit = pickFrequencyUnit(perWeek);
  const formatTimes = (number: string): string => (number === "1" ? "once" : `${number} times`);
  if (days < minDaysForRate || deployments < minDeploymentsForRate)
    return `Deployment frequency: ${formatTimes(String(deployments))} in ${count(Math.ceil(days), "day")}.`;
  const gap = medianGap === undefined ? "" : ` The median gap is ${formatDuration(medianGap)}.`;
  return `Deployment frequency: ${formatTimes(unit.write(perWeek))} ${unit.name} (${unit.write(low)} to ${unit.write(high)}; ${count(deployments, "deployment")}).${gap}`;
}

/** Formats a rate: "Change fail rate: 12% (5 to 26%; 5 of 41)." */
function describeRate(rate: Proportion, metric: string): string {
  const { hits, total, high } = rate;
  if (hits === 0) return `${metric}: 0 of ${total}. The true rate could be up to ${formatPercent(high)}.`;
  return `${metric}: ${formatPercent(hits / total)} (${formatRateRange(rate)}; ${hits} of ${total}).`;
}

function formatFailRate({ overall: { failed, frequency }, knownRules, defaultRule }: Measured): string | undefined {
  if (frequency.count === 0) return undefined;
  if (failed === undefined)
    return "Change fail rate: unknown. No live deployment is marked as failed, and there are no known commits or incidents to check.";
  const strictest = failed[knownRules[0]!];
  const loosest = failed[knownRules.at(-1)!];
  const band =
    strictest.hits === loosest.hits
      ? ""
      : ` Depending on what counts as a failure, it's ${formatPercent(strictest.hits / strictest.total).replace("%", "")} to ${formatPercent(loosest.hits / loosest.total)}.`;
  return `${describeRate(failed[defaultRule], "Change fail rate")}${band}`;
}

function formatRecoveryTime({ recovery: time }: Metrics): string | undefined {
  if (time === undefined) return undefined;
  const open =
    time.open === 0 ? "" : ` No recovery is recorded for ${time.open} of ${time.count} by the end of the period.`;
  if (!Number.isFinite(time.median)) return `Recovery time: unknown.${open}`;
  return `Recovery time: median ${formatDuration(time.median)} from the failed deployment (${formatRange(time)}).${open}`;
}

const formatReworkRate = ({ rework: rates }: Metrics): string | undefined =>
  rates && describeRate(rates.repaired, "Rework rate");

/** Formats each of the five metrics as a sentence. */
export function describeMetrics({ measured }: ServiceReport): readonly string[] {
  const { overall } = measured;
  const all = [
    formatLeadTime(overall),
    formatFrequency(overall),
    formatFailRate(measured),
    formatRecoveryTime(overall),
    formatReworkRate(overall),
  ];
  return all.filter((sentence) => sentence !== undefined);
}
