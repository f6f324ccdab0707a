import type { Fault, Message, RunResult, TraceEntry } from "../model.ts";
import { describeMessage, toPlainText } from "./describe-message.ts";

const maxRows = 50;
const maxTextLength = 80;
const margin = " ".repeat(10);

export const formatMs = (ms: number): string => (ms >= 1000 ? `${Number((ms / 1000).toFixed(1))} s` : `${ms} ms`);

function describeFault(fault: Fault, { from, to, segment, commits }: Message): string {
  if (fault.kind === "reset") {
    if (segment === "syn") return "the connection is refused";
    const result = fault.deliveredPercent === 0 ? "lost" : fault.deliveredPercent === 100 ? "delivered" : "truncated";
    return `${result}, and the connection is ${fault.closeWith === "fin" ? "closed" : "reset"}`;
  }
  const duration = formatMs(fault.durationMs);
  if (fault.kind === "slow-commit") {
    return `${commits > 1 ? `write ${fault.index + 1} of ${commits}` : "runs now, but"} takes ${duration} to commit`;
  }
  if (fault.kind === "delay") return `${fault.deliveredPercent > 0 ? "partly " : ""}delayed by ${duration}`;
  if (fault.kind === "partition") return `${from} and ${to} are partitioned for ${duration}`;
  if (fault.kind === "pause") return `${fault.host} pauses for ${duration}`;
  const when = !fault.isSent && fault.host === from ? " before sending this" : "";
  return `${fault.host} crashes${when} and is down for ${duration}`;
}

function describeEntry(entry: TraceEntry): string | undefined {
  if ("note" in entry) return toPlainText(entry.note);
  return entry.phase === "startup" ? undefined : (describeMessage(entry) ?? (entry.fault && "(handshake)"));
}

/** Draws a run as a sequence diagram. A long one only shows the test's messages, the faults, and the end. */
export function drawDiagram({ trace, logs }: RunResult): string {
  const hosts = [...logs.keys()];
  const columns = hosts.map((name) => name.padEnd(Math.max(7, name.length + 2)));
  const lanes = columns
    .map(({ length }) => "|".padEnd(length))
    .join("")
    .trimEnd();
  const offsetOf = (name: string): number => columns.slice(0, hosts.indexOf(name)).join("").length;
  const rows = trace.flatMap((entry) => {
    const text = describeEntry(entry);
    if (text === undefined) return [];
    const message = "note" in entry ? undefined : entry;
    const [from, to] = [offsetOf(entry.from), offsetOf(message?.to ?? entry.from)];
    const cells = lanes.split("").fill("-", Math.min(from, to) + 1, Math.max(from, to));
    const isLost = message?.fault !== undefined && message.arrivedAtMicros === undefined;
    cells[to + Math.sign(from - to)] = from === to ? "*" : isLost ? "x" : from < to ? ">" : "<";
    const label = text.length > maxTextLength ? `${text.slice(0, maxTextLength - 3)}...` : text;
    const fault = message?.fault ? `\n${margin}${lanes}  ^ FAULT: ${describeFault(message.fault, message)}` : "";
    const line = `${(entry.timeMicros / 1e6).toFixed(3).padStart(8)}  ${cells.join("")}  ${label}${fault}`;
    return [{ line, isFault: fault !== "", isKey: from === 0 || to === 0 || message === undefined }];
  });
  const keyRows = new Set(rows.filter(({ isKey }) => isKey).slice(-20));
  const lines = [`time (s)  ${columns.join("").trimEnd()}`];
  let skipped = 0;
  for (const [index, row] of rows.entries()) {
    const isNearFault = rows.slice(Math.max(0, index - 12), index + 7).some(({ isFault }) => isFault);
    if (rows.length <= maxRows || index >= rows.length - 10 || isNearFault || keyRows.has(row)) {
      lines.push(...(skipped > 0 ? [`${margin}... ${skipped} more`] : []), row.line);
      skipped = 0;
    } else skipped++;
  }
  return lines.join("\n");
}
