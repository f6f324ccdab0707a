import { milliseconds, seconds } from "@fieldbook/kernel";
import type { Call, Retry, Service } from "@fieldbook/load";
import { choice, decimal, defineGraphExperiment, flag, integer, threeDigits, timeText } from "@fieldbook/lab";

const maxLayers = 6;
const arrivalTimes = Array.from({ length: 100 }, (_, index) => index * milliseconds(100));

/** Retries multiply across layers. */
export const retryAmplification = defineGraphExperiment({
  id: "retry-amplification",
  title: "Retries multiply",
  summary:
    "A chain of services, each calling the next. The last one fails every request. Either every layer retries or only the top one does.",
  leavesOut:
    "Errors are immediate, so nothing queues or times out. With timeouts, the layers would also tie up each other's resources.",
  parameters: {
    layers: integer(
      "calling layers",
      { min: 1, max: maxLayers, default: 5 },
      "Number of layers above the failing service.",
    ),
    attempts: integer("attempts per layer", { min: 1, max: 5, default: 3 }, "Including the first attempt."),
    where: choice(
      "who retries",
      { all: "every layer", first: "only the top layer", budget: "every layer, with a 10% budget" },
      "all",
      "A budget allows each layer to retry one request in ten.",
    ),
  },
  metrics: { amplification: { label: "attempts at the last service per request", unit: "", digits: 2 } },
  graph: ({ layers, attempts, where }) => {
    const retry: Retry = {
      attempts,
      backoff: { kind: "fixed", delay: 1_000 },
      ...(where === "budget" ? { budget: { share: 0.1, burst: 1 } } : {}),
    };
    const call = (to: string, layer: number): Call => ({ to, ...(where === "first" && layer > 0 ? {} : { retry }) });
    const getLayerName = (layer: number): string => (layer === layers ? "last" : `layer-${layer}`);
    const middle = Array.from({ length: layers - 1 }, (_, index): readonly [string, Service] => [
      getLayerName(index + 1),
      {
        instances: 1,
        concurrency: 1_000_000,
        steps: [{ kind: "call", call: call(getLayerName(index + 2), index + 1) }],
      },
    ]);
    return {
      name: "A chain",
      // Long enough for the last request to finish.
      duration: seconds(200),
      sources: { users: { arrivals: { kind: "trace", times: arrivalTimes }, calls: call(getLayerName(1), 0) } },
      services: {
        ...Object.fromEntries(middle),
        last: {
          instances: 1,
          concurrency: 1_000_000,
          steps: [{ kind: "work", time: { kind: "constant", value: 0 } }],
          errorShare: 1,
        },
      },
    };
  },
  findings: (_, run) => {
    const failedRequests = Object.values(run.sources["users"]!.totals.failures).reduce((sum, count) => sum + count, 0);
    const amplification = run.services["last"]!.totals.requests / failedRequests;
    return {
      metrics: { amplification },
      description: `Each request reaches the last service ${threeDigits(amplification)} times.`,
    };
  },
});

/** A bounded queue that drains before clients time out. */
export const queueBound = defineGraphExperiment({
  id: "queue-bound",
  title: "Bounded queues",
  summary:
    "Each request takes 10 ms, and requests arrive faster than they can be served. Clients time out, but the service doesn't know their deadline. The queue is bounded.",
  leavesOut:
    "Clients don't retry. Rejections are instant and free. Service time is constant, so queue length determines the wait.",
  parameters: {
    boundMs: integer(
      "queue limit",
      { unit: "ms", min: 10, max: 10_000, step: 50, default: 500 },
      "Time to drain a full queue: 500 ms is 50 requests.",
    ),
    deadlineMs: integer(
      "client deadline",
      { unit: "ms", min: 50, max: 5_000, step: 50, default: 1_000 },
      "A response after this time is useless.",
    ),
    load: decimal(
      "load",
      { unit: "%", min: 50, max: 400, step: 10, default: 150 },
      "Requests per second, relative to capacity.",
    ),
  },
  properties: { useful: { description: "No work is wasted: every served request meets its client's deadline." } },
  metrics: {
    goodput: { label: "served in time", unit: "% of capacity", digits: 1 },
    wasted: { label: "work wasted", unit: "%", digits: 1 },
  },
  graph: ({ boundMs, deadlineMs, load }) => ({
    name: "A bounded queue",
    duration: seconds(60),
    warmUp: seconds(20),
    sources: {
      clients: {
        arrivals: { kind: "poisson", rate: load },
        calls: { to: "service", timeout: milliseconds(deadlineMs) },
      },
    },
    services: {
      service: {
        instances: 1,
        concurrency: 1,
        queue: { bound: Math.floor(boundMs / 10) },
        steps: [{ kind: "work", time: { kind: "constant", value: milliseconds(10) } }],
      },
    },
  }),
  findings: (_, run) => {
    const { totals, means } = run.services["service"]!;
    const time = (run.duration - run.warmUp) / 1_000_000;
    const goodput = run.sources["clients"]!.totals.successes / time;
    const wasted = (means.wasted / Math.max(1, totals.successes)) * 100;
    const summary = `${threeDigits(goodput)} requests/s are served in time, out of a capacity of 100; ${wasted.toFixed(1)}% of the work is for clients that had timed out.`;
    return {
      verdicts: { useful: { verdict: means.wasted === 0 ? "holds" : "violated", message: summary } },
      metrics: { goodput, wasted },
      description: summary,
    };
  },
});

