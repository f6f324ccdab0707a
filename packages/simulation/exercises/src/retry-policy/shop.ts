/** A shop with ten workers, and a client that uses the reader's retry policy. */
import { guarded } from "@fieldbook/engine";
import {
  drawSample,
  exponential,
  keyedRandom,
  microsecondsPerMillisecond,
  microsecondsPerSecond,
  milliseconds,
  seconds,
} from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { simulateGraph } from "@fieldbook/load";
import type { GraphRun, Incident, CustomBackoff, ServiceGraph } from "@fieldbook/load";

/** Counts for the last ten seconds. */
export interface RecentCounts {
  /** First attempts. */
  readonly requests: number;
  readonly retries: number;
  readonly failures: number;
}

/** The policy's view of a failed attempt. */
export interface FailedRequest {
  readonly attempt: number;
  readonly error: "timeout" | "rejected" | "error";
  /** Time since the first attempt, in ms. */
  readonly elapsed: number;
  readonly random: number;
  readonly lately: RecentCounts;
  /** Time since the client started, in ms. */
  readonly now: number;
  readonly memory: Record<string, number>;
}

/** Returns the delay before the next attempt in ms, or `undefined` to give up. */
export type RetryPolicy = (failed: FailedRequest) => number | undefined;

/** A short incident at the shop. */
export interface ShopIncident {
  /** Slow workers, errors, or a traffic spike. */
  readonly kind: "slow" | "errors" | "spike";
  /** The speed multiplier, the error rate, or the traffic multiplier. */
  readonly magnitude: number;
  readonly seconds: number;
}

export interface Scenario {
  /** New requests per second. The shop can serve 100. */
  readonly requestRate: number;
  readonly incident?: ShopIncident;
  /** The client's history before this run. By default it has just started. */
  readonly history?: History;
}

/** An optional incident, followed by hours of normal traffic. */
export interface History {
  readonly incident?: ShopIncident;
  readonly quietHours: number;
}

/** The incident's start time, in seconds. */
export const incidentStart = 10;
/** The recovery period and the measurement window after it, in seconds. */
const recoverySeconds = 30;
export const measuredSeconds = 10;

const workers = 10;
/** The baseline error rate, from things like dropped connections and restarts. */
const baselineErrorRate = 0.02;
const deadline = seconds(5);
const window = seconds(10);
const streams = { arrivals: 1, quietErrors: 2, quietUnits: 3 };

const getDurationSeconds = ({ incident }: Scenario): number =>
  incidentStart + (incident?.seconds ?? 0) + recoverySeconds + measuredSeconds;

function generateArrivals(scenario: Scenario, seed: number): readonly Microseconds[] {
  const { requestRate, incident } = scenario;
  const draws = keyedRandom(seed).series(streams.arrivals, 0);
  const end = seconds(getDurationSeconds(scenario));
  const spike = incident?.kind === "spike" ? incident : { magnitude: 1, seconds: 0 };
  const times: Microseconds[] = [];
  for (let time = 0; ;) {
    const isSpike = time >= seconds(incidentStart) && time < seconds(incidentStart + spike.seconds);
    const mean = microsecondsPerSecond / (requestRate * (isSpike ? spike.magnitude : 1));
    time += drawSample(exponential(Math.round(mean)), draws, times.length);
    if (time >= end) return times;
    times.push(time);
  }
}

function toIncident({ kind, magnitude, seconds: length }: ShopIncident): Incident | undefined {
  const span = { service: "shop", at: seconds(incidentStart), until: seconds(incidentStart + length) };
  if (kind === "slow") return { ...span, kind: "speed", factor: magnitude };
  return kind === "errors" ? { ...span, kind: "errors", share: magnitude } : undefined;
}

function buildGraph(scenario: Scenario, times: readonly Microseconds[]): ServiceGraph {
  const graphIncident = scenario.incident && toIncident(scenario.incident);
  return {
    name: "A shop",
    duration: seconds(getDurationSeconds(scenario)),
    sources: {
      customers: {
        arrivals: { kind: "trace", times },
        deadline,
        calls: {
          to: "shop",
          timeout: seconds(1),
          // More than any sensible policy needs. This stops a policy that retries immediately and forever.
          retry: { attempts: 50, backoff: { kind: "fixed", delay: 0 } },
        },
      },
    },
    services: {
      shop: {
        instances: 1,
        concurrency: workers,
        queue: { bound: 300 },
        errorShare: baselineErrorRate,
        steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(100) } }],
      },
    },
    ...(graphIncident && { incidents: [graphIncident] }),
  };
}

