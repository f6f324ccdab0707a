import type { Action } from "../backend.ts";
import type { Call } from "../calls.ts";
import { shorten } from "../data/describe-changes.ts";

/** A message, or something that happens to a process if there's no `to`. */
export interface TimelineEntry {
  readonly timeMs: number;
  readonly from: string;
  readonly to?: string;
  readonly text: string;
  readonly call?: Call;
  readonly action?: Action;
}

const maxRows = 50;
const faults: Readonly<Partial<Record<Action, string>>> = {
  drop: "lost, and the connection is closed",
  "lose-reply": "runs, but its reply is lost",
  reset: "the connection is reset after the reply",
  reject: "gets a 503",
  hold: "held back",
  "hold-reply": "runs now, but its reply is held back",
  "hold-commit": "runs now, but its commit is held back",
  kill: "the process is killed before sending this",
  disconnect: "the client disconnects",
};

/** Makes one line of a service's text, without the characters that a terminal would act on. */
export const toDisplayText = (text: string): string =>
  text
    .slice(0, 2000)
    .replaceAll(/[\s\p{Cc}\p{Cf}]+/gu, " ")
    .trim();

/** Lists a run's messages in order. A long run only shows the client's messages, the writes, and the fault. */
export function drawDiagram(entries: readonly TimelineEntry[]): string {
  const formatRoute = ({ from, to }: TimelineEntry): string => (to === undefined ? from : `${from} -> ${to}`);
  const width = entries.reduce((max, entry) => Math.max(max, formatRoute(entry).length), 0);
  const fault = entries.findIndex(({ action }) => action !== undefined);
  const lines = ["time (s)"];
  let skipped = 0;
  for (const [index, entry] of entries.entries()) {
    const { timeMs, text, call, action } = entry;
    const isKey = lines.length < 2 * maxRows && (call === undefined || call.isWrite);
    if (entries.length > maxRows && !isKey && Math.abs(index - fault) > 6 && index < entries.length - 5) {
      skipped++;
      continue;
    }
    if (skipped > 0) lines.push(`${" ".repeat(10)}... ${skipped} more`);
    skipped = 0;
    const time = ((timeMs - entries[0]!.timeMs) / 1000).toFixed(3);
    lines.push(`${time.padStart(8)}  ${formatRoute(entry).padEnd(width)}  ${shorten(text, 80)}`);
    if (action !== undefined) lines.push(`${" ".repeat(width + 12)}^ FAULT: ${faults[action]}`);
  }
  return lines.join("\n");
}
