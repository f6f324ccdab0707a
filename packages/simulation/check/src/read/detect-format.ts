import { HistoryError } from "../history-error.ts";
import { isConsoleLog } from "./read-console-log.ts";
import { findHeader } from "./read-csv.ts";
import { detectSessionFormat } from "./read-sessions.ts";
import type { HistoryForm } from "./recorded-history.ts";

const jsonStart = /^[\s\uFEFF]*(?:\[\s*)?\{\s*["}]/;
const ednStart = /^[\s,\uFEFF]*[[({#;]/;

/** @throws HistoryError if the format is unknown. */
export function detectFormat(text: string): HistoryForm {
  if (/^[\s\uFEFF]*$/.test(text)) {
    throw new HistoryError("The history is empty.");
  }
  const sessionFormat = detectSessionFormat(text);
  if (sessionFormat !== undefined) return sessionFormat;
  if (jsonStart.test(text)) return "JSON";
  // A log line may begin with a date in brackets.
  if (ednStart.test(text) && !/^\s*\[\d/.test(text)) return "EDN";
  if (isConsoleLog(text)) return "console log";
  if (findHeader(text) !== undefined) return "CSV";
  throw new HistoryError(
    "This isn't a history in a known format. Expected EDN operation maps, such as " +
      "{:process 0, :type :invoke, :f :read, :value nil}; the same as JSON or CSV; Jepsen's console log; or a PolySI " +
      "or dbcop file. See docs/guides/check.md for examples.",
  );
}
