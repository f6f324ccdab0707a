import { FileError } from "@fieldbook/kernel";
import type { FileLocation } from "@fieldbook/kernel";
import { readDelimited } from "./delimited.ts";

/** A record's fields. Keys are lowercase with no separators, so `commit_sha` becomes `commitsha`. */
export type Fields = Readonly<Record<string, unknown>>;

export interface Row {
  readonly location: FileLocation;
  readonly fields: Fields;
}

export const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** The keys that APIs wrap their results in. */
const listKeys = [
  "nodes",
  "workflow_runs",
  "deployments",
  "incidents",
  "issues",
  "events",
  "items",
  "records",
  "results",
  "data",
];

const normalizeKey = (key: string): string => key.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "");

function normalizeKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(normalizeKeys);
  if (!isMap(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [normalizeKey(key), normalizeKeys(inner)]));
}

/** Objects and arrays inside a record. The readers are recursive, so far more would overflow the stack. */
const maxDepth = 200;

interface JsonChunk {
  readonly text: string;
  readonly line: number;
}

/**
 * Splits JSON Lines, an array, or concatenated arrays into objects with line numbers.
 *
 * @param inList Whether the text starts inside an array. If so, parsing stops at the end of that array.
 * @throws FileError if there's text between objects, or if one is incomplete or nested too deeply.
 */
function splitJson(text: string, { path, line: firstLine }: FileLocation, inList = false): readonly JsonChunk[] {
  const chunks: JsonChunk[] = [];
  let line = firstLine;
  let depth = 0;
  let start = 0;
  let startLine = line;
  let quoted = false;
  for (let index = 0; index < text.length; index += 1) {
    const char = text[index]!;
    if (char === "\n") line += 1;
    if (quoted) {
      if (char === "\\") index += 1;
      else if (char === '"') quoted = false;
    } else if (char === "{" || (char === "[" && depth > 0)) {
      if (depth === 0) [start, startLine] = [index, line];
      depth += 1;
      if (depth > maxDepth) rejectDepth({ path, line });
    } else if ((char === "}" || char === "]") && depth > 0) {
      depth -= 1;
      if (depth === 0) chunks.push({ text: text.slice(start, index + 1), line: startLine });
    } else if (depth > 0) quoted = char === '"';
    else if (char === "]" && inList) return chunks;
    else if (!/[\s,[\]]/.test(char)) reject({ path, line });
  }
  if (depth > 0) reject({ path, line: startLine });
  return chunks;
}

function reject(location: FileLocation): never {
  throw new FileError(
    location,
    "This isn't a complete JSON object.",
    "Use one record per line, or an array of records, with no comments or trailing commas.",
  );
}

function rejectDepth(location: FileLocation): never {
  const problem = `The JSON is nested too deeply: the limit is ${maxDepth} levels.`;
  throw new FileError(location, problem, "Export only the records' own fields.");
}

function parseChunk({ text, line }: JsonChunk, path: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return reject({ path, line });
  }
}

/** APIs return a whole list on one line, in which case records are identified by number. */
const toRows = (chunks: readonly JsonChunk[], path: string): readonly Row[] =>
  chunks.map((chunk, index) => ({
    location: {
      path,
      line: chunk.line,
      record: chunks.length > 1 && chunks[0]!.line === chunks.at(-1)!.line ? index + 1 : undefined,
    },
    fields: normalizeKeys(parseChunk(chunk, path)) as Fields,
  }));

function findList(value: Readonly<Record<string, unknown>>): string | undefined {
  const directKey = listKeys.find((key) => Array.isArray(value[key]));
  return directKey ?? Object.values(value).flatMap((inner) => (isMap(inner) ? (findList(inner) ?? []) : []))[0];
}

/** Extracts the records from a response such as `{"data": {"nodes": […]}}`. Returns undefined for a single record. */
function unwrap(chunk: JsonChunk, path: string): readonly Row[] | undefined {
  const parsed = parseChunk(chunk, path) as Readonly<Record<string, unknown>>;
  // An Argo CD application is a single record, although it contains lists.
  const isRecord = Object.hasOwn(parsed, "id") || parsed["kind"] === "Application";
  const list = isRecord ? undefined : findList(parsed);
  if (list === undefined) return undefined;
  const opening = new RegExp(`"${list}"\\s*:\\s*\\[`).exec(chunk.text)!;
  const start = opening.index + opening[0].length;
  const line = chunk.line + chunk.text.slice(0, start).split("\n").length - 1;
  return toRows(splitJson(chunk.text.slice(start), { path, line }, true), path);
}

/**
 * Reads records from JSON, JSON Lines, or a table with a header. The format is detected from the content.
 *
 * @throws FileError with the invalid line.
 */
export function readRows(text: string, path: string): readonly Row[] {
  if (/^\s*[[{]/.test(text)) {
    const chunks = splitJson(text, { path, line: 1 });
    const rows = toRows(chunks, path);
    return chunks.flatMap((chunk, index) => unwrap(chunk, path) ?? rows[index]!);
  }
  return readDelimited(text, path).map(({ line, cells }) => ({
    location: { path, line },
    fields: normalizeKeys(cells) as Fields,
  }));
}
