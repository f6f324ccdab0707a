import { seconds } from "@fieldbook/kernel";
import type { Service, ServiceGraph } from "../graph/declaration.ts";
import { simulateGraph } from "../graph/simulate-graph.ts";
import type { TrafficRecord } from "./traffic.ts";

const minute = seconds(60);

/** A service called `shop` whose load follows a five-hour cycle. */
export function buildCyclicGraph(
  peak: number,
  services: { readonly shop: Service } & Readonly<Record<string, Service>>,
  minutes = 600,
): ServiceGraph {
  const arrivals = {
    kind: "daily",
    mean: peak * 0.625,
    swing: 0.6,
    period: 300 * minute,
    peakAt: 150 * minute,
  } as const;
  return {
    name: "shop",
    duration: minutes * minute,
    sources: { users: { arrivals, calls: { to: "shop", timeout: seconds(3) } } },
    services,
  };
}

/** Converts a run to the per-minute records that monitoring would have produced. */
export function simulateRecords(graph: ServiceGraph, seed: number): readonly TrafficRecord[] {
  const run = simulateGraph(graph, seed, { slice: minute });
  const { successes, failures, latency } = run.sources["users"]!.series;
  return Array.from({ length: run.slices }, (_, index) => ({
    at: index * 60_000,
    seconds: 60,
    requests: successes[index]! + failures[index]!,
    failures: failures[index]!,
    latencies: {
      kind: "percentiles",
      shares: [0.5, 0.9, 0.99],
      times: [latency.p50[index]!, latency.p90[index]!, latency.p99[index]!],
    },
  }));
}

export const computeSuccessRate = (records: readonly TrafficRecord[]): number => {
  const sum = (metric: (record: TrafficRecord) => number): number =>
    records.reduce((total, record) => total + metric(record), 0);
  return 1 - sum(({ failures }) => failures) / sum(({ requests }) => requests);
};
