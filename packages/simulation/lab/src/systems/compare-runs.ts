import { TraceKind } from "@fieldbook/engine";
import type { Run } from "@fieldbook/engine";
import type { TraceEntry } from "@fieldbook/kernel";

/** The point where two runs diverge. */
export interface RunDifference {
  /** The number of trace entries they share before that. */
  readonly same: number;
  /** The time of the earlier differing entry, in µs. */
  readonly at: number;
  /** A description of each run's entry, or undefined if that run had ended. */
  readonly one: string | undefined;
  readonly other: string | undefined;
}

/**
 * Finds the first trace entry where two recorded runs differ, if any. With the same seed and plan, both get the same
 * faults and requests, so this is where the systems first behave differently. If only message contents differ, it
 * returns the first differing state or reply.
 */
export function compareRuns(a: Run, b: Run): RunDifference | undefined {
  const length = Math.max(a.trace.length, b.trace.length);
  for (let index = 0; index < length; index += 1) {
    const entry = a.trace[index];
    const counterpart = b.trace[index];
    if (entry !== undefined && counterpart !== undefined && isSame(entry, counterpart)) continue;
    return {
      same: index,
      at: Math.min(entry?.time ?? Infinity, counterpart?.time ?? Infinity),
      one: entry === undefined ? undefined : describe(entry, a.endpoints),
      other: counterpart === undefined ? undefined : describe(counterpart, b.endpoints),
    };
  }
  return a.traceHash === b.traceHash ? undefined : findContentDifference(a, b, length);
}

/** Finds the first differing node state or client reply in runs with identical event timing. */
function findContentDifference(a: Run, b: Run, same: number): RunDifference {
  const states = a.states.flatMap((state, index): readonly RunDifference[] => {
    const counterpart = b.states[index];
    if (counterpart === undefined || (counterpart.node === state.node && counterpart.text === state.text)) return [];
    const describeState = ({ node, text }: typeof state): string => `${a.endpoints[node] ?? "a node"} holds ${text}`;
    return [
      { same, at: Math.min(state.at, counterpart.at), one: describeState(state), other: describeState(counterpart) },
    ];
  });
  const responses = a.history.flatMap((operation, index): readonly RunDifference[] => {
    const counterpart = b.history[index];
    if (counterpart === undefined || JSON.stringify(counterpart.output) === JSON.stringify(operation.output)) return [];
    const describeResponse = ({ f, output, client }: typeof operation): string =>
      `client ${client + 1} receives ${JSON.stringify(output ?? null)} in response to ${f}`;
    return [{ same, at: operation.returnedAt, one: describeResponse(operation), other: describeResponse(counterpart) }];
  });
  const first = [...states, ...responses].toSorted((before, after) => before.at - after.at)[0];
  return first ?? { same, at: a.endedAt, one: "the messages have the same content", other: "their content differs" };
}

const isSame = (a: TraceEntry, b: TraceEntry): boolean =>
  a.time === b.time && a.kind === b.kind && a.a === b.a && a.b === b.b && a.c === b.c && a.label === b.label;

function describe({ kind, a, b, label }: TraceEntry, endpoints: readonly string[]): string {
  const from = endpoints[a] ?? "";
  const to = endpoints[b] ?? "";
  switch (kind) {
    case TraceKind.send:
      return `${from} sends ${label} to ${to}`;
    case TraceKind.deliver:
      return `${to} receives ${label === "" ? "a message" : label} from ${from}`;
    case TraceKind.drop:
      return `a message from ${from} to ${to} is lost (${label})`;
    case TraceKind.duplicate:
      return `a duplicate is sent from ${from} to ${to}`;
    case TraceKind.cut:
      return "a fault begins";
    case TraceKind.heal:
      return "a fault ends";
    case TraceKind.settled:
      return "the healed nodes have converged";
    case TraceKind.end:
      return "the run ends";
    case TraceKind.alarm:
      return `a property is violated: ${label}`;
    default:
      return `${from} ${actions.get(kind) ?? "does something"} ${label}`.trim();
  }
}

/** The verb that precedes each entry's label. */
const actions: ReadonlyMap<number, string> = new Map([
  [TraceKind.timer, "handles its timer"],
  [TraceKind.start, "starts"],
  [TraceKind.crash, "crashes"],
  [TraceKind.restart, "restarts"],
  [TraceKind.call, "calls"],
  [TraceKind.return, "receives a reply"],
  [TraceKind.timeout, "times out waiting for a reply"],
  [TraceKind.stale, "receives a stale reply"],
  [TraceKind.log, "logs"],
  [TraceKind.mark, "reaches"],
  [TraceKind.disk, "receives a result from its disk"],
  [TraceKind.operator, "receives operator command"],
]);
