import { TraceKind } from "@fieldbook/engine";
import { describe, expect, it } from "vitest";
import { toOtlpJson } from "./otlp-json.ts";
import { toNanoseconds, spanKinds, statusCodes } from "./otlp-span.ts";
import { readSpans } from "./testing/otlp-reader.ts";
import type { SpanWithService } from "./testing/otlp-reader.ts";
import { simulateKeyValue } from "./testing/recorded-runs.ts";

const run = simulateKeyValue(1);
const spans = readSpans(toOtlpJson(run));
const findAttribute = (span: SpanWithService, key: string): unknown =>
  Object.values(span.attributes?.find((candidate) => candidate.key === key)?.value ?? {})[0];
const countEntries = (kind: number): number => run.trace.filter((entry) => entry.kind === kind).length;
const findParent = (child: SpanWithService): SpanWithService | undefined =>
  spans.find(({ spanId }) => spanId === child.parentSpanId);

describe("an operation", () => {
  const operations = spans.filter(({ kind }) => kind === spanKinds.client);

  it("is the root span of a separate trace, at its client, from request to response", () => {
    expect(new Set(operations.map(({ traceId }) => traceId)).size).toBe(run.history.length);
    for (const [index, { client, calledAt, returnedAt, f, outcome }] of run.history.entries()) {
      const span = operations.find((candidate) => findAttribute(candidate, "fieldbook.operation") === String(index))!;
      expect(span).toMatchObject({ name: f, service: `c${client + 1}`, startTimeUnixNano: toNanoseconds(calledAt) });
      expect(span.parentSpanId).toBeUndefined();
      if (outcome !== "open") expect(span.endTimeUnixNano).toBe(toNanoseconds(returnedAt));
      expect(findAttribute(span, "fieldbook.outcome")).toBe(outcome);
      expect(span.status?.code).toBe(outcome === "ok" ? statusCodes.ok : statusCodes.error);
    }
  });

  it("ends at the client's timeout if it gets no response", () => {
    const traceEvent = run.trace.find(({ kind }) => kind === TraceKind.timeout)!;
    const span = operations.find(
      (candidate) => findAttribute(candidate, "fieldbook.operation") === String(traceEvent.c),
    )!;
    expect(span.endTimeUnixNano).toBe(toNanoseconds(traceEvent.time));
  });

  it("includes faults that started or ended during the operation", () => {
    const healedAt = 60_000;
    const during = run.history.flatMap(({ calledAt, returnedAt }, index) =>
      calledAt <= healedAt && healedAt <= returnedAt ? [String(index)] : [],
    );
    const exportedSpans = operations.filter(({ events = [] }) =>
      events.some(({ name, timeUnixNano }) => name === "partition ends" && timeUnixNano === toNanoseconds(healedAt)),
    );
    expect(during.length).toBeGreaterThan(0);
    const completed = exportedSpans.filter((span) => findAttribute(span, "fieldbook.outcome") !== "open");
    expect(new Set(completed.map((span) => findAttribute(span, "fieldbook.operation")))).toEqual(
      new Set(during.filter((index) => run.history[Number(index)]?.outcome !== "open")),
    );
  });
});

describe("a message", () => {
  const messages = spans.filter(({ kind }) => kind === spanKinds.producer);

  it("is a span on its sender, with one span per duplicate", () => {
    expect(messages.length).toBe(countEntries(TraceKind.send) + countEntries(TraceKind.duplicate));
    for (const span of messages) expect(span.service).toBe(findAttribute(span, "fieldbook.from"));
    expect(messages.filter((span) => findAttribute(span, "fieldbook.copy") === "duplicate")).toHaveLength(
      countEntries(TraceKind.duplicate),
    );
  });

  it("has a child span for its handler, and an error status if it was lost", () => {
    const delivered = messages.filter((span) => findAttribute(span, "fieldbook.fate") === "delivered");
    expect(delivered).toHaveLength(countEntries(TraceKind.deliver));
    for (const span of delivered) {
      const [child, ...others] = spans.filter(({ parentSpanId }) => parentSpanId === span.spanId);
      expect(others).toEqual([]);
      expect(child?.service).toBe(findAttribute(span, "fieldbook.to"));
      expect(child?.startTimeUnixNano).toBe(span.endTimeUnixNano);
    }
    const lost = messages.filter(({ status }) => status?.message === "lost: partition");
    expect(lost.length).toBeGreaterThan(0);
  });

  it("is a child of the delivery during which it was sent", () => {
    const copies = messages.filter(({ name, service }) => name === "copy x to n2" && service === "n1");
    expect(copies.length).toBeGreaterThan(0);
    for (const copy of copies) expect(findParent(copy)).toMatchObject({ name: "write x", kind: spanKinds.server });
  });
});

