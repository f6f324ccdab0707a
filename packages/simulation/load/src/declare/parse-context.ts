import type { DeclarationProblem, Position } from "./declaration-error.ts";
import { suggest } from "./nearest-name.ts";
import type { YamlNode } from "./yaml-tree.ts";

/** The kinds of named things. Each kind has its own namespace. */
export type NamedKind = "service" | "source" | "zone" | "credential";

/** Joins words, as in "service, zone, or source". */
export const joinWords = (words: readonly string[]): string =>
  words.join(", ").replace(/, ([^,]*)$/, words.length > 2 ? ", or $1" : " or $1");

/** Converts a YAML value to the simulator's representation. */
export interface Reader<Value> {
  /** Describes the value for errors and the manual, such as "a duration such as 250 ms". */
  readonly expects: string;
  /** The title of its section in the manual, if it has one, such as "a call". */
  readonly name?: string;
  /** For collections, the manual's prefix (such as "a list where each item is") and the item reader. */
  readonly parts?: { readonly before: string; readonly item: Reader<unknown> };
  /** Whether a map is read as one value. */
  readonly takesMap?: true;
  /** Returns the value, or `undefined` after reporting a problem. */
  read(node: YamlNode, path: string, context: ParseContext): Value | undefined;
}

/** The state of parsing one file: its problems so far and each value's position. */
export class ParseContext {
  readonly problems: DeclarationProblem[] = [];
  readonly #file: string;
  readonly #names: Readonly<Record<NamedKind, readonly string[]>>;
  readonly #positions = new Map<string, Position>();

  constructor(file: string, names: Readonly<Record<NamedKind, readonly string[]>>) {
    this.#file = file;
    this.#names = names;
  }

  /** Records a problem. A value that's merged into several places is only reported once. */
  reject(at: Position, path: string, message: string, hint: string): undefined {
    const { line, column } = at;
    const isDuplicate = this.problems.some(
      (problem) =>
        problem.line === line &&
        problem.column === column &&
        problem.message === message &&
        // Values from TypeScript have no line, so compare their paths instead.
        (line > 0 || problem.path === path),
    );
    if (!isDuplicate) this.problems.push({ file: this.#file, ...at, path, message, hint });
    return undefined;
  }

  /** Returns all problems in file order. */
  sortedProblems(): readonly DeclarationProblem[] {
    return this.problems.toSorted((a, b) => a.line - b.line || a.column - b.column);
  }

  /** Records a problem at a path that was read earlier. */
  rejectAt(path: string, message: string, hint: string): void {
    this.reject(this.#findPosition(path), path, message, hint);
  }

  /** Records a value's position, for checks that run after everything has been read. */
  recordPosition(path: string, at: Position): void {
    if (at.line > 0 && !this.#positions.has(path)) this.#positions.set(path, at);
  }

  /** Returns the position of a path or of its nearest ancestor in the file. */
  #findPosition(path: string): Position {
    for (let part = path; part !== ""; part = part.replace(/(\.[^.[\]]*|\[\d*\]|^[^.[\]]*)$/, "")) {
      const at = this.#positions.get(part);
      if (at !== undefined) return at;
    }
    return this.#positions.get("") ?? { line: 0, column: 0 };
  }

  /** Returns the declared names of one kind. */
  getNames(kind: NamedKind): readonly string[] {
    return this.#names[kind];
  }

  /** Returns whether a name is declared as one of these kinds and records a problem if it isn't. */
  isDeclared(name: string, kinds: readonly NamedKind[], at: Position, path: string): boolean {
    const names = kinds.flatMap((kind) => this.#names[kind]);
    if (names.includes(name)) return true;
    this.reject(at, path, `There's no ${joinWords(kinds)} "${name}".`, suggest(name, names));
    return false;
  }
}

/** Describes an unexpected value for an error message. */
export function describeNode(node: YamlNode): string {
  switch (node.kind) {
    case "nothing":
      return "nothing";
    case "list":
      return "a list";
    case "map":
      return "a map";
    case "scalar":
      return node.text.length > 60 ? `"${node.text.slice(0, 57)}…"` : `"${node.text}"`;
  }
}
