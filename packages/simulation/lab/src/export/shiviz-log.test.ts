import { TraceKind } from "@fieldbook/engine";
import type { Run } from "@fieldbook/engine";
import type { TraceEntry } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { toShivizLog } from "./shiviz-log.ts";
import { simulateKeyValue, simulateRegister } from "./testing/recorded-runs.ts";
import { happenedBefore, readShiviz } from "./testing/shiviz-reader.ts";

// The second run delivers a duplicate whose original was lost.
const runs = [simulateKeyValue(1), simulateKeyValue(36), simulateRegister(3, true)];

/** The trace entries that belong to a host, each with its host. */
const listEvents = (run: Run): { readonly host: number; readonly entry: TraceEntry }[] =>
  run.trace.flatMap((entry) => {
    const { kind, a, b } = entry;
    if (kind === TraceKind.drop || kind === TraceKind.duplicate || kind === TraceKind.end) return [];
    const isFault = kind === TraceKind.cut || kind === TraceKind.heal;
    const host = kind === TraceKind.deliver || isFault ? b : a;
    return host < 0 ? [] : [{ host, entry }];
  });

/** The happens-before relation, from each host's event order and each message's send and delivery (Lamport 1978). */
function computeHappensBefore(run: Run): ReadonlySet<number>[] {
  const before: Set<number>[] = [];
  const latest = new Map<number, number>();
  const sentIn = new Map<number, number>();
  const events = listEvents(run);
  let event = 0;
  for (const entry of run.trace) {
    if (entry.kind === TraceKind.duplicate) sentIn.set(entry.c, latest.get(entry.a)!);
    if (events[event]?.entry !== entry) continue;
    const { host } = events[event]!;
    const causes = [latest.get(host), entry.kind === TraceKind.deliver ? sentIn.get(entry.c) : undefined];
    before.push(new Set(causes.flatMap((cause) => (cause === undefined ? [] : [cause, ...before[cause]!]))));
    if (entry.kind === TraceKind.send) sentIn.set(entry.c, event);
    latest.set(host, event);
    event += 1;
  }
  return before;
}

describe("the log", () => {
  it("has a two-line entry for every host event, matching ShiViz's default expression", () => {
    for (const run of runs) {
      const events = readShiviz(toShivizLog(run));
      expect(events.map(({ host }) => host)).toEqual(listEvents(run).map(({ host }) => run.endpoints[host]));
    }
  });

  it("has clocks that order two events exactly when one happened before the other", () => {
    for (const run of runs) {
      const events = readShiviz(toShivizLog(run));
      const before = computeHappensBefore(run);
      const mismatches = [];
      let concurrent = 0;
      for (const [first, a] of events.entries()) {
        for (const [second, b] of events.entries()) {
          const isBefore = happenedBefore(a, b);
          if (isBefore !== before[second]!.has(first)) mismatches.push([a, b]);
          if (first !== second && !isBefore && !happenedBefore(b, a)) concurrent += 1;
        }
      }
      expect(mismatches).toEqual([]);
      expect(concurrent).toBeGreaterThan(events.length);
    }
  });

  it("reports a lost message and the reason", () => {
    expect(toShivizLog(runs[0]!)).toMatch(/^\d\.\d{6} s: sends \w+( \w)? to n\d \(lost: partition\)$/m);
  });

  it("keeps multiline or clock-like text on one line", () => {
    expect(toShivizLog(runs[0]!)).toMatch(/^\d\.\d{6} s: log: \{"read": "\w", "by": "c\d"\}$/m);
  });
});

describe("a corrupt log is rejected", () => {
  const log = toShivizLog(runs[0]!);

  it("when an event is missing", () => {
    const lines = log.split("\n");
    expect(() => readShiviz([...lines.slice(0, 40), ...lines.slice(42)].join("\n"))).toThrow("its own events");
  });

  it("when a line is missing", () => {
    expect(() => readShiviz(log.slice(log.indexOf("\n") + 1))).toThrow();
  });

  it("when a clock goes backward or refers to a missing event", () => {
    const [original] = /(?<=^n1 .*"n2":)\d+(?=[,}])/m.exec(log)!;
    const corrupt = (to: string): string => log.replace(/(?<=^n1 .*"n2":)\d+(?=[,}])/m, to);
    expect(() => readShiviz(corrupt(original))).not.toThrow();
    expect(() => readShiviz(corrupt("999"))).toThrow("that doesn't exist");
    const last = log.lastIndexOf('"n2":');
    expect(() => readShiviz(`${log.slice(0, last)}${log.slice(last).replace(/\d+(?=[,}])/, "1")}`)).toThrow(
      /a clock that's behind|count/,
    );
  });
});