describe("an event that isn't triggered by a message", () => {
  it("starts a trace, and with recorded causes, timers and disk results link to their origin", () => {
    const timers = spans.filter(({ name }) => name === "timer tick");
    expect(timers.length).toBe(countEntries(TraceKind.timer));
    expect(timers.every(({ parentSpanId, links }) => parentSpanId === undefined && links === undefined)).toBe(true);
    const exportedSpans = readSpans(toOtlpJson(simulateKeyValue(1, { record: true, causes: true })));
    const linked = exportedSpans.filter(({ name }) => name === "timer tick");
    expect(linked.every(({ links }) => links?.length === 1)).toBe(true);
    const synced = exportedSpans.filter(({ name }) => name === "disk synced");
    expect(synced.length).toBeGreaterThan(0);
    for (const span of synced) {
      const request = exportedSpans.find(({ spanId }) => spanId === span.parentSpanId);
      expect(request?.name).toMatch(/^write/);
      expect(request?.service).toBe(span.service);
    }
  });
});

describe("the run", () => {
  it("has a span for each fault and each period of downtime", () => {
    const root = spans.find(({ service, name }) => service === "run" && name === "run");
    expect(findAttribute(root!, "fieldbook.trace_hash")).toBe(run.traceHash);
    const names = spans.filter(({ parentSpanId }) => parentSpanId === root!.spanId).map(({ name }) => name);
    expect(names.toSorted()).toEqual([
      "clock-step n1",
      "crash n3",
      "down n3",
      "duplication",
      "loss",
      "operator",
      "partition",
      "pause n2",
    ]);
  });

  it("exports the same text every time, and different trace IDs for a different run", () => {
    expect(toOtlpJson(simulateKeyValue(1))).toBe(toOtlpJson(run));
    const others = new Set(readSpans(toOtlpJson(simulateKeyValue(2))).map(({ traceId }) => traceId));
    expect(spans.filter(({ traceId }) => others.has(traceId))).toEqual([]);
  });

  it("marks the event that violated a property", () => {
    const first = run.trace.findIndex(({ kind, b }) => kind === TraceKind.deliver && b === 0);
    const { time } = run.trace[first]!;
    const alarm = { time, kind: TraceKind.alarm, a: 0, b: 0, c: 0, label: "two leaders" };
    const exportedSpans = readSpans(toOtlpJson({ ...run, trace: run.trace.toSpliced(first + 1, 0, alarm) }));
    const alarmed = exportedSpans.filter(({ status }) => status?.message === "alarm: two leaders");
    expect(alarmed).toMatchObject([{ service: "n1", startTimeUnixNano: toNanoseconds(time) }]);
  });

  it("exports unknown trace entries as events", () => {
    const unknownEntry = { time: run.endedAt, kind: 99, a: 1, b: 0, c: 0, label: "mystery" };
    const [root] = readSpans(toOtlpJson({ ...run, trace: [...run.trace, unknownEntry] }));
    expect(root?.events?.at(-1)?.name).toBe("event 99: mystery");
  });
});

describe("corrupt traces are rejected", () => {
  const text = toOtlpJson(run);

  it("with a missing parent", () => {
    expect(() => readSpans(text.replace(/"parentSpanId":"\w+"/, '"parentSpanId":"00000000000000ff"'))).toThrow(
      "isn't in its trace",
    );
  });

  it("with a span that ends before it begins", () => {
    expect(() => readSpans(text.replace(/"endTimeUnixNano":"\d+"/, '"endTimeUnixNano":"0"'))).toThrow("ends before");
  });

  it("with a duplicate ID", () => {
    const [first, second] = spans.filter(({ service }) => service === "run").map(({ spanId }) => spanId);
    expect(() => readSpans(text.replaceAll(second!, first!))).toThrow("the same ID");
  });
});
