import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import { drawSample, keyedRandom, meanOf, microsecondsPerSecond } from "@fieldbook/kernel";
import type { Incident, ServiceGraph } from "./graph/declaration.ts";
import type { GraphRun } from "./graph/graph-run.ts";
import type { AttemptObserver } from "./graph/served-attempt.ts";
import { replayGraph } from "./graph/simulate-graph.ts";
import { computeRetryDelay } from "./retry-policy.ts";
import type { ServiceModel, StationModel } from "./service-model.ts";
import { checkServiceModel } from "./service-model.ts";
import type { ServiceRun } from "./service-run.ts";
import { streams } from "./streams.ts";

/**
 * Runs an open single-service model with queueing, timeouts, and retries. It's implemented as a service graph whose
 * randomness is keyed by request number, so links to runs from before the graph simulator still show the same result.
 *
 * A client ignores an attempt once it has timed out. The server still serves it unless `dropsExpired` is set.
 *
 * @param seed An integer from 0 to 2^53 − 1.
 * @param onServed Called for every attempt that the service finishes or rejects.
 * @throws RangeError if the model is out of range.
 */
export function simulateService(model: ServiceModel, seed: number, onServed?: AttemptObserver): ServiceRun {
  checkServiceModel(model);
  const { station, clients } = model;
  const random = keyedRandom(seed);
  const latencies: number[] = [];
  const run = replayGraph(
    buildGraph(model, generateArrivalTimes(model, random)),
    microsecondsPerSecond,
    {
      work: (request, attempt) => drawSample(station.service, random.series(streams.demand, request), attempt),
      backoff: (request, retry) => computeRetryDelay(clients.retry.delay, random, request, retry),
      recordResponse: (latency) => latencies.push(latency),
    },
    onServed,
  );
  let sorted: Float64Array | undefined;
  return {
    ...toServiceRun(run, station.servers),
    // Sort lazily, because callers that run thousands of seeds never read the latencies.
    get latencies() {
      return (sorted ??= new Float64Array(latencies).sort());
    },
  };
}

function generateArrivalTimes({ interarrival, duration }: ServiceModel, random: KeyedRandom): readonly Microseconds[] {
  const times: Microseconds[] = [];
  const sampleGap = (): Microseconds => drawSample(interarrival, random.series(streams.interarrival, times.length), 0);
  for (let time = sampleGap(); time < duration; time += sampleGap()) times.push(time);
  return times;
}

function buildGraph({ station, clients, duration }: ServiceModel, times: readonly Microseconds[]): ServiceGraph {
  const { timeout, retry } = clients;
  const { budget } = retry;
  return {
    name: "service",
    duration,
    sources: {
      clients: {
        arrivals: { kind: "trace", times },
        calls: {
          to: "station",
          ...(timeout < Infinity && { timeout }),
          cancels: true,
          retry: {
            attempts: retry.retries + 1,
            backoff: { kind: "fixed", delay: 0 },
            ...(budget !== undefined && { budget: { share: budget.percent / 100, burst: budget.burst } }),
          },
        },
      },
    },
    services: {
      station: {
        instances: 1,
        concurrency: station.servers,
        queue: { bound: station.queueBound, order: { kind: station.order } },
        steps: [{ kind: "work", time: { kind: "constant", value: meanOf(station.service) } }],
        dropsExpired: station.dropsExpired,
      },
    },
    incidents: buildSpeedIncidents(station, duration),
  };
}

/** Each capacity step lasts until the next one. */
const buildSpeedIncidents = ({ capacity }: StationModel, duration: Microseconds): readonly Incident[] =>
  capacity.map(({ from, share }, index) => ({
    kind: "speed",
    service: "station",
    at: from,
    until: capacity[index + 1]?.from ?? Math.max(from, duration),
    factor: share,
  }));

function toServiceRun(run: GraphRun, servers: number): Omit<ServiceRun, "latencies"> {
  const clients = run.sources["clients"]!;
  const { series, totals, use, means } = run.services["station"]!;
  const { requests, successes: succeeded } = clients.totals;
  const { rejected, expired } = totals.failures;
  let inStation = 0;
  const queueLength = series.requests.map((arrived, second) => {
    inStation += arrived - series.successes[second]! - series.failures[second]!;
    return Math.max(0, inStation - servers);
  });
  const started = totals.requests - rejected - expired - queueLength.at(-1)!;
  return {
    series: {
      offered: clients.series.requests,
      attempts: series.requests,
      goodput: clients.series.successes,
      wasted: use.wasted,
      rejected: series.failures.map((failures, second) => failures - use.expired[second]!),
      queueLength,
    },
    totals: {
      requests,
      succeeded,
      failed: requests - succeeded - clients.pending,
      pending: clients.pending,
      attempts: totals.requests,
      served: totals.successes,
      wasted: means.wasted,
      rejected,
      expired,
      inStation,
      started,
      waited: started === 0 ? 0 : Math.round(means.wait * started),
      stationArea: Math.round(means.inside * run.duration),
    },
    traceHash: run.traceHash,
    // Slice boundaries don't count as service events.
    events: run.handledEvents - (run.slices - 1),
  };
}
