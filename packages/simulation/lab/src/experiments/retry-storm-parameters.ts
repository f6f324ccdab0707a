import { choice, decimal, flag, integer } from "../parameters.ts";
import type { ParameterSpecs, ValuesOf } from "../parameters.ts";

export const retryStormParameters = {
  policy: choice(
    "retries",
    { none: "none", naive: "retry every failure", budget: "with a retry budget" },
    "naive",
    "What a client does when an attempt is rejected or times out.",
  ),
  retries: integer(
    "maximum retries",
    { min: 0, max: 5, default: 3 },
    "Maximum number of retries per request, after the first attempt.",
  ),
  budget: integer(
    "retry budget",
    { unit: "%", min: 0, max: 100, step: 5, default: 10 },
    "Allowed retries as a percentage of first attempts. Only used with a retry budget.",
  ),
  burst: integer(
    "retry budget burst",
    { unit: "retries", min: 1, max: 1_000, step: 10, default: 10 },
    "Maximum number of retries the budget can accumulate. It starts full.",
  ),
  backoff: choice(
    "retry delay",
    { fixed: "fixed", exponential: "exponential with full jitter" },
    "fixed",
    "Exponential: a random delay, up to a limit that doubles with each retry of a request.",
  ),
  backoffMs: integer(
    "initial retry delay",
    { unit: "ms", min: 0, max: 10_000, step: 100, default: 100 },
    "The fixed delay, or the cap on the first delay with exponential backoff.",
  ),
  backoffMaxMs: integer(
    "maximum retry delay",
    { unit: "ms", min: 0, max: 60_000, step: 1_000, default: 10_000 },
    "The limit at which exponential backoff stops doubling.",
  ),
  timeoutMs: integer(
    "client timeout",
    { unit: "ms", min: 100, max: 30_000, step: 100, default: 1_000 },
    "How long a client waits for one attempt. The service isn't notified of a timeout.",
  ),
  queueBound: integer(
    "queue limit",
    { unit: "attempts", min: 0, max: 10_000, step: 50, default: 1_000 },
    "Maximum number of queued attempts. Any more are rejected immediately.",
  ),
  order: choice(
    "queue order",
    { fifo: "first in, first out", lifo: "last in, first out" },
    "fifo",
    "The order in which waiting attempts are served.",
  ),
  dropsExpired: flag(
    "service checks deadlines",
    false,
    "On: attempts whose client has timed out are dropped from the queue without being served.",
  ),
  offered: decimal(
    "offered load",
    { unit: "requests/s", min: 1, max: 300, step: 5, default: 80 },
    "Mean rate of new requests, excluding retries. Arrivals are independent.",
  ),
  capacity: decimal(
    "capacity",
    { unit: "requests/s", min: 10, max: 300, step: 10, default: 100 },
    "Attempts per second that the service can handle with all workers busy.",
  ),
  workers: integer(
    "workers",
    { min: 1, max: 100, default: 10 },
    "Number of attempts served in parallel. With more workers, each is slower: capacity stays the same.",
  ),
  dipCapacity: decimal(
    "capacity during the dip",
    { unit: "requests/s", min: 0, max: 300, step: 10, default: 40 },
    "Remaining capacity during the dip; 0 is a complete outage.",
  ),
  dipSeconds: integer(
    "dip duration",
    { unit: "s", min: 0, max: 60, default: 10 },
    "The trigger: how long the capacity is reduced.",
  ),
  calmSeconds: integer(
    "time before the dip",
    { unit: "s", min: 5, max: 60, step: 5, default: 20 },
    "When the dip starts.",
  ),
  duration: integer(
    "run length",
    { unit: "s", min: 80, max: 400, step: 10, default: 150 },
    "Simulated time. The run needs at least 60 s after the dip.",
  ),
} as const satisfies ParameterSpecs;

export type RetryStormValues = ValuesOf<typeof retryStormParameters>;
