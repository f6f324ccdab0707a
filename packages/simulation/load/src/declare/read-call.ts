import type {
  Backoff,
  Balance,
  Cache,
  Call,
  CircuitBreaker,
  ClientThrottle,
  ConnectionPool,
  Hedge,
  MessageQueue,
  Retry,
  StoreCall,
} from "../graph/declaration.ts";
import { object, optional, required, withDefault } from "./fields.ts";
import { checkAtLeast } from "./cross-field-checks.ts";
import { kinds } from "./kinds.ts";
import { count, duration, referenceTo, number, fraction, text, boolean } from "./quantities.ts";
import { distribution } from "./read-distribution.ts";
import type { Reader } from "./parse-context.ts";
import { isAsync } from "../graph/steps.ts";

const base = required(duration(1), "The first delay; it doubles with each retry.");
const cap = required(duration(1), "The maximum delay.");

export const backoff = kinds<Backoff>({
  name: "a backoff",
  check(value, path, context) {
    if (value.kind !== "fixed") checkAtLeast(context, `${path}.cap`, value.cap, "base", value.base);
  },
  variants: {
    "full-jitter": {
      description: "Random, between zero and the exponential delay: spreads retries out.",
      fields: { base, cap },
      shortForms: ["full-jitter <base> to <cap>"],
      example: "full-jitter 50 ms to 2 s",
    },
    "decorrelated-jitter": {
      description: "Random, between the base and three times the previous delay.",
      fields: { base, cap },
      shortForms: ["decorrelated-jitter <base> to <cap>"],
      example: "decorrelated-jitter 50 ms to 2 s",
    },
    exponential: {
      description: "Doubles each time, without jitter: retries stay synchronized.",
      fields: { base, cap },
      shortForms: ["exponential <base> to <cap>"],
      example: "exponential 50 ms to 2 s",
    },
    fixed: {
      description: "Always the same delay.",
      fields: { delay: required(duration(), "The delay.") },
      main: "delay",
      shortForms: ["fixed <delay>"],
      example: "fixed 100 ms",
    },
  },
});

const retryBudget = object<NonNullable<Retry["budget"]>>({
  name: "a retry budget",
  fields: {
    share: required(fraction("above 0"), "Retries allowed per request."),
    burst: withDefault(number(1, 1_000_000), "Maximum number of retries that can accumulate.", 10, "10"),
  },
  shorthand: "share",
});

const retry = object<Retry>({
  name: "a retry policy",
  fields: {
    attempts: required(count(1, 1_000), "Total attempts, including the first."),
    backoff: required(backoff, "How long to wait before each retry."),
    budget: optional(retryBudget, "Limits retries to a percentage of requests.", "unlimited"),
  },
});

const breaker = object<CircuitBreaker>({
  name: "a circuit breaker",
  fields: {
    failureShare: required(fraction("above 0"), "The failure rate at which it opens."),
    minimum: required(count(1), "Minimum number of calls in the window before it can open."),
    window: required(duration(1), "The time window for the failure rate."),
    openFor: required(
      duration(1),
      "How long it stays open before allowing a trial call. If that call succeeds, it closes.",
    ),
  },
});

const hedge = object<Hedge>({
  name: "a hedge",
  fields: {
    after: required(duration(), "A second attempt is sent if there's no response after this time."),
    limit: optional(fraction(), "Maximum percentage of requests that are hedged.", "unlimited"),
    cancels: optional(boolean, "Whether the slower attempt is removed from its queue.", "false"),
  },
  shorthand: "after",
});

const throttle = object<ClientThrottle>({
  name: "a client throttle",
  fields: {
    k: withDefault(number(1, 1_000), "Requests per accepted request before the client throttles itself.", 2, "2"),
    window: withDefault(duration(1), "The time window for the counts.", 120_000_000, "2 min"),
  },
});

const pool = object<ConnectionPool>({
  name: "a connection pool",
  fields: {
    size: required(count(1), "Connections per caller instance."),
    wait: optional(duration(), "How long a request may wait for a connection.", "forever"),
  },
  shorthand: "size",
});

export const balance = kinds<Balance>({
  name: "a load balancing policy",
  variants: {
    "round-robin": {
      description: "Cycles through the instances. Callers start at different instances.",
      fields: {},
      example: "round-robin",
    },
    random: { description: "A random instance.", fields: {}, example: "random" },
    "least-requests": {
      description: "The instance with the fewest requests in progress (least connections).",
      fields: {},
      example: "least-requests",
    },
    choices: {
      description: "The least loaded of a few random instances.",
      fields: { choices: required(count(1, 1_000), "Number of random instances to compare; 2 is common.") },
      main: "choices",
      shortForms: ["choices <choices>"],
      example: "choices 2",
    },
    "consistent-hash": {
      description: "By key, so that most keys stay on their instance when instances are added or removed.",
      fields: { virtualNodes: withDefault(count(1, 10_000), "Points per instance on the hash ring.", 100, "100") },
      main: "virtualNodes",
      shortForms: ["consistent-hash <virtualNodes>"],
      example: "consistent-hash 100",
    },
    "shuffle-sharding": {
      description: "Each tenant is assigned a few random instances.",
      fields: { shard: required(count(1, 10_000), "Number of instances per tenant.") },
      main: "shard",
      shortForms: ["shuffle-sharding <shard>"],
      example: "shuffle-sharding 4",
    },
  },
});

