import type { ServiceGraph } from "@fieldbook/load";
import type { Edit } from "./edit.ts";
import { guess } from "./guesses.ts";

export type ServiceRole = "clients" | "cache" | "database" | "queue" | "service";

/** The first match wins. */
const rolePatterns: readonly (readonly [ServiceRole, RegExp])[] = [
  [
    "clients",
    /^(?:.*[-_])?(?:users?|clients?|customers|shoppers|browsers?|phones|visitors|buyers|players|viewers)(?:-\d+)?$/i,
  ],
  ["cache", /cache|redis|valkey|varnish|cdn/i],
  [
    "database",
    /(?:^|[-_])db(?:$|[-_\d])|db$|database|postgres|sql|mongo|cassandra|scylla|dynamo|vitess|spanner|elasticsearch|clickhouse/i,
  ],
  ["queue", /kafka|rabbit|queue|gearman|sidekiq|celery|(?:^|[-_])(?:sqs|nats|pubsub|kinesis)(?:$|[-_])/i],
];

/** Infers what a name refers to, such as a database for "orders-db". */
export const inferRole = (name: string): ServiceRole =>
  rolePatterns.find(([, pattern]) => pattern.test(name))?.[0] ?? "service";

/** Instances and processing times. `sizeGuesses` fits the workers to the load. */
const sizes = {
  service: [2, "median 20 ms p99 120 ms"],
  database: [1, "median 40 ms p99 200 ms"],
  cache: [1, "median 0.3 ms p99 2 ms"],
  queue: [3, "median 2 ms p99 10 ms"],
} as const;

export function createDefaultService(role: ServiceRole): object {
  const [instances, time] = sizes[role === "clients" ? "service" : role];
  return { instances: guess(instances), concurrency: guess(16), steps: [{ work: guess(`log-normal ${time}`) }] };
}

/** Returns the default of httpx. Other HTTP clients wait even longer: see docs/reference/http-clients.md. */
export const guessTimeout = (minSeconds = 0): object => guess(`${Math.max(5, minSeconds)} s`);

/** Returns three attempts without jitter, like ky and got. Only users' calls get it, because most clients don't retry. */
export const createDefaultRetry = (): object => ({ attempts: guess(3), backoff: guess("exponential 300 ms to 2 s") });

export const createDefaultCache = (): object => ({ capacity: guess(1_000), timeToLive: guess("10 min"), warm: "100%" });

/** Returns the edits that give every source request keys, which a cache needs. */
export const addKeys = (sources: readonly string[], graph: ServiceGraph | undefined): Edit[] =>
  sources
    .filter((name) => graph?.sources[name]?.keys === undefined)
    .map((name) => [`sources.${name}.keys`, { count: guess(5_000), skew: 1 }]);

export const isDatabase = ({ services }: ServiceGraph, name: string): boolean =>
  services[name]!.database ?? inferRole(name) === "database";
