/**
 * The steady state of a queue. Times are in the same unit as the mean service time, rates per that unit. The means are
 * related by Little's law, L = λW: Little, "A Proof for the Queuing Formula: L = λW", Operations Research 9 (1961).
 */
export interface QueueMetrics {
  /** ρ, the utilization. */
  readonly utilization: number;
  /** The fraction of served requests that have to wait. */
  readonly waitProbability: number;
  /** Wq, the mean queueing time of served requests, counting those that don't wait as 0. */
  readonly meanWait: number;
  /** W, the mean time from arrival to departure. */
  readonly meanSojourn: number;
  /** Lq, the mean number in the queue. */
  readonly meanQueueLength: number;
  /** L, the mean number in the system (queued or in service). */
  readonly meanInSystem: number;
}

/** Derives all the means from the mean wait, using Little's law. */
export function deriveMetrics(
  arrivalRate: number,
  meanServiceTime: number,
  servers: number,
  waitProbability: number,
  meanWait: number,
): QueueMetrics {
  const meanSojourn = meanWait + meanServiceTime;
  return {
    utilization: (arrivalRate * meanServiceTime) / servers,
    waitProbability,
    meanWait,
    meanSojourn,
    meanQueueLength: arrivalRate * meanWait,
    meanInSystem: arrivalRate * meanSojourn,
  };
}
