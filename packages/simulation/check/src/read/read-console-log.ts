import { createErrorAt } from "../history-error.ts";
import { EdnReader } from "./edn.ts";
import type { HistoryEvent } from "./event.ts";

/** Matches `0 :invoke :read nil` at the end of a line, after any logger prefix. */
const operationLine = /(?:^|[\s\]])(\d+|:[\w-]+)\s+(:invoke|:ok|:fail|:info)\s+(:[\w.\-/]+)(?:\s+(\S.*))?$/;
/** Matches a truncated operation line from Jepsen's logger. */
const truncatedLine = /jepsen\.util\s*[-:]\s*\d+(?:\t.*)?$/;

export const isConsoleLog = (text: string): boolean =>
  text.split("\n").some((line) => operationLine.test(line.trimEnd()));

/**
 * Reads the console log of old Jepsen versions. Each operation's line ends with its process, type, function, and value.
 * Other lines are skipped.
 */
export function readConsoleLog(
  text: string,
  emit: (event: HistoryEvent) => void,
  skip?: (description: string) => void,
): void {
  let linePrefix = "";
  for (let start = 0; start < text.length;) {
    const newline = text.indexOf("\n", start);
    const end = newline === -1 ? text.length : newline;
    const line = text.slice(start, end).trimEnd();
    const match = operationLine.exec(line);
    if (match !== null) {
      emit(parseEvent(text, start, match));
      linePrefix = line.slice(0, line.indexOf(match[1]!, match.index));
    } else if (truncatedLine.test(line) || (newline === -1 && line !== "" && linePrefix.startsWith(line))) {
      const expected = "process, type, function, and value, as in: 0\\t:invoke\\t:read\\tnil";
      throw createErrorAt(text, start, `this line is truncated: expected ${expected}. Remove it or complete it.`);
    } else if (line !== "") skip?.("lines that aren't operations");
    start = end + 1;
  }
}

function parseEvent(text: string, start: number, match: RegExpExecArray): HistoryEvent {
  const [, process = "", type = "", f = "", rest] = match;
  const isProcess = !process.startsWith(":");
  if (rest === undefined && isProcess) {
    throw createErrorAt(text, start, "this line is truncated: expected a value at the end. Remove it or complete it.");
  }
  const valueStart = start + match.index + match[0].length - (rest?.length ?? 0);
  const valueEnd = start + match.index + match[0].length;
  const event = {
    offset: start,
    process: isProcess ? Number(process) : process,
    index: undefined,
    type,
    f,
    key: undefined,
  };
  // A nemesis's value may not be valid EDN.
  const value = isProcess ? new EdnReader(text, valueStart, valueEnd).read() : null;
  // A keyword such as :timed-out is an error reason, not a value.
  const isReason = (type === ":info" || type === ":fail") && typeof value === "string" && value.startsWith(":");
  return { ...event, value: isReason ? undefined : value };
}
