import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { markOnce } from "@fieldbook/lab/internal";
import type { Recorder } from "@fieldbook/lab/internal";
import { generateArrivals, exponential } from "../../modeling/arrivals.ts";
import { smallModel } from "../../modeling/small-model.ts";

/** Decides whether to admit a request that arrives at `now`, in seconds. */
type Limiter = (now: number) => boolean;

function createTokenBucket(rate: number, burst: number, record?: Recorder): Limiter {
  let tokens = burst;
  let updatedAt = 0;
  return (now) => {
    tokens = Math.min(burst, tokens + (now - updatedAt) * rate);
    updatedAt = now;
    if (tokens < 1) return false;
    tokens -= 1;
    record?.({ kind: "state", at: now, of: "tokens", value: tokens });
    return true;
  };
}

function createFixedWindow(perMinute: number, record?: Recorder): Limiter {
  record?.({ kind: "state", at: 60, of: "tokens", value: perMinute });
  let minute = 0;
  let count = 0;
  return (now) => {
    if (Math.floor(now / 60) > minute) [minute, count] = [Math.floor(now / 60), 0];
    count += 1;
    if (count <= perMinute) record?.({ kind: "state", at: now, of: "tokens", value: perMinute - count });
    return count <= perMinute;
  };
}

/** A burst of requests near the end of a rate limit's window. */
export const windowBoundary: AnyExperiment = smallModel({
  id: "rate-limit-windows",
  title: "A burst against a limit of 600 requests per minute",
  summary:
    "A client that has been idle sends 200 requests per second for ten seconds. The limiter is either a counter " +
    "that resets every minute or a token bucket that gains ten tokens per second.",
  leavesOut: "Other clients, whose windows may reset at the same moment.",
  parameters: {
    bucket: flag("token bucket", false, "Replaces the fixed window."),
    start: integer("burst starts at", { unit: "s", min: 0, max: 59, default: 55 }, "Seconds into the minute."),
    burst: integer("bucket size", { unit: "", min: 1, max: 600, default: 100 }, "The maximum number of tokens."),
  },
  metrics: { admitted: { label: "requests admitted in ten seconds", unit: "", digits: 0 } },
  chart: { metric: "admitted", parameter: "start", at: [45, 50, 51, 53, 55, 57, 59] },
  measure({ bucket, start, burst }, seed, record) {
    const admit = bucket ? createTokenBucket(10, burst, record) : createFixedWindow(600, record);
    const mark = record && markOnce(record);
    record?.({ kind: "mark", at: start, until: start + 10, name: "burst" });
    record?.({ kind: "mark", at: 60, name: "reset", label: "new minute" });
    let admitted = 0;
    for (const offset of generateArrivals(keyedRandom(seed), 0, 1 / 200, 10)) {
      const at = start + offset;
      const isAdmitted = admit(at);
      if (isAdmitted) admitted += 1;
      else mark?.("empty", at);
      record?.({ kind: "attempt", at, end: at, outcome: isAdmitted ? "ok" : "rejected" });
    }
    return { admitted };
  },
});

/** A limit that's divided among servers, in a fleet that then grows. */
export const localLimits: AnyExperiment = smallModel({
  id: "local-rate-limits",
  title: "Per-server limits in a growing fleet",
  summary:
    "A customer is allowed 100 requests per second and sends 1,000, each to a random server. Each server has a " +
    "token bucket for 25 per second, which was right for four servers. The first five seconds aren’t counted.",
  leavesOut: "The autoscaler itself: the number of servers is fixed during a run.",
  parameters: {
    shared: flag("shared bucket", false, "All servers take tokens from one bucket for 100 per second."),
    servers: integer("servers", { unit: "", min: 1, max: 60, default: 20 }, "The size of the fleet."),
  },
  metrics: { admitted: { label: "requests admitted per second", unit: "", digits: 0 } },
  chart: { metric: "admitted", parameter: "servers", at: [1, 4, 8, 12, 20, 30] },
  measure({ shared, servers }, seed) {
    const random = keyedRandom(seed);
    const buckets = shared
      ? [createTokenBucket(100, 100)]
      : Array.from({ length: servers }, () => createTokenBucket(25, 25));
    const admitted = generateArrivals(random, 0, 1 / 1_000, 15).filter(
      (now, request) => buckets[random.below(buckets.length, 2, request)]!(now) && now >= 5,
    );
    return { admitted: admitted.length / 10 };
  },
});