/** Returns a function that counts the ascending timestamps in the last ten seconds. `now` must never decrease. */
function createSlidingCounter(timestamps: readonly Microseconds[]): (now: Microseconds) => number {
  let first = 0;
  let next = 0;
  return (now) => {
    while (next < timestamps.length && timestamps[next]! <= now) next += 1;
    while (first < next && timestamps[first]! <= now - window) first += 1;
    return next - first;
  };
}

const errorKinds: Readonly<Record<string, FailedRequest["error"]>> = { timeout: "timeout", rejected: "rejected" };

/** Client state that persists across simulations. */
interface Client {
  readonly memory: FailedRequest["memory"];
  uptime: Microseconds;
}

/** Adapts the policy to the simulator's backoff hook. */
function toBackoff(
  policy: RetryPolicy,
  requests: (now: Microseconds) => number,
  { memory, uptime }: Client,
): (
  failed: Pick<Parameters<CustomBackoff>[0], "attempt" | "failure" | "now" | "dueAt" | "unit">,
) => Microseconds | undefined {
  const [failures, retries]: [Microseconds[], Microseconds[]] = [[], []];
  const counters = { requests, retries: createSlidingCounter(retries), failures: createSlidingCounter(failures) };
  return ({ attempt, failure, now, dueAt, unit }) => {
    failures.push(now);
    const delay = policy({
      attempt,
      error: errorKinds[failure] ?? "error",
      elapsed: (now - dueAt) / microsecondsPerMillisecond,
      random: unit,
      lately: { requests: counters.requests(now), retries: counters.retries(now), failures: counters.failures(now) },
      now: (uptime + now) / microsecondsPerMillisecond,
      memory,
    });
    if (delay === undefined) return undefined;
    retries.push(now);
    return Math.round(delay * microsecondsPerMillisecond);
  };
}

/**
 * Feeds the policy the errors from hours of normal traffic. The shop has headroom then, so retries don't affect other
 * requests, and there's no need to simulate the million requests that succeed.
 */
function runQuietHours(
  { requestRate }: Scenario,
  hours: number,
  seed: number,
  policy: RetryPolicy,
  client: Client,
): void {
  const random = keyedRandom(seed);
  const gaps = random.series(streams.quietErrors, 0);
  const gap = exponential(Math.round(microsecondsPerSecond / (requestRate * baselineErrorRate)));
  const backoff = toBackoff(
    policy,
    (now) => Math.round((requestRate * Math.min(now, window)) / microsecondsPerSecond),
    client,
  );
  const end = seconds(3_600 * hours);
  for (let now = 0, index = 0; now < end; now += drawSample(gap, gaps, index), index += 1) {
    const unit = random.below(2 ** 30, streams.quietUnits, index) / 2 ** 30;
    backoff({ attempt: 1, failure: "error", now, dueAt: now - milliseconds(100), unit });
  }
  client.uptime += end;
}

function simulate(scenario: Scenario, seed: number, policy: RetryPolicy, client: Client): GraphRun {
  const times = generateArrivals(scenario, seed);
  const ownBackoff = toBackoff(policy, createSlidingCounter(times), client);
  client.uptime += seconds(getDurationSeconds(scenario));
  return simulateGraph(buildGraph(scenario, times), seed, { slice: microsecondsPerSecond, ownBackoff });
}

/** @throws DeterminismError if the policy uses the real clock, randomness, or network. */
export function runShop(scenario: Scenario, seed: number, policy: RetryPolicy): GraphRun {
  const { requestRate, history } = scenario;
  const client: Client = { memory: {}, uptime: 0 };
  return guarded(() => {
    if (history?.incident !== undefined) simulate({ requestRate, incident: history.incident }, seed, policy, client);
    if (history !== undefined) runQuietHours(scenario, history.quietHours, seed, policy, client);
    return simulate(scenario, seed, policy, client);
  });
}
