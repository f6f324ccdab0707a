import { HistoryError } from "../history-error.ts";
import { judgeParsed, resolveModel } from "../verdicts/judge-text.ts";
import type { ChosenModel } from "../verdicts/consistency.ts";
import type { ParsedText } from "../verdicts/judge-text.ts";
import { describeTimeConflict } from "./event-order.ts";
import { describePossibleKeys, withoutIds } from "./possible-keys.ts";
import { readRecorded } from "./read-recorded.ts";
import type { ReadOptions, RecordedHistory } from "./recorded-history.ts";

/**
 * Parses a recorded history and detects its format:
 *
 * - **EDN** from Jepsen: maps such as `{:process 0, :type :invoke, :f :write, :value 3}`, in a vector or at the top
 *   level.
 * - **Elle's short form** of transactions, with completions and no invocations.
 * - **JSON events** with the same fields, in an array or one per line.
 * - **JSON operations**, such as `{"process": 0, "f": "read", "called": 1, "returned": 4, "output": 3}`. Writes use
 *   "input" or "value". An operation without "returned" is open. If the process continues after an unknown outcome,
 *   give both "returned" and `"outcome": "open"`.
 * - **CSV** with the same fields as column headers.
 * - **Porcupine** operations and events, as serialized by Go's encoding/json.
 * - **Console logs** from old Jepsen versions, such as `INFO jepsen.util - 0 :invoke :write 3`.
 * - **PolySI** and **dbcop** sessions of register transactions.
 *
 * `ok` completes an operation, and `fail` means it had no effect. After `info`, or with no completion, it's open. The
 * key is in the `key` field or in a `[key value]` pair. Events from non-clients, such as `:nemesis`, are skipped.
 *
 * Events are ordered by index if all have one, otherwise by time (numbers or ISO dates), otherwise by file order.
 * Parsing takes linear time, or O(n log n) if events have to be sorted. If the index and the time disagree, or an
 * unrecognized field could be the key, each reading is also checked, because only one of them can be returned.
 *
 * @throws HistoryError with the line number, or if the text is ambiguous in a way that may change the verdict.
 * @example
 * const { history, warnings } = readHistory(text, { model: "cas-register" });
 */
export function readHistory(text: string, options: ReadOptions): RecordedHistory {
  const recorded = readRecorded(text, options);
  const { timeConflict, possibleKeys, limit } = recorded;
  const consequence = "the verdict may depend on it";
  const problem =
    (possibleKeys && describePossibleKeys(possibleKeys, consequence)) ??
    (timeConflict && describeTimeConflict(timeConflict, consequence));
  if (problem === undefined || limit !== undefined) return recorded;
  const model = findCheckableModel(options.model);
  if (model === undefined) throw new HistoryError(problem);
  const { isOver, singleKey } = options;
  const { verdict, ambiguity, hasOnlyWrites } = judgeParsed({ question: { isOver, singleKey }, model, recorded, text });
  // There are no results for a key or an order to affect.
  if (hasOnlyWrites === true && ambiguity === undefined) return recorded;
  // A pass carries over to weaker guarantees. If every reading fails, the key may still decide a weaker one.
  const mayHaveKey = possibleKeys !== undefined && withoutIds(possibleKeys).length > 0;
  if (verdict.verdict === "holds" || (verdict.verdict === "violated" && !mayHaveKey)) return recorded;
  throw new HistoryError(ambiguity ?? problem);
}

/** Returns undefined for a model that only describes how to read operations. */
function findCheckableModel(model: ReadOptions["model"]): ParsedText["model"] | undefined {
  if (typeof model === "string") return resolveModel(model, undefined);
  return "step" in model ? { name: model.name ?? "custom", model: model as ChosenModel["model"] } : undefined;
}
