import { HistoryError } from "../history-error.ts";
import { models } from "../models/models.ts";
import { recordsModels } from "../records/records-models.ts";
import { transactionModels } from "../transactions/transaction-model.ts";
import { ManyKeysError, OverlapError } from "./fields.ts";
import { detectFormat } from "./detect-format.ts";
import { readOrdered } from "./read-ordered.ts";
import type { ReaderOptions } from "./read-ordered.ts";
import { readSessions } from "./read-sessions.ts";
import type { Reading, ReadOptions, RecordedHistory } from "./recorded-history.ts";
import { isTransactional } from "./recorded-model.ts";

/**
 * Parses a history in any format. If the text is ambiguous, the result says so, and the caller has to compare the
 * verdicts of the other readings.
 *
 * @throws HistoryError with the line number.
 */
export function readRecorded(text: string, options: ReadOptions & Reading): RecordedHistory {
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

function readWithModel(text: string, { model: modelOrName, ...options }: ReadOptions & ReaderOptions): RecordedHistory {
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
