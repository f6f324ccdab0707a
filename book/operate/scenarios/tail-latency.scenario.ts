import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { integer } from "@fieldbook/lab";
import { withBound } from "../../modeling/with-bound.ts";
import { smallModel } from "../../modeling/small-model.ts";

const streams = { arrival: 1, work: 2, pick: 3, reconnect: 4, rebalance: 5 } as const;

const exponential = (random: KeyedRandom, mean: number, stream: number, index: number): number =>
  -naturalLogarithm(1 - random.unit(stream, index)) * mean;

interface Routing {
  readonly servers: number;
  /** How long an error counts as in flight, in milliseconds. */
  readonly errorLatency: number;
  /** Requests per second. */
  readonly rate: number;
  readonly requests: number;
}

/** Routes requests by least connections and yields whether each one failed. The first server fails them all. */
function* routeRequests({ servers, errorLatency, rate, requests }: Routing, seed: number): Generator<boolean> {
  const random = keyedRandom(seed);
  const busyUntil: number[][] = Array.from({ length: servers }, () => []);
  let now = 0;
  for (let request = 0; request < requests; request += 1) {
    now += exponential(random, 1_000 / rate, streams.arrival, request);
    const inFlight = busyUntil.map((ends, server) => {
      busyUntil[server] = ends.filter((end) => end > now);
      return busyUntil[server].length;
    });
    const minInFlight = Math.min(...inFlight);
    const candidates = inFlight.flatMap((count, server) => (count === minInFlight ? [server] : []));
    const server = candidates[Math.floor(random.unit(streams.pick, request) * candidates.length)]!;
    const fails = server === 0;
    const latency = fails ? errorLatency : exponential(random, 100, streams.work, request);
    busyUntil[server]!.push(now + latency);
    yield fails;
  }
}

/** One of ten servers fails every request, and fails fast. */
const brokenServer = smallModel({
  id: "quick-errors",
  title: "A broken server that fails fast",
  summary:
    "Requests are balanced across ten servers by least connections. Each takes 100 ms. One server is broken and returns an error after 1 ms.",
  leavesOut: "The other servers have capacity for all requests, and clients don't retry.",
  parameters: {
    counts: integer(
      "latency charged for an error",
      { unit: "ms", min: 1, max: 2_000, default: 1 },
      "How long the load balancer counts a failed request as in flight. Its real duration is 1 ms.",
    ),
    rate: integer("requests per second", { unit: "/s", min: 10, max: 2_000, step: 10, default: 700 }, ""),
  },
  metrics: { failed: { label: "failed requests", unit: "%", digits: 0 } },
  chart: { metric: "failed", parameter: "counts", at: [1, 20, 50, 100, 200, 500, 1_000] },
  measure({ counts: errorLatency, rate }, seed) {
    const requests = 7_000;
    let failed = 0;
    for (const fails of routeRequests({ servers: 10, errorLatency, rate, requests }, seed)) if (fails) failed += 1;
    return { failed: (100 * failed) / requests };
  },
});
export const failFastServer: AnyExperiment = withBound(brokenServer, "contained", {
  description: "One broken server out of ten fails at most 10% of requests.",
  metric: "failed",
  atMost: 10,
});

/** Prime, so a walk with any step size visits each server once. */
const servers = 101;

/** Joins the shortest of several queues, based on a stale snapshot. */
const shortestQueue = smallModel({
  id: "old-news-of-queues",
  title: "Stale queue lengths",
  summary:
    "101 servers run at 80% utilization, and a request takes 10 ms. Each request compares some of the queues and joins the shortest. The queue lengths it sees are only refreshed periodically.",
  leavesOut: "All requests see the same snapshot of the queues.",
  parameters: {
    looks: integer("queues compared", { min: 1, max: servers, default: servers }, "Chosen at random for each request."),
    age: integer("update interval", { unit: "ms", min: 1, max: 1_000, default: 100 }, ""),
  },
  metrics: { time: { label: "mean response time", unit: "ms", digits: 0 } },
  chart: { metric: "time", parameter: "looks", at: [1, 2, 3, 5, 10, 30, servers] },
  measure({ looks: choices, age }, seed) {
    const random = keyedRandom(seed);
    const requests = 24_000;
    const warmUp = 8_000;
    let queues: number[][] = Array.from({ length: servers }, () => []);
    let snapshot = queues.map(() => 0);
    let now = 0;
    let refreshedAt = 0;
    let sum = 0;
    for (let request = 0; request < requests; request += 1) {
      now += exponential(random, 10 / (servers * 0.8), streams.arrival, request);
      if (now - refreshedAt >= age) {
        refreshedAt = now;
        queues = queues.map((ends) => ends.filter((end) => end > now));
        snapshot = queues.map((ends) => ends.length);
      }
      const first = random.below(servers, streams.pick, request);
      const step = 1 + random.below(servers - 1, streams.pick, request, 1);
      let best = first;
      for (let probe = 1; probe < choices; probe += 1) {
        const candidate = (first + probe * step) % servers;
        if (snapshot[candidate]! < snapshot[best]!) best = candidate;
      }
      const end = Math.max(now, queues[best]!.at(-1) ?? 0) + exponential(random, 10, streams.work, request);
      queues[best]!.push(end);
      if (request >= warmUp) sum += end - now;
    }
    return { time: sum / (requests - warmUp) };
  },
});
export const staleQueueLengths: AnyExperiment = withBound(shortestQueue, "helps", {
  description: "Comparing queues is faster than choosing at random, which takes 50 ms.",
  metric: "time",
  atMost: 50,
});

/** A rolling restart of ten servers with long-lived connections. */
export const restarts: AnyExperiment = smallModel({
  id: "restarts-one-by-one",
  title: "Connections after a restart",
  summary:
    "Ten servers hold connections from 10,000 devices and are restarted one at a time. A device that loses its connection reconnects to a random other server and stays there.",
  leavesOut: "All servers are equally close, and all devices send the same amount of traffic.",
  parameters: {
    renewed: integer(
      "connections rebalanced afterward",
      { unit: "%", min: 0, max: 100, step: 10, default: 0 },
      "Closed and reopened to a random server.",
    ),
  },
  metrics: {
    last: { label: "devices on the server restarted last", unit: "", digits: 0 },
    first: { label: "devices on the server restarted first", unit: "", digits: 0 },
  },
  chart: { metric: "last", parameter: "renewed", at: [0, 20, 40, 60, 80, 100] },
  measure({ renewed: rebalancedPercent }, seed) {
    const random = keyedRandom(seed);
    const connections = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0];
    for (let device = 0; device < 10_000; device += 1) {
      let server = device % 10;
      for (let restarted = 0; restarted < 10; restarted += 1)
        if (server === restarted) server = (restarted + 1 + random.below(9, streams.reconnect, device, restarted)) % 10;
      if (random.below(100, streams.rebalance, device) < rebalancedPercent)
        server = random.below(10, streams.rebalance, device, 1);
      connections[server]! += 1;
    }
    return { last: connections[9]!, first: connections[0]! };
  },
});
