import { TraceKind } from "@fieldbook/engine";
import { describe, expect, it } from "vitest";
import { toPerfettoJson } from "./perfetto-json.ts";
import { simulateKeyValue, simulateRegister } from "./testing/recorded-runs.ts";
import { readTraceEvents } from "./testing/trace-event-rules.ts";

const run = simulateKeyValue(1);
const events = readTraceEvents(toPerfettoJson(run));
const countEntries = (kind: number): number => run.trace.filter((entry) => entry.kind === kind).length;
const processes = new Map(
  events.filter(({ name }) => name === "process_name").map(({ pid, args }) => [args?.name, pid]),
);

it("follows the format's rules under any network faults", () => {
  for (const other of [simulateKeyValue(2), simulateKeyValue(3), simulateRegister(3, true)]) {
    expect(() => readTraceEvents(toPerfettoJson(other))).not.toThrow();
  }
});

it("has a process for each endpoint, and one for the run", () => {
  expect([...processes.keys()]).toEqual([...run.endpoints, "run"]);
});

it("has a slice on the client for each operation, from call to response", () => {
  const slices = events.filter(({ cat }) => cat === "operation");
  const actualSlices = slices.map(({ name, pid, ts, dur, args }) => [name, pid, ts, dur, args?.outcome]);
  expect(actualSlices).toHaveLength(run.history.length);
  for (const { f, client, calledAt, returnedAt, outcome } of run.history) {
    if (outcome === "open") continue;
    const pid = processes.get(`c${client + 1}`);
    expect(actualSlices).toContainEqual([f, pid, calledAt, returnedAt - calledAt, outcome]);
  }
});

it("has an arrow for each delivered message, bound to a slice at both ends", () => {
  const arrows = events.filter(({ ph }) => ph === "f");
  expect(arrows).toHaveLength(countEntries(TraceKind.deliver));
  const deliveries = run.trace.filter(({ kind }) => kind === TraceKind.deliver);
  for (const { time, b, c } of deliveries) {
    expect(arrows.find(({ id }) => id === String(c))).toMatchObject({ ts: time, pid: b + 1 });
  }
});

it("shows lost messages, marks, and node logs as instant events", () => {
  const names = events.filter(({ ph }) => ph === "i").map(({ name }) => name);
  expect(names.filter((name) => name.startsWith("lost: "))).toHaveLength(countEntries(TraceKind.drop));
  expect(names.filter((name) => name.startsWith("log: "))).toHaveLength(countEntries(TraceKind.log));
  expect(names).toContain("mark: write replicated");
});

it("has lanes for each node's state and downtime", () => {
  const listEventsOn = (node: number, cat: string) =>
    events.filter((event) => event.pid === node + 1 && event.cat === cat);
  const nodeStates = run.states.filter(({ node }) => node === 0);
  expect(listEventsOn(0, "state").map(({ name, ts }) => [name, ts])).toEqual(
    nodeStates.map(({ text, at }) => [text, at]),
  );
  expect(listEventsOn(2, "fault")).toMatchObject([{ name: "down", ts: 30_000, dur: 40_000 }]);
});

it("counts messages in flight, including those left at the end of the run", () => {
  const counts = events.filter(({ ph }) => ph === "C").map(({ args }) => args?.messages as number);
  expect(Math.min(...counts)).toBeGreaterThanOrEqual(0);
  const sent = countEntries(TraceKind.send) + countEntries(TraceKind.duplicate);
  expect(counts.at(-1)).toBe(sent - countEntries(TraceKind.deliver) - countEntries(TraceKind.drop));
});

it("shows each fault from start to end", () => {
  const [begin, end] = events.filter(({ name, cat }) => name === "partition" && cat === "fault");
  expect([begin?.ph, begin?.ts, end?.ph, end?.ts]).toEqual(["b", 20_000, "e", 60_000]);
});

it("shows unknown trace entries as instant events in their endpoint's lane", () => {
  const unknownEntries = [1, -1].map((a) => ({ time: run.endedAt, kind: 99, a, b: 0, c: 0, label: "mystery" }));
  const exported = readTraceEvents(toPerfettoJson({ ...run, trace: [...run.trace, ...unknownEntries] }));
  const instants = exported.filter(({ name }) => name === "event 99: mystery");
  expect(instants.map(({ pid, s }) => [pid, s])).toEqual([
    [2, "t"],
    [processes.get("run"), "p"],
  ]);
});

describe("a corrupt trace is rejected", () => {
  const text = toPerfettoJson(run);
  /** Extends a node's first state slice into the middle of its second. */
  const overlapSlices = (json: string): string => {
    const parsed = JSON.parse(json) as { traceEvents: { cat?: string; pid: number; ts: number; dur: number }[] };
    const [first, ...later] = parsed.traceEvents.filter(({ cat, pid }) => cat === "state" && pid === 1);
    const next = later.find(({ dur }) => dur > 1)!;
    first!.dur = next.ts + 1 - first!.ts;
    return JSON.stringify(parsed);
  };
  const corruptions: Readonly<Record<string, (json: string) => string>> = {
    "when truncated": (json) => json.slice(0, -20),
    "without events": (json) => json.replace("traceEvents", "events"),
    "with an unknown phase": (json) => json.replace('"ph":"X"', '"ph":"Y"'),
    "with a time as a string": (json) => json.replace(/"ts":(\d+)/, '"ts":"$1"'),
    "with overlapping slices": overlapSlices,
    "with an arrow that never ends": (json) => json.replace('"ph":"f"', '"ph":"i","s":"t"'),
    "with an arrow that isn't bound to a slice": (json) => json.replace(/"ts":\d+,"ph":"f"/, '"ts":399999,"ph":"f"'),
    "with a fault that never ends": (json) => json.replace(/,\{[^{}]*"ph":"e"[^{}]*\}/, ""),
    "without a process name": (json) => json.replace('"process_name"', '"process_sort_index"'),
  };
  for (const [label, corrupt] of Object.entries(corruptions)) {
    it(label, () => {
      expect(corrupt(text)).not.toBe(text);
      expect(() => readTraceEvents(corrupt(text))).toThrow();
    });
  }
});
