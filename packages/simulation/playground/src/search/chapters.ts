import type { ChapterLink } from "./report.ts";

const chapter =
  (title: string, page: string) =>
  (section: string): ChapterLink => ({ title, path: `${page}/#${section}` });

const metastable = chapter("Metastable failure", "robust/metastable-failure");
const timeouts = chapter("Timeouts, retries, and idempotency", "robust/timeouts-retries-idempotency");
const blastRadius = chapter("Blast radius", "robust/failure-domains");
const queues = chapter("Queues and capacity", "operate/queues");
const partitioning = chapter("Partitioning and rebalancing", "physics/partitioning-and-rebalancing");
const tailLatency = chapter("Tail latency", "operate/tail-latency");

/** The section that explains each kind of fix. */
export const fixChapters = {
  retryBudget: metastable("send-less-a-retry-budget"),
  shortQueue: metastable("a-short-queue"),
  lifo: metastable("newest-first-lifo"),
  cancellation: metastable("checking-deadlines"),
  timeout: timeouts("choosing-a-timeout"),
  retry: timeouts("retry-but-not-too-much"),
  breaker: timeouts("circuit-breakers"),
  bulkhead: blastRadius("bulkheads"),
  zones: blastRadius("mapping-the-blast-radius"),
  balancing: tailLatency("a-broken-server"),
  hedging: tailLatency("hedging-under-load"),
  singleFlight: chapter("Caching", "robust/caching")("cache-stampede"),
  capacity: queues("a-capacity-plan"),
  pool: queues("little-s-law"),
  concurrencyLimit: chapter("Overload", "robust/overload")("concurrency-limits"),
  autoscaling: queues("autoscaling-when-a-dependency-is-slow"),
  healthCheck: tailLatency("a-broken-server"),
  fanOut: tailLatency("fan-out"),
  backlog: chapter("Logs and queues", "physics/logs-and-queues")("backlogs"),
  hotKey: partitioning("handling-a-hot-key"),
  job: partitioning("throttling-a-move"),
} as const;
