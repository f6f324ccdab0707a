// Adds a race's evidence to its cause, and removes the user's secrets from everything that a finding prints.
import { createHash } from "node:crypto";
import type { Call } from "../calls.ts";
import type { Alarm } from "../checks/alarm.ts";
import { listWrongColumns } from "../data/columns.ts";
import { shorten } from "../data/describe-changes.ts";
import { listTables } from "../data/effects.ts";
import { fragmentLength, hideSecrets } from "../requests/secrets.ts";
import type { Secrets } from "../requests/secrets.ts";
import type { Cause, Finding, Replay, Step } from "../types.ts";
import { findConflict, findHeld, formatCall } from "./conflict.ts";
import { formatCommands } from "./curl.ts";
import type { RecordedOverlap, Recording } from "./record.ts";

export interface Context {
  readonly steps: readonly Step[];
  /** The requests that built the case's starting state. */
  readonly earlier: readonly Step[];
  /** The values that the requests took from the user's environment. */
  readonly secrets: Secrets;
  readonly backgroundCalls: ReadonlySet<string>;
}

export const hashSite = ({ route }: Step, { label }: Call): string =>
  createHash("sha256").update(`${route} ${label}`).digest("hex").slice(0, 12);

const maxBodyLength = 600;

export function redact(finding: Finding, context: Context): Finding {
  const hide = (text: string): string => hideSecrets(text, context.secrets);
  const showBody = (body: string): string => shorten(hide(body).replaceAll(/\s+/g, " "), maxBodyLength);
  return {
    ...finding,
    summary: hide(finding.summary),
    diagram: hide(finding.diagram),
    states: finding.states.map(({ label, changes, bodies }) => ({
      label,
      changes: changes.map(hide),
      bodies: bodies?.map(showBody),
    })),
    causes: finding.causes.map((cause) => ({
      ...cause,
      when: hide(cause.when),
      error: cause.error && hide(cause.error),
    })),
  };
}

/** The commands read whole secrets from variables, but a copy of a request may have changed any part of one. */
function hideChangedSecrets(commands: readonly string[], { steps, secrets }: Context): string[] {
  const long = secrets.filter(([, value]) => value.length >= fragmentLength);
  if (long.length === 0) return [...commands];
  const unchanged = steps
    .flatMap((step) => formatCommands({ before: [step], pair: [step, step], after: [], headStartSeconds: 0 }, secrets))
    .join("\n");
  const hidden = long.map(([, value]) => ["HIDDEN", value] as const);
  return commands.map((line) => hideSecrets(line, hidden, unchanged));
}

function describeDelay(overlap: RecordedOverlap, show: (call: Call) => string): Replay["delay"] {
  const { trap, calls } = overlap;
  if (trap === undefined || !("call" in trap)) return undefined;
  const position = trap.action === "hold-commit" ? "commit" : trap.action === "hold-reply" ? "after" : "before";
  return { position, seconds: trap.action === "stall" ? 40 : 2, call: show(calls[findHeld(overlap)] ?? trap.call) };
}

export function explainRace(alarm: Alarm, recording: Recording, context: Context): Pick<Cause, "site" | "replay"> {
  if (recording.overlap === undefined) return {};
  const { first, rival, trap, calls } = recording.overlap;
  const held = calls[findHeld(recording.overlap)];
  const own = new Set([...rival.alone.calls.slice(0, rival.alone.foregroundCalls), held].map((call) => call?.label));
  const overlap = {
    ...recording.overlap,
    calls: calls.filter(({ label }) => own.has(label) || !context.backgroundCalls.has(label)),
  };
  const { changes = [], compared } = alarm;
  const tables = listTables(changes);
  const columns = tables.flatMap((table) =>
    compared ? listWrongColumns(compared, table).filter((it) => it !== table) : [],
  );
  const conflict = alarm.check === "race" ? findConflict(overlap, tables, columns) : undefined;
  const show = (call: Call): string => hideSecrets(formatCall(call), context.secrets);
  const delay = describeDelay(overlap, show);
  const before = [...context.earlier, ...recording.before];
  const sequence = { before, pair: [first, rival.target] as const, after: recording.after, retries: rival.retries };
  const format = (headStartSeconds: number): string[] =>
    hideChangedSecrets(formatCommands({ ...sequence, headStartSeconds }, context.secrets), context);
  return {
    site: conflict && `race ${hashSite(first, conflict.reads[0] ?? conflict.write)}`,
    replay: {
      reads: conflict?.reads.map(show) ?? [],
      write: conflict && show(conflict.write),
      delay,
      commands: format(0),
      staggered: format(trap?.action === "stall" ? 35 : 1),
    },
  };
}
