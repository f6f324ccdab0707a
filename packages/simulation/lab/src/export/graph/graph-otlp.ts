import type { Microseconds } from "@fieldbook/kernel";
import type { GraphRun, RequestsRecord, Span as GraphSpan } from "@fieldbook/load";
import {
  otlpEpoch,
  toSpanTimes,
  toNanoseconds,
  spanKinds,
  statusCodes,
  toIntegerAttribute,
  toStringAttribute,
} from "../otlp-span.ts";
import type { Attribute, Span } from "../otlp-span.ts";
import { createSpanIds } from "../span-ids.ts";

const kinds = {
  request: spanKinds.client,
  call: spanKinds.client,
  attempt: spanKinds.client,
  serve: spanKinds.server,
} as const;

/** Options for the OTLP formats. */
export interface GraphExportOptions {
  /** The Unix time in µs at which the run starts. Default: 2000-01-01T00:00:00Z. */
  readonly startTime?: Microseconds;
  /** Whether to leave out the run's events, which name the injected faults. */
  readonly hideIncidents?: boolean;
}

interface Resource {
  readonly attributes: readonly Attribute[];
}

const buildResource = (run: GraphRun, name: string): Resource => ({
  attributes: [toStringAttribute("service.name", name), toStringAttribute("fieldbook.trace_hash", run.traceHash)],
});
const scope = { name: "fieldbook" };

/**
 * Exports a run's sampled requests as OpenTelemetry traces in OTLP JSON, which Jaeger can open. Each request is a
 * trace, with spans for calls and served attempts. The root span has the request's fields as attributes, and
 * concurrent incidents as events.
 */
export function formatGraphTraces(run: GraphRun, options: GraphExportOptions = {}): string {
  const spans = new Map<string, Span[]>();
  for (const span of run.spans) {
    const name = span.kind === "serve" ? span.name : span.place;
    const list = spans.get(name);
    if (list === undefined) spans.set(name, [toOtlpSpan(run, span, options)]);
    else list.push(toOtlpSpan(run, span, options));
  }
  const resourceSpans = [...spans].map(([name, list]) => ({
    resource: buildResource(run, name),
    scopeSpans: [{ scope, spans: list }],
  }));
  return JSON.stringify({ resourceSpans });
}

function listAttributes({ place, client, queued, fields = {} }: GraphSpan): readonly Attribute[] {
  const builtIn = [
    toStringAttribute("fieldbook.place", place),
    ...(client === undefined ? [] : [toIntegerAttribute("fieldbook.client", client)]),
    ...(queued === undefined ? [] : [toIntegerAttribute("fieldbook.queued_us", queued)]),
  ];
  // OTLP forbids duplicate keys, so a request's own field wins.
  return [
    ...builtIn.filter(({ key }) => !Object.hasOwn(fields, key)),
    ...Object.entries(fields).map(([name, value]) => toStringAttribute(name, value)),
  ];
}

function toOtlpSpan(run: GraphRun, span: GraphSpan, { startTime, hideIncidents }: GraphExportOptions): Span {
  const ids = createSpanIds(run.traceHash);
  const { start, end, failure, parent } = span;
  const events =
    parent === undefined && hideIncidents !== true ? run.events.filter(({ at }) => at >= start && at <= end) : [];
  return {
    traceId: ids.trace(span.trace),
    spanId: ids.handlerRun(span.span),
    ...(parent === undefined ? {} : { parentSpanId: ids.handlerRun(parent) }),
    name: span.name,
    kind: kinds[span.kind],
    ...toSpanTimes(start, end, startTime),
    attributes: listAttributes(span),
    ...(events.length === 0
      ? {}
      : {
          events: events.map(({ at, description }) => ({
            timeUnixNano: toNanoseconds(at, startTime),
            name: description,
          })),
        }),
    ...(failure === undefined ? {} : { status: { code: statusCodes.error, message: failure } }),
  };
}

