import { showValue } from "@fieldbook/check";
import type { Run } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { groupBy } from "@fieldbook/kernel";
import type { Activity, Episode, HandlerRun, MessageTransit, Note } from "./activity.ts";
import { readActivity } from "./activity.ts";

/** Thread IDs, which the format uses as lanes. */
const lanes = { handlers: 1, operations: 2, state: 3, faults: 4 } as const;

/** Handlers take no virtual time, but a flow arrow needs a nonempty slice to attach to. */
const handlerSliceWidth: Microseconds = 1;

/** An event in the Trace Event Format. Times are in µs. */
interface TraceEvent {
  readonly ph: "X" | "s" | "f" | "i" | "C" | "b" | "e" | "M";
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly cat?: string;
  readonly ts?: Microseconds;
  readonly dur?: Microseconds;
  readonly id?: string;
  readonly bp?: "e";
  readonly s?: "t" | "p";
  readonly args?: Readonly<Record<string, string | number>>;
}

/**
 * Exports a recorded run in the JSON object form of Google's Trace Event Format, which Perfetto and chrome://tracing
 * can open. Times are virtual.
 *
 * Each endpoint is a process, with lanes for handled events (drawn 1 µs long), client operations, node state, and
 * downtime. Delivered messages are arrows. Lost messages and other trace entries are instants. An extra process, "run",
 * shows faults and the number of messages in flight.
 *
 * @throws ExportError if the run wasn't recorded
 */
export function toPerfettoJson(run: Run): string {
  const activity = readActivity(run);
  const timed = [
    ...buildOperationEvents(run, activity),
    ...buildStateEvents(run),
    ...activity.outages.map((outage) =>
      buildCompleteEvent(outage.node, lanes.faults, "fault", outage.kind, outage.from, outage.to),
    ),
    ...buildFaultEvents(run, activity.faults),
    ...buildInFlightCounter(run, activity.transits),
    ...buildHandlerEvents(run, activity),
  ].toSorted((a, b) => a.ts! - b.ts!);
  const otherData = { traceHash: run.traceHash, ended: run.ended };
  return JSON.stringify({ traceEvents: [...buildMetadataEvents(run), ...timed], displayTimeUnit: "ms", otherData });
}

/** Process IDs start at 1, because viewers treat 0 as the idle process. */
const toProcessId = (endpoint: number): number => endpoint + 1;
const getRunProcessId = (run: Run): number => toProcessId(run.endpoints.length);

function buildMetadataEvents(run: Run): TraceEvent[] {
  const buildNameEvent = (
    pid: number,
    tid: number,
    kind: "process_name" | "thread_name",
    text: string,
  ): TraceEvent => ({
    ph: "M",
    name: kind,
    pid,
    tid,
    args: { name: text },
  });
  const processes = [...run.endpoints, "run"].flatMap((endpoint, index) => [
    buildNameEvent(toProcessId(index), 0, "process_name", endpoint),
    { ph: "M", name: "process_sort_index", pid: toProcessId(index), tid: 0, args: { sort_index: index } } as const,
  ]);
  const threads = run.endpoints.flatMap((_, index) => {
    const laneNames =
      index < run.nodes.length ? (["handlers", "state", "faults"] as const) : (["handlers", "operations"] as const);
    return laneNames.map((lane) => buildNameEvent(toProcessId(index), lanes[lane], "thread_name", lane));
  });
  return [...processes, ...threads];
}

function buildCompleteEvent(
  endpoint: number,
  tid: number,
  cat: string,
  name: string,
  from: Microseconds,
  to: Microseconds,
  args?: TraceEvent["args"],
): TraceEvent {
  const pid = toProcessId(endpoint);
  return { ph: "X", cat, name, pid, tid, ts: from, dur: to - from, args };
}

function buildOperationEvents({ history, endedAt }: Run, { handlerRuns, completedAt }: Activity): TraceEvent[] {
  return handlerRuns.flatMap(({ operation: number, endpoint, time }) => {
    const operation = history[number];
    if (operation === undefined) return [];
    const { f, key, input, output, outcome, process } = operation;
    const args = {
      ...(key === undefined ? {} : { key: showValue(key) }),
      input: showValue(input),
      ...(output === undefined ? {} : { output: showValue(output) }),
      outcome,
      process,
    };
    return [
      buildCompleteEvent(endpoint, lanes.operations, "operation", f, time, completedAt.get(number) ?? endedAt, args),
    ];
  });
}

