import { exponential, microsecondsPerSecond, milliseconds, seconds } from "@fieldbook/kernel";
import type { CapacityStep, RetryPolicy, ServiceModel } from "@fieldbook/load";
import { noRetries } from "@fieldbook/load";
import type { RetryStormValues } from "./retry-storm-parameters.ts";

/** The window at the end of a run in which recovery is checked, in seconds. */
export const finalSeconds = 60;

/** Validates the combination of values. Returns an error message, or undefined. */
export function findParameterError(values: RetryStormValues): string | undefined {
  const { duration, calmSeconds, dipSeconds, capacity, dipCapacity } = values;
  const minDuration = calmSeconds + dipSeconds + finalSeconds;
  if (duration < minDuration) {
    return `The run needs ${finalSeconds} s after the dip, so duration must be at least ${minDuration} s; got ${duration} s.`;
  }
  if (dipCapacity > capacity) {
    return `A dip can't raise capacity: dipCapacity ${dipCapacity} is above capacity ${capacity}.`;
  }
  return undefined;
}

/** Poisson arrivals, exponential service times, and a capacity that dips once. */
export function buildServiceModel(values: RetryStormValues): ServiceModel {
  const { capacity, dipCapacity, calmSeconds, dipSeconds } = values;
  const dip: CapacityStep[] = [
    { from: seconds(calmSeconds), share: dipCapacity / capacity },
    { from: seconds(calmSeconds + dipSeconds), share: 1 },
  ];
  return {
    interarrival: exponential(Math.round(microsecondsPerSecond / values.offered)),
    station: {
      servers: values.workers,
      service: exponential(Math.round((values.workers * microsecondsPerSecond) / capacity)),
      queueBound: values.queueBound,
      order: values.order,
      capacity: dipSeconds === 0 ? [] : dip,
      dropsExpired: values.dropsExpired,
    },
    clients: { timeout: milliseconds(values.timeoutMs), retry: buildRetryPolicy(values) },
    duration: seconds(values.duration),
  };
}

function buildRetryPolicy(values: RetryStormValues): RetryPolicy {
  if (values.policy === "none") return noRetries;
  const wait = milliseconds(values.backoffMs);
  const policy: RetryPolicy = {
    retries: values.retries,
    delay:
      values.backoff === "fixed"
        ? { kind: "fixed", after: wait }
        : { kind: "exponential-jitter", base: wait, cap: milliseconds(values.backoffMaxMs) },
  };
  return values.policy === "naive" ? policy : { ...policy, budget: { percent: values.budget, burst: values.burst } };
}
