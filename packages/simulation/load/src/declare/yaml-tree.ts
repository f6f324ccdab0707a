import { isAlias, isMap, isScalar, isSeq, LineCounter, parseDocument } from "yaml";
import type { Alias, Document, Node, Pair, YAMLMap } from "yaml";
import type { Position } from "./declaration-error.ts";

/** A scalar, kept as a string. Its reader interprets it, so YAML's type guessing never applies. */
export interface ScalarNode {
  readonly kind: "scalar";
  readonly text: string;
  /** For a graph written in TypeScript, the original value in the simulator's units. */
  readonly rawValue?: unknown;
  readonly at: Position;
}

export interface EmptyNode {
  readonly kind: "nothing";
  readonly at: Position;
}

export interface ListNode {
  readonly kind: "list";
  readonly items: readonly YamlNode[];
  readonly at: Position;
}

export interface MapEntry {
  readonly key: string;
  readonly keyAt: Position;
  readonly value: YamlNode;
}

export interface MapNode {
  readonly kind: "map";
  readonly entries: readonly MapEntry[];
  readonly at: Position;
}

export type YamlNode = ScalarNode | EmptyNode | ListNode | MapNode;

/** A YAML syntax error. */
export interface YamlProblem {
  readonly at: Position;
  readonly message: string;
  readonly hint: string;
}

/** Limits far beyond any handwritten graph, to stop accidental or malicious input. */
const limits = { characters: 1_000_000, nodes: 100_000, depth: 60 } as const;

const tooDeep = [`The file is nested too deeply: the limit is ${limits.depth} levels.`, "Use fewer levels."] as const;

export interface ParsedYaml {
  readonly tree: YamlNode;
  /** Errors that still leave a usable tree, such as duplicate keys. */
  readonly diagnostics: readonly YamlProblem[];
}

/**
 * Parses YAML 1.2, keeping every scalar as a string so that nothing is silently converted. Anchors and merge keys
 * (`<<`) are resolved.
 *
 * @returns The tree, or every syntax error in the file.
 */
export function parseYaml(text: string): ParsedYaml | readonly YamlProblem[] {
  const start: Position = { line: 1, column: 1 };
  if (text.length > limits.characters) {
    const message = `The file has ${text.length} characters; the limit is ${limits.characters}.`;
    return [{ at: start, message, hint: "Check that it's a service graph and not a data file." }];
  }
  const lines = new LineCounter();
  const options = { lineCounter: lines, prettyErrors: false, uniqueKeys: false, schema: "failsafe" } as const;
  let document: Document.Parsed;
  try {
    document = parseDocument(text, options);
  } catch (error) {
    // The parser is recursive, so deeply nested brackets overflow the stack.
    if (!(error instanceof RangeError)) throw error;
    return [{ at: start, message: tooDeep[0], hint: tooDeep[1] }];
  }
  const toPosition = (offset: number): Position => {
    const { line, col } = lines.linePos(offset);
    return { line: Math.max(1, line), column: Math.max(1, col) };
  };
  // The parser reports its own stack overflow at several levels.
  const overflow = document.errors.find(({ code }) => code === "RESOURCE_EXHAUSTION");
  if (overflow !== undefined) return [{ at: toPosition(overflow.pos[0]), message: tooDeep[0], hint: tooDeep[1] }];
  if (document.errors.length > 0) {
    return document.errors.map(({ code, message, pos }) => explainSyntax(code, message, toPosition(pos[0])));
  }
  const builder = new TreeBuilder(document, toPosition);
  const tree = builder.build();
  return builder.problems.length > 0 ? builder.problems : { tree, diagnostics: builder.diagnostics };
}

const syntaxErrors: Readonly<Record<string, readonly [message: string, hint: string]>> = {
  TAB_AS_INDENT: ["YAML doesn't allow tabs here.", "Indent with two spaces per level."],
  BAD_INDENT: [
    "The indentation doesn't match the lines around it.",
    "Align the keys of a map, or close an open bracket.",
  ],
  BLOCK_AS_IMPLICIT_KEY: ["A second colon makes this line two keys.", 'Quote the text: "like: this".'],
  MULTIPLE_DOCS: ["A second document starts here.", "Use one file per graph; remove the --- line."],
  BAD_ALIAS: ["This alias has no anchor before it.", "Define it with &name above, or write the value out."],
  BAD_SCALAR_START: ["Unquoted text can't start with this character.", "Quote the text."],
};

function explainSyntax(code: string, message: string, at: Position): YamlProblem {
  const entry = syntaxErrors[code];
  if (entry !== undefined) return { at, message: entry[0], hint: entry[1] };
  const reason = message.replace(/[.:]?\s*$/, "");
  return { at, message: `Invalid YAML: ${reason}.`, hint: "Fix the line, or quote the text." };
}

class TreeBuilder {
  readonly problems: YamlProblem[] = [];
  readonly diagnostics: YamlProblem[] = [];
  readonly #document: Document.Parsed;
  readonly #position: (offset: number) => Position;
  #nodes = 0;
  /** The aliases being resolved, to detect cycles. */
  readonly #resolving = new Set<Node>();

