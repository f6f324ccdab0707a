import { HistoryError } from "../history-error.ts";
import { models } from "../models/models.ts";
import { recordsModels } from "../records/records-models.ts";
import { transactionModels } from "../transactions/transaction-model.ts";
import { ManyKeysError, OverlapError } from "./fields.ts";
import { detectFormat } from "./detect-format.ts";
import { readOrdered } from "./read-ordered.ts";
import { readSessions } from "./read-sessions.ts";
import type { ReadOptions, RecordedHistory } from "./recorded-history.ts";
import { isTransactional } from "./recorded-model.ts";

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
 * Parsing takes linear time, or O(n log n) if events have to be sorted.
 *
 * @throws HistoryError with the line number.
 * @example
 * const { history, warnings } = readHistory(text, { model: "cas-register" });
 */
export function readHistory(text: string, options: ReadOptions): RecordedHistory {
  try {
    return readWithModel(text, options);
  } catch (error) {
    // In Go, an unset field is 0.
    if (!(error instanceof OverlapError) || !/"ClientId"/i.test(text) || /"ClientId"\s*:\s*[^0\s]/i.test(text))
      throw error;
    const parsedHistory = readWithModel(text, { ...options, hasNoClientIds: true });
    return {
      ...parsedHistory,
      warnings: ["No call has a client ID, so each call was treated as a separate client.", ...parsedHistory.warnings],
    };
  }
}

function readWithModel(
  text: string,
  { model: modelOrName, ...options }: ReadOptions & { readonly hasNoClientIds?: boolean },
): RecordedHistory {
  const model =
    typeof modelOrName === "string" ? { ...models, ...transactionModels, ...recordsModels }[modelOrName] : modelOrName;
  const format = detectFormat(text);
  if (format === "PolySI" || format === "dbcop") {
    if (isTransactional(model)) return readSessions(text, format);
    throw new HistoryError(`${format} files contain register transactions. Use the rw-register model.`);
  }
  try {
    return readOrdered(text, format, model, options);
  } catch (error) {
    if (!(error instanceof ManyKeysError) || model.partition === undefined) throw error;
    // This is jepsen.independent's format.
    const parsedHistory = readOrdered(text, format, { ...model, keyed: true }, options);
    return {
      ...parsedHistory,
      warnings: ["The history has several keys; each is checked separately.", ...parsedHistory.warnings],
    };
  }
}
