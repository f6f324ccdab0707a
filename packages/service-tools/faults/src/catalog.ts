/** The experiments in start order, longest first. `--only` takes these names. */
export const experimentNames = [
  "recovery",
  "timeout",
  "slow-body",
  "half-open",
  "budget",
  "outage",
  "retries",
  "bulkhead",
  "slow-query",
  "shutdown",
  "cancel",
  "lost-reply",
  "lost-commit",
] as const;

export type ExperimentName = (typeof experimentNames)[number];

interface Check {
  readonly experiment: ExperimentName;
  /** The handbook section that explains the check, relative to the handbook's URL. */
  readonly section: string;
  /** The usual fix for a failure. */
  readonly fix?: string;
  /** The `fieldbook ready` item that the check is evidence for. */
  readonly item?: string;
}

const retriesChapter = "robust/timeouts-retries-idempotency/";
const connectionsChapter = "robust/connections/";

const table = {
  timeout: {
    experiment: "timeout",
    section: `${retriesChapter}#choosing-a-timeout`,
    fix: "Give the call a timeout that's shorter than your caller's.",
    item: "every-call-has-a-limit",
  },
  "slow-body": {
    experiment: "slow-body",
    section: `${connectionsChapter}#slow-response-bodies`,
    fix: "Set a total deadline that covers the response body.",
    item: "every-call-has-a-limit",
  },
  "slow-query": {
    experiment: "slow-query",
    section: "robust/metastable-failure/#checking-deadlines",
    fix: "Give the whole request one deadline, and stop querying when it passes. A timeout on each query isn't enough.",
  },
  retries: {
    experiment: "retries",
    section: `${retriesChapter}#retry-but-not-too-much`,
    fix: "Cap the attempts, and stop retrying at your caller's deadline.",
    item: "one-layer-retries",
  },
  jitter: {
    experiment: "retries",
    section: `${retriesChapter}#retry-but-not-too-much`,
    fix: "Wait a random time between zero and the backoff.",
  },
  "retry-after": {
    experiment: "retries",
    section: "robust/overload/#backpressure",
    fix: "Wait at least as long as Retry-After says, or don't retry.",
  },
  "bad-request": {
    experiment: "retries",
    section: `${retriesChapter}#when-not-to-retry`,
    fix: "Only retry transient errors, such as 429 and 503.",
  },
  budget: {
    experiment: "budget",
    section: "robust/metastable-failure/#send-less-a-retry-budget",
    fix: "Limit retries to about 10% of requests.",
    item: "one-layer-retries",
  },
  "lost-reply": {
    experiment: "lost-reply",
    section: `${retriesChapter}#idempotency-keys`,
    fix: "Send the same idempotency key with every attempt. If the call only reads, list it under reads.",
    item: "payments-have-keys",
  },
  "late-reply": {
    experiment: "timeout",
    section: `${retriesChapter}#what-a-timeout-tells-you`,
    fix: "Send the same idempotency key with every attempt. If the call only reads, list it under reads.",
    item: "payments-have-keys",
  },
  repeat: {
    experiment: "lost-reply",
    section: `${retriesChapter}#idempotency-keys`,
    fix: "Derive the call's idempotency key from your caller's.",
    item: "payments-have-keys",
  },
  "lost-commit": { experiment: "lost-commit", section: `${retriesChapter}#what-a-timeout-tells-you` },
  cancel: { experiment: "cancel", section: "robust/metastable-failure/#checking-deadlines" },
  fallback: {
    experiment: "outage",
    section: "operate/ducks-in-a-row/#soft-dependencies-and-fallbacks",
    fix: "Make the call fail fast, catch the error, and respond without this dependency.",
    item: "fallbacks-were-tried",
  },
  reconnect: {
    experiment: "outage",
    section: `${connectionsChapter}#connection-pools-after-a-failover`,
    fix: "Handle connection errors, and try the dependency again soon. If a circuit breaker stays open longer, raise --wait.",
  },
  liveness: {
    experiment: "outage",
    section: `${connectionsChapter}#liveness-and-readiness`,
    fix: "Keep dependencies out of the liveness check, or their outage will restart every instance.",
  },
  "half-open": {
    experiment: "half-open",
    section: `${connectionsChapter}#half-open-connections`,
    fix: "Close a connection when a call on it times out, or enable the protocol's own pings.",
  },
  concurrency: { experiment: "bulkhead", section: "robust/overload/#concurrency-limits" },
  bulkhead: {
    experiment: "bulkhead",
    section: "robust/failure-domains/#bulkheads",
    fix: "Limit concurrent calls to each dependency, and reject the rest immediately.",
  },
  recovery: {
    experiment: "recovery",
    section: "robust/metastable-failure/#ten-bad-seconds",
    fix: "Send less during an overload: use a retry budget and a concurrency limit.",
    item: "recovery-was-tested",
  },
  shutdown: {
    experiment: "shutdown",
    section: `${connectionsChapter}#graceful-shutdown`,
    fix: "Keep serving until the load balancer drops you, finish requests in flight, then exit. If another signal does that, set stopSignal.",
  },
} as const satisfies Record<string, Check>;

export type CheckName = keyof typeof table;

/** Every check, in report order. */
export const checks: Readonly<Record<CheckName, Check>> = table;
export const checkNames = Object.keys(table) as readonly CheckName[];
