import { milliseconds, seconds } from "@fieldbook/kernel";
import type { Call } from "@fieldbook/load";
import { decimal, defineGraphExperiment, flag, integer, threeDigits, timeText } from "@fieldbook/lab";
import { createFanOutObserver } from "./fan-out-events.ts";

const serviceTime = milliseconds(10);

/** Compares a few random servers before choosing one. */
export const twoChoices = defineGraphExperiment({
  id: "two-choices",
  title: "The power of two choices",
  summary:
    "Many servers each have their own queue. A request compares a few random servers and goes to the one with the fewest requests.",
  leavesOut:
    "Queue lengths are always accurate, service times are exponential, servers are identical, and requests are independent.",
  parameters: {
    servers: integer(
      "servers",
      { min: 2, max: 1_000, step: 50, default: 500 },
      "The formula assumes a very large number of servers. With only a few, the gain is smaller.",
    ),
    choices: integer(
      "choices",
      { min: 1, max: 5, default: 2 },
      "Number of servers each request compares. 1 is purely random.",
    ),
    load: decimal(
      "load",
      { unit: "%", min: 10, max: 99, default: 90 },
      "Request rate as a percentage of total capacity.",
    ),
    seconds: integer(
      "run length",
      { unit: "s", min: 2, max: 60, default: 4 },
      "The first quarter is excluded from the results.",
    ),
  },
  metrics: { sojourn: { label: "response time", unit: "service times", digits: 2 } },
  graph: ({ servers, choices, load, seconds: runSeconds }) => ({
    name: "Many servers",
    duration: seconds(runSeconds),
    warmUp: seconds(runSeconds / 4),
    sources: {
      customers: {
        arrivals: { kind: "poisson", rate: (servers * 100 * load) / 100 },
        calls: { to: "servers", balance: { kind: "choices", choices } },
      },
    },
    services: {
      servers: {
        instances: servers,
        concurrency: 1,
        steps: [{ kind: "work", time: { kind: "exponential", mean: serviceTime } }],
      },
    },
  }),
  findings: (_, run) => {
    const { means } = run.services["servers"]!;
    const sojourn = means.sojourn / serviceTime;
    return {
      metrics: { sojourn },
      description: `The mean response time is ${threeDigits(sojourn)} service times.`,
    };
  },
});

/** A request that waits for the slowest of many responses. */
export const fanOutTail = defineGraphExperiment({
  id: "fan-out-tail",
  title: "Fan-out and tail latency",
  summary:
    "A request queries many leaf servers in parallel and waits for the slowest. Each leaf is usually fast, but 1% of its responses are slow.",
  leavesOut:
    "Leaves are independent and never queue. In practice, whatever slows one down often slows its neighbors too.",
  parameters: {
    leaves: integer("fan-out", { min: 1, max: 500, default: 100 }, "Number of leaf servers each request queries."),
    slowPercent: decimal(
      "slow responses per leaf",
      { unit: "%", min: 0, max: 50, default: 1 },
      "Percentage of a leaf's responses that take 1 s instead of 10 ms.",
    ),
    needed: integer(
      "responses needed",
      { unit: "% of leaves", min: 50, max: 100, default: 100 },
      "Below 100, a request returns without the slowest leaves.",
    ),
    requests: integer("requests", { min: 100, max: 5_000, step: 100, default: 1_000 }, "Number of requests."),
  },
  metrics: { slowShare: { label: "requests with a slow response", unit: "%", digits: 1 } },
  graph: ({ leaves, slowPercent, needed, requests }) => {
    // 1,000 latencies, `slow` of which are slow.
    const slow = Math.round(slowPercent * 10);
    const values = Array.from({ length: 1_000 }, (_, index) => (index < 1_000 - slow ? milliseconds(10) : seconds(1)));
    return {
      name: "Fan-out",
      duration: seconds(requests / 100 + 2),
      sources: {
        users: {
          arrivals: { kind: "trace", times: Array.from({ length: requests }, (_, index) => index * milliseconds(10)) },
          calls: { to: "root" },
        },
      },
      services: {
        root: {
          instances: 1,
          concurrency: 1_000_000,
          steps: [
            {
              kind: "fan-out",
              call: { to: "leaf" },
              count: leaves,
              needed: Math.max(1, Math.ceil((leaves * needed) / 100)),
            },
          ],
        },
        leaf: { instances: 1, concurrency: 1_000_000, steps: [{ kind: "work", time: { kind: "empirical", values } }] },
      },
    };
  },
  record: (_, simulate, record) => simulate({ onServed: createFanOutObserver(record) }),
  findings: ({ requests }, run) => {
    const { heat } = run.sources["users"]!.series.latency;
    const rows = run.heatRows.length;
    const slowRow = run.heatRows.findIndex((bound) => bound > milliseconds(100));
    let slow = 0;
    heat.forEach((count, index) => {
      if (index % rows >= slowRow) slow += count;
    });
    const slowShare = (slow / requests) * 100;
    const { p50, p99 } = run.services["leaf"]!.totals.latency;
    return {
      metrics: { slowShare },
      description: `${slowShare.toFixed(1)}% of requests wait for a slow response. For a single leaf, p50 is ${timeText(p50)} and p99 is ${timeText(p99)}.`,
    };
  },
});

