import type { Case } from "./case.ts";

/** Numbers and booleans by JSON path. */
export type Numbers = Readonly<Record<string, string>>;

/** The parts of a command's result that a script can depend on. */
export interface Summary {
  readonly exit: number;
  /** The sorted values at each JSON path that holds identifiers, and the matches of each of the case's patterns. */
  readonly ids: Readonly<Record<string, readonly string[]>>;
  /** The type of each key, such as `null|string`, by its parent's path. `$` is the document, and `[]` an element. */
  readonly keys: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Only recorded for a release's own tests. */
  readonly numbers?: Numbers;
}

/** Keys whose strings are identifiers, as opposed to messages, in every command's output. */
const identifierKeys = new Set(
  "id key verdict status kind type property mutant system experiment claim model item check".split(" "),
);

export const joinPath = (parent: string, key: string): string =>
  parent === "" || key === "[]" ? parent + key : `${parent}.${key}`;

function getType(value: unknown): string {
  if (value === null) return "null";
  return Array.isArray(value) ? "array" : typeof value;
}

interface Field {
  readonly parent: string;
  readonly key: string;
  readonly value: unknown;
}

function listFields(field: Field, opaque: readonly string[], fields: Field[] = []): Field[] {
  const { value } = field;
  const path = joinPath(field.parent, field.key);
  fields.push(field);
  if (typeof value !== "object" || value === null || opaque.includes(path)) return fields;
  for (const [name, child] of Object.entries(value))
    listFields({ parent: path, key: Array.isArray(value) ? "[]" : name, value: child }, opaque, fields);
  return fields;
}

/** Returns `undefined` for text. A release whose JSON turns into text then loses the key `$`. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

const addSorted = (values: readonly string[] | undefined, value: string): string[] =>
  [...new Set([...(values ?? []), value])].toSorted();

export function summarize(
  exit: number,
  output: string,
  options: Pick<Case, "values" | "opaque" | "patterns"> = {},
): Summary {
  const ids: Record<string, string[]> = {};
  const keys: Record<string, Record<string, string>> = {};
  const document = parseJson(output);
  const fields =
    document === undefined ? [] : listFields({ parent: "", key: "$", value: document }, options.opaque ?? []);
  for (const { parent, key, value } of fields) {
    const path = joinPath(parent, key);
    const types = (keys[parent] ??= {});
    const type = getType(value);
    if (types[key] !== type) types[key] = addSorted(types[key]?.split("|"), type).join("|");
    if (options.values?.includes(path) || (identifierKeys.has(key) && typeof value === "string"))
      ids[path] = addSorted(ids[path], String(value));
  }
  for (const [name, pattern] of Object.entries(options.patterns ?? {}))
    for (const [match, group] of output.matchAll(pattern)) ids[name] = addSorted(ids[name], group ?? match);
  return { exit, ids, keys };
}
