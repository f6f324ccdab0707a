import type { QueueMetrics } from "./queue-metrics.ts";
import { deriveMetrics } from "./queue-metrics.ts";

/** Poisson batch arrivals at one exponential server, which serves their members one at a time. */
export interface BatchArrivals {
  /** Batches per unit of time. */
  readonly batchRate: number;
  /** E[X], at least 1. */
  readonly meanSize: number;
  /** E[X²], at least E[X]². */
  readonly secondMomentOfSize: number;
  /** The mean service time per member. */
  readonly meanServiceTime: number;
}

/**
 * M^[X]/M/1, per batch member: L = ρ (1 + E[X²] / E[X]) / (2 (1 − ρ)). Gross, Shortle, Thompson and Harris,
 * "Fundamentals of Queueing Theory", 4th edition (2008), section 3.1.
 */
export function solveBatchArrivals(queue: BatchArrivals): QueueMetrics {
  const { batchRate, meanSize, secondMomentOfSize, meanServiceTime } = queue;
  if (!(meanSize >= 1 && meanSize < Infinity)) {
    throw new RangeError(`The mean batch size must be at least 1; got ${meanSize}.`);
  }
  // Allow a small shortfall from rounding.
  if (!(secondMomentOfSize >= meanSize * meanSize * (1 - 1e-12) && secondMomentOfSize < Infinity)) {
    throw new RangeError(
      `The second moment of the batch size must be at least its squared mean, ${meanSize * meanSize}; got ${secondMomentOfSize}.`,
    );
  }
  const arrivalRate = batchRate * meanSize;
  const utilization = arrivalRate * meanServiceTime;
  const meanInSystem = (utilization * (1 + secondMomentOfSize / meanSize)) / (2 * (1 - utilization));
  // Everyone waits except the first member of a batch that finds the system empty.
  const waitProbability = 1 - (1 - utilization) / meanSize;
  return deriveMetrics(arrivalRate, meanServiceTime, 1, waitProbability, meanInSystem / arrivalRate - meanServiceTime);
}
