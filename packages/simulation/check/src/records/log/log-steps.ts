import type { Operation, Value } from "../../history.ts";
import { showValue } from "../../value.ts";

/** A record as one operation sent or polled it. */
export interface LogRecord {
  readonly key: Value;
  /** Undefined if the client never learned the offset. */
  readonly offset: number | undefined;
  readonly value: Value;
}

/** One send with its record, or one poll with every record it returned. */
export interface LogStep {
  readonly kind: "send" | "poll";
  readonly records: readonly LogRecord[];
}

const isList = (value: Value | undefined): value is readonly Value[] =>
  Array.isArray(value) && value[0] !== "#map" && value[0] !== "#set";
const isMap = (value: Value | undefined): value is readonly Value[] => Array.isArray(value) && value[0] === "#map";

function parseKind(step: Value): LogStep["kind"] | undefined {
  const name = isList(step) && typeof step[0] === "string" ? step[0].replace(/^:/, "").toLowerCase() : undefined;
  return name === "send" || name === "poll" ? name : undefined;
}

/** Checks for a list of steps such as `[[:send k v] [:poll]]`. */
export const isLogTransaction = (value: Value | undefined): boolean =>
  isList(value) && value.length > 0 && value.every((step) => parseKind(step) !== undefined);

/**
 * Parses a send, poll, or transaction. Jepsen records a list of steps, `[:send k [offset v]]` and
 * `[:poll {k [[offset v] …]}]`. Other recorders put a single record or map in the operation itself.
 *
 * @returns Undefined if any part is malformed, and no steps for operations such as `assign`.
 */
export function parseLogSteps(operation: Operation): readonly LogStep[] | undefined {
  const { f, key, input, output, partialOutput } = operation;
  if (f !== "send" && f !== "poll" && f !== "txn") return [];
  const value = output ?? partialOutput ?? input;
  let steps: readonly (LogStep | undefined)[];
  if (isList(value) && isLogTransaction(value)) {
    // A completion that drops or swaps a step would hide that step from every check.
    if (isList(input) && isLogTransaction(input) && input.map(parseKind).join() !== value.map(parseKind).join())
      return undefined;
    steps = value.map(parseStep);
  } else if (f === "send" && key !== undefined && !isLogTransaction(input)) {
    steps = [parseSend(key, typeof output === "number" ? [output, input] : value)];
  } else if (f === "poll" && (output ?? partialOutput ?? null) === null) steps = [{ kind: "poll", records: [] }];
  else if (f === "poll") steps = [parsePoll(value)];
  else steps = isList(value) && value.length === 0 && !isLogTransaction(input) ? [] : [undefined];
  return steps.every((step) => step !== undefined) ? steps : undefined;
}

function parseStep(step: Value): LogStep | undefined {
  const { 1: first = null, 2: second = null, length } = step as readonly Value[];
  if (parseKind(step) === "poll") return length > 2 ? undefined : parsePoll(first);
  return length === 3 ? parseSend(first, second) : undefined;
}

function parseSend(key: Value, sent: Value): LogStep | undefined {
  const record = parseRecord(key, isList(sent) && sent.length === 2 ? sent : [null, sent]);
  return record && { kind: "send", records: [record] };
}

function parsePoll(result: Value): LogStep | undefined {
  if (result === null) return { kind: "poll", records: [] };
  if (!isMap(result)) return undefined;
  const records: LogRecord[] = [];
  for (const [key = null, pairs] of result.slice(1) as readonly (readonly Value[])[]) {
    if (pairs !== null && !isList(pairs)) return undefined;
    for (const pair of pairs ?? []) {
      const record = parseRecord(key, pair);
      if (record === undefined) return undefined;
      records.push(record);
    }
  }
  return { kind: "poll", records };
}

function parseRecord(key: Value, pair: Value): LogRecord | undefined {
  if (!isList(pair) || pair.length !== 2) return undefined;
  const [offset = null, value = null] = pair;
  if (offset !== null && typeof offset !== "number") return undefined;
  return { key: normalizeKey(key), offset: offset ?? undefined, value };
}

/** JSON object keys are always strings, so a poll names key 1 as "1". */
export const normalizeKey = (key: Value): Value =>
  typeof key === "string" && /^(?:0|[1-9]\d{0,14})$/.test(key) ? Number(key) : key;

const maxListedRecords = 6;

/** Describes a log operation, such as "send 10 to key 1 at offset 0". Returns undefined for any other operation. */
export function describeLogOperation(operation: Operation): string | undefined {
  const steps = isLogTransaction(operation.input) ? parseLogSteps(operation) : undefined;
  if (steps === undefined || steps.length === 0) return undefined;
  const formatRecord = ({ key, offset, value }: LogRecord, direction: string): string =>
    `${showValue(value)} ${direction} key ${showValue(key)}${offset === undefined ? "" : ` at offset ${offset}`}`;
  const parts = steps.map(({ kind, records }) => {
    if (kind === "send") return `send ${formatRecord(records[0]!, "to")}`;
    if (records.length === 0) return operation.outcome === "ok" ? "poll → nothing" : "poll";
    const more = records.length > maxListedRecords ? [`${records.length - maxListedRecords} more`] : [];
    return `poll → ${[...records.slice(0, maxListedRecords).map((record) => formatRecord(record, "from")), ...more].join(", ")}`;
  });
  return `${parts.join("; ")}${{ ok: "", fail: " (failed)", open: " (outcome unknown)" }[operation.outcome]}`;
}
