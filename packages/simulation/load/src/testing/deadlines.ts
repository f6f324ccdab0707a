import { decay } from "../theory/ranges.ts";

/** Poisson arrivals, one exponential server, and a deadline after which a response is useless. */
export interface QueueWithDeadline {
  readonly arrivalRate: number;
  readonly meanServiceTime: number;
  /** Measured from arrival, and the same for every request. */
  readonly deadline: number;
}

/** Fractions of arrivals, which sum to 1. */
export interface DeadlineFractions {
  /** Served before their deadline. */
  readonly inTime: number;
  /** Served after the deadline, so the work was wasted. */
  readonly wasted: number;
  /** Dropped because the deadline had passed while queued. */
  readonly dropped: number;
}

/**
 * FIFO M/M/1, where a customer whose deadline has passed by the time it reaches the server is dropped:
 * M/M/1+D. It has a steady state under any load. Dropped: ρE(1 − ρ) / (1 − ρ²E) with E = e^(−(μ − λ)D); Barrer,
 * "Queuing with Impatient Customers and Ordered Service", Operations Research 5 (1957); Baccelli, Hébuterne, "On Queues
 * with Impatient Customers", Performance '81. Wasted: E(1 − ρ) / (1 − ρ²E), from the density of the backlog that an
 * arrival sees.
 *
 * An overloaded server wastes work with any deadline, because every request it serves has almost run out of
 * time.
 */
export function solveDropOnExpiry({ arrivalRate, meanServiceTime, deadline }: QueueWithDeadline): DeadlineFractions {
  const load = arrivalRate * meanServiceTime;
  const scaledDeadline = deadline / meanServiceTime;
  const x = (1 - load) * scaledDeadline;
  // Multiply every term by e^(−|x|) when x is negative, to avoid overflow.
  const late = x >= 0 ? decay(-x) : 1;
  const empty = x >= 0 ? 1 : decay(x);
  const before = scaledDeadline * meanDecay(Math.abs(x));
  const sum = empty + load * before + load * late;
  return { inTime: before / sum, wasted: late / sum, dropped: (load * late) / sum };
}

/** Returns (1 − e^(−x)) / x for x ≥ 0, which is 1 at 0. */
function meanDecay(x: number): number {
  // The quotient loses precision near 0, but the series doesn't.
  return x < 1e-4 ? 1 - x / 2 + (x * x) / 6 : (1 - decay(-x)) / x;
}
