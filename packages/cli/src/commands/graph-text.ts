import { pluralize } from "@fieldbook/kernel/internal";
import { count } from "@fieldbook/lab";
import type {
  CallRecord,
  FigureUnit,
  GraphRun,
  ReplicatedChange,
  ReplicatedFigure,
  Replications,
  RequestsRecord,
  ServiceGraph,
} from "@fieldbook/load";
import { formatSparkline } from "../sparkline.ts";
import { formatTable } from "../table.ts";

const second = 1_000_000;

/** Returns the display unit for a duration and its size in µs. */
function pickUnit(microseconds: number): readonly [unit: string, size: number] {
  const size = Math.abs(microseconds);
  if (size < 1_000) return ["µs", 1];
  if (size < second) return ["ms", 1_000];
  if (size < 120 * second) return ["s", second];
  return size < 7_200 * second ? ["min", 60 * second] : ["h", 3_600 * second];
}

/** Formats a duration to three significant digits, such as "12.8 ms". */
function formatDuration(microseconds: number): string {
  if (!Number.isFinite(microseconds)) return "–";
  const [unit, size] = pickUnit(microseconds);
  return `${formatDigits(microseconds / size)} ${unit}`;
}

/** Formats a number to about three significant digits. */
function formatDigits(value: number): string {
  if (!Number.isFinite(value)) return "–";
  const size = Math.abs(value);
  return value.toFixed(size >= 100 || size === 0 ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3);
}

/** Formats a percentage, such as "99.98%", without rounding it to 0 or 100. */
function formatPrecisePercent(fraction: number): string {
  if (Number.isNaN(fraction)) return "–";
  const percent = fraction * 100;
  for (let decimals = 1; decimals <= 5; decimals += 1) {
    const text = percent.toFixed(decimals);
    if ((Number(text) !== 100 || percent === 100) && (Number(text) !== 0 || percent === 0)) return `${text}%`;
  }
  return `${percent}%`;
}

/** Formats a time since the start of the run, such as "4:05". */
function formatClock(microseconds: number): string {
  const seconds = microseconds / second;
  const minutes = Math.floor(seconds / 60);
  const rest = seconds - minutes * 60;
  return `${minutes}:${rest < 10 ? "0" : ""}${Number.isInteger(rest) ? String(rest) : rest.toFixed(2)}`;
}

/** Formats a metric across all runs with its confidence interval, or "–" if it has no value. */
type CellFormatter = (subject: string, id: string) => string;

const createCellFormatter =
  (metrics: readonly ReplicatedFigure[]): CellFormatter =>
  (subject, id) => {
    const metric = metrics.find((candidate) => candidate.about === subject && candidate.id === id);
    return metric === undefined ? "–" : formatInterval(metric.value, metric.halfWidth, metric.unit);
  };

/** Formats a value and its interval in the same unit, such as "12.8 ± 0.3 ms". */
function formatInterval(value: number, halfWidth: number, unit: FigureUnit): string {
  if (!Number.isFinite(halfWidth) || !Number.isFinite(value)) return formatMetric(value, unit);
  if (unit === "share") return `${formatPrecisePercent(value).slice(0, -1)} ± ${formatDigits(halfWidth * 100)}%`;
  if (unit !== "µs") return `${formatDigits(value)} ± ${formatDigits(halfWidth)}`;
  const [name, size] = pickUnit(value);
  return `${formatDigits(value / size)} ± ${formatDigits(halfWidth / size)} ${name}`;
}

/** Formats metrics across all runs, followed by the first run's events and sparklines. */
export function describeGraphRun(graph: ServiceGraph, { first, figures: metrics, warnings }: Replications): string {
  const warmUp = first.warmUp === 0 ? "" : `, excluding the first ${formatDuration(first.warmUp)} as warm-up`;
  const runs = metrics[0]?.values.length ?? 1;
  const seeds = runs === 1 ? `seed ${first.seed}` : `${runs} runs, seeds ${first.seed} to ${first.seed + runs - 1}`;
  const lines = [
    `${first.name}, ${seeds}: ${formatDuration(first.duration)}${warmUp}${graph.warmUp === "mser-5" ? " (MSER-5)" : ""}`,
    ...(graph.summary === undefined ? [] : [graph.summary.trim()]),
    ...warnings.map((warning) => `! ${warning}`),
    "",
    runs === 1
      ? "One run, so no confidence intervals. Latencies cover successful responses, measured from each request's scheduled start."
      : "Means across runs, with 95% confidence intervals (Student's t). Latencies cover successful responses, measured from each request's scheduled start.",
    "",
    ...formatRequestTable("Source", "source", Object.entries(first.sources), createCellFormatter(metrics)),
    "",
    ...formatServiceTable(first, createCellFormatter(metrics)),
    "",
    ...formatQueueTable(metrics),
    ...(runs === 1 ? [] : [`Details for seed ${first.seed}`]),
    ...first.calls.flatMap(describeCall),
    ...describeEvents(first),
    ...drawSeries(first),
    "",
    `${count(first.handledEvents)} events, trace ${first.traceHash}`,
    "",
  ];
  return `${lines.join("\n")}\n`;
}

