import { capitalize } from "@fieldbook/kernel/internal";
import type { DependenciesRun, Outage } from "@fieldbook/load";
import { outagesBefore, totalLength } from "@fieldbook/load";
import { metricText } from "../metric-text.ts";
import type { OutageChart } from "../visualization.ts";
import { hours, hoursPerMonth, toHours, measure, getRole } from "./dependency-availability-model.ts";
import type { DependencyAvailabilityValues } from "./dependency-availability-parameters.ts";

/** The maximum number of rows. The summary counts the rest. */
const maxRows = 20;

const percentFormat = { unit: "%", digits: 2 };
const hoursFormat = { unit: "h", digits: 1 };

/** A run and its parameters. */
export interface DependencyAvailabilityRun {
  readonly values: DependencyAvailabilityValues;
  readonly run: DependenciesRun;
}

type Row = OutageChart["rows"][number];

/** Draws the first 30 days: each dependency's outages, then the service's, then the comparison run's. */
export function drawDependencyAvailability(
  { values, run }: DependencyAvailabilityRun,
  comparisonRun: (DependencyAvailabilityRun & { readonly name: string }) | undefined,
): OutageChart {
  const buildRow = (label: string, role: Row["role"], outages: readonly Outage[]): Row => {
    const down = outagesBefore(hours(hoursPerMonth), outages);
    return {
      label,
      role,
      down: down.map(({ from, to }) => ({ from: toHours(from), to: toHours(to) })),
      up: metricText(100 - (100 * totalLength(down)) / hours(hoursPerMonth), percentFormat),
    };
  };
  const all = run.outages.map((outages, index) => {
    const role = getRole(values, index);
    return buildRow(role === "store" ? "store" : `dependency ${index + 1}`, role, outages);
  });
  const visible = selectRows(all);
  const service = buildRow("the service", "service", run.down);
  const rows = [...visible, service];
  if (comparisonRun !== undefined) rows.push(buildRow(comparisonRun.name, "service", comparisonRun.run.down));
  const hidden = all.length - visible.length;
  return {
    kind: "outages",
    duration: hoursPerMonth,
    unit: "h",
    rows,
    description:
      `In the first 30 days the service is up ${service.up} of the time, with ${formatOutages(service.down.length)}. ` +
      (hidden === 0 ? "" : `The ${hidden} dependencies with the least downtime aren't shown. `) +
      capitalize(describe(values, run)) +
      (comparisonRun === undefined
        ? ""
        : ` ${capitalize(comparisonRun.name)}: ${describe(comparisonRun.values, comparisonRun.run)}`),
  };
}

/** Selects the store and the rows with the most downtime, preserving their order. */
function selectRows(rows: readonly Row[]): readonly Row[] {
  const sumDowntimeHours = (row: Row): number => row.down.reduce((sum, { from, to }) => sum + to - from, 0);
  const rank = (row: Row): number => (row.role === "store" ? Infinity : sumDowntimeHours(row));
  const ranked = rows.toSorted((a, b) => (rank(a) === rank(b) ? 0 : rank(b) - rank(a)));
  const selected = new Set(ranked.slice(0, maxRows));
  return rows.filter((row) => selected.has(row));
}

const formatOutages = (count: number): string => (count === 1 ? "1 outage" : `${count} outages`);

function describe(values: DependencyAvailabilityValues, run: DependenciesRun): string {
  const { availability, hoursDownPerMonth, hoursDegradedPerMonth } = measure(values, run);
  const degraded =
    hoursDegradedPerMonth === 0 ? "" : ` and ${metricText(hoursDegradedPerMonth, hoursFormat)} on a fallback`;
  return (
    `over ${values.years} years it's up ${metricText(availability, percentFormat)} of the time: ` +
    `${metricText(hoursDownPerMonth, hoursFormat)} down per month${degraded}.`
  );
}
