import { erlangC } from "../theory/erlang.ts";
import type { QueueMetrics } from "./queue-metrics.ts";
import { deriveMetrics } from "./queue-metrics.ts";
import { decay } from "../theory/ranges.ts";

/** Poisson arrivals, exponential service, and one unbounded FIFO queue. */
export interface MmcQueue {
  /** λ, arrivals per unit of time. */
  readonly arrivalRate: number;
  /** 1/μ, in the same unit of time. */
  readonly meanServiceTime: number;
  /** A positive integer. Default: 1. */
  readonly servers?: number;
}

/** M/M/c, or M/M/1 by default: Kleinrock, "Queueing Systems", volume 1 (1975), sections 3.2 and 3.5. */
export function solveMmcQueue(queue: MmcQueue): QueueMetrics {
  const { arrivalRate, meanServiceTime, servers, waitProbability, drain } = derive(queue);
  return deriveMetrics(arrivalRate, meanServiceTime, servers, waitProbability, waitProbability / drain);
}

/**
 * Returns P(wait + service > t) for M/M/c. With one server, that's e^(−(μ − λ)t).
 *
 * @param time At least 0.
 */
function sojournTail(queue: MmcQueue, time: number): number {
  const { arrivalRate, meanServiceTime, servers, waitProbability } = derive(queue);
  // P(T > t) = e^(−μt) (1 + C (1 − e^(−μt d)) / d), where d = c − 1 − a: wait and service are sums of exponentials.
  const difference = servers - 1 - arrivalRate * meanServiceTime;
  const scaledTime = time / meanServiceTime;
  const served = decay(-scaledTime);
  // Near 0 the quotient tends to μt, and would lose precision.
  if (Math.abs(difference) < 1e-9) return served * (1 + waitProbability * scaledTime);
  // Expanded so that no exponent is positive: 1 + d is at least 0 whenever there's a steady state.
  return served + (waitProbability * (served - decay(-scaledTime * (1 + difference)))) / difference;
}

/**
 * Returns a quantile of the M/M/c time in system, by bisecting `sojournTail`.
 *
 * @param quantile In [0, 1).
 */
export function sojournQuantile(queue: MmcQueue, quantile: number): number {
  let low = 0;
  let high = queue.meanServiceTime;
  while (sojournTail(queue, high) > 1 - quantile) {
    low = high;
    high *= 2;
  }
  for (;;) {
    const middle = (low + high) / 2;
    if (middle <= low || middle >= high) return middle;
    if (sojournTail(queue, middle) > 1 - quantile) low = middle;
    else high = middle;
  }
}

interface DerivedQueue extends Required<MmcQueue> {
  readonly waitProbability: number;
  /** cμ − λ, the rate at which a queue drains. */
  readonly drain: number;
}

function derive({ arrivalRate, meanServiceTime, servers = 1 }: MmcQueue): DerivedQueue {
  const waitProbability = erlangC(servers, arrivalRate * meanServiceTime);
  return { arrivalRate, meanServiceTime, servers, waitProbability, drain: servers / meanServiceTime - arrivalRate };
}
