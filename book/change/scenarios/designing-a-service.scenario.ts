import { milliseconds, seconds } from "@fieldbook/kernel";
import { choice, defineGraphExperiment, flag, integer } from "@fieldbook/lab";
import type { ValuesOf } from "@fieldbook/lab";
import type { Incident, ServiceGraph, Step } from "@fieldbook/load";

const objectiveMinutes = 2;
const unlimited = 100_000;

const parameters = {
  incident: choice(
    "incident",
    { burst: "a power failure", hang: "the largest customer hangs" },
    "burst",
    "Either 30,000 events arrive in 30 s, or one customer stops responding for half an hour.",
  ),
  workers: integer("workers", { min: 16, max: 200, step: 4, default: 16 }, "Each sends one alert at a time."),
  limit: flag("limit each customer's workers", false, "Only the largest customer's limit is modeled."),
  perCustomer: integer("workers per customer", { min: 1, max: 200, default: 10 }, "Applies when the limit is on."),
  writeMs: integer("database write", { unit: "ms", min: 1, max: 10, default: 2 }, "Each alert takes three writes."),
  share: integer(
    "largest customer's alerts",
    { unit: "%", min: 5, max: 50, default: 10 },
    "The rest go to many small ones.",
  ),
} as const;

const incidents = {
  // The playground replays an incident over the same 30 s.
  burst: { kind: "traffic", source: "devices", factor: 100, at: seconds(10), until: seconds(40) },
  hang: { kind: "partition", between: ["proxy", "largest-customer"], at: seconds(10), until: seconds(1_810) },
} satisfies Record<string, Incident>;

const write: Step = { kind: "call", call: { to: "database" } };
const call = (to: string, request: string): Step => ({ kind: "call", call: { to, request } });
const post = (to: string): Step[] => [{ kind: "call", call: { to, timeout: seconds(15) } }];
const respond: Step = { kind: "work", time: { kind: "log-normal", median: milliseconds(200), p99: seconds(2) } };

function buildGraph({
  incident,
  workers,
  limit,
  perCustomer,
  writeMs,
  share,
}: ValuesOf<typeof parameters>): ServiceGraph {
  const isLimited = limit && perCustomer < workers;
  // Two message queues give each group of customers its own lag. Without limits, both feed the sender's FIFO queue.
  const enqueue = (to: string, maxInFlight: number) => ({
    to,
    async: { redeliverAfter: seconds(60), maxInFlight: isLimited ? maxInFlight : unlimited },
  });
  const calls = [{ ...enqueue("largest-jobs", perCustomer), share: share / 100 }, enqueue("other-jobs", workers)];
  return {
    name: "Device alerts",
    duration: seconds(incident === "burst" ? 900 : 2_400),
    sources: { devices: { arrivals: { kind: "poisson", rate: 10 }, calls: { to: "cells" } } },
    services: {
      cells: {
        instances: 10,
        concurrency: 16,
        steps: [
          { kind: "work", time: { kind: "constant", value: milliseconds(2) } },
          { kind: "one-of", calls },
        ],
      },
      "largest-jobs": { instances: 1, concurrency: unlimited, steps: [call("sender", "largest")] },
      "other-jobs": { instances: 1, concurrency: unlimited, steps: [call("sender", "other")] },
      sender: {
        instances: 1,
        concurrency: workers,
        steps: [],
        requests: {
          largest: [write, write, call("proxy", "largest"), write],
          other: [write, write, call("proxy", "other"), write],
        },
      },
      database: {
        instances: 1,
        concurrency: 2,
        steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(writeMs) } }],
      },
      proxy: {
        instances: 2,
        concurrency: 500,
        steps: [],
        requests: { largest: post("largest-customer"), other: post("other-customers") },
      },
      "largest-customer": { instances: 1, concurrency: 1_000, steps: [respond] },
      "other-customers": { instances: 1, concurrency: 1_000, steps: [respond] },
    },
    incidents: [incidents[incident]],
  };
}

export const deviceAlerts = defineGraphExperiment({
  id: "device-alerts",
  title: "A webhook service's worst day",
  summary:
    "Ten device events per second wait in a job table. Workers post each to a customer through a proxy, wait up to 15 s, and retry a failure after a minute.",
  leavesOut:
    "The outbox and the job table are one queue. The database runs two writes at once, with no locks or vacuuming. Retries don't back off.",
  parameters,
  properties: { "on-time": { description: "Every customer whose URL works gets each alert within two minutes." } },
  metrics: {
    wait: { label: "longest wait at a working URL", unit: "min", digits: 1 },
    database: { label: "peak database utilization", unit: "%", digits: 0 },
  },
  graph: buildGraph,
  findings({ incident }, run) {
    const working = run.queues!.filter(({ to }) => incident === "burst" || to === "other-jobs");
    const wait = Math.max(...working.map(({ maxLag }) => maxLag)) / seconds(60);
    const message = `The longest wait at a working URL is ${wait.toFixed(1)} minutes.`;
    return {
      verdicts: { "on-time": { verdict: wait <= objectiveMinutes ? "holds" : "violated", message } },
      metrics: { wait, database: 100 * Math.max(...run.services["database"]!.use.utilisation) },
      description: message,
    };
  },
});