const clientFields = {
  network: optional(distribution, "Network latency, one way.", "0"),
  timeout: optional(duration(1), "The per-attempt timeout.", "forever"),
  cancels: optional(boolean, "Whether the service is notified when the caller gives up, as with gRPC.", "false"),
  retry: optional(retry, "How failed attempts are retried.", "no retries"),
  breaker: optional(breaker, "Stops calling a failing service.", "none"),
};

const storeCall = object<StoreCall>({
  name: "a call to a cache server",
  fields: {
    to: required(referenceTo("service"), "The service that holds the entries."),
    ...clientFields,
    pool: optional(pool, "A shared pool of connections.", "unlimited"),
    balance: withDefault(
      balance,
      "How an instance is chosen.",
      { kind: "consistent-hash", virtualNodes: 100 },
      "consistent-hash",
    ),
    optional: withDefault(boolean, "Whether a failed lookup counts as a miss. If not, the call fails.", true, "true"),
  },
  shorthand: "to",
});

const cache = object<Cache>({
  name: "a cache",
  check({ perInstance, store }, path, context) {
    if (perInstance !== true || store === undefined) return;
    context.rejectAt(
      `${path}.store`,
      "A cache can't be both in each caller and on a server.",
      "Remove `perInstance` or `store`.",
    );
  },
  fields: {
    capacity: optional(
      count(1, 100_000_000),
      "Maximum number of entries, with LRU eviction. With `perInstance` or `store`, it's per instance.",
      "unlimited",
    ),
    perInstance: optional(
      boolean,
      "Whether each caller instance has its own entries, and loses them when it stops.",
      "false",
    ),
    store: optional(
      storeCall,
      "A cache server, such as Redis, that holds the entries and can be slow or down.",
      "none",
    ),
    timeToLive: required(duration(1), "The TTL: how long an entry is fresh."),
    hitTime: optional(distribution, "Latency of a cache hit.", "0"),
    singleFlight: optional(boolean, "Whether concurrent misses of the same key share one call.", "false"),
    staleWhileRevalidate: optional(
      duration(),
      "How long an expired entry may be served while a call refreshes it.",
      "0 s",
    ),
    staleIfError: optional(duration(), "How long an expired entry may be served if the call fails.", "0 s"),
    earlyExpiry: optional(
      number(0, 100),
      "Refreshes entries early, at random, before they expire; 1 is common.",
      "off",
    ),
    warm: optional(fraction(), "Percentage of keys that are cached at the start, most popular first.", "0%"),
  },
});

const messageQueue = object<MessageQueue>({
  name: "a message queue",
  check({ redeliverAfter = Infinity }, path, context) {
    // A consumer that fails instantly would otherwise keep the run from advancing.
    if (redeliverAfter < 10_000)
      context.rejectAt(`${path}.redeliverAfter`, "The delay is too short.", "Use 10 ms or more.");
  },
  fields: {
    bound: optional(count(1, 1_000_000), "Maximum backlog; publishing fails once it's reached.", "unbounded"),
    maxInFlight: optional(
      count(1, 1_000_000),
      "Maximum messages being processed at once, such as a topic's partitions.",
      "one per consumer worker",
    ),
    redeliverAfter: optional(duration(1), "The delay before a failed message is delivered again.", "1 s"),
    maxDeliveries: optional(
      count(1, 1_000_000),
      "Failed deliveries after which a message is dead-lettered.",
      "unlimited",
    ),
  },
});

const booleanOrQueue: Reader<boolean | MessageQueue> = {
  expects: "true, false, or a message queue",
  parts: { before: "true, false, or", item: messageQueue },
  read: (node, path, context) => (node.kind === "map" ? messageQueue : boolean).read(node, path, context),
};

export const call = object<Call>({
  name: "a call",
  check(value, path, context) {
    if (!isAsync(value) || value.cache === undefined) return;
    context.rejectAt(`${path}.cache`, "An async call has no response to cache.", "Remove `cache` or `async`.");
  },
  fields: {
    to: required(referenceTo("service"), "The service to call."),
    request: optional(text(63), "Which of the service's `requests` to send.", "the service's `steps`"),
    share: optional(fraction(), "Percentage of requests that make this call. The rest skip it.", "100%"),
    ...clientFields,
    hedge: optional(hedge, "Sends a second attempt when the first is slow.", "none"),
    throttle: optional(throttle, "Throttles requests when the service rejects them.", "none"),
    pool: optional(pool, "A shared pool of connections.", "unlimited"),
    balance: optional(balance, "How an instance is chosen.", "round-robin"),
    optional: optional(boolean, "Whether the caller can continue without a response.", "false"),
    cache: optional(cache, "A cache in front of the service.", "none"),
    async: optional(booleanOrQueue, "Puts a message queue in between, so the caller doesn't wait.", "false"),
    credential: optional(
      referenceTo("credential"),
      "The credential that the caller presents; calls fail once it has expired.",
      "none",
    ),
  },
  shorthand: "to",
});
