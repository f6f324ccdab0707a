import { createErrorAt, LocationFinder } from "../history-error.ts";
import type { HistoryError } from "../history-error.ts";
import type { Operation, Value } from "../history.ts";
import { showValue } from "../value.ts";
import { JsonReader } from "./json.ts";
import { toRecordFields } from "./record-fields.ts";
import type { RecordedHistory } from "./recorded-history.ts";
import { parseExactInteger } from "./values.ts";

/** The formats that list each session's transactions in order, with no timestamps. */
export type SessionFormat = "PolySI" | "dbcop";

type Step = readonly [f: "r" | "w", key: Value, value: Value];

interface SessionTransaction {
  readonly session: number;
  readonly steps: Step[];
  readonly isCommitted: boolean;
  /** The position in the text where it starts. */
  readonly offset: number;
}

const dbcopJson = /^\s*(?:\{[^[]*"data"\s*:\s*)?\[\s*(?:\[\s*\]\s*,\s*)*\[\s*\{\s*"(?:events|committed)"/;

export function detectSessionFormat(text: string): SessionFormat | undefined {
  const start = text.slice(0, 10_000);
  if (/^\s*[rw]\(\s*-?\d+\s*,/.test(start)) return "PolySI";
  const isDbcopText = /^[\s-]*\[\s*\w+\s*[:=]=/.test(start.replaceAll(/\/\/.*/g, ""));
  return isDbcopText || dbcopJson.test(start) ? "dbcop" : undefined;
}

/** Reads register transactions from PolySI's text format, or from dbcop's JSON or `.hist` format. */
export function readSessions(text: string, format: SessionFormat): RecordedHistory {
  const isJson = dbcopJson.test(text.slice(0, 10_000));
  const parsed =
    format === "PolySI" ? parsePolySi(text) : withInitialReads(isJson ? parseDbcopJson(text) : parseDbcopText(text));
  const lengths = new Map<number, number>();
  const locations = new LocationFinder(text);
  const numbered = parsed.map((transaction) => {
    const position = lengths.get(transaction.session) ?? 0;
    lengths.set(transaction.session, position + 1);
    return { ...transaction, position, line: locations.locate(transaction.offset).line };
  });
  // Interleaving the sessions evenly gives the search a good first guess.
  const computeProgress = ({ session, position }: (typeof numbered)[number]): number =>
    position / lengths.get(session)!;
  numbered.sort((a, b) => computeProgress(a) - computeProgress(b));
  const history = numbered.map(({ session, steps, isCommitted }, index): Operation => ({
    process: session,
    f: "txn",
    input: steps.map((step) => (step[0] === "r" ? ["r", step[1], null] : step)),
    output: isCommitted ? steps : undefined,
    // All transactions overlap, so none is ordered before another by real time.
    called: index,
    returned: numbered.length + index,
    outcome: isCommitted ? "ok" : "fail",
  }));
  const warnings = [
    `This format has no timestamps, so real-time order isn't checked. ${format} includes session order in its levels; ` +
      "here, only the strong-session levels do.",
  ];
  const lines = numbered.map(({ line }) => line);
  return {
    history,
    form: format,
    lines,
    names: new Map(),
    warnings,
    isUntimed: true,
    ...(format === "PolySI" ? { initial: 0 } : {}),
  };
}

/** In dbcop, version 0 is a key's initial state, unless a transaction writes it. */
function withInitialReads(transactions: readonly SessionTransaction[]): readonly SessionTransaction[] {
  const zeroed = new Set(
    transactions.flatMap(({ steps }) => steps.filter(([f, , value]) => f === "w" && value === 0).map(([, key]) => key)),
  );
  const convert = ([f, key, value]: Step): Step => [f, key, value === 0 && !zeroed.has(key) ? null : value];
  return transactions.map((transaction) => ({ ...transaction, steps: transaction.steps.map(convert) }));
}

/** Parses lines of `r(key,value,session,transaction)` and `w(…)`. Transaction -1 marks an aborted write. */
function parsePolySi(text: string): readonly SessionTransaction[] {
  const transactions = new Map<string, SessionTransaction>();
  for (const { 0: line, index: offset } of text.matchAll(/\S.*/g)) {
    const match = /^([rw])\((-?\d+),(-?\d+),(\d+),(-?\d+)\)$/.exec(line.replaceAll(/\s/g, ""));
    if (match === null)
      throw createErrorAt(text, offset, "expected r(key,value,session,transaction) or w(…), with integers.");
    const [, f, key = "", value = "", session, id = ""] = match;
    if (f === "w" && Number(value) === 0) {
      throw createErrorAt(text, offset, "every key starts at 0 in this format, so a write must use another value.");
    }
    const isCommitted = id !== "-1";
    const name = isCommitted ? id : `aborted at ${offset}`;
    const transaction = transactions.get(name) ?? { session: Number(session), steps: [], isCommitted, offset };
    if (transaction.session !== Number(session)) {
      const problem = `transaction ${id} is already in session ${transaction.session}. Give each transaction a unique ID.`;
      throw createErrorAt(text, offset, problem);
    }
    transaction.steps.push([f as Step[0], parseExactInteger(key), parseExactInteger(value)]);
    transactions.set(name, transaction);
  }
  return [...transactions.values()];
}

/** Parses transactions such as `[x:=1 y==2 z==?]`. A trailing `!` marks an abort, and dashes separate sessions. */
function parseDbcopText(text: string): readonly SessionTransaction[] {
  const transactions: SessionTransaction[] = [];
  let session = 0;
  for (const { 0: token, 1: body, index: offset } of text.matchAll(/\/\/.*|-+|\[([^[\]\n]*)\]!?|\S+/g)) {
    const parseEvent = (event: string): Step => {
      const [, key, operator, value = ""] = /^(\w+)(:=(?=\d)|==)(\d+|\?)$/.exec(event) ?? [];
      if (key === undefined) throw createErrorAt(text, offset, `expected x:=1, x==1, or x==?; got "${event}".`);
      return [operator === ":=" ? "w" : "r", key, value === "?" ? null : parseExactInteger(value)];
    };
    if (token.startsWith("-")) session += 1;
    else if (body !== undefined) {
      const steps = (body.match(/\S+/g) ?? []).map(parseEvent);
      transactions.push({ session, steps, isCommitted: !token.endsWith("!"), offset });
    } else if (!token.startsWith("//")) {
      throw createErrorAt(
        text,
        offset,
        `expected a transaction such as [x:=1 y==2], or --- between sessions; got "${token}".`,
      );
    }
  }
  return transactions;
}

function parseDbcopJson(text: string): readonly SessionTransaction[] {
  const reader = new JsonReader(text);
  const transactions: SessionTransaction[] = [];
  const readTransaction = (session: number): void => {
    const { offset } = reader;
    const fields = toRecordFields(reader.read());
    const events = fields?.get("events");
    const isCommitted = fields?.get("committed");
    if (!Array.isArray(events) || typeof isCommitted !== "boolean") {
      throw reader.error('expected a transaction such as {"events": […], "committed": true}', offset);
    }
    const steps = (events as readonly Value[]).map((event) =>
      parseDbcopEvent(event, (problem) => reader.error(problem, offset)),
    );
    transactions.push({ session, steps, isCommitted, offset });
  };
  const readAll = (): void => reader.items((session) => reader.items(() => readTransaction(session)));
  reader.skip();
  if (reader.peek() === "[") readAll();
  else reader.entries((key) => (key === "data" ? readAll() : void reader.read()));
  if (reader.skip()) throw reader.error("unexpected text after the sessions. Put one history in each file");
  return transactions;
}

function parseDbcopEvent(event: Value, error: (problem: string) => HistoryError): Step {
  const [[kind, body] = [], ...rest] = toRecordFields(event) ?? [];
  const fields = toRecordFields(body);
  const key = fields?.get("variable");
  const value = fields?.get("version");
  if ((kind !== "read" && kind !== "write") || rest.length > 0 || key === undefined || value === undefined) {
    throw error(`expected an event such as {"Read": {"variable": 1, "version": 2}}; got ${showValue(event)}`);
  }
  return [kind === "read" ? "r" : "w", key, value];
}
