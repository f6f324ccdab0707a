import { milliseconds, seconds } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { defineGraphExperiment, flag, integer } from "@fieldbook/lab";
import type { GraphRun, ServiceGraph } from "@fieldbook/load";
import { smallModel } from "../../modeling/small-model.ts";

const threadLimit = 1_000;

/** A limit that every server hits at the same time. */
export const threadPerPeer: AnyExperiment = smallModel({
  id: "thread-for-each",
  title: "A thread for every other server",
  summary:
    "Each server keeps a thread for every other server in its cell. The operating system allows 1,000 threads, and a server that needs more fails.",
  leavesOut: "Threads used for other purposes, and servers that join gradually.",
  parameters: {
    servers: integer("servers", { min: 100, max: 5_000, default: 1_002 }, "Total across all cells."),
    cells: integer("cells", { min: 1, max: 50, default: 1 }, "Servers in different cells don't connect to each other."),
  },
  metrics: { failed: { label: "failed servers", unit: "%", digits: 0 } },
  chart: { metric: "failed", parameter: "servers", at: [100, 500, 900, 1_000, 1_001, 1_002, 1_100, 1_500] },
  measure({ servers, cells }) {
    let failed = 0;
    for (let cell = 0; cell < cells; cell += 1) {
      const size = Math.floor((servers + cell) / cells);
      if (size - 1 > threadLimit) failed += size;
    }
    return { failed: (100 * failed) / servers };
  },
});

/** The percentage of completed requests that succeeded between two times, given in seconds. */
function computeSuccessRate(run: GraphRun, from: number, to: number): number {
  const { successes, failures } = run.sources["customers"]!.series;
  const first = Math.round(seconds(from) / run.slice);
  const last = Math.round(seconds(to) / run.slice);
  const sum = (values: Readonly<Float64Array>): number =>
    values.slice(first, last).reduce((total, value) => total + value, 0);
  return (100 * sum(successes)) / Math.max(1, sum(successes) + sum(failures));
}

const successMetric = { label: "successful requests", unit: "%", digits: 0 } as const;
const serves = { description: "At least 90% of requests succeed after the failure." } as const;

const buildFindings = (run: GraphRun, label: string) => {
  const successRate = computeSuccessRate(run, 40, 80);
  const message = `${label}: ${successRate.toFixed(0)}% of requests succeed.`;
  const verdict = successRate >= 90 ? "holds" : "violated";
  return {
    verdicts: { serves: { verdict, message } as const },
    metrics: { answered: successRate },
    description: message,
  };
};

const buildShardGraph = (utilization: number): ServiceGraph => ({
  name: "Shuffle sharding on busy servers",
  duration: seconds(80),
  sources: {
    customers: {
      arrivals: { kind: "poisson", rate: 8 * utilization },
      tenants: 500,
      calls: { to: "servers", timeout: seconds(1), balance: { kind: "shuffle-sharding", shard: 2 } },
    },
  },
  services: {
    servers: {
      instances: 8,
      concurrency: 10,
      queue: { bound: 200 },
      steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(100) } }],
    },
  },
  incidents: [
    {
      kind: "down",
      service: "servers",
      instances: 2,
      at: seconds(20),
      until: seconds(80),
      description: "two servers are down",
    },
  ],
});

/** Two of eight servers go down, and their customers move to their other server. */
export const fullShards: AnyExperiment = defineGraphExperiment({
  id: "full-shards",
  title: "Shuffle sharding on busy servers",
  summary:
    "Each of 500 customers uses two of eight servers. Two servers go down, and their customers move to their other server. Clients don't retry.",
  leavesOut: "All customers generate the same load. In reality, a few generate most of it.",
  parameters: { busy: integer("server utilization", { unit: "%", min: 10, max: 95, default: 85 }, "On a normal day.") },
  properties: { serves },
  metrics: { answered: successMetric },
  graph: ({ busy: utilization }) => buildShardGraph(utilization),
  findings: ({ busy: utilization }, run) => buildFindings(run, `At ${utilization}% utilization`),
});

const buildNewsGraph = (hasBulkhead: boolean): ServiceGraph => ({
  name: "A dashboard with news",
  duration: seconds(80),
  sources: { customers: { arrivals: { kind: "poisson", rate: 100 }, calls: { to: "dashboard", timeout: seconds(2) } } },
  services: {
    dashboard: {
      instances: 2,
      concurrency: 32,
      queue: { bound: 50 },
      steps: [
        { kind: "work", time: { kind: "exponential", mean: milliseconds(50) } },
        {
          kind: "call",
          call: {
            to: "news",
            timeout: seconds(30),
            optional: true,
            ...(hasBulkhead ? { pool: { size: 8, wait: 0 } } : {}),
          },
        },
      ],
    },
    news: {
      instances: 1,
      concurrency: 50,
      steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(20) } }],
    },
  },
  incidents: [
    {
      kind: "slow",
      service: "news",
      factor: 100_000,
      at: seconds(20),
      until: seconds(80),
      description: "the news service hangs",
    },
  ],
});

/** An optional dependency hangs and ties up the caller's threads. */
export const hungNewsService: AnyExperiment = defineGraphExperiment({
  id: "threads-for-news",
  title: "Threads stuck in an optional call",
  summary:
    "A dashboard runs on two servers with 32 threads each. Every page also calls an optional news service. The news service hangs, and each call to it waits 30 s.",
  leavesOut: "Users who reload the page.",
  parameters: {
    own: flag("eight-thread bulkhead for news", false, "When all eight are busy, pages load without news."),
  },
  properties: { serves },
  metrics: { answered: successMetric },
  graph: ({ own: hasBulkhead }) => buildNewsGraph(hasBulkhead),
  findings: ({ own: hasBulkhead }, run) =>
    buildFindings(run, hasBulkhead ? "With eight threads for news" : "With one shared thread pool"),
});
