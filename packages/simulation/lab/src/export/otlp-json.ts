import { showValue } from "@fieldbook/check";
import type { Run, TimedOperation } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { groupBy } from "@fieldbook/kernel";
import type { Activity, Episode, HandlerRun, MessageTransit, Note } from "./activity.ts";
import { readActivity } from "./activity.ts";
import {
  toIntegerAttribute,
  toSpanTimes,
  toNanoseconds,
  spanKinds,
  statusCodes,
  toStringAttribute,
} from "./otlp-span.ts";
import type { Attribute, Span, SpanEvent } from "./otlp-span.ts";
import type { SpanIds } from "./span-ids.ts";
import { createSpanIds } from "./span-ids.ts";

/**
 * Exports a recorded run as OpenTelemetry traces in OTLP JSON (see "JSON Protobuf Encoding" in the specification),
 * which Jaeger can open. Virtual time 0 is 2000-01-01T00:00:00Z.
 *
 * Each endpoint is a service, and each operation is a trace. Its root span covers the client's request. A message is a
 * span on the sender that lasts until it's delivered or lost. The receiver's handler is a zero-length child span,
 * because handlers take no virtual time.
 *
 * Node starts, timers, and operator commands begin separate traces. If the run recorded causes, a timer's span links to
 * the span that set it, and a disk result is a child of the span that requested it.
 *
 * The "run" service has one more trace, with a span for each fault and each period of downtime. Faults also appear as
 * events on the operations they overlap.
 *
 * IDs are derived from the trace hash, so the same run always gives the same output.
 *
 * @throws ExportError if the run wasn't recorded
 */
export function toOtlpJson(run: Run): string {
  const activity = readActivity(run);
  const builder = new SpanBuilder(run, activity);
  const services = run.endpoints.map((name): { name: string; spans: Span[] } => ({ name, spans: [] }));
  const runService = { name: "run", spans: [builder.run(), ...builder.faults()] };
  for (const [index, handlerRun] of activity.handlerRuns.entries()) {
    services[handlerRun.endpoint]!.spans.push(builder.handlerRun(handlerRun, index));
  }
  for (const transit of activity.transits.values()) services[transit.from]!.spans.push(builder.message(transit));
  for (const [index, outage] of activity.outages.entries())
    services[outage.node]!.spans.push(builder.outage(outage, index));
  const resourceSpans = [runService, ...services].map(({ name, spans }) => ({
    resource: { attributes: [toStringAttribute("service.name", name)] },
    scopeSpans: [{ scope: { name: "fieldbook" }, spans }],
  }));
  return JSON.stringify({ resourceSpans });
}

const noResponse = { code: statusCodes.error, message: "no response: it may or may not have taken effect" };

/** Converts a run's activity to spans. */
class SpanBuilder {
  readonly #run: Run;
  readonly #activity: Activity;
  readonly #ids: SpanIds;
  /** Keyed by handler run, or −1 for none. */
  readonly #notes: ReadonlyMap<number, readonly Note[]>;
  /** Endpoints below this index are nodes. */
  readonly #nodes: number;

  constructor(run: Run, activity: Activity) {
    this.#run = run;
    this.#activity = activity;
    this.#ids = createSpanIds(run.traceHash);
    this.#notes = groupBy(activity.notes, ({ handlerRun }) => handlerRun);
    this.#nodes = run.nodes.length;
  }

  run(): Span {
    const { traceHash, ended, endedAt, events, alarm } = this.#run;
    const attributes = [
      toStringAttribute("fieldbook.trace_hash", traceHash),
      toStringAttribute("fieldbook.ended", ended),
      toIntegerAttribute("fieldbook.events", events),
    ];
    return {
      traceId: this.#ids.runTrace,
      spanId: this.#ids.run,
      name: "run",
      kind: spanKinds.internal,
      ...toSpanTimes(0, endedAt),
      attributes,
      ...omitIfEmpty("events", this.#events(-1)),
      ...(alarm === undefined ? {} : { status: { code: statusCodes.error, message: alarm.message } }),
    };
  }

  faults(): Span[] {
    return this.#activity.faults.map((fault, index) => this.#episode(fault, this.#ids.fault(index)));
  }

  outage(outage: Episode, index: number): Span {
    return this.#episode(outage, this.#ids.outage(index));
  }

  #episode({ kind, node, from, to, detail }: Episode, spanId: string): Span {
    return {
      traceId: this.#ids.runTrace,
      spanId,
      parentSpanId: this.#ids.run,
      name: node < 0 ? kind : `${kind} ${this.#name(node)}`,
      kind: spanKinds.internal,
      ...toSpanTimes(from, to),
      ...omitIfEmpty("attributes", detail === "" ? [] : [toStringAttribute("fieldbook.fault", detail)]),
    };
  }