/** A service that fails open while its limiter's store hangs. */
export const hungLimiter: AnyExperiment = smallModel({
  id: "hung-rate-limiter",
  title: "A rate limiter that stops responding",
  summary:
    "A service gets 200 requests per second. Each holds a worker while it waits for the limiter to time out, and " +
    "then for 50 ms of work on average. A request fails if every worker is busy.",
  leavesOut: "Queues and retries, and customers who exceed their limit while it isn’t enforced.",
  parameters: {
    timeout: integer("limiter timeout", { unit: "ms", min: 1, max: 5_000, default: 1_000 }, "It then fails open."),
    workers: integer("workers", { unit: "", min: 10, max: 400, default: 40 }, "About ten are normally busy."),
  },
  metrics: { failed: { label: "requests that fail", unit: "%", digits: 0 } },
  chart: { metric: "failed", parameter: "timeout", at: [20, 100, 200, 400, 700, 1_000] },
  measure({ timeout, workers }, seed) {
    const random = keyedRandom(seed);
    const busyUntil = Array.from({ length: workers }, () => 0);
    let sent = 0;
    let failed = 0;
    for (const [request, now] of generateArrivals(random, 0, 5, 80_000).entries()) {
      const worker = busyUntil.findIndex((until) => until <= now);
      if (worker >= 0) busyUntil[worker] = now + timeout + exponential(random, 50, 2, request);
      if (now < 20_000) continue;
      sent += 1;
      if (worker < 0) failed += 1;
    }
    return { failed: (100 * failed) / sent };
  },
});

/** A server that spends CPU time on rejections, and clients that can throttle themselves. */
export const costlyRejections: AnyExperiment = smallModel({
  id: "client-side-throttling",
  title: "A server that’s busy rejecting requests",
  summary:
    "Serving a request takes 10 ms of CPU time, and rejecting one takes 1 ms. The server rejects requests while it " +
    "has over 200 ms of work queued. Five clients share the load for two minutes, and the second minute is measured.",
  leavesOut: "Network delay, retries, and clients that don’t cooperate.",
  parameters: {
    throttle: flag("clients throttle", false, "Each sends about twice as many requests as were recently accepted."),
    offered: integer("requests per second", { unit: "", min: 50, max: 1_000, default: 800 }, "The capacity is 100."),
  },
  metrics: { served: { label: "requests served per second", unit: "", digits: 0 } },
  chart: { metric: "served", parameter: "offered", at: [50, 100, 200, 400, 600, 800, 1_000] },
  measure({ throttle, offered }, seed) {
    const random = keyedRandom(seed);
    const clients = Array.from({ length: 5 }, () => ({ requests: 0, accepts: 0, updatedAt: 0 }));
    let busyUntil = 0;
    let served = 0;
    for (const [request, now] of generateArrivals(random, 0, 1_000 / offered, 120_000).entries()) {
      const client = clients[request % clients.length]!;
      const decay = 1 - (now - client.updatedAt) / 30_000;
      client.updatedAt = now;
      client.requests *= decay;
      client.accepts *= decay;
      const dropChance = Math.min(0.9, (client.requests - 2 * client.accepts) / (client.requests + 1));
      client.requests += 1;
      if (throttle && random.unit(2, request) < dropChance) continue;
      const accepted = busyUntil - now <= 200;
      busyUntil = Math.max(busyUntil, now) + (accepted ? 10 : 1);
      if (accepted) client.accepts += 1;
      if (accepted && now >= 60_000) served += 1;
    }
    return { served: served / 60 };
  },
});
