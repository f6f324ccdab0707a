import type { Microseconds } from "@fieldbook/kernel";
import { groupBy } from "@fieldbook/kernel";
import type { GraphRun, RequestFields, ServiceGraph } from "@fieldbook/load";
import { minute } from "../clock.ts";
import type { LogLine, LogMessage } from "./logs.ts";
import { buildAuthoredLogs, buildLogLines } from "./logs.ts";
import type { CallMetrics, ServiceMetrics, SourceMetrics } from "./metrics.ts";
import { MetricReader } from "./metrics.ts";
import type { Trace } from "./traces.ts";
import { buildTrace } from "./traces.ts";

/**
 * The simulation options that `buildTelemetry` needs. The sampling interval is prime so that it doesn't sync up
 * with a round-robin balancer and always trace the same instances.
 */
export const telemetryOptions = { traceEvery: 23, telemetry: true } as const;

/** How far back logs and traces go. */
const retention = 15 * minute;

/** How far back the comparison of failed and successful requests goes. */
const comparedTime = 5 * minute;

/** Everything that the console's dashboards show. It only uses autoscaler events, since others reveal the fault. */
export interface Telemetry {
  readonly sources: readonly SourceMetrics[];
  readonly services: readonly ServiceMetrics[];
  readonly calls: readonly CallMetrics[];
  /** Newest first. */
  readonly logs: readonly LogLine[];
  /** The traces that the logs refer to, newest first. */
  readonly traces: readonly Trace[];
  /** The sampled requests of the last five minutes that have fields. */
  readonly requests?: readonly { readonly fields: RequestFields; readonly hasFailed: boolean }[];
}

export type ScalingEvent = GraphRun["events"][number];

/** Lists the autoscalers' decisions so far. */
export const listScalingEvents = ({ events }: GraphRun): readonly ScalingEvent[] =>
  events
    .filter(({ kind }) => kind === "scaling")
    .map((event) => ({ ...event, description: event.description.replace(/\.$/, "") }));

/**
 * Returns the telemetry of a run that was started with `telemetryOptions` and is paused at `now`.
 *
 * @example
 * const { services } = buildTelemetry(drill, live.look(), live.now);
 * services[0].p99.current; // in µs, over the last minute
 */
export function buildTelemetry(
  { graph }: { readonly graph: ServiceGraph },
  run: GraphRun,
  now: Microseconds,
  messages: readonly LogMessage[] = [],
): Telemetry {
  const reader = new MetricReader(run, now, graph.duration);
  const spans = run.spans.filter(({ end }) => end > now - retention && end <= now);
  const scaling = listScalingEvents(run).map(({ at, about, description }): LogLine => ({
    at,
    level: "INFO",
    service: about,
    instance: "autoscaler",
    message: description,
  }));
  const logs = [...buildLogLines(spans), ...scaling, ...buildAuthoredLogs(messages, now)].toSorted(
    (a, b) => b.at - a.at,
  );
  const logged = new Set(logs.flatMap(({ trace }) => trace ?? []));
  const byTrace = groupBy(
    run.spans.filter(({ trace, end }) => logged.has(trace) && end <= now),
    ({ trace }) => trace,
  );
  return {
    sources: Object.keys(run.sources).map((name) => reader.source(name)),
    services: Object.keys(run.services).map((name) => reader.service(name, graph)),
    calls: reader.calls(graph),
    logs,
    traces: [...logged].map((id) => buildTrace(byTrace.get(id)!)),
    requests: spans.flatMap(({ fields, failure, end }) =>
      fields === undefined || end <= now - comparedTime ? [] : { fields, hasFailed: failure !== undefined },
    ),
  };
}
