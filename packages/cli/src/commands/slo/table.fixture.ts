import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

export type Column = (minute: number) => number | string;

const source = (name: string): string => `{ metricSource: { type: Prometheus, spec: { query: sum(${name}) } } }`;

export const formatSlo = (declaration: string, window = "30d"): string => `apiVersion: openslo/v1
kind: SLO
metadata: { name: checkout }
spec:
  service: checkout
  indicator:
    spec:
      ratioMetric: { bad: ${source("app_errors")}, total: ${source("lb_requests")}, ${declaration} }
  timeWindow: [{ duration: ${window} }]
  objectives: [{ target: 0.999 }]`;

/** Returns functions that backtest an SLO on a table with one row per minute. */
export function useTableBacktests() {
  const { writeTempFile } = useTempDir();

  function backtestSlo(slo: string, minutes: number, columns: Readonly<Record<string, Column>>, ...flags: string[]) {
    const rows = Array.from({ length: minutes }, (_, minute) => [
      1_796_083_200 + 60 * minute,
      ...Object.values(columns).map((get) => get(minute)),
    ]);
    const history = writeTempFile("history.csv", [["time", ...Object.keys(columns)], ...rows].join("\n"));
    return runFieldbook("slo", "backtest", writeTempFile("slo.yaml", slo), "--history", history, ...flags);
  }

  const backtest = (columns: Readonly<Record<string, Column>>, declaration: string, ...flags: string[]) =>
    backtestSlo(formatSlo(declaration), 120, columns, ...flags);

  return { backtest, backtestSlo, writeTempFile };
}
