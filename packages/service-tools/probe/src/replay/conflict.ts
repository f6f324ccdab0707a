// Finds a read that one request made without seeing the other's write, from the order of an overlap's calls.
import { isUtf8 } from "node:buffer";
import { changesData, isSameCall, listCommands, listStatements, writesTo } from "../calls.ts";
import type { Call } from "../calls.ts";
import type { RecordedOverlap } from "./record.ts";

export interface Conflict {
  /** The likeliest comes first. There are none if the requests only write. */
  readonly reads: readonly Call[];
  readonly write: Call;
}

const maxReads = 3;

const nameOf = (path: string): string => path.split(".").at(-1)!.toLowerCase();
const listWords = (sql: string): string[] => sql.toLowerCase().match(/[\w\x80-\xFF-]+|\*/g) ?? [];
const listCallWords = (call: Call): string[] => listStatements(call).flatMap(({ sql }) => listWords(sql));

/** Whether one call reads a table or a Redis key that another writes. */
function readsTargetOf(read: Call, write: Call): boolean {
  const keys = listCommands([write]).flatMap(({ isWrite, args }) => (isWrite ? args.slice(0, 1) : []));
  const tables = listStatements(write).flatMap(({ targets }) => targets.map(nameOf));
  const sources = listStatements(read).flatMap(({ sql }) =>
    listWords(/\bselect\b.*?\bfrom\b(.*)/is.exec(sql.replaceAll(/'[^']*'/g, ""))?.[1] ?? ""),
  );
  return (
    tables.some((table) => sources.includes(table)) ||
    listCommands([read]).some(({ isWrite, args }) => !isWrite && args.some((arg) => keys.includes(arg)))
  );
}

/** Returns the position of the trapped call, or -1. */
export const findHeld = ({ calls, trap }: RecordedOverlap): number =>
  calls.findIndex((call) => trap && "call" in trap && isSameCall(call, trap.call));

/** Pairing is quadratic, and a long loop only repeats its statements. */
const trimLoops = (calls: readonly Call[]): Call[] => calls.filter(({ nth }) => nth < 50);

/**
 * @param tables The tables that ended up wrong.
 * @param columns Their wrong columns, as `table.column`.
 */
export function findConflict(
  overlap: RecordedOverlap,
  tables: readonly string[],
  columns: readonly string[],
): Conflict | undefined {
  const { calls, rival, trap } = overlap;
  const isWrong = (call: Call): boolean => tables.some((table) => writesTo(call, table));
  const names = columns.map(nameOf);
  const namesColumn = (call: Call): boolean => listCallWords(call).some((word) => word === "*" || names.includes(word));
  // Requests that start together take turns, so both have read by the time that either one writes.
  const cut = trap
    ? findHeld(overlap)
    : calls.findIndex((call) => changesData(call) && (!tables.length || isWrong(call)));
  if (cut < 0) return undefined;
  const labels = new Set(rival.alone.calls.map(({ label }) => label));
  const hasRun = trap?.action === "hold-reply" || trap?.action === "hold-commit";
  const early = trimLoops(calls.slice(0, cut + Number(hasRun)));
  const late = trimLoops(trap ? calls.slice(cut + 1).filter(({ label }) => labels.has(label)) : calls.slice(cut));
  const pair = (reads: readonly Call[], write: Call): Conflict => {
    const all = reads.filter((read) => readsTargetOf(read, write)).toReversed();
    const likely = all.some(namesColumn) ? all.filter(namesColumn) : all;
    return { write, reads: [...new Map(likely.map((read) => [read.label, read])).values()].slice(0, maxReads) };
  };
  // The rival is the stale reader if it misses a write that's held or uncommitted.
  const unseen = calls
    .slice(0, cut + 1)
    .filter((call, at) => at === cut || (listStatements(call).length && !call.commits));
  const rivalReads = trap ? late.filter((read) => !isReadBack(read, late)) : [];
  const conflicts = [
    ...late.filter(changesData).map((write) => pair(early, write)),
    ...(trap ? trimLoops(unseen).filter(changesData) : []).map((write) => pair(rivalReads, write)),
  ].filter(({ reads, write }) => reads.length > 0 || isWrong(write));
  const score = ({ reads, write }: Conflict): number =>
    4 * Number(reads.length > 0) + 2 * Number(isWrong(write)) + Number(namesColumn(write));
  return conflicts.toSorted((a, b) => score(b) - score(a))[0];
}

const isReadBack = (read: Call, calls: readonly Call[]): boolean =>
  calls.slice(0, calls.indexOf(read)).some((write) => readsTargetOf(read, write));

/** The decoders read each byte as one character. */
function decodeBytes(text: string): string {
  const bytes = Buffer.from(text, "latin1");
  return /[^\0-\xFF]/.test(text) || !isUtf8(bytes) ? text : bytes.toString();
}

/** Formats a whole call, with any SQL comments, which may name the line that sent it. */
export function formatCall(call: Call): string {
  const quote = (arg: string): string => (/^[!-~]+$/.test(arg) ? arg : JSON.stringify(decodeBytes(arg)));
  const parts = [
    ...listStatements(call).map(({ source }) => decodeBytes(source).trim()),
    ...listCommands([call]).map(({ name, args }) => [name.toUpperCase(), ...args.map(quote)].join(" ")),
  ];
  return parts.filter((part) => part !== "").join("; ") || call.text;
}