  message({ number, from, to, label, sentBy, duplicate, sentAt, endedAt, delivery, reason }: MessageTransit): Span {
    const lost = { code: statusCodes.error, message: `lost: ${reason}` };
    return {
      traceId: this.#getTraceId(sentBy),
      spanId: this.#ids.message(number),
      parentSpanId: sentBy < 0 ? this.#ids.run : this.#ids.handlerRun(sentBy),
      name: `${label} to ${this.#name(to)}`,
      kind: spanKinds.producer,
      ...toSpanTimes(sentAt, endedAt),
      attributes: [
        toIntegerAttribute("fieldbook.message", number),
        toStringAttribute("fieldbook.from", this.#name(from)),
        toStringAttribute("fieldbook.to", this.#name(to)),
        toStringAttribute("fieldbook.fate", delivery),
        ...(duplicate ? [toStringAttribute("fieldbook.copy", "duplicate")] : []),
      ],
      ...(delivery === "lost" ? { status: lost } : {}),
    };
  }

  handlerRun(handlerRun: HandlerRun, index: number): Span {
    const operation = this.#run.history[handlerRun.operation];
    if (operation !== undefined) return this.#operation(handlerRun, index, operation);
    const { time, kind, label, message, cause, root } = handlerRun;
    const transit = this.#activity.transits.get(message);
    const isRequest = transit !== undefined && transit.from >= this.#nodes;
    const alarm = this.#notes.get(index)?.find((note) => note.alarm);
    const isLinked = root === index && cause >= 0;
    return {
      traceId: this.#getTraceId(index),
      spanId: this.#ids.handlerRun(index),
      ...(transit === undefined ? {} : { parentSpanId: this.#ids.message(transit.number) }),
      ...(transit === undefined && root !== index ? { parentSpanId: this.#ids.handlerRun(cause) } : {}),
      name: kind === "deliver" ? label : `${kind} ${label}`.trim(),
      kind: transit === undefined ? spanKinds.internal : isRequest ? spanKinds.server : spanKinds.consumer,
      ...toSpanTimes(time, time),
      ...omitIfEmpty("events", this.#events(index)),
      ...omitIfEmpty(
        "links",
        isLinked ? [{ traceId: this.#getTraceId(cause), spanId: this.#ids.handlerRun(cause) }] : [],
      ),
      ...(alarm === undefined ? {} : { status: { code: statusCodes.error, message: alarm.text } }),
    };
  }

  #operation({ operation: number, time }: HandlerRun, index: number, operation: TimedOperation): Span {
    const { f, key, input, output, outcome, process } = operation;
    const until = this.#activity.completedAt.get(number) ?? this.#run.endedAt;
    const rejected = { code: statusCodes.error, message: "failed: it had no effect" };
    return {
      traceId: this.#getTraceId(index),
      spanId: this.#ids.handlerRun(index),
      name: f,
      kind: spanKinds.client,
      ...toSpanTimes(time, until),
      attributes: [
        toIntegerAttribute("fieldbook.operation", number),
        toIntegerAttribute("fieldbook.process", process),
        ...(key === undefined ? [] : [toStringAttribute("fieldbook.key", showValue(key))]),
        toStringAttribute("fieldbook.input", showValue(input)),
        ...(output === undefined ? [] : [toStringAttribute("fieldbook.output", showValue(output))]),
        toStringAttribute("fieldbook.outcome", outcome),
      ],
      ...omitIfEmpty("events", [...this.#events(index), ...this.#faultEvents(time, until)]),
      status: outcome === "ok" ? { code: statusCodes.ok } : outcome === "fail" ? rejected : noResponse,
    };
  }

  #faultEvents(from: Microseconds, to: Microseconds): SpanEvent[] {
    return [...this.#activity.faults, ...this.#activity.outages]
      .flatMap((episode) => [
        { at: episode.from, name: `${episode.kind} begins`, episode },
        { at: episode.to, name: `${episode.kind} ends`, episode },
      ])
      .filter(({ at }) => at >= from && at <= to)
      .toSorted((a, b) => a.at - b.at)
      .map(({ at, name, episode }) => ({
        timeUnixNano: toNanoseconds(at),
        name,
        ...omitIfEmpty("attributes", this.#nodeAttribute(episode.node)),
      }));
  }

  #events(handlerRun: number): SpanEvent[] {
    const notes = this.#notes.get(handlerRun) ?? [];
    return notes.map(({ time, text, endpoint }) => ({
      timeUnixNano: toNanoseconds(time),
      name: text,
      ...omitIfEmpty("attributes", handlerRun < 0 ? this.#nodeAttribute(endpoint) : []),
    }));
  }

  #nodeAttribute(endpoint: number): Attribute[] {
    return endpoint < 0 ? [] : [toStringAttribute("fieldbook.endpoint", this.#name(endpoint))];
  }

  #getTraceId(handlerRun: number): string {
    const root = this.#activity.handlerRuns[handlerRun]?.root;
    return root === undefined ? this.#ids.runTrace : this.#ids.trace(root);
  }

  #name(endpoint: number): string {
    return this.#run.endpoints[endpoint] ?? "";
  }
}

const omitIfEmpty = <Key extends string, Item>(
  key: Key,
  items: readonly Item[],
): { readonly [Field in Key]?: readonly Item[] } =>
  (items.length === 0 ? {} : { [key]: items }) as { readonly [Field in Key]?: readonly Item[] };
