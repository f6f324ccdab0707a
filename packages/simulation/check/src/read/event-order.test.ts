import { describe, expect, test } from "vitest";
import { checkLinearizable } from "../linearizable.ts";
import { models } from "../models/models.ts";
import { readHistory } from "./read-history.ts";
import type { ReadOptions } from "./recorded-history.ts";

type Event = readonly [process: number, type: string, f: string, value: number | null, rest?: object];

const write = (events: readonly Event[]): string =>
  events.map(([process, type, f, value, rest]) => JSON.stringify({ process, type, f, value, ...rest })).join("\n");

function getVerdict(text: string, options: Partial<ReadOptions> = {}): string {
  return checkLinearizable(readHistory(text, { model: "register", ...options }).history, models.register).verdict;
}

/** Two clients' logs, concatenated. The read happened between the two writes. */
const buildJoinedHistory = (timeFields: (time: number) => object): string =>
  write([
    [0, "invoke", "write", 1, timeFields(100)],
    [0, "ok", "write", 1, timeFields(200)],
    [0, "invoke", "write", 2, timeFields(500)],
    [0, "ok", "write", 2, timeFields(600)],
    [1, "invoke", "read", null, timeFields(300)],
    [1, "ok", "read", 1, timeFields(400)],
  ]);

describe("concatenated client logs", () => {
  test.each([
    ["an index", (time: number) => ({ index: time })],
    ["numbers", (time: number) => ({ time })],
    ["an index of -1 and a time", (time: number) => ({ index: -1, time })],
    ["an index that restarts for each client", (time: number) => ({ index: (time / 100 - 1) % 2, time })],
    ["dates", (time: number) => ({ time: `2024-11-01T10:00:00.${time}Z` })],
    [
      "dates in two time zones",
      (time: number) => ({ time: `2024-11-01T1${time > 400 ? "1" : "0"}:00:00,${time}+0${time > 400 ? "1" : "0"}00` }),
    ],
  ])("are ordered by %s", (_, timeFields) => {
    expect(getVerdict(buildJoinedHistory(timeFields))).toBe("holds");
  });

  test("are ordered by nanoseconds since 1970, which don't fit in a double", () => {
    const text = buildJoinedHistory((time) => ({ time })).replaceAll(/"time":(\d+)/g, '"time":1730419200000000$1');
    expect(getVerdict(text)).toBe("holds");
    expect(getVerdict(text.replaceAll(/"time":(\d+)/g, '"time":"$1"'))).toBe("holds");
  });

  test("don't hide a violation", () => {
    // In file order, the read comes first.
    const text = write([
      [1, "invoke", "read", null, { time: 300 }],
      [1, "ok", "read", null, { time: 400 }],
      [0, "invoke", "write", 1, { time: 100 }],
      [0, "ok", "write", 1, { time: 200 }],
    ]);
    expect(getVerdict(text)).toBe("violated");
    expect(getVerdict(text.replaceAll(/,"time":\d+/g, ""))).toBe("holds");
  });
});

test("a log with the newest line first is reversed", () => {
  const lines = buildJoinedHistory((time) => ({ time })).split("\n");
  const byTime = lines.toSorted(
    (a, b) => (JSON.parse(a) as { time: number }).time - (JSON.parse(b) as { time: number }).time,
  );
  expect(getVerdict(byTime.toReversed().join("\n"))).toBe("holds");
});

test("the order is unknown if a process's clock goes backward", () => {
  const text = write([
    [0, "invoke", "write", 1, { time: 100 }],
    [0, "ok", "write", 1, { time: 50 }],
    [1, "invoke", "read", null, { time: 60 }],
    [1, "ok", "read", 1, { time: 70 }],
  ]);
  expect(() => getVerdict(text)).toThrow("Line 2: this process's clock goes backward");
});

test.each(["time", "index"])("one missing %s doesn't hide a stale read in concatenated logs", (field) => {
  const text = write([
    [1, "invoke", "read", null, { [field]: 300 }],
    [1, "ok", "read", null, { [field]: 400 }],
    [0, "invoke", "write", 1],
    [0, "ok", "write", 1, { [field]: 200 }],
  ]);
  expect(() => getVerdict(text)).toThrow(`Line 3: this event has no valid ${field}`);
  expect(getVerdict(text.replaceAll(/,"(time|index)":\d+/g, ""))).toBe("holds");
});

test("events with equal times are flagged and can be treated as overlapping", () => {
  const text = write([
    [0, "invoke", "write", 1, { time: 1 }],
    [0, "ok", "write", 1, { time: 2 }],
    [1, "invoke", "read", null, { time: 2 }],
    [1, "ok", "read", null, { time: 3 }],
  ]);
  expect(readHistory(text, { model: "register" }).hasEqualTimes).toBe(true);
  expect(getVerdict(text)).toBe("violated");
  expect(getVerdict(text, { equalTimes: "overlap" })).toBe("holds");
});
