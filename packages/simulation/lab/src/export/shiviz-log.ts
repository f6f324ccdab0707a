import type { Run } from "@fieldbook/engine";
import { TraceKind } from "@fieldbook/engine";
import type { Microseconds, TraceEntry } from "@fieldbook/kernel";
import type { MessageTransit } from "./activity.ts";
import { readActivity, getEndpoint, formatNote } from "./activity.ts";

/**
 * Exports a recorded run as a ShiViz log with vector clocks. Each event has two lines, to match ShiViz's default
 * expression, `(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`. Every endpoint is a host. The clocks follow Fidge
 * ("Timestamps in Message-Passing Systems That Preserve the Partial Ordering", 1988) and Mattern ("Virtual Time and
 * Global States of Distributed Systems", 1989): each event increments its host's entry, and a delivery merges the
 * message's clock.
 *
 * Link faults have no host, so they aren't logged. A lost message is logged at its sender.
 *
 * @throws ExportError if the run wasn't recorded
 */
export function toShivizLog(run: Run): string {
  const { transits } = readActivity(run);
  const clocks = run.endpoints.map((): Clock => new Map());
  const messageClocks = new Map<number, Clock>();
  let log = "";
  for (const entry of run.trace) {
    const { kind, a, b, c, time } = entry;
    if (kind === TraceKind.duplicate) {
      // A duplicate carries the same vector clock as the original.
      messageClocks.set(c, new Map(clocks[a]));
      continue;
    }
    const host = kind === TraceKind.deliver ? b : getEndpoint(entry, run.endpoints);
    const clock = clocks[host];
    const text = formatEvent(entry, transits.get(c), run.endpoints);
    if (clock === undefined || text === undefined) continue;
    const name = run.endpoints[host]!;
    if (kind === TraceKind.deliver) mergeClock(clock, messageClocks.get(c));
    clock.set(name, (clock.get(name) ?? 0) + 1);
    if (kind === TraceKind.send) messageClocks.set(c, new Map(clock));
    log += `${formatLine(time, text)}\n${name} ${JSON.stringify(Object.fromEntries(clock))}\n`;
  }
  return log;
}

type Clock = Map<string, number>;

function mergeClock(clock: Clock, other: Clock | undefined): void {
  for (const [host, time] of other ?? []) clock.set(host, Math.max(time, clock.get(host) ?? 0));
}

/** The time comes first. Otherwise, text whose second word starts with "{" would parse as a host and clock. */
const formatLine = (time: Microseconds, text: string): string =>
  `${(time / 1_000_000).toFixed(6)} s: ${text.replaceAll(/[\r\n\u2028\u2029]+/g, " ")}`;

/** Describes a host's event. Returns undefined for other trace entries. */
function formatEvent(
  entry: TraceEntry,
  transit: MessageTransit | undefined,
  endpoints: readonly string[],
): string | undefined {
  const { kind, a, b, c, label } = entry;
  switch (kind) {
    case TraceKind.send: {
      const lost = transit?.delivery === "lost" ? ` (lost: ${transit.reason})` : "";
      return `sends ${label} to ${endpoints[b] ?? ""}${lost}`;
    }
    case TraceKind.deliver:
      return `receives ${transit?.label ?? ""} from ${endpoints[a] ?? ""}`;
    case TraceKind.call:
      return `calls operation ${c}`;
    case TraceKind.return:
      return `ends operation ${c}`;
    case TraceKind.timeout:
      return `times out on operation ${c}`;
    case TraceKind.cut:
      return `${label} begins`;
    case TraceKind.heal:
      return `${label} ends`;
    case TraceKind.drop:
    case TraceKind.end:
      return undefined;
    default:
      return formatNote(entry);
  }
}