/** Sends a second attempt when the first is slow. */
export const hedging = defineGraphExperiment({
  id: "hedging",
  title: "Hedged requests",
  summary:
    "Ten replicas respond in about 10 ms, but one response in fifty takes fifty times as long. The client can send a second attempt to another replica if the first is slow.",
  leavesOut:
    "Requests are read-only, so duplicates are harmless. Responses are slow by chance; if the request itself is expensive, a hedge doubles the work.",
  parameters: {
    hedged: { kind: "flag", label: "hedge", default: true, help: "Send a second attempt if the first is slow." },
    afterMs: integer(
      "hedge delay",
      { unit: "ms", min: 0, max: 500, step: 5, default: 35 },
      "35 ms is close to the p95 at low load, so one request in twenty is hedged.",
    ),
    cancels: flag(
      "cancel the slower attempt",
      true,
      "The losing attempt is removed from its queue if it's still waiting.",
    ),
    limit: integer(
      "hedging budget",
      { unit: "% of requests", min: 1, max: 100, default: 100 },
      "Maximum percentage of requests that can be hedged.",
    ),
    load: decimal(
      "load",
      { unit: "%", min: 5, max: 95, step: 5, default: 30 },
      "Offered load before hedges, as a percentage of the replicas' capacity.",
    ),
  },
  metrics: {
    p999: { label: "p99.9", unit: "ms", digits: 0 },
    more: { label: "extra attempts", unit: "%", digits: 1 },
  },
  graph: ({ hedged, afterMs, cancels, limit, load }) => {
    const hedge: NonNullable<Call["hedge"]> = { after: milliseconds(afterMs), limit: limit / 100, cancels };
    // 2% of responses are slow, so the mean is 10 ms × 0.98 + 500 ms × 0.02.
    const mean = 10 * 0.98 + 500 * 0.02;
    const servers = 10 * 8;
    return {
      name: "Replicas",
      duration: seconds(60),
      warmUp: seconds(5),
      sources: {
        readers: {
          arrivals: { kind: "poisson", rate: ((servers * 1_000) / mean) * (load / 100) },
          calls: { to: "replicas", balance: { kind: "random" }, ...(hedged ? { hedge } : {}) },
        },
      },
      services: {
        replicas: {
          instances: 10,
          concurrency: 8,
          steps: [
            {
              kind: "work",
              time: { kind: "hyperexponential", means: [milliseconds(10), milliseconds(500)], shares: [0.98, 0.02] },
            },
          ],
        },
      },
    };
  },
  findings: (_, run) => {
    const { latency, requests } = run.sources["readers"]!.totals;
    const hedges = run.calls.find(({ from }) => from === "readers")!.hedges;
    const extraLoad = (hedges / requests) * 100;
    return {
      metrics: { p999: latency.p999 / 1_000, more: extraLoad },
      description: `p99.9 is ${timeText(latency.p999)} and p50 is ${timeText(latency.p50)}, with ${extraLoad.toFixed(1)}% extra attempts.`,
    };
  },
});
