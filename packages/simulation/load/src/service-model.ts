import { meanOf } from "@fieldbook/kernel";
import type { Distribution, Microseconds } from "@fieldbook/kernel";
import type { CapacityStep } from "./capacity.ts";
import { checkCapacity } from "./capacity.ts";
import { checkRetryBudget } from "./retry-budget.ts";
import type { RetryPolicy } from "./retry-policy.ts";

/** The order of service: first in, first out, or last in, first out. */
export type ServiceOrder = "fifo" | "lifo";

/** Servers that share one queue. */
export interface StationModel {
  readonly servers: number;
  /** One attempt's service time at full speed. */
  readonly service: Distribution;
  /** The queue limit, excluding attempts in service. Can be Infinity. */
  readonly queueBound: number;
  readonly order: ServiceOrder;
  /** Speed changes in time order. Empty means full speed throughout. */
  readonly capacity: readonly CapacityStep[];
  /**
   * Whether the server drops requests whose clients have given up. False is the common case, in which the server
   * doesn't know and does the work anyway.
   */
  readonly dropsExpired: boolean;
}

export interface ClientModel {
  /** The timeout for one attempt. Can be Infinity. */
  readonly timeout: Microseconds;
  readonly retry: RetryPolicy;
}

/** An open system, in which requests arrive regardless of the service's state. */
export interface ServiceModel {
  /** The time between requests: exponential for Poisson arrivals, or constant for a fixed rate. */
  readonly interarrival: Distribution;
  readonly station: StationModel;
  readonly clients: ClientModel;
  readonly duration: Microseconds;
}

/** @throws RangeError naming the invalid field and its value. */
export function checkServiceModel({ interarrival, station, clients, duration }: ServiceModel): void {
  const check = (holds: boolean, field: string, expected: string, actual: number): void => {
    if (!holds) throw new RangeError(`${field} must be ${expected}; got ${actual}.`);
  };
  const isCount = (value: number): boolean => Number.isSafeInteger(value) && value >= 0;
  check(meanOf(interarrival) > 0, "interarrival", "a distribution with a positive mean", meanOf(interarrival));
  check(isCount(duration) && duration > 0, "duration", "a positive whole number of microseconds", duration);
  check(isCount(station.servers) && station.servers > 0, "servers", "a positive integer", station.servers);
  check(
    isCount(station.queueBound) || station.queueBound === Infinity,
    "queueBound",
    "a non-negative integer, or Infinity",
    station.queueBound,
  );
  check(
    (isCount(clients.timeout) && clients.timeout > 0) || clients.timeout === Infinity,
    "timeout",
    "a positive whole number of microseconds, or Infinity",
    clients.timeout,
  );
  check(isCount(clients.retry.retries), "retries", "a non-negative integer", clients.retry.retries);
  if (clients.retry.budget !== undefined) checkRetryBudget(clients.retry.budget);
  checkCapacity(station.capacity);
}