/** AGGREGATION_TEMPORALITY_CUMULATIVE from metrics.proto. */
const cumulative = 2;

/**
 * Exports a run's time series as OpenTelemetry metrics in OTLP JSON. Counters are cumulative from the start of the run,
 * and latency histograms use the heat map's buckets.
 */
export function formatGraphMetrics(graphRun: GraphRun, { startTime = otlpEpoch }: GraphExportOptions = {}): string {
  const run = { ...graphRun, startTime };
  const sources = Object.entries(run.sources).map(([name, record]) => ({
    resource: buildResource(run, name),
    scopeMetrics: [{ scope, metrics: buildRequestMetrics(run, record) }],
  }));
  const services = Object.entries(run.services).map(([name, record]) => ({
    resource: buildResource(run, name),
    scopeMetrics: [
      {
        scope,
        metrics: [
          ...buildRequestMetrics(run, record),
          buildGauge(run, "fieldbook.servers.busy", "{server}", record.use.busy),
          buildGauge(run, "fieldbook.servers", "{server}", record.use.servers),
          buildGauge(run, "fieldbook.queue.length", "{request}", record.use.waiting),
          buildGauge(run, "fieldbook.instances", "{instance}", record.use.instances),
          buildCounter(run, "fieldbook.wasted", record.use.wasted),
        ],
      },
    ],
  }));
  return JSON.stringify({ resourceMetrics: [...sources, ...services] });
}

type TimedRun = GraphRun & { readonly startTime: Microseconds };
type Metric = Readonly<Record<string, unknown>>;

const buildRequestMetrics = (run: TimedRun, { series }: RequestsRecord): readonly Metric[] => [
  buildCounter(run, "fieldbook.requests", series.requests),
  buildCounter(run, "fieldbook.successes", series.successes),
  buildCounter(run, "fieldbook.failures", series.failures),
  buildHistogram(run, series.latency),
];

const toSliceTimes = (
  run: TimedRun,
  slice: number,
): { readonly startTimeUnixNano: string; readonly timeUnixNano: string } => ({
  startTimeUnixNano: toNanoseconds(0, run.startTime),
  timeUnixNano: toNanoseconds(Math.min((slice + 1) * run.slice, run.duration), run.startTime),
});

function buildCounter(run: TimedRun, name: string, perSlice: Readonly<Float64Array>): Metric {
  let sum = 0;
  const dataPoints = Array.from(perSlice, (value, slice) => {
    sum += value;
    return { ...toSliceTimes(run, slice), asInt: String(sum) };
  });
  return { name, unit: "{request}", sum: { dataPoints, aggregationTemporality: cumulative, isMonotonic: true } };
}

const buildGauge = (run: TimedRun, name: string, unit: string, perSlice: Readonly<Float64Array>): Metric => ({
  name,
  unit,
  gauge: {
    dataPoints: Array.from(perSlice, (value, slice) => ({
      timeUnixNano: toSliceTimes(run, slice).timeUnixNano,
      asDouble: value,
    })),
  },
});

function buildHistogram(run: TimedRun, latency: RequestsRecord["series"]["latency"]): Metric {
  const rows = run.heatRows.length;
  const explicitBounds = run.heatRows.slice(0, -1).map((bound) => bound / 1_000_000);
  const counts = run.heatRows.map(() => 0);
  let sum = 0;
  let total = 0;
  const dataPoints = Array.from({ length: run.slices }, (_, slice) => {
    let sliceCount = 0;
    for (let row = 0; row < rows; row += 1) {
      const count = latency.heat[slice * rows + row]!;
      counts[row]! += count;
      sliceCount += count;
    }
    total += sliceCount;
    if (sliceCount > 0) sum += (latency.mean[slice]! * sliceCount) / 1_000_000;
    return { ...toSliceTimes(run, slice), count: String(total), sum, explicitBounds, bucketCounts: counts.map(String) };
  });
  return { name: "fieldbook.latency", unit: "s", histogram: { dataPoints, aggregationTemporality: cumulative } };
}
