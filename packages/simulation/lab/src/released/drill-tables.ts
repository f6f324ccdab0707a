/** The released player's tables, which the console's dashboards have replaced. */
import type { Microseconds } from "@fieldbook/kernel";
import { seconds } from "@fieldbook/kernel";
import type { GraphRun, Series, Span } from "@fieldbook/load";
import { minute, slice } from "@fieldbook/drills";

/** A service's metrics over the last minute. Rates are per second. */
export interface ServiceFigures {
  readonly asked: number;
  readonly answered: number;
  /** Responses that arrived after the caller had timed out. */
  readonly tooLate: number;
  readonly failed: number;
  /** Utilization from 0 to 1, or NaN if no instance was up. */
  readonly busy: number;
  /** The part of `busy` spent blocked on another service. */
  readonly waits: number;
  readonly servers: number;
}

export interface ServiceRow extends ServiceFigures {
  readonly name: string;
  /** The last healthy minute. */
  readonly usual: ServiceFigures;
}

const secondsPerSlice = slice / seconds(1);

/** Averages a series over the minute before `until`, skipping empty slices. */
function lastMinute(series: Series, until: Microseconds): number {
  const end = Math.round(until / slice);
  const values = series.slice(Math.max(0, end - minute / slice), end).filter((value) => !Number.isNaN(value));
  return values.reduce((all, each) => all + each, 0) / values.length;
}

function measureService(run: GraphRun, name: string, until: Microseconds): ServiceFigures {
  const { series, use } = run.services[name]!;
  const perSecond = (counts: Series): number => lastMinute(counts, until) / secondsPerSlice;
  const servers = lastMinute(use.servers, until);
  return {
    asked: perSecond(series.requests),
    answered: perSecond(series.successes),
    tooLate: Math.min(perSecond(use.wasted), perSecond(series.successes)),
    failed: perSecond(series.failures),
    busy: lastMinute(use.busy, until) / servers,
    waits: lastMinute(use.calling, until) / servers,
    servers: lastMinute(use.instances, until),
  };
}

export const listServices = (run: GraphRun, now: Microseconds, usual: Microseconds): readonly ServiceRow[] =>
  Object.keys(run.services).map((name) => ({
    name,
    ...measureService(run, name, now),
    usual: measureService(run, name, usual),
  }));

/** An instance's metrics over the last minute. */
export interface ServerRow {
  /** Such as "shop-2". */
  readonly name: string;
  /** Requests per second. */
  readonly asked: number;
  readonly failed: number;
  /** Mean latency in ms, or NaN if there were no responses. */
  readonly answersAfter: number;
  /** False if it's down or drained. */
  readonly takesRequests: boolean;
}

export function listServers(run: GraphRun, service: string, now: Microseconds): readonly ServerRow[] {
  const { instances = [] } = run.services[service]!;
  return instances.map(({ name, requests, failures, sojourn, isInRotation }) => ({
    name,
    asked: lastMinute(requests, now) / secondsPerSlice,
    failed: lastMinute(failures, now) / secondsPerSlice,
    answersAfter: lastMinute(sojourn, now) / 1_000,
    takesRequests: isInRotation,
  }));
}

/** A span in a trace. Times are in ms from the start of the request. */
export interface Stop {
  /** A call, one of its attempts, or an instance serving it. */
  readonly kind: "waits" | "attempt" | "works";
  /** An instance or a source. */
  readonly place: string;
  /** The service being called. */
  readonly service: string;
  readonly from: number;
  readonly to: number;
  /** Such as "timeout". Absent on success. */
  readonly failure?: string;
  /** Whether the caller had already timed out. */
  readonly isLate: boolean;
}

const inMilliseconds = (time: Microseconds): number => Math.round(time / 1_000);

/** Traces a recent request with the most common outcome, or one that's still retrying if none has finished. */
export function traceRequest(run: GraphRun, now: Microseconds): readonly Stop[] {
  const recent = run.spans.filter(({ end }) => end > now - minute && end <= now);
  const finished = recent.filter(({ kind }) => kind === "request");
  const failed = finished.filter(({ failure }) => failure !== undefined);
  const typical = 2 * failed.length > finished.length ? failed : finished.filter((span) => !failed.includes(span));
  const trace = (typical.at(-1) ?? recent.at(-1))?.trace;
  const spans = run.spans.filter((span) => span.trace === trace);
  const startedAt = Math.min(...spans.map(({ start }) => start));
  return spans
    .filter(({ kind }) => kind !== "request")
    .map((span) => toStop(span, spans, startedAt))
    .toSorted((one, other) => one.from - other.from || other.to - one.to);
}

function toStop(span: Span, spans: readonly Span[], startedAt: Microseconds): Stop {
  // A call that was tried once has no span for its attempt.
  const caller =
    spans
      .filter(({ kind, parent, start }) => kind === "attempt" && parent === span.parent && start <= span.start)
      .toSorted((one, other) => one.start - other.start)
      .at(-1) ?? spans.find((other) => other.span === span.parent);
  return {
    kind: span.kind === "serve" ? "works" : span.kind === "attempt" ? "attempt" : "waits",
    place: span.place,
    service: span.name,
    from: inMilliseconds(span.start - startedAt),
    to: inMilliseconds(span.end - startedAt),
    ...(span.failure === undefined ? {} : { failure: span.failure }),
    isLate: span.kind === "serve" && caller !== undefined && span.end > caller.end,
  };
}
