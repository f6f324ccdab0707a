import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { breakerOverShards, hungRecommendations } from "../scenarios/failing-dependencies.scenario.ts";
import { expiredKeys, slowPayments } from "../scenarios/timeouts-retries-idempotency.scenario.ts";
import { latePaymentScene } from "../scenes/timeouts-retries-idempotency.scene.ts";

const slowerThanTheTimeout = { value: 100.5, formula: "10,000 × e^(−276 ms / 60 ms)", seeds: 200 } as const;

const retryChargesTwice = claim({
  id: "late-payments-are-made-twice",
  description:
    "With a 300 ms timeout followed by a retry, 1% of customers are charged twice even though nothing fails.",
  experiment: slowPayments,
  parameters: { timeout: 300, keys: false },
  expect: agrees("twice", { ...slowerThanTheTimeout, within: 3 }),
  label: "Retry without a key",
  control: {
    label: "Retry with the same key",
    description: "The server recognizes the duplicate and returns the original response.",
    parameters: { timeout: 300, keys: true },
    expect: differs("twice", { ...slowerThanTheTimeout, by: 90 }),
  },
  scene: latePaymentScene,
  figure: { kind: "sweep", parameter: "timeout", values: [200, 250, 300, 400, 500, 600], metrics: ["twice"], runs: 10 },
  knobs: ["keys", "timeout"],
  sources: ["cui-2019", "stripe-idempotency"],
  breaksWhen: "The operation is already idempotent: setting the channel to 6 twice leaves it at 6.",
});

const duplicateRate = {
  value: 52.6,
  formula: "(5 min + 15.6 s until the last attempt) / 10 min",
  seeds: 60,
} as const;

const keysExpireTooSoon = claim({
  id: "a-key-must-outlast-the-outage",
  description:
    "If keys expire after five minutes, a ten-minute outage charges more than half of customers more than once.",
  experiment: expiredKeys,
  parameters: { outage: 10, kept: 5 },
  expect: agrees("again", { ...duplicateRate, within: 1 }),
  label: "Keys expire after 5 minutes",
  control: {
    label: "Keys expire after a day",
    description: "Every retry finds its key, and no one is charged again.",
    parameters: { outage: 10, kept: 1_440 },
    expect: differs("again", { ...duplicateRate, by: 50 }),
  },
  figure: { kind: "sweep", parameter: "kept", values: [1, 3, 5, 7, 9, 11, 13, 15], metrics: ["again"], runs: 3 },
  knobs: ["kept", "outage"],
  sources: ["stripe-idempotency"],
  breaksWhen: "Clients give up before the key expires, so no retry arrives late enough.",
});

const optionalDependencyHangs = claim({
  id: "an-extra-that-hangs-stops-the-shop",
  description: "With a 30 s timeout, a hung recommendation service takes down a shop that could have done without it.",
  experiment: hungRecommendations,
  parameters: { timeout: 30 },
  expect: violated("serves", { seeds: 20, atLeast: 20 }),
  label: "30 s timeout",
  control: {
    label: "0.1 s timeout",
    description: "The shop keeps serving pages without recommendations.",
    parameters: { timeout: 0.1 },
    expect: holds("serves", { seeds: 20 }),
  },
  figure: {
    kind: "time",
    panel: "Responses",
    run: "served",
    reference: "wanted",
    span: "recommendations hang",
    loss: "below",
  },
  sources: ["grpc-deadlines", "sre-book-cascading"],
  leavesOut: "Asynchronous servers. They don't hold a thread while they wait, so they run out of memory instead.",
  breaksWhen:
    "Requests per second × timeout is less than the number of threads. Here, that means a timeout below 0.64 s.",
});

const healthyShardRate = { value: 40, formula: "4 of 10 shards are healthy", seeds: 30 } as const;

const sharedBreakerBlocksHealthyShards = claim({
  id: "one-breaker-for-ten-parts",
  description:
    "If six of a store's ten shards fail, a single circuit breaker also blocks the customers who could have been served.",
  experiment: breakerOverShards,
  parameters: { failing: 6, breaker: true },
  expect: differs("served", { ...healthyShardRate, by: 25 }),
  label: "With a breaker",
  control: {
    label: "Without a breaker",
    description: "Customers on the four healthy shards are served.",
    parameters: { failing: 6, breaker: false },
    expect: agrees("served", { ...healthyShardRate, within: 1 }),
  },
  figure: { kind: "sweep", parameter: "failing", values: [0, 2, 3, 4, 5, 6, 8, 10], metrics: ["served"], runs: 30 },
  knobs: ["breaker", "failing"],
  sources: ["envoy-outliers"],
  breaksWhen:
    "Fewer than half of calls fail, so the breaker stays closed. Or every shard fails, so there's no one left to block.",
});

export const claims: readonly Claim[] = [
  retryChargesTwice,
  keysExpireTooSoon,
  optionalDependencyHangs,
  sharedBreakerBlocksHealthyShards,
];
