import { naturalLogarithm } from "@fieldbook/kernel";
import { QueryError } from "../promql/expression.ts";
import { absent } from "../promql/time-series.ts";
import type { Measured } from "./measure.ts";
import type { BudgetAlert, BurnCondition } from "./service-objective.ts";

/** The first and last minute in which an alert fires, counted from the start of the history. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Returns, for each minute, whether both of a condition's windows are above its threshold. */
function holds(measured: Measured, { long, short, above }: BurnCondition): readonly boolean[] {
  const longRates = measured.shares(long);
  const shortRates = measured.shares(short);
  // `absent` is lower than any threshold.
  return Array.from(longRates, (errorRate, minute) => errorRate > above && shortRates[minute]! > above);
}

/** Applies an alert's `for` duration to a per-minute condition. */
function applyForDuration(active: readonly boolean[], forMinutes = 0): readonly boolean[] {
  let since: number | undefined;
  return active.map((isActive, minute) => {
    since = isActive ? (since ?? minute) : undefined;
    return since !== undefined && minute - since >= forMinutes;
  });
}

/** Returns, for each minute, whether an alert is firing. */
export function computeFiring(measured: Measured, { conditions, forMinutes }: BudgetAlert): readonly boolean[] {
  const timelines = conditions.map((condition) => holds(measured, condition));
  const active = Array.from({ length: measured.grid.count }, (_, minute) =>
    timelines.some((condition) => condition[minute]),
  );
  return applyForDuration(active, forMinutes);
}

export function toSpans(firing: readonly boolean[]): readonly Span[] {
  const spans: Span[] = [];
  for (let from = firing.indexOf(true); from >= 0; from = firing.indexOf(true, from)) {
    const end = firing.indexOf(false, from);
    const to = end < 0 ? firing.length - 1 : end - 1;
    spans.push({ from, to });
    from = to + 1;
  }
  return spans;
}

/** Returns, for each minute, whether any of several alerts is firing. */
export const mergeTimelines = (timelines: readonly (readonly boolean[])[], length: number): readonly boolean[] =>
  Array.from({ length }, (_, minute) => timelines.some((firing) => firing[minute]));

/** The range in which the logarithms below can be computed. No real traffic is outside it. */
const minEvents = 1e-250;
const maxFailures = 1e250;

/** Approximates ln(n!) with Stirling's formula. */
const logFactorial = (count: number): number =>
  count < 2
    ? 0
    : count * naturalLogarithm(count) - count + naturalLogarithm(2 * Math.PI * count) / 2 + 1 / (12 * count);

/**
 * Whether an alert fired on so few failures that a service exactly at its target would trigger it every month by
 * chance.
 *
 * Of n events, m = n × (1 − target) fail on average. When an alert fires, the actual count k is many times m, so P(N ≥
 * k) is close to the Poisson probability of exactly k.
 *
 * @throws QueryError if the alert fired on numbers that can't be real, such as errors with no events.
 */
export function firesByChance(
  measured: Measured,
  { name, conditions }: BudgetAlert,
  target: number,
  minute: number,
): boolean {
  const triggered = conditions.find(
    ({ long, short, above }) => measured.shares(long)[minute]! > above && measured.shares(short)[minute]! > above,
  );
  const events = triggered === undefined ? undefined : measured.events(triggered.long)?.[minute];
  if (triggered === undefined || events === undefined || events === absent) return false;
  const failures = Math.max(1, Math.round(events * measured.shares(triggered.long)[minute]!));
  const mean = events * (1 - target);
  if (failures <= mean) return true;
  if (!(events >= minEvents && failures <= maxFailures)) {
    const cause = events < minEvents ? "errors with no requests" : "an impossible number of errors";
    throw new QueryError(
      `${name} would fire in minute ${minute} of the history, on ${cause}, so it can't be checked. ` +
        "If the history is a table, check that --numbers matches it. Otherwise, export another period.",
    );
  }
  // With a target of 100%, no failure is due to chance.
  if (mean === 0) return false;
  const logProbability = failures * naturalLogarithm(mean) - logFactorial(failures) - mean;
  const windowsPerMonth = 43_200 / triggered.long;
  return logProbability + naturalLogarithm(windowsPerMonth) >= 0;
}

/** Returns the fraction of non-idle minutes in which a single failure would trigger a condition. */
export function computeSingleFailureFraction(measured: Measured, { conditions }: BudgetAlert): number {
  const busy = conditions.map(({ long, above }) => ({ events: measured.events(long), above }));
  let sensitiveMinutes = 0;
  let totalMinutes = 0;
  for (let minute = 0; minute < measured.grid.count; minute += 1) {
    // Skip windows that are still filling, since they undercount traffic.
    const counts = busy.filter(
      ({ events }, index) => minute >= conditions[index]!.long && (events?.[minute] ?? 0) >= 1,
    );
    if (counts.length === 0) continue;
    totalMinutes += 1;
    if (counts.some(({ events, above }) => 1 / events![minute]! > above)) sensitiveMinutes += 1;
  }
  return totalMinutes === 0 ? 0 : sensitiveMinutes / totalMinutes;
}
