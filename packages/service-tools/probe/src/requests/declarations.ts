// Reads the comments that declare what a request means. They're also ordinary comments, so a wrong one is a warning.
import { editDistance } from "@fieldbook/kernel";
import type { Step } from "../types.ts";
import { parsePath } from "./references.ts";
import { quote } from "./request.ts";

type Declarations = Pick<Step, "unique" | "isOnce" | "bestEffort" | "isStrict" | "unread">;

export interface SourceLine {
  readonly text: string;
  readonly where: string;
}

const examples = new Map([
  ["unique", "# @unique $.number"],
  ["once", "# @once"],
  ["best-effort", "# @best-effort mail.example.com"],
  ["strict", "# @strict"],
  ["idempotent", "# @idempotent"],
]);
/** Other clients' tags that resemble a declaration. */
const foreignTags = new Set(["note", "script"]);

/** Returns the declaration that a comment seems to mean, and how it's written. */
function readComment(text: string): { meant: string; tag: string; list: string } | undefined {
  const [, tag, rest = ""] = /^\s*(?:#+|\/\/)\s*(@\s?[\w-]{1,20}|unique(?= \$))\s*=?(.*)/.exec(text) ?? [];
  const name = tag?.replace("@", "").trim().toLowerCase();
  if (name === undefined || foreignTags.has(name)) return undefined;
  const isClose = (known: string): boolean =>
    editDistance(known, name) <= (known.length > 4 ? 2 : 1) || known.startsWith(`${name}-`) || name.startsWith(known);
  const meant = examples.keys().find(isClose);
  // `###` starts a request's title.
  const written = /^\s*##/.test(text) ? "" : tag!;
  const list = rest.split(/(?:^|\s)(?:#|\/\/)/)[0]!;
  return meant === undefined ? undefined : { meant, tag: written, list };
}

const isOneValue = (path: string): boolean =>
  /^\$($|[.[])/.test(path) &&
  parsePath(`body.${path}`)?.every(({ key, isDeep }) => key !== undefined && !isDeep) === true;

const splitValues = (list: string): string[] => list.match(/[^\s,]+/g) ?? [];

/** Several plain words with no comma between them are a sentence. */
const isSentence = (text: string): boolean =>
  splitValues(text).filter((word) => !/[.:]\w|^smtp$/.test(word)).length > 1;

export const formatBestEffort = (names: readonly string[]): string => `# @best-effort ${names.join(", ")}`;

function isValid(name: string, list: string): boolean {
  const values = splitValues(list);
  if (name === "unique") return values.length > 0 && values.every(isOneValue);
  if (name === "best-effort") return values.length > 0 && !list.split(",").some(isSentence);
  return name === "idempotent" || values.length === 0;
}

const warn = ({ where, text }: SourceLine, fix: string): string =>
  `${where}: ${quote(text.trim())} has no effect. ${fix}`;

/** Warns about the declarations in lines where none applies. */
export const listMisplaced = (lines: readonly SourceLine[]): string[] =>
  lines
    .filter(({ text }) => readComment(text) !== undefined)
    .map((line) => warn(line, "Put it just above a request that's probed, after any ###."));

/**
 * @param above The comments that apply to the request.
 * @param others The rest of its lines.
 */
export function readDeclarations(above: readonly SourceLine[], others: readonly SourceLine[]): Declarations {
  const declared = new Map<string, string[]>();
  const unread: string[] = [];
  for (const line of above) {
    const comment = readComment(line.text);
    if (comment === undefined) continue;
    const { meant, tag, list } = comment;
    if (tag === `@${meant}` && isValid(meant, list))
      declared.set(meant, [...(declared.get(meant) ?? []), ...splitValues(list)]);
    else unread.push(warn(line, `Write it like "${examples.get(meant)}", or reword the comment.`));
  }
  unread.push(...listMisplaced(others));
  return {
    ...(declared.has("unique") && { unique: declared.get("unique") }),
    ...(declared.has("best-effort") && { bestEffort: declared.get("best-effort") }),
    ...(declared.has("once") && { isOnce: true }),
    ...(declared.has("strict") && { isStrict: true }),
    ...(unread.length > 0 && { unread }),
  };
}

/** Lists the `# @unique` paths that two requests share: either's on one route, and otherwise those that both declare. */
export function listUniquePaths(one: Step, other: Step): string[] {
  const [own, others] = [new Set(one.unique), new Set(other.unique)];
  return [...(one.route === other.route ? own.union(others) : own.intersection(others))];
}
