import type { QueueMetrics } from "./queue-metrics.ts";
import { deriveMetrics } from "./queue-metrics.ts";

/** Poisson arrivals, one server, and any service time distribution. */
export interface SingleServer {
  /** λ, arrivals per unit of time. */
  readonly arrivalRate: number;
  readonly meanServiceTime: number;
  /** C², the squared coefficient of variation: 0 for constant times, 1 for exponential ones, 1/k for Erlang-k. */
  readonly squaredCv: number;
}

/**
 * M/G/1, served in any order that ignores service times: the Pollaczek–Khinchine formula, Wq = ρ (1 + C²) / (2
 * (1 − ρ)) × E[S]. Pollaczek 1930, Khinchine 1932; Kleinrock, "Queueing Systems", volume 1 (1975), section 5.6.
 * M/D/1 for C² = 0.
 */
export function solveSingleServer({ arrivalRate, meanServiceTime, squaredCv }: SingleServer): QueueMetrics {
  const utilization = computeUtilization(arrivalRate, meanServiceTime);
  const meanWait = (utilization * meanServiceTime * (1 + squaredCv)) / (2 * (1 - utilization));
  return deriveMetrics(arrivalRate, meanServiceTime, 1, utilization, meanWait);
}

/**
 * M/G/1 with processor sharing: a job's mean time in the system is its size / (1 − ρ), for any size
 * distribution. Kleinrock, "Time-shared Systems: A Theoretical Treatment", Journal of the ACM 14 (1967).
 *
 * @param size The job's service time. The default gives the mean over all jobs.
 */
export function processorSharingSojourn(arrivalRate: number, meanServiceTime: number, size = meanServiceTime): number {
  const utilization = computeUtilization(arrivalRate, meanServiceTime);
  return size / (1 - utilization);
}

/** A class of customers; the first in a list is served first. */
export interface PriorityClass {
  readonly arrivalRate: number;
  readonly meanServiceTime: number;
  /** E[S²] */
  readonly secondMoment: number;
}

/**
 * The mean wait of each class in M/G/1 with non-preemptive priorities. Cobham, "Priority Assignment in Waiting Line
 * Problems", Operations Research 2 (1954).
 *
 * @param classes Highest priority first.
 * @returns One wait per class.
 */
export function meanWaitsByPriority(classes: readonly PriorityClass[]): readonly number[] {
  let residual = 0;
  for (const { arrivalRate, secondMoment } of classes) {
    residual += (arrivalRate * secondMoment) / 2;
  }
  let higherPriorityLoad = 0;
  return classes.map(({ arrivalRate, meanServiceTime }) => {
    const cumulativeLoad = higherPriorityLoad + arrivalRate * meanServiceTime;
    const wait = residual / ((1 - higherPriorityLoad) * (1 - cumulativeLoad));
    higherPriorityLoad = cumulativeLoad;
    return wait;
  });
}

function computeUtilization(arrivalRate: number, meanServiceTime: number): number {
  return arrivalRate * meanServiceTime;
}
