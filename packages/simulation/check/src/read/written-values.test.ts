import { expect, test } from "vitest";
import { checkLinearizable } from "../linearizable.ts";
import { models } from "../models/models.ts";
import { readHistory } from "./read-history.ts";

/** Checks a sequential history. Each line has the process, function, input, completion type, and completion value. */
function getVerdict(lines: readonly string[]): string {
  const text = lines.map((line, process) => {
    const [f = "", input = "", type = "", output = ""] = line.split(" | ");
    const start = `{:process ${process}, :f :${f}`;
    return `${start}, :type :invoke, :value ${input}}\n${start}, :type :${type}, :value ${output}}`;
  });
  return checkLinearizable(readHistory(text.join("\n"), { model: "register" }).history, models.register).verdict;
}

test.each([
  [
    "a version along with the value",
    ['write | "v1" | ok | {:value "v1", :version 8}', 'read | nil | ok | {:value "v1", :version 8}'],
    "holds",
  ],
  ["a value that the system chose", ["write | nil | ok | 17", "read | nil | ok | 17"], "holds"],
  [
    "a value that was read after it was replaced",
    ["write | 1 | ok | [1 8]", "write | 2 | ok | [2 9]", "read | nil | ok | [1 8]"],
    "violated",
  ],
  [
    "the inferred value of an open write",
    ["write | 1 | ok | [1 8]", "write | 2 | info | nil", "read | nil | ok | [2 9]"],
    "holds",
  ],
  ["a status instead of a value", ['write | 3 | ok | "OK"', "read | nil | ok | 3"], "holds"],
  [
    "a row count that matches an earlier value",
    ["write | 1 | ok | 1", "write | 3 | ok | 1", "read | nil | ok | 3"],
    "holds",
  ],
  [
    "the previous value, which doesn't excuse a stale read",
    ["write | 1 | ok | nil", "write | 2 | ok | 1", "read | nil | ok | 1"],
    "violated",
  ],
])("a write completes with %s", (_, lines, expected) => {
  expect(getVerdict(lines)).toBe(expected);
});
