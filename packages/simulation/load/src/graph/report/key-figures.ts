import type { GraphRun, QueueRecord, RequestsRecord } from "../graph-run.ts";

export type FigureUnit = "requests/s" | "share" | "µs" | "servers" | "requests" | "currency";

/** One headline metric of a run. */
export interface KeyFigure {
  /** For example, "source users" or "service shop". */
  readonly about: string;
  readonly id: string;
  readonly label: string;
  readonly unit: FigureUnit;
  /** The direction that's better, or "neither" for a metric that only describes the load. */
  readonly better: "less" | "more" | "neither";
  /** NaN if there was nothing to measure. */
  readonly value: number;
}

/** Returns a run's headline metrics, sources first, excluding the warm-up. */
export function keyFigures(run: GraphRun): readonly KeyFigure[] {
  const seconds = (run.duration - run.warmUp) / 1_000_000;
  const sources = Object.entries(run.sources).flatMap(([name, record]) =>
    buildRequestMetrics(`source ${name}`, record, seconds),
  );
  const services = Object.entries(run.services).flatMap(([name, record]) => {
    const subject = `service ${name}`;
    const { means } = record;
    return [
      ...buildRequestMetrics(subject, record, seconds),
      createMetric(subject, "utilisation", "utilization", "share", "neither", means.utilisation),
      createMetric(subject, "waiting", "waiting", "requests", "less", means.waiting),
      createMetric(subject, "wait", "mean wait", "µs", "less", means.wait),
      createMetric(subject, "wasted", "wasted", "requests/s", "less", means.wasted / seconds),
      ...(means.cost > 0 ? [createMetric(subject, "cost", "cost", "currency", "less", means.cost)] : []),
    ];
  });
  const queues = (run.queues ?? []).flatMap((queue) => {
    const subject = `queue ${nameQueue(run, queue)}`;
    return [
      createMetric(subject, "published", "published", "requests/s", "neither", queue.published / seconds),
      createMetric(subject, "processed", "processed", "requests/s", "more", queue.processed / seconds),
      createMetric(subject, "maxBacklog", "peak backlog", "requests", "less", queue.maxBacklog),
      createMetric(subject, "backlog", "final backlog", "requests", "less", queue.backlog),
      createMetric(subject, "maxLag", "peak lag", "µs", "less", queue.maxLag),
      createMetric(subject, "deadLettered", "dead-lettered", "requests", "less", queue.deadLettered),
    ];
  });
  return [...sources, ...services, ...queues];
}

/** Returns a name such as "kafka → jobs", or the path if two queues connect the same services. */
function nameQueue({ queues = [] }: GraphRun, { from, to, path }: QueueRecord): string {
  return queues.filter((other) => other.from === from && other.to === to).length > 1 ? path : `${from} → ${to}`;
}

function buildRequestMetrics(subject: string, { totals }: RequestsRecord, seconds: number): readonly KeyFigure[] {
  const ended = totals.successes + Object.values(totals.failures).reduce((sum, count) => sum + count, 0);
  const { latency } = totals;
  return [
    createMetric(subject, "requests", "requests", "requests/s", "neither", totals.requests / seconds),
    createMetric(subject, "answered", "goodput", "requests/s", "more", totals.successes / seconds),
    createMetric(subject, "success", "success", "share", "more", totals.successes / ended),
    createMetric(subject, "degraded", "degraded", "share", "less", totals.degraded / ended),
    createMetric(subject, "mean", "mean latency", "µs", "less", latency.mean),
    createMetric(subject, "p50", "p50", "µs", "less", latency.p50),
    createMetric(subject, "p99", "p99", "µs", "less", latency.p99),
    createMetric(subject, "p999", "p99.9", "µs", "less", latency.p999),
  ];
}

const createMetric = (
  subject: string,
  id: string,
  label: string,
  unit: FigureUnit,
  better: KeyFigure["better"],
  value: number,
): KeyFigure => ({ about: subject, id, label, unit, better, value });

/** One metric in a run and its control. */
export interface FigureChange extends Omit<KeyFigure, "value"> {
  readonly before: number;
  readonly after: number;
}

/** Returns the metrics that both runs have and that changed by more than the fraction `minChange`. */
export function whatChanged(run: GraphRun, control: GraphRun, minChange = 0.01): readonly FigureChange[] {
  const [current, before] = [keyFigures(run), keyFigures(control)];
  return current.flatMap(({ value: after, ...rest }) => {
    const baseline = before.find(({ about, id }) => about === rest.about && id === rest.id)?.value;
    if (baseline === undefined || (Number.isNaN(baseline) && Number.isNaN(after))) return [];
    const change = Math.abs(after - baseline) / Math.max(Math.abs(baseline), Math.abs(after));
    if (after === baseline || change <= minChange) return [];
    return [
      { ...rest, better: getPreferredDirection(rest, after - baseline, current, before), before: baseline, after },
    ];
  });
}

/**
 * A system that fails most requests immediately looks fast, cheap, and idle. So the side with the lower value only wins
 * if its requests succeed, and at least as often as the other side's. For a service, the sources' requests count too.
 */
export function getPreferredDirection(
  { about, better }: Pick<KeyFigure, "about" | "better">,
  difference: number,
  after: readonly KeyFigure[],
  before: readonly KeyFigure[],
): KeyFigure["better"] {
  if (Number.isNaN(difference)) return "neither";
  if (better !== "less") return better;
  const [lower, higher] = difference < 0 ? [after, before] : [before, after];
  const isRelevant = (subject: string): boolean =>
    subject === about || (!about.startsWith("source ") && subject.startsWith("source "));
  const failsMore = lower.some(({ about: subject, id, value }) => {
    if (id !== "success" || !isRelevant(subject)) return false;
    const other = higher.find((metric) => metric.about === subject && metric.id === id)?.value ?? 0;
    return value === 0 || (value || 0) < other - 0.01;
  });
  return failsMore ? "neither" : better;
}
