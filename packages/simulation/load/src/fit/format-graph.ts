import type { Balancing, Work } from "./queue-latency.ts";
import { workQuantile } from "./queue-latency.ts";

/** A value and its source, which is written as a trailing comment. */
export interface SourcedValue<Value> {
  readonly value: Value;
  readonly from: string;
}

/** A service and its dependency, as estimated from the history. */
export interface FittedService {
  /** Starts with a letter, followed by letters, digits, -, and _. */
  readonly name: string;
  readonly summary: string;
  /** Requests per second. */
  readonly rate: SourcedValue<number>;
  /** In µs. Undefined if clients never time out. */
  readonly timeout: SourcedValue<number> | undefined;
  /** The maximum number of attempts, including the first. */
  readonly attempts: SourcedValue<number>;
  readonly instances: SourcedValue<number>;
  /** The concurrency per instance. */
  readonly servers: SourcedValue<number>;
  readonly balance: Balancing["balance"];
  readonly work: SourcedValue<Work>;
  readonly errorShare: SourcedValue<number>;
  readonly dependency: FittedDependency | undefined;
}

export interface FittedDependency {
  readonly name: string;
  readonly servers: SourcedValue<number>;
  readonly work: SourcedValue<Work>;
}

/** Formats four significant digits without an exponent. */
const formatNumber = (value: number): string => String(Number(value.toPrecision(4)));

/** Formats a duration in µs, such as "85.2 ms". */
export function durationText(time: number): string {
  const rounded = Math.max(1, Math.round(Number(time.toPrecision(4))));
  if (rounded < 1_000) return `${rounded} us`;
  return rounded < 1_000_000 ? `${formatNumber(rounded / 1_000)} ms` : `${formatNumber(rounded / 1_000_000)} s`;
}

const formatWork = (work: Work): string =>
  work.shape === "weibull"
    ? `weibull scale ${durationText(work.median)} shape ${formatNumber(1 / work.sigma)}`
    : `log-normal median ${durationText(work.median)} p99 ${durationText(workQuantile(work, 0.99))}`;

/** Formats a fraction as a percentage with four significant digits. */
const toYamlPercent = (fraction: number): string => `${formatNumber(fraction * 100)}%`;

/** Lower error rates are omitted, since they'd need an exponent. */
const minErrorRate = 1e-6;

/** Writes a service graph as YAML, with a comment on the source of each value. */
export function formatFittedGraph(service: FittedService): string {
  const { name, summary, rate, timeout, attempts, instances, servers, balance, work, errorShare, dependency } = service;
  const warmUpMinutes = Math.ceil(12_000 / rate.value / 240);
  const retry = [
    "      retry:",
    `        attempts: ${attempts.value} # ${attempts.from}`,
    "        backoff: full-jitter 50 ms to 1 s # not recorded; a typical value",
  ];
  const lines = [
    `name: ${name}`,
    "summary: >-",
    `  ${summary}`,
    "",
    `duration: ${4 * warmUpMinutes} min # long enough for 12,000 requests`,
    `warmUp: ${warmUpMinutes} min`,
    "",
    "sources:",
    "  users:",
    `    arrivals: poisson ${formatNumber(rate.value)}/s # ${rate.from}`,
    "    calls:",
    `      to: ${name}`,
    ...(timeout === undefined ? [] : [`      timeout: ${durationText(timeout.value)} # ${timeout.from}`]),
    ...(attempts.value > 1 ? retry : []),
    ...(instances.value > 1 ? [`      balance: ${balance} # fits the latencies best`] : []),
    "",
    "services:",
    `  ${name}:`,
    `    instances: ${instances.value} # ${instances.from}`,
    `    concurrency: ${servers.value} # ${servers.from}`,
    "    steps:",
    `      - work: ${formatWork(work.value)} # ${work.from}`,
    ...(dependency === undefined ? [] : [`      - call: ${dependency.name}`]),
    ...(errorShare.value >= minErrorRate
      ? [`    errorShare: ${toYamlPercent(errorShare.value)} # ${errorShare.from}`]
      : []),
  ];
  if (dependency !== undefined) {
    lines.push(
      "",
      `  ${dependency.name}:`,
      "    instances: 1 # not recorded; modeled as one instance",
      `    concurrency: ${dependency.servers.value} # ${dependency.servers.from}`,
      "    steps:",
      `      - work: ${formatWork(dependency.work.value)} # ${dependency.work.from}`,
    );
  }
  return `${lines.join("\n")}\n`;
}
