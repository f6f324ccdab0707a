import { groupBy } from "@fieldbook/kernel";
/** A parsed Trace Event Format event. */
export interface ParsedTraceEvent {
  readonly ph: string;
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly cat?: string;
  readonly ts: number;
  readonly dur?: number;
  readonly id?: string;
  readonly bp?: string;
  readonly s?: string;
  readonly args?: Readonly<Record<string, unknown>>;
}

/**
 * Parses a trace in JSON object form and validates it against the "Trace Event Format" (Google): each phase has its
 * fields, a thread's slices nest, each flow has one start and one later end, both inside slices, async
 * events begin and end, and each process and thread has a name.
 *
 * @throws Error naming the event
 */
export function readTraceEvents(text: string): ParsedTraceEvent[] {
  const { traceEvents } = JSON.parse(text) as { readonly traceEvents?: unknown };
  if (!Array.isArray(traceEvents)) throw new Error("the traceEvents list is missing");
  const events = traceEvents as ParsedTraceEvent[];
  for (const event of events) assertWellFormed(event);
  const byThread = groupBy(events, ({ pid, tid }) => `${pid} ${tid}`);
  for (const thread of byThread.values()) assertSlicesNest(thread.filter(({ ph }) => ph === "X"));
  assertNamed(events);
  assertArrowsBound(events);
  assertSlicesEnd(events);
  return events;
}

const createError = (message: string, event: ParsedTraceEvent): Error =>
  new Error(`${message}: ${JSON.stringify(event)}`);

const isTime = (value: unknown): boolean => typeof value === "number" && Number.isFinite(value) && value >= 0;

/** Required fields for each phase, besides name, process, and thread. */
const phaseValidators: Readonly<Record<string, (event: ParsedTraceEvent) => boolean>> = {
  X: ({ ts, dur }) => isTime(ts) && isTime(dur),
  s: ({ ts, cat, id }) => isTime(ts) && typeof cat === "string" && typeof id === "string",
  f: ({ ts, cat, id, bp }) => isTime(ts) && typeof cat === "string" && typeof id === "string" && bp === "e",
  b: ({ ts, cat, id }) => isTime(ts) && typeof cat === "string" && typeof id === "string",
  e: ({ ts, cat, id }) => isTime(ts) && typeof cat === "string" && typeof id === "string",
  i: ({ ts, s }) => isTime(ts) && (s === "g" || s === "p" || s === "t"),
  C: ({ ts, args = {} }) => isTime(ts) && Object.values(args).length > 0 && Object.values(args).every(isTime),
  M: ({ name, args }) => ["process_name", "thread_name", "process_sort_index"].includes(name) && args !== undefined,
};

function assertWellFormed(event: ParsedTraceEvent): void {
  const hasBaseFields = typeof event.name === "string" && Number.isInteger(event.pid) && Number.isInteger(event.tid);
  if (!hasBaseFields || phaseValidators[event.ph]?.(event) !== true)
    throw createError("an event is missing a field that its phase requires", event);
}

function assertSlicesNest(slices: readonly ParsedTraceEvent[]): void {
  const open: number[] = [];
  const inOrder = slices.toSorted((a, b) => a.ts - b.ts || b.dur! - a.dur!);
  for (const slice of inOrder) {
    while (open.length > 0 && open.at(-1)! <= slice.ts) open.pop();
    const end = slice.ts + slice.dur!;
    if (open.length > 0 && end > open.at(-1)!) throw createError("a slice ends after its parent", slice);
    open.push(end);
  }
}

function assertNamed(events: readonly ParsedTraceEvent[]): void {
  const collectNamedIds = (kind: string): Set<string> =>
    new Set(
      events
        .filter(({ ph, name }) => ph === "M" && name === kind)
        .map(({ pid, tid }) => (kind === "process_name" ? String(pid) : `${pid} ${tid}`)),
    );
  const processes = collectNamedIds("process_name");
  const threads = collectNamedIds("thread_name");
  for (const event of events) {
    if (!processes.has(String(event.pid))) throw createError("a process has no name", event);
    const needsThread = event.ph === "X" || event.ph === "s" || event.ph === "f";
    if (needsThread && !threads.has(`${event.pid} ${event.tid}`)) {
      throw createError("a thread has no name", event);
    }
  }
}

function assertArrowsBound(events: readonly ParsedTraceEvent[]): void {
  const slices = groupBy(
    events.filter(({ ph }) => ph === "X"),
    ({ pid, tid, ts }) => [pid, tid, ts].join(" "),
  );
  const arrows = events.filter(({ ph }) => ph === "s" || ph === "f");
  for (const ends of groupBy(arrows, ({ cat, name, id }) => [cat, name, id].join(" ")).values()) {
    const [from, to, ...others] = ends;
    if (from?.ph !== "s" || to?.ph !== "f" || others.length > 0)
      throw createError("an arrow doesn't have two ends", ends[0]!);
    if (to.ts < from.ts) throw createError("an arrow ends before it begins", to);
    for (const end of ends) {
      const enclosing = slices.get([end.pid, end.tid, end.ts].join(" "));
      if (enclosing === undefined) throw createError("an arrow isn't bound to a slice", end);
    }
  }
}

function assertSlicesEnd(events: readonly ParsedTraceEvent[]): void {
  const asynchronous = events.filter(({ ph }) => ph === "b" || ph === "e");
  for (const pair of groupBy(asynchronous, ({ cat, name, id }) => [cat, name, id].join(" ")).values()) {
    const [begin, end] = pair;
    if (pair.length !== 2 || begin?.ph !== "b" || end?.ph !== "e" || end.ts < begin.ts) {
      throw createError("an async event doesn't begin and end exactly once", pair[0]!);
    }
  }
}
