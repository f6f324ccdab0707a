import type { RecordsModelName, recordsModels } from "../records/records-models.ts";
import { readHistory } from "../read/read-history.ts";

/** A model, sequential operations as "process | operation | input | result" in EDN, and the expected output. */
export type RecordsExample = readonly [model: RecordsModelName, operations: readonly string[], says: string];

/** Returns the explanation for a violation, or else the verdict. */
export function checkExample(models: typeof recordsModels, [model, operations]: RecordsExample): string {
  const events = operations.flatMap((text) => {
    const [process = "", f = "", invoked = "", completed = ""] = text.split(" | ");
    const start = `{:process ${process}, :f :${f}`;
    const type = completed === "failed" ? "fail" : completed === "unknown" ? "info" : "ok";
    const value = type === "ok" ? completed : invoked;
    return [`${start}, :type :invoke, :value ${invoked}}`, `${start}, :type :${type}, :value ${value}}`];
  });
  const verdict = models[model].check(readHistory(events.join("\n"), { model }).history);
  return verdict.verdict === "violated" ? verdict.contradiction.says : verdict.verdict;
}

const adds = ["0 | add | 1 | 1", "1 | add | 2 | unknown"];
const readPair = (process: number, x: string, y: string): string =>
  `${process} | txn | [[:r :x nil] [:r :y nil]] | [[:r :x ${x}] [:r :y ${y}]]`;

export const recordsExamples: readonly RecordsExample[] = [
  ["unique-ids", ["0 | generate | nil | 7", "1 | generate | nil | 8"], "holds"],
  ["unique-ids", ["0 | generate | nil | 7", "1 | generate | nil | failed", "1 | generate | nil | failed"], "holds"],
  [
    "unique-ids",
    ["0 | generate | nil | 7", "1 | generate | nil | 7"],
    "7 was generated twice, for process 0 and for process 1.",
  ],
  ["g-set", [...adds, "2 | read | nil | [1 2]", "3 | read | nil | #{1}"], "holds"],
  [
    "g-set",
    [...adds, "2 | read | nil | [1]", "3 | read | nil | [2]"],
    "Process 0's add of 1 was acknowledged, but it's missing from process 3's final read.",
  ],
  ["g-set", ["2 | read | nil | []", ...adds, "2 | read | nil | [1]"], "holds"],
  ["g-set", [...adds, "2 | read | nil | [1 3]"], "Process 2 read 3, which was never added."],
  ["g-set", ["0 | read | nil | []", "0 | add | 1 | 1"], "unknown"],
  ["pn-counter", [...adds, "2 | read | nil | 1", "3 | read | nil | 3"], "holds"],
  [
    "pn-counter",
    [...adds, "2 | read | nil | 2"],
    "Process 2's final read returned 2, but the acknowledged updates add up to 1.",
  ],
  ["long-fork", [readPair(0, "1", "nil"), readPair(1, "1", "1")], "holds"],
  ["long-fork", [readPair(0, "1", "nil"), readPair(1, "nil", "1")], "neither write can have come first"],
];
