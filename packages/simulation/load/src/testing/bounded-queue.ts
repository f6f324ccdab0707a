import type { QueueMetrics } from "./queue-metrics.ts";

/** Poisson arrivals, exponential service, and a finite capacity. Arrivals that don't fit are rejected. */
export interface BoundedQueue {
  readonly arrivalRate: number;
  readonly meanServiceTime: number;
  /** A positive integer. Default: 1. */
  readonly servers?: number;
  /** K, the capacity including those in service. An integer of at least `servers`. */
  readonly capacity: number;
}

export interface BoundedQueueMetrics extends QueueMetrics {
  /** The fraction of arrivals that are rejected. */
  readonly lossRate: number;
  /** Arrivals that are served, per unit of time. */
  readonly throughput: number;
  /** P(n in the system) for n from 0 to K. */
  readonly probabilities: readonly number[];
}

/**
 * M/M/c/K, including M/M/1/K and the loss system M/M/c/c. It has a steady state under any load. Waits cover only the
 * customers who are served. Solved with the balance equations of a birth-death process: Kleinrock, "Queueing Systems",
 * volume 1 (1975), sections 3.2 and 3.6. O(capacity)
 */
export function solveBoundedQueue({
  arrivalRate,
  meanServiceTime,
  servers = 1,
  capacity,
}: BoundedQueue): BoundedQueueMetrics {
  const load = arrivalRate * meanServiceTime;
  const probabilities = fromRatios(capacity, (inSystem) => load / Math.min(inSystem, servers));
  const lossRate = probabilities[capacity]!;
  const throughput = arrivalRate * (1 - lossRate);
  let meanInSystem = 0;
  let meanQueueLength = 0;
  let delayed = 0;
  for (const [inSystem, probability] of probabilities.entries()) {
    meanInSystem += inSystem * probability;
    meanQueueLength += Math.max(0, inSystem - servers) * probability;
    if (inSystem >= servers && inSystem < capacity) delayed += probability;
  }
  return {
    utilization: (throughput * meanServiceTime) / servers,
    waitProbability: delayed / (1 - lossRate),
    meanWait: meanQueueLength / throughput,
    meanSojourn: meanInSystem / throughput,
    meanQueueLength,
    meanInSystem,
    lossRate,
    throughput,
    probabilities,
  };
}

/** A fixed number of users who each think, send a request, wait for it to end, and repeat. */
export interface FiniteSource {
  readonly users: number;
  readonly meanThink: number;
  readonly meanServiceTime: number;
  /** A positive integer. Default: 1. */
  readonly servers?: number;
}

/**
 * M/M/c//N, the machine repair model: think and service times are exponential (think times can have any distribution).
 * Palm 1947; Kleinrock 1975, section 3.8. The waiting fraction is measured at arrival, so it excludes the arriving
 * request. O(users)
 */
export function solveFiniteSource({
  users,
  meanThink,
  meanServiceTime,
  servers = 1,
}: FiniteSource): BoundedQueueMetrics {
  const load = meanServiceTime / meanThink;
  const probabilities = fromRatios(users, (inSystem) => ((users - inSystem + 1) * load) / Math.min(inSystem, servers));
  let meanInSystem = 0;
  let meanQueueLength = 0;
  let meanBusy = 0;
  let delayed = 0;
  for (const [inSystem, probability] of probabilities.entries()) {
    meanInSystem += inSystem * probability;
    meanQueueLength += Math.max(0, inSystem - servers) * probability;
    meanBusy += Math.min(inSystem, servers) * probability;
    if (inSystem >= servers) delayed += (users - inSystem) * probability;
  }
  const throughput = meanBusy / meanServiceTime;
  return {
    utilization: meanBusy / servers,
    waitProbability: delayed / (users - meanInSystem),
    meanWait: meanQueueLength / throughput,
    meanSojourn: meanInSystem / throughput,
    meanQueueLength,
    meanInSystem,
    lossRate: 0,
    throughput,
    probabilities,
  };
}

/** Computes probabilities from consecutive ratios, rescaling along the way to avoid overflow. */
function fromRatios(last: number, ratio: (n: number) => number): readonly number[] {
  const weights = [1];
  let sum = 1;
  for (let n = 1; n <= last; n += 1) {
    const weight = weights[n - 1]! * ratio(n);
    weights.push(weight);
    sum += weight;
    if (sum > 1e200) {
      for (let index = 0; index <= n; index += 1) weights[index]! *= 1e-200;
      sum *= 1e-200;
    }
  }
  return weights.map((weight) => weight / sum);
}