function formatRequestTable(
  heading: string,
  kind: "source" | "service",
  records: readonly (readonly [string, RequestsRecord & { readonly pending?: number }])[],
  formatCell: CellFormatter,
): readonly string[] {
  const columns = ["requests", "answered", "success", "mean", "p50", "p99", "p999"];
  const rows = records.map(([name]) => [name, ...columns.map((id) => formatCell(`${kind} ${name}`, id))]);
  const failureNotes = records.flatMap(([name, { totals, pending = 0 }]) => {
    const failed = Object.entries(totals.failures).filter(([, value]) => value > 0);
    const degraded = totals.degraded > 0 ? [`${count(totals.degraded)} degraded responses`] : [];
    const open = pending > 0 ? [`${count(pending)} still in progress at the end`] : [];
    const all = [...failed.map(([failure, value]) => `${failure} ${count(value)}`), ...degraded, ...open];
    return all.length === 0 ? [] : [`  ${name}, first run: ${all.join(", ")}`];
  });
  return [
    ...formatTable([heading, "requests/s", "goodput/s", "success", "mean", "p50", "p99", "p99.9"], rows),
    ...failureNotes,
  ];
}

function formatServiceTable(run: GraphRun, formatCell: CellFormatter): readonly string[] {
  const services = Object.entries(run.services);
  const hasCost = services.some(([, record]) => record.means.cost > 0);
  const columns = ["utilisation", "waiting", "wait", "wasted", ...(hasCost ? ["cost"] : [])];
  const utilizationRows = services.map(([name]) => [name, ...columns.map((id) => formatCell(`service ${name}`, id))]);
  return [
    ...formatRequestTable("Service", "service", services, formatCell),
    "",
    ...formatTable(
      ["Servers", "utilization", "queue length", "mean wait", "wasted/s", ...(hasCost ? ["cost"] : [])],
      utilizationRows,
    ),
  ];
}

function formatQueueTable(metrics: readonly ReplicatedFigure[]): readonly string[] {
  const queues = new Set(metrics.map(({ about }) => about).filter((about) => about.startsWith("queue ")));
  if (queues.size === 0) return [];
  const formatCell = createCellFormatter(metrics);
  const columns = ["published", "processed", "maxBacklog", "backlog", "maxLag", "deadLettered"];
  const rows = [...queues].map((about) => [
    about.slice("queue ".length),
    ...columns.map((id) => formatCell(about, id)),
  ]);
  const headings = [
    "Message queue",
    "published/s",
    "processed/s",
    "peak backlog",
    "final backlog",
    "peak lag",
    "dead-lettered",
  ];
  return [...formatTable(headings, rows), ""];
}

function describeCall(call: CallRecord): readonly string[] {
  const cached = call.cacheHits + call.staleHits;
  const parts = [
    ...(cached > 0 ? [`${formatPrecisePercent(cached / call.calls)} cache hits`] : []),
    ...(call.staleHits > 0 ? [`${count(call.staleHits)} stale`] : []),
    ...(call.joined > 0 ? [`${count(call.joined)} joined a call in progress`] : []),
    ...(call.retries > 0 ? [pluralize(call.retries, "retry", "retries")] : []),
    ...(call.withoutBudget > 0 ? [`${pluralize(call.withoutBudget, "retry", "retries")} denied by the budget`] : []),
    ...(call.hedges > 0 ? [`${count(call.hedges)} hedges`] : []),
    ...(call.breakerOpened > 0 ? [`breaker opened ${pluralize(call.breakerOpened, "time")}`] : []),
    ...(call.failures["breaker-open"] > 0 ? [`${count(call.failures["breaker-open"])} rejected by the breaker`] : []),
    ...(call.failures.throttled > 0 ? [`${count(call.failures.throttled)} throttled`] : []),
  ];
  return parts.length === 0 ? [] : [`${call.from} → ${call.to}: ${count(call.calls)} calls, ${parts.join(", ")}`];
}

const maxEvents = 20;

/**
 * Lists events in order. If there are too many, breaker events are dropped first, because a breaker can open many
 * times.
 */