/** A cache hides the real load from the database. */
export const cacheLoss = defineGraphExperiment({
  id: "cache-loss",
  title: "Losing the cache",
  summary:
    "A service reads from a database through a cache. Without the cache, the database can handle only part of the load. After one minute, the cache is emptied. Clients retry.",
  leavesOut:
    "All instances share one cache, values never change, and the database has no cache. Filling an entry takes one read.",
  parameters: {
    capacity: integer(
      "database capacity",
      { unit: "% of all requests", min: 5, max: 150, step: 5, default: 30 },
      "Percentage of all requests the database can serve.",
    ),
    singleFlight: flag("coalesce reads of the same key", false, "Concurrent misses for the same key share one read."),
    retries: flag("clients retry", true, "Three attempts, each with a 500 ms timeout."),
    waitMs: integer(
      "database queue limit",
      { unit: "ms", min: 10, max: 30_000, step: 100, default: 20_000 },
      "Time to drain a full queue. Callers time out after 500 ms.",
    ),
    keys: integer(
      "keys",
      { min: 100, max: 20_000, step: 1_000, default: 5_000 },
      "Number of distinct keys. A few are hot (Zipf's law).",
    ),
  },
  properties: { recovers: { description: "At least 95% of requests succeed in the last 30 s." } },
  metrics: { answered: { label: "successful in the last 30 s", unit: "%", digits: 1 } },
  graph: ({ capacity, singleFlight, retries, waitMs, keys }) => {
    const rate = 400;
    const databaseRate = (rate * capacity) / 100;
    const retry: Retry = {
      attempts: 3,
      backoff: { kind: "full-jitter", base: milliseconds(50), cap: milliseconds(500) },
    };
    return {
      name: "A cache",
      duration: seconds(180),
      warmUp: seconds(150),
      sources: {
        readers: {
          arrivals: { kind: "poisson", rate },
          keys: { count: keys, skew: 1 },
          calls: { to: "front", timeout: milliseconds(500), ...(retries ? { retry } : {}) },
        },
      },
      services: {
        front: {
          instances: 4,
          concurrency: 1_000,
          steps: [
            {
              kind: "call",
              call: {
                to: "database",
                timeout: milliseconds(500),
                cache: {
                  capacity: keys,
                  timeToLive: seconds(3_600),
                  warm: 1,
                  singleFlight,
                  hitTime: { kind: "constant", value: milliseconds(1) },
                },
              },
            },
          ],
        },
        database: {
          instances: 1,
          concurrency: 8,
          queue: { bound: Math.floor((waitMs * databaseRate) / 1_000) },
          steps: [{ kind: "work", time: { kind: "exponential", mean: Math.round((8 * 1_000_000) / databaseRate) } }],
        },
      },
      incidents: [
        {
          kind: "cache-flush",
          service: "database",
          at: seconds(60),
          until: seconds(60),
          description: "the cache is emptied",
        },
      ],
    };
  },
  findings: (_, run) => {
    const { successes, requests, latency } = run.sources["readers"]!.totals;
    const successRate = Math.min(100, (successes / requests) * 100);
    const summary = `${successRate.toFixed(1)}% of requests in the last 30 s succeed, with a p99 of ${timeText(latency.p99)}.`;
    return {
      verdicts: { recovers: { verdict: successRate >= 95 ? "holds" : "violated", message: summary } },
      metrics: { answered: successRate },
      description: summary,
    };
  },
});