  constructor(document: Document.Parsed, position: (offset: number) => Position) {
    this.#document = document;
    this.#position = position;
  }

  build(): YamlNode {
    return this.#read(this.#document.contents, 0, 0);
  }

  #nodePosition(node: { readonly range?: readonly number[] | null | undefined } | null, fallback: number): Position {
    return this.#position(node?.range?.[0] ?? fallback);
  }

  #reject(at: Position, message: string, hint: string): EmptyNode {
    // An anchor with millions of copies would repeat the same error millions of times.
    if (!this.problems.some((problem) => problem.message === message)) this.problems.push({ at, message, hint });
    return { kind: "nothing", at };
  }

  #read(node: Node | null, offset: number, depth: number): YamlNode {
    const at = this.#nodePosition(node, offset);
    this.#nodes += 1;
    if (this.#nodes > limits.nodes) {
      const message = `The file has more than ${limits.nodes} values after expanding aliases.`;
      return this.#reject(at, message, "Use fewer nested anchors.");
    }
    if (depth > limits.depth) return this.#reject(at, ...tooDeep);
    if (node === null) return { kind: "nothing", at };
    if (isAlias(node)) return this.#resolveAlias(node, at, depth);
    if (node.tag !== undefined && !node.tag.startsWith("tag:yaml.org,2002:")) {
      return this.#reject(at, `The tag ${node.tag} isn't supported.`, "Remove the tag.");
    }
    if (isMap(node)) return { kind: "map", entries: this.#entries(node as YAMLMap<Node, Node | null>, depth), at };
    if (isSeq(node)) {
      const items = (node.items as (Node | null)[]).map((item) => this.#read(item, node.range?.[0] ?? 0, depth + 1));
      return { kind: "list", items, at };
    }
    return readScalar(node, at);
  }

  #resolveAlias(alias: Alias, at: Position, depth: number): YamlNode {
    const target = alias.resolve(this.#document);
    if (target === undefined) return this.#reject(at, `Unknown anchor &${alias.source}.`, "Write the value out.");
    if (this.#resolving.has(target)) {
      return this.#reject(at, `The anchor &${alias.source} contains itself.`, "Write the value out.");
    }
    this.#resolving.add(target);
    const node = this.#read(target, 0, depth + 1);
    this.#resolving.delete(target);
    return node;
  }

  #entries(map: YAMLMap<Node, Node | null>, depth: number): MapEntry[] {
    const entries = new Map<string, MapEntry>();
    const merged: MapEntry[] = [];
    for (const pair of map.items) {
      const entry = this.#entry(pair, depth);
      if (entry === undefined) continue;
      if (entry.key === "<<") {
        merged.push(...this.#mergedEntries(entry));
        continue;
      }
      const first = entries.get(entry.key);
      if (first !== undefined) {
        const message = `The key ${entry.key} is used twice; it's already on line ${first.keyAt.line}.`;
        this.diagnostics.push({ at: entry.keyAt, message, hint: "Remove one of them." });
      }
      entries.set(entry.key, first ?? entry);
    }
    // A map's own keys override merged ones, and the first of two merged values wins, as YAML's merge key specifies.
    for (const entry of merged) if (!entries.has(entry.key)) entries.set(entry.key, entry);
    return [...entries.values()];
  }

  #entry({ key, value }: Pair<Node, Node | null>, depth: number): MapEntry | undefined {
    const keyAt = this.#nodePosition(key, 0);
    if (!isScalar(key)) {
      this.#reject(keyAt, "A key must be a string, not a list or a map.", "Quote a key that begins with a bracket.");
      return undefined;
    }
    const parsed = readScalar(key, keyAt);
    if (parsed.kind === "nothing") {
      this.#reject(keyAt, "The key is empty.", "Add a name before the colon.");
      return undefined;
    }
    return { key: parsed.text, keyAt, value: this.#read(value, key.range?.[1] ?? 0, depth + 1) };
  }

  #mergedEntries({ value, keyAt }: MapEntry): readonly MapEntry[] {
    if (value.kind === "map") return value.entries;
    if (value.kind === "list" && value.items.every((item) => item.kind === "map")) {
      return value.items.flatMap((item) => (item.kind === "map" ? item.entries : []));
    }
    this.#reject(keyAt, "<< merges maps, and this isn't a map.", "Use a map's anchor: <<: *name.");
    return [];
  }
}

function readScalar(node: Node, at: Position): ScalarNode | EmptyNode {
  const { value, type } = node as { readonly value?: unknown; readonly type?: string };
  const text = typeof value === "string" ? value.trim() : "";
  const isPlain = type === undefined || type === "PLAIN";
  if (isPlain && /^(|~|null|Null|NULL)$/.test(text)) return { kind: "nothing", at };
  // Columns in a quoted string start after the opening quote.
  return { kind: "scalar", text, at: isPlain ? at : { line: at.line, column: at.column + 1 } };
}
