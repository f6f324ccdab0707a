import { expect, it } from "vitest";
import { models } from "../models/models.ts";
import { checkRegisterStream } from "../read/check-stream.ts";
import { judgeText, modelNames } from "./judge-text.ts";
import type { Question } from "./judge-text.ts";

/** An invocation and its completion, in EDN. `completion` holds the completion's fields after its type. */
const operation = (f: string, input: string, completion = `:value ${input}`, type = "ok"): string =>
  `{:process 0, :type :invoke, :f :${f}, :value ${input}}\n{:process 0, :f :${f}, :type :${type}, ${completion}}\n`;

const write = operation("write", "1");
const read = (value: string): string => operation("read", "nil", `:value ${value}`);

it.each(modelNames)("%s doesn't pass a history with no client operations", (model) => {
  expect(judgeText("{:process :nemesis, :type :info, :f :start}", { model }).verdict.verdict).toBe("unknown");
});

const unknownCases: readonly (readonly [name: string, text: string, says: string, question?: Question])[] = [
  [
    "every operation failed",
    operation("write", "1", "", "fail") + operation("read", "nil", "", "info"),
    "no operation succeeded",
  ],
  ["every read timed out", write + operation("read", "nil", "", "info"), "No read succeeded"],
  [
    "a bank only has transfers",
    operation("transfer", "{:from 0, :to 1, :amount 5}") + operation("read", "nil", "", "info"),
    "No read succeeded",
  ],
  ["transactions only write", operation("txn", "[[:append 1 1]]"), "No read succeeded"],
  ["every transaction failed", operation("txn", "[[:append 1 1]]", "", "fail"), "no operation succeeded"],
  ["the results are in another field", write + operation("read", "nil", ":result 2"), "No read has a result"],
  [
    "one result is in another field",
    write + read("1") + operation("read", "nil", ":result 2"),
    "Not every successful read",
  ],
  ["one read has no result", write + read("1") + operation("read", "nil", ""), "Not every successful read"],
  ["no ID has a value", operation("generate", "nil", ":id 1"), "no ID was generated"],
  [
    "a session has a cas",
    operation("cas", "[nil 1]") + read("nil"),
    "only be checked for reads and writes",
    { consistency: "read-your-writes" },
  ],
  ["a drain leaves a value behind", operation("enqueue", "1") + operation("drain", "nil", ":value []"), "may be lost"],
];

it.for(unknownCases)("has no verdict if %s", ([, text, message, question]) => {
  const { verdict, transactions } = judgeText(text, question);
  expect(verdict).toMatchObject({ verdict: "unknown", message: expect.stringContaining(message) as string });
  expect(transactions?.strongest ?? []).toEqual([]);
});

const warningCases: readonly (readonly [text: string, warning: string, question?: Question])[] = [
  [write + operation("read", "nil", ":value 1, :node n1, :stale? true"), "Ignored fields: node, stale?."],
  [
    '{"process": 0, "f": "read", "output": null, "called": 1, "returned": 2, "status": "timeout"}',
    "Ignored fields: status.",
  ],
  [
    '{"meta": 1, "ops": [{"process": 0, "f": "read", "output": null, "called": 1, "returned": 2}]}',
    "Ignored fields: meta.",
  ],
  [
    '{"ClientId": 0, "Input": {"op": "get", "key": "a", "version": 3}, "Call": 1, "Output": {"value": ""}, "Return": 2}',
    "Ignored fields: input.version.",
  ],
  [operation("add", "1", ":value 7") + read("1"), "Skipped results of add, which the model doesn't check: 1."],
  [operation("acquire", "nil", ":value false"), "Skipped results of acquire, which the model doesn't check: 1."],
  [write + operation("read", "nil", ':value 1, :time "noon"'), "Not every event has a valid index or time"],
  [operation("txn", "[[:append 1 1] [:r 1 [1]]]"), "Ignored --initial", { initial: 0 }],
  [
    operation("put", "[:a 1]") + operation("put", "[:b 2]") + operation("get", "[:a nil]", ":value [:a 1]"),
    "the order of writes to different keys",
    { consistency: "monotonic-writes" },
  ],
  [read("[]") + operation("add", "1") + read("[1]"), "weren't compared with the final state: 1.", { model: "g-set" }],
];

it.for(warningCases)("passes %j with the warning %j", ([text, warning, question]) => {
  const { verdict, recorded } = judgeText(text, question);
  expect(verdict.verdict).toBe("holds");
  expect(recorded.warnings.join("\n")).toContain(warning);
});

it("only needs a read for a custom model if the history attempts one", () => {
  const model = { name: "./mine.ts", model: models.register };
  const judge = (text: string): string => judgeText(text, { model }).verdict.verdict;
  expect([judge(write), judge(write + operation("read", "nil", "", "info"))]).toEqual(["holds", "unknown"]);
});

const addKey = (key: string, text: string): string => text.replaceAll(":process 0,", `:process 0, :key ${key},`);

it.each([
  ["g-set", read("[9]") + operation("add", "1") + read("[1]")],
  ["g-set", addKey("1", operation("add", "1")) + addKey("2", read("[1]"))],
  ["pn-counter", read("nil")],
  ["pn-counter", operation("add", "3") + read("[3]")],
] as const)("%s rejects %j", (model, text) => {
  expect(judgeText(text, { model }).verdict.verdict).toBe("violated");
});

it.each([
  [operation("txn", "[[:append 1 1] [:w 1 2]]"), "Line 1: list-append doesn't support the step"],
  [addKey("1", write).replace(":key 1", ":key 2"), "Line 2: this write was invoked on key 2 but completes on key 1"],
  ['{"ops": [{"client": 0, "op": "get", "call_us": 1}]}', "A whole operation needs process, f, called, returned"],
])("rejects %j", (text, message) => {
  expect(() => judgeText(text)).toThrow(message);
});

it("doesn't pass a stream that has no reads or has unmatched events", async () => {
  expect(await checkRegisterStream([write])).toMatchObject({ verdict: "unknown" });
  expect(await checkRegisterStream([write, read("1")])).toMatchObject({ verdict: "holds" });
  const misplaced = operation("read", "nil", ":result 2");
  expect(await checkRegisterStream([write, read("1"), misplaced])).toMatchObject({ verdict: "unknown" });
  const unmatched = "{:process 1, :type :ok, :f :read, :value 9}";
  await expect(checkRegisterStream([write, unmatched])).rejects.toThrow(
    "Line 3: process 1 completes an operation it never invoked",
  );
});

it("doesn't pass a stream whose times show that it's out of order", async () => {
  const at = (time: number, text: string): string => text.replaceAll(":process 0,", `:process 0, :time ${time},`);
  await expect(checkRegisterStream([at(2, read("nil")), at(1, write)])).rejects.toThrow(
    "Line 3: this event is out of order",
  );
  await expect(checkRegisterStream([read("nil"), at(2, read("nil")), at(1, write)])).rejects.toThrow(
    "Line 5: this event is out of order",
  );
});