function describeEvents(run: GraphRun): readonly string[] {
  if (run.events.length === 0) return [""];
  const others = run.events.filter(({ kind }) => kind !== "breaker");
  const breakerSlots = Math.max(0, maxEvents - others.length);
  const breakers = new Set(run.events.filter(({ kind }) => kind === "breaker").slice(0, breakerSlots));
  const chosen = run.events.filter((event) => event.kind !== "breaker" || breakers.has(event)).slice(0, maxEvents);
  const eventLines = chosen.map(({ at, description }) => `  ${formatClock(at).padStart(7)}  ${description}`);
  const more = run.events.length - eventLines.length;
  return ["", "Events", ...eventLines, ...(more > 0 ? [`  and ${count(more)} more (use --json for all)`] : []), ""];
}

/** Draws each series as a sparkline with its peak. */
function drawSeries(run: GraphRun): readonly string[] {
  const perSecond = second / run.slice;
  const formatLine = (label: string, values: Readonly<Float64Array>, text: (value: number) => string): string => {
    const points = Array.from(values, (value) => (Number.isNaN(value) ? null : value));
    const peak = Math.max(0, ...points.filter((value) => value !== null));
    return `${formatSparkline(points)}  ${label}, peak ${text(peak)}`;
  };
  const formatRate = (value: number): string => `${formatDigits(value * perSecond)}/s`;
  const sources = Object.entries(run.sources).flatMap(([name, { series }]) => [
    formatLine(`${name}: requests`, series.requests, formatRate),
    ...(series.failures.some((value) => value > 0)
      ? [formatLine(`${name}: failures`, series.failures, formatRate)]
      : []),
    formatLine(`${name}: p99`, series.latency.p99, formatDuration),
  ]);
  const services = Object.entries(run.services).flatMap(([name, { use }]) => [
    formatLine(`${name}: utilization`, use.utilisation, formatPrecisePercent),
    ...(use.waiting.some((value) => value >= 1)
      ? [formatLine(`${name}: queue length`, use.waiting, formatDigits)]
      : []),
  ]);
  const queues = (run.queues ?? []).flatMap(({ from, to, path, series }, _, all) => {
    const isAmbiguous = all.filter((other) => other.from === from && other.to === to).length > 1;
    const name = isAmbiguous ? `${from} → ${to} (${path})` : `${from} → ${to}`;
    return [
      formatLine(`${name}: backlog`, series.backlog, count),
      formatLine(`${name}: lag`, series.lag, formatDuration),
    ];
  });
  return [...sources, ...services, ...queues];
}

/** Formats a metric with its unit. */
function formatMetric(value: number, unit: FigureUnit): string {
  switch (unit) {
    case "µs":
      return formatDuration(value);
    case "share":
      return formatPrecisePercent(value);
    default:
      return formatDigits(value);
  }
}

const describeDirection = ({ difference, figure: metric }: ReplicatedChange): string => {
  if (metric.better === "neither") return "";
  return difference.mean > 0 === (metric.better === "more") ? "better" : "worse";
};

/** Formats a difference, such as "+12.8 ± 0.3 ms". Rates are in percentage points. */
function formatDifference({ difference, figure: metric }: ReplicatedChange): string {
  if (Number.isNaN(difference.mean)) return "–";
  const sign = difference.mean > 0 ? "+" : "−";
  return `${sign}${formatInterval(Math.abs(difference.mean), difference.halfWidth, metric.unit)}`;
}

/** Formats the significant differences from a control that received the same requests. */
export function describeChanges(
  changes: readonly ReplicatedChange[],
  control: { readonly name: string; readonly runs: number; readonly warnings: readonly string[] },
): string {
  const warnings = control.warnings.map((warning) => `! Control: ${warning}\n`).join("");
  const sampleSize =
    control.runs === 1 ? "one run of each, so no confidence intervals" : `${control.runs} runs of each`;
  if (changes.length === 0) {
    return `${warnings}No statistically significant change compared with ${control.name} (${sampleSize}).\n`;
  }
  const rows = changes.map((change) => [
    `${change.figure.about}, ${change.figure.label}`,
    formatInterval(change.control.value, change.control.halfWidth, change.figure.unit),
    formatInterval(change.figure.value, change.figure.halfWidth, change.figure.unit),
    formatDifference(change),
    describeDirection(change),
  ]);
  const title = `Changes compared with ${control.name} (${sampleSize}, paired by seed)`;
  return `${warnings}${[title, ...formatTable(["", "before", "after", "difference", ""], rows)].join("\n")}\n`;
}
