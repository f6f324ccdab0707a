import type { GraphRun, Span } from "@fieldbook/load";

/** An event in the Trace Event Format. Times are in µs. */
interface TraceEvent {
  readonly ph: "X" | "i" | "C" | "M" | "b" | "e";
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly cat?: string;
  readonly ts?: number;
  readonly dur?: number;
  readonly id?: string;
  readonly s?: "p" | "g";
  readonly args?: Readonly<Record<string, string | number>>;
}

/** Process IDs start at 1, because viewers treat 0 as the idle process. */
const runProcess = 1;

/**
 * Exports a run in the JSON object form of Google's Trace Event Format, which Perfetto and chrome://tracing can open.
 * Each source and service is a process, with counters for its series and spans for sampled requests. Incidents,
 * deployments, and scaling are instant events in the "run" process. Times are virtual.
 */
export function formatGraphPerfetto(run: GraphRun): string {
  const names = [...Object.keys(run.sources), ...Object.keys(run.services)];
  const processes = new Map(names.map((name, index) => [name, runProcess + 1 + index]));
  const allProcesses = [["run", runProcess] as const, ...processes];
  const metadata = allProcesses.map(([name, pid]): TraceEvent => ({
    ph: "M",
    name: "process_name",
    pid,
    tid: 0,
    args: { name },
  }));
  const timed = [
    ...buildCounters(run, processes),
    ...run.spans.flatMap((span) => buildSpanEvents(span, processes)),
    ...buildInstantEvents(run),
  ];
  const traceEvents = [...metadata, ...timed.toSorted((a, b) => a.ts! - b.ts!)];
  const otherData = { traceHash: run.traceHash, seed: run.seed };
  return JSON.stringify({ traceEvents, displayTimeUnit: "ms", otherData });
}

const buildInstantEvents = (run: GraphRun): readonly TraceEvent[] =>
  run.events.map(({ at, kind, description }) => ({
    ph: "i",
    name: description,
    cat: kind,
    pid: runProcess,
    tid: 1,
    ts: at,
    s: "g",
  }));

/** Spans are asynchronous, because a service handles overlapping requests. */
function buildSpanEvents(span: Span, processes: ReadonlyMap<string, number>): readonly TraceEvent[] {
  const { start, end, name, place, failure } = span;
  const pid = processes.get(span.kind === "serve" ? name : place) ?? runProcess;
  const common = { name: `${span.kind} ${name}`, cat: span.kind, pid, tid: 1, id: String(span.span) } as const;
  const args = { trace: span.trace, place, ...(failure === undefined ? {} : { failure }) };
  return [
    { ...common, ph: "b", ts: start, args },
    { ...common, ph: "e", ts: end },
  ];
}

function buildCounters(run: GraphRun, processes: ReadonlyMap<string, number>): readonly TraceEvent[] {
  const perSecond = 1_000_000 / run.slice;
  const series = [
    ...Object.entries(run.sources).map(([name, record]) => [name, record, undefined] as const),
    ...Object.entries(run.services).map(([name, record]) => [name, record, record.use] as const),
  ];
  return series.flatMap(([name, record, use]) =>
    Array.from({ length: run.slices }, (_, slice): readonly TraceEvent[] => {
      const counter = (counterName: string, args: Readonly<Record<string, number>>): TraceEvent => ({
        ph: "C",
        name: counterName,
        pid: processes.get(name)!,
        tid: 0,
        ts: slice * run.slice,
        args,
      });
      const { requests, failures, latency } = record.series;
      const p99 = latency.p99[slice]!;
      return [
        counter("requests/s", { requests: requests[slice]! * perSecond, failures: failures[slice]! * perSecond }),
        ...(Number.isNaN(p99) ? [] : [counter("p99 (ms)", { p99: p99 / 1_000 })]),
        ...(use === undefined ? [] : [counter("servers", { busy: use.busy[slice]!, waiting: use.waiting[slice]! })]),
      ];
    }).flat(),
  );
}
