import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

export type Column = (minute: number) => number | string;

const source = (name: string): string => `{ metricSource: { type: Prometheus, spec: { query: sum(${name}) } } }`;

const slo = `apiVersion: openslo/v1
kind: SLO
metadata: { name: checkout }
spec:
  service: checkout
  indicator:
    spec:
      ratioMetric: { bad: ${source("app_errors")}, total: ${source("lb_requests")} }
  timeWindow: [{ duration: 30d }]
  objectives: [{ target: 0.999 }]`;

/** Formats a table with one row per minute, for two hours. */
export function formatTable(columns: Readonly<Record<string, Column>>, firstMinute = 0): string {
  const rows = Array.from({ length: 120 }, (_, minute) => [
    1_796_083_200 + 60 * (firstMinute + minute),
    ...Object.values(columns).map((get) => get(minute)),
  ]);
  return [["time", ...Object.keys(columns)], ...rows].join("\n");
}

/** Returns a function that backtests an SLO on a table. */
export function useTableBacktests() {
  const { writeTempFile } = useTempDir();
  const backtest = (columns: Readonly<Record<string, Column>>, ...args: string[]) =>
    runFieldbook(
      "slo",
      "backtest",
      writeTempFile("slo.yaml", slo),
      "--history",
      writeTempFile("history.csv", formatTable(columns)),
      ...args,
    );
  return { backtest, slo, writeTempFile };
}
