import type { FleetRun, FleetSeries } from "@fieldbook/load";
import { microsecondsPerSecond } from "@fieldbook/kernel";
import { capitalize } from "@fieldbook/kernel/internal";
import { controlSeries } from "@fieldbook/lab";
import type { ComparisonRun, Series, TimeSeriesChart } from "@fieldbook/lab";

export interface FleetPanel {
  readonly title: string;
  readonly unit: string;
  readonly column: keyof FleetSeries;
  /** A reference line, either constant or a function of the seconds since the start. */
  readonly reference?: { readonly label: string; readonly at: number | ((second: number) => number | null) };
}

/** Plots a fleet run as time series, with the comparison run in gray behind it. */
export function buildFleetFigure<Values>(
  values: Values,
  comparisonRun: ComparisonRun<Values> | undefined,
  figure: {
    readonly simulate: (values: Values) => FleetRun;
    readonly describe: (values: Values, run: FleetRun) => string;
    readonly panels: readonly FleetPanel[];
    /** Seconds to skip at the start. */
    readonly from?: number;
  },
): TimeSeriesChart {
  const { simulate, describe, panels } = figure;
  const run = simulate(values);
  const comparison = comparisonRun && { ...comparisonRun, run: simulate(comparisonRun.values) };
  const sampleSeconds = run.resolution / microsecondsPerSecond;
  const first = Math.floor((figure.from ?? 0) / sampleSeconds);
  const samples = run.series.ready.length - first;
  const x = Array.from({ length: samples }, (_, index) => (first + index) * sampleSeconds);
  const getColumn = (source: FleetRun, name: keyof FleetSeries): (number | null)[] =>
    x.map((_, index) => source.series[name][first + index] ?? null);
  return {
    kind: "time-series",
    x,
    panels: panels.map((panel) => {
      const series: Series[] = controlSeries(comparison, (control) => ({
        values: getColumn(control.run, panel.column),
      }));
      if (panel.reference !== undefined) {
        const { label, at } = panel.reference;
        const value = typeof at === "number" ? (): number => at : at;
        series.push({ label, role: "reference", values: x.map((second) => value(second + sampleSeconds)) });
      }
      series.push({ label: panel.title.toLowerCase(), role: "run", values: getColumn(run, panel.column) });
      return { title: panel.title, unit: panel.unit, series };
    }),
    spans: listFaultSpans(run),
    description:
      capitalize(describe(values, run)) +
      (comparison === undefined
        ? ""
        : ` ${capitalize(comparison.name)}: ${describe(comparison.values, comparison.run)}`),
  };
}

/** Pairs each fault-begins note with the next fault-ends note that has the same text. */
function listFaultSpans(run: FleetRun): TimeSeriesChart["spans"] {
  return run.notes
    .filter(({ kind }) => kind === "fault-begins")
    .map(({ at, description }) => {
      const end = run.notes.find(
        (note) => note.kind === "fault-ends" && note.description === description && note.at > at,
      );
      return {
        from: at / microsecondsPerSecond,
        to: (end?.at ?? run.duration) / microsecondsPerSecond,
        label: description,
      };
    });
}