function buildStateEvents({ states: allStates, endedAt }: Run): TraceEvent[] {
  return [...groupBy(allStates, ({ node }) => node)].flatMap(([node, nodeStates]) =>
    nodeStates.map(({ at, text }, index) =>
      buildCompleteEvent(node, lanes.state, "state", text, at, nodeStates[index + 1]?.at ?? endedAt),
    ),
  );
}

function buildFaultEvents(run: Run, episodes: readonly Episode[]): TraceEvent[] {
  return episodes.flatMap(({ kind, node, from, to, detail }, index) => {
    const event = {
      cat: "fault",
      name: node < 0 ? kind : `${kind} ${run.endpoints[node] ?? ""}`,
      id: `fault ${index}`,
      pid: getRunProcessId(run),
      tid: lanes.faults,
    };
    return [
      { ...event, ph: "b", ts: from, args: { fault: detail } },
      { ...event, ph: "e", ts: to },
    ] as const;
  });
}

function buildInFlightCounter(run: Run, transits: Activity["transits"]): TraceEvent[] {
  const changes = [...transits.values()].flatMap(({ sentAt, endedAt, delivery }) => [
    { at: sentAt, by: 1 },
    ...(delivery === "in flight" ? [] : [{ at: endedAt, by: -1 }]),
  ]);
  let messages = 0;
  return [
    ...groupBy(
      changes.toSorted((a, b) => a.at - b.at),
      ({ at }) => at,
    ),
  ].map(([ts, group]) => {
    for (const { by } of group) messages += by;
    return { ph: "C", name: "messages in flight", pid: getRunProcessId(run), tid: 0, ts, args: { messages } };
  });
}

/** Emits each handler run together with its arrows, because viewers bind an arrow to the most recent slice. */
function buildHandlerEvents(run: Run, { handlerRuns, transits, notes }: Activity): TraceEvent[] {
  const sentByHandler = groupBy(transits.values(), ({ sentBy }) => sentBy);
  const notesByHandler = groupBy(notes, ({ handlerRun }) => handlerRun);
  const all = handlerRuns.flatMap((handlerRun, index) => [
    toHandlerSlice(handlerRun),
    ...toFlowEvents(transits.get(handlerRun.message), "f"),
    ...(sentByHandler.get(index) ?? []).flatMap((transit) => toFlowEvents(transit, "s")),
    ...(notesByHandler.get(index) ?? []).map((note) => toInstantEvent(run, note)),
  ]);
  const losses = [...transits.values()]
    .filter(({ delivery }) => delivery === "lost")
    .map((transit) => toLossEvent(transit));
  return [...all, ...losses, ...(notesByHandler.get(-1) ?? []).map((note) => toInstantEvent(run, note))];
}

function toHandlerSlice({ endpoint, kind, label, time, message }: HandlerRun): TraceEvent {
  const name = kind === "deliver" ? label : `${kind} ${label}`.trim();
  const args = message < 0 ? undefined : { message };
  return buildCompleteEvent(endpoint, lanes.handlers, "handling", name, time, time + handlerSliceWidth, args);
}

function toFlowEvents(transit: MessageTransit | undefined, ph: "s" | "f"): TraceEvent[] {
  if (transit?.delivery !== "delivered") return [];
  const { number, from, to, label, sentAt, endedAt } = transit;
  const [endpoint, ts] = ph === "s" ? [from, sentAt] : [to, endedAt];
  const event = {
    name: label,
    cat: "message",
    id: String(number),
    pid: toProcessId(endpoint),
    tid: lanes.handlers,
    ts,
  };
  return [ph === "s" ? { ...event, ph } : { ...event, ph, bp: "e" }];
}

/** Places a loss at the sender if it was dropped immediately, and otherwise at the receiver. */
function toLossEvent({ from, to, label, sentAt, endedAt, reason }: MessageTransit): TraceEvent {
  const pid = toProcessId(sentAt === endedAt ? from : to);
  return { ph: "i", s: "t", cat: "message", name: `lost: ${label} (${reason})`, pid, tid: lanes.handlers, ts: endedAt };
}

function toInstantEvent(run: Run, { endpoint, time, text }: Note): TraceEvent {
  const pid = endpoint < 0 ? getRunProcessId(run) : toProcessId(endpoint);
  return { ph: "i", s: endpoint < 0 ? "p" : "t", cat: "note", name: text, pid, tid: lanes.handlers, ts: time };
}
