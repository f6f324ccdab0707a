import { describe, expect, it } from "vitest";
import { checkRegisterStream } from "../read/check-stream.ts";
import { readHistory } from "../read/read-history.ts";
import { RegisterStream } from "../register-stream.ts";
import { judgeText } from "./judge-text.ts";

type Event = readonly [process: number, type: string, f: string, value: unknown, time: number | undefined];

const numberLines = (events: readonly Event[]): string =>
  events
    .map(([process, type, f, value, time], index) => `${JSON.stringify({ index, process, type, f, value, time })}\n`)
    .join("");

const write = (value: number, called: number, returned: number | undefined): readonly Event[] => [
  [0, "invoke", "write", value, called],
  [0, "ok", "write", value, returned],
];
const read = (value: number | null, called: number, returned: number | undefined): readonly Event[] => [
  [1, "invoke", "read", null, called],
  [1, "ok", "read", value, returned],
];

const staleRead = numberLines([...read(null, 30, 40), ...write(1, 10, 20)]);
const stream = (text: string): ReturnType<typeof checkRegisterStream> => checkRegisterStream(text.split(/(?<=\n)/));

describe("an index that contradicts the time", () => {
  it.each([
    ["hides a stale read", staleRead, "passes in index order but fails in time order"],
    ["invents a violation", numberLines([...read(1, 30, 40), ...write(1, 10, 20)]), "fails in index order but passes"],
    [
      "has a return without a time",
      numberLines([...read(null, 30, undefined), ...write(1, 10, undefined)]),
      "can't be checked",
    ],
    ["has a return before its own call", numberLines([...write(1, 10, 20), ...read(1, 5, 4)]), "can't be checked"],
  ])("gives no verdict if it %s", async (_, text, consequence) => {
    const message = new RegExp(`time goes backward on line 3, and .*${consequence}.*Remove whichever field is wrong`);
    const unknown = { verdict: "unknown", message: expect.stringMatching(message) as string };
    expect(judgeText(text).verdict).toMatchObject(unknown);
    expect(await stream(text)).toMatchObject(unknown);
    expect(() => readHistory(text, { model: "register" })).toThrow(message);
  });

  it.each([
    ["holds", numberLines([...write(1, 10, 20), ...read(1, 19, 30)])],
    ["violated", numberLines([...write(1, 10, 20), ...write(2, 30, 40), ...write(3, 50, 60), ...read(1, 59, 70)])],
  ])("keeps the verdict if both orders give it: %s", async (verdict, text) => {
    expect(judgeText(text)).toMatchObject({ verdict: { verdict }, recorded: { warnings: [] } });
    expect(await stream(text)).toMatchObject({ verdict });
    expect(readHistory(text, { model: "register" }).timeConflict).toBeDefined();
  });

  it("is found in a return that's timed before an earlier line's call", async () => {
    const [[writeCall, writeReturn], [readCall, readReturn]] = [write(1, 10, 20), read(null, 30, 40)];
    const text = numberLines([writeCall!, readCall!, writeReturn!, readReturn!]);
    expect([judgeText(text).verdict.verdict, (await stream(text)).verdict]).toEqual(["unknown", "unknown"]);
  });

  it("is settled by removing either field", () => {
    expect(judgeText(staleRead.replaceAll(/"index":\d+,/g, "")).verdict.verdict).toBe("violated");
    expect(judgeText(staleRead.replaceAll(/,"time":\d+/g, "")).verdict.verdict).toBe("holds");
  });

  it("is found when the lines aren't in index order", () => {
    expect(judgeText(staleRead.split("\n").toReversed().join("\n")).verdict.verdict).toBe("unknown");
  });

  it("doesn't matter to a guarantee that ignores real time", () => {
    expect(judgeText(staleRead, { consistency: "sequential" }).verdict.verdict).toBe("holds");
  });

  it("needs no second check if it only swaps two calls", () => {
    const [[writeCall, writeReturn], [readCall, readReturn]] = [write(1, 10, 20), read(1, 9, 30)];
    expect(
      judgeText(numberLines([writeCall!, readCall!, writeReturn!, readReturn!])).recorded.timeConflict,
    ).toBeUndefined();
  });

  const append = [["append", "x", 1]];
  const emptyRead = [["r", "x", []]];

  it("leaves only the isolation levels that depend on the order unknown", () => {
    const text = numberLines([
      [1, "invoke", "txn", [["r", "x", null]], 30],
      [1, "ok", "txn", emptyRead, 40],
      [0, "invoke", "txn", append, 10],
      [0, "ok", "txn", append, 20],
    ]);
    expect(judgeText(text, { consistency: "serializable" })).toMatchObject({
      verdict: { verdict: "holds" },
      transactions: { levels: { "strict-serializable": "unknown", "strong-session-serializable": "holds" } },
    });
    expect(judgeText(text).verdict.verdict).toBe("unknown");
  });

  it("can't reorder a session in Elle's short form", () => {
    const text = numberLines([
      [0, "ok", "txn", emptyRead, 20],
      [0, "ok", "txn", append, 10],
    ]);
    expect(judgeText(text).verdict.verdict).toBe("unknown");
  });

  it("isn't missed by a stream that finds a violation first", async () => {
    const text = numberLines([...read(1, 30, 40), ...write(1, 10, 20)]);
    await expect(stream(text.replaceAll(/"index":\d+,/g, ""))).rejects.toThrow("Line 3: this event is out of order");
  });

  const writes = Array.from({ length: 11_000 }, (_, value) => write(value, 10 * value, 10 * value + 5)).flat();

  it("is compared in a long stream, unless it reaches back too far", async () => {
    const verdictWith = async (events: readonly Event[]): Promise<string> =>
      (await checkRegisterStream([numberLines([...writes, ...events])])).verdict;
    expect(await verdictWith(read(10_999, 109_994, 110_000))).toBe("holds");
    expect(await verdictWith(read(10_999, 1, 2))).toBe("unknown");
  });

  it("doesn't excuse a violation that a stream found long before it", async () => {
    const text = numberLines([...read(-7, 0, 0), ...writes, ...read(10_999, 109_994, 110_000)]);
    expect(await checkRegisterStream([text])).toMatchObject({ verdict: "violated" });
  });
});

it("keeps a write's return in one order of a stream out of the other", () => {
  const original = new RegisterStream();
  original.add({ type: "invoke", process: 0, isWrite: true, value: 1 });
  const copy = original.clone();
  original.add({ type: "ok", process: 0 });
  const readInitial = (checker: RegisterStream): string | undefined =>
    checker.add({ type: "invoke", process: 1 }) ?? checker.add({ type: "ok", process: 1, value: null });
  expect([readInitial(copy), readInitial(copy)]).toEqual([undefined, undefined]);
  expect(readInitial(original)).toBeDefined();
});
