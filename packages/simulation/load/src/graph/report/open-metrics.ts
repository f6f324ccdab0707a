import type { GraphRun, RequestsRecord } from "../graph-run.ts";

/** Virtual time 0 is 2000-01-01T00:00:00Z, in Unix seconds. */
const epoch = 946_684_800;

/** The upper bounds of the histogram buckets, in seconds. */
const bounds = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60];

/** Escapes a user-chosen name for use as a label value. */
const escapeLabel = (value: string): string =>
  value.replaceAll("\\", "\\\\").replaceAll('"', '\\"').replaceAll("\n", "\\n");

/**
 * Formats a run as OpenMetrics 1.0 text, with timestamped counters and gauges as if each slice had been scraped. Import
 * it with `promtool tsdb create-blocks-from openmetrics`.
 *
 * Counters accumulate from the start of the run. Histograms come from the heat map, with each row counted toward the
 * first bound at or above its own, so a bucket is off by at most half an octave.
 */
export function openMetrics(run: GraphRun): string {
  const text = [
    ...formatRequestFamilies(run),
    ...formatLatencyFamily(run),
    ...formatGaugeFamily(run, "fieldbook_servers_busy", "Mean number of busy servers.", ({ use }) => use.busy),
    ...formatGaugeFamily(
      run,
      "fieldbook_servers",
      "Mean number of servers on instances that are up.",
      ({ use }) => use.servers,
    ),
    ...formatGaugeFamily(run, "fieldbook_queue_length", "Mean queue length.", ({ use }) => use.waiting),
    ...formatGaugeFamily(
      run,
      "fieldbook_instances",
      "Mean number of instances that are up.",
      ({ use }) => use.instances,
    ),
    ...formatWastedFamily(run),
    "# EOF",
  ];
  return `${text.join("\n")}\n`;
}

/** Returns the time at which a slice ended. */
const formatSliceTime = (run: GraphRun, slice: number): string =>
  String(epoch + Math.min((slice + 1) * run.slice, run.duration) / 1_000_000);

const listRecords = (run: GraphRun): readonly (readonly [labels: string, record: RequestsRecord])[] => [
  ...Object.entries(run.sources).map(([name, record]) => [`source="${escapeLabel(name)}"`, record] as const),
  ...Object.entries(run.services).map(([name, record]) => [`service="${escapeLabel(name)}"`, record] as const),
];

function formatRequestFamilies(run: GraphRun): readonly string[] {
  const formatCounterFamily = (
    name: string,
    help: string,
    series: (record: RequestsRecord) => Readonly<Float64Array>,
  ): readonly string[] => [
    `# TYPE ${name} counter`,
    `# HELP ${name} ${help}`,
    ...listRecords(run).flatMap(([labels, record]) => formatCounter(run, `${name}_total{${labels}}`, series(record))),
  ];
  return [
    ...formatCounterFamily("fieldbook_requests", "Requests received.", ({ series }) => series.requests),
    ...formatCounterFamily("fieldbook_successes", "Successful requests.", ({ series }) => series.successes),
    ...formatCounterFamily("fieldbook_failures", "Requests that failed.", ({ series }) => series.failures),
  ];
}

/** Formats one counter series, with the running total at the end of each slice. */
function formatCounter(run: GraphRun, name: string, perSlice: Readonly<Float64Array>): readonly string[] {
  let sum = 0;
  return Array.from(perSlice, (value, slice) => {
    sum += value;
    return `${name} ${sum} ${formatSliceTime(run, slice)}`;
  });
}

function formatLatencyFamily(run: GraphRun): readonly string[] {
  const name = "fieldbook_latency_seconds";
  return [
    `# TYPE ${name} histogram`,
    `# UNIT ${name} seconds`,
    `# HELP ${name} Latency of successful responses, from when a request was due; for a service, from its arrival there.`,
    ...listRecords(run).flatMap(([labels, record]) => formatHistogram(run, name, labels, record)),
  ];
}

function formatHistogram(run: GraphRun, name: string, labels: string, { series }: RequestsRecord): readonly string[] {
  const rows = run.heatRows.length;
  const buckets = run.heatRows.map((row) => bounds.findIndex((bound) => row <= bound * 1_000_000));
  const counts = [...bounds, Infinity].map(() => 0);
  let sum = 0;
  let total = 0;
  return Array.from({ length: run.slices }, (_, slice) => {
    let ended = 0;
    for (let row = 0; row < rows; row += 1) {
      const count = series.latency.heat[slice * rows + row]!;
      const bucket = buckets[row]!;
      counts[bucket < 0 ? bounds.length : bucket]! += count;
      ended += count;
    }
    total += ended;
    if (ended > 0) sum += (series.latency.mean[slice]! * ended) / 1_000_000;
    const at = formatSliceTime(run, slice);
    let cumulative = 0;
    const lines = counts.map((count, bucket) => {
      cumulative += count;
      const bound = bounds[bucket] === undefined ? "+Inf" : decimal(bounds[bucket]);
      return `${name}_bucket{${labels},le="${bound}"} ${cumulative} ${at}`;
    });
    return [...lines, `${name}_count{${labels}} ${total} ${at}`, `${name}_sum{${labels}} ${sum} ${at}`];
  }).flat();
}

/** OpenMetrics requires canonical numbers, such as 1.0 rather than 1. */
const decimal = (value: number): string => (Number.isInteger(value) ? `${value}.0` : String(value));

function formatGaugeFamily(
  run: GraphRun,
  name: string,
  help: string,
  series: (record: GraphRun["services"][string]) => Readonly<Float64Array>,
): readonly string[] {
  return [
    `# TYPE ${name} gauge`,
    `# HELP ${name} ${help}`,
    ...Object.entries(run.services).flatMap(([service, record]) =>
      Array.from(
        series(record),
        (value, slice) => `${name}{service="${escapeLabel(service)}"} ${value} ${formatSliceTime(run, slice)}`,
      ),
    ),
  ];
}

function formatWastedFamily(run: GraphRun): readonly string[] {
  return [
    "# TYPE fieldbook_wasted counter",
    "# HELP fieldbook_wasted Requests that were served after their client had given up.",
    ...Object.entries(run.services).flatMap(([service, { use }]) =>
      formatCounter(run, `fieldbook_wasted_total{service="${escapeLabel(service)}"}`, use.wasted),
    ),
  ];
}
