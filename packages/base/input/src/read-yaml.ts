import { FileError } from "@fieldbook/kernel";
import type { FileLocation } from "@fieldbook/kernel";
import * as v from "valibot";
import { isNode, isScalar, isSeq, LineCounter, parseDocument, visit } from "yaml";
import type { Document } from "yaml";
import { parseWithinDepth } from "./yaml-depth.ts";

/** A non-empty string. */
export const textSchema = v.pipe(v.string("expected text"), v.trim(), v.nonEmpty("must not be empty"));

/** The error type to throw. A package can pass its own subclass. */
type ErrorClass = typeof FileError;

export interface Origin {
  readonly path: string;
  /** The 1-based line in the file where the text starts. */
  readonly firstLine: number;
}

export type KeyPath = readonly (string | number)[];

/** Locates an unresolved or excessively nested alias. The library only detects these when converting to data. */
function findBadAlias(document: Document): { readonly offset: number; readonly problem: string } {
  let result = { offset: document.range?.[0] ?? 0, problem: "The aliases expand to too much data." };
  visit(document, {
    Alias(_, alias) {
      if (alias.resolve(document) !== undefined) return undefined;
      result = {
        offset: alias.range?.[0] ?? result.offset,
        problem: `The anchor &${alias.source} must be defined before this alias.`,
      };
      return visit.BREAK;
    },
  });
  return result;
}

/** @throws FileError at an alias that can't be resolved */
export function plainDataOf(
  document: Document,
  locate: (offset: number) => FileLocation,
  Failure: ErrorClass = FileError,
): unknown {
  try {
    return document.toJS({ maxAliasCount: 100 });
  } catch (error) {
    if (!(error instanceof ReferenceError)) throw error;
    const { offset, problem } = findBadAlias(document);
    throw new Failure(locate(offset), problem, "Replace the alias with its value.");
  }
}

/**
 * Parses YAML and validates it against a schema.
 *
 * @throws FileError at the line of the invalid key
 */
export function readYaml<Schema extends v.GenericSchema>(
  text: string,
  schema: Schema,
  origin: Origin,
  Failure: ErrorClass = FileError,
): v.InferOutput<Schema> {
  const lines = new LineCounter();
  const toLocation = (line: number): FileLocation => ({ path: origin.path, line: origin.firstLine + line - 1 });
  const fail = (line: number, problem: string, hint: string): never => {
    throw new Failure(toLocation(line), problem, hint);
  };
  const document = parseWithinDepth(
    () => parseDocument(text, { lineCounter: lines, prettyErrors: false }),
    (offset, problem, hint) => fail(lines.linePos(offset).line, problem, hint),
  );
  const failOnNoBreakSpace = (line: number): void => {
    if (!/^[ -]*[\w-]+:\u00A0/.test(text.split("\n")[line - 1] ?? "")) return;
    fail(line, "There's a no-break space after the colon, as in text from a web page.", "Type an ordinary space.");
  };
  // Treat warnings as errors, because an unknown tag means the file expects more than plain data.
  const [syntaxError] = [...document.errors, ...document.warnings];
  if (syntaxError !== undefined) {
    const { line } = lines.linePos(syntaxError.pos[0]);
    failOnNoBreakSpace(line);
    fail(line, `Invalid YAML: ${syntaxError.message}.`, "Fix the line, or quote the text.");
  }
  const result = v.safeParse(
    schema,
    plainDataOf(document, (offset) => toLocation(lines.linePos(offset).line), Failure),
  );
  if (result.success) return result.output;
  if (document.contents === null) fail(1, "The file is empty.", "Add its contents.");
  const [issue] = result.issues;
  const keys = (issue.path ?? []).map((item) => item.key as string | number);
  const subject = keys.length === 0 ? "The file" : `"${keys.join(".")}"`;
  const line = findLine(document, lines, keys);
  failOnNoBreakSpace(line);
  return fail(line, `${subject} is invalid: ${explain(issue)}.`, "Fix this entry.");
}

/** Returns the 1-based starting line of each list item, for errors that involve several items. */
export function findListItemLines(text: string): readonly number[] {
  const lines = new LineCounter();
  const { contents } = parseDocument(text, { lineCounter: lines, prettyErrors: false });
  if (!isSeq(contents)) return [];
  return contents.items.map((item) => (isNode(item) ? lines.linePos(item.range?.[0] ?? 0).line : 1));
}

/** Line lookup for values in a YAML file. */
export interface Lines {
  /** Returns the 1-based line of a key's value. For a block scalar, it's the line where the content starts. */
  of(keys: KeyPath): number;
  /** Whether the value is a block scalar, whose lines correspond to lines in the file. */
  isBlock(keys: KeyPath): boolean;
}

export function findLines(text: string): Lines {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false });
  const isBlock = (keys: KeyPath): boolean => {
    const node = document.getIn(keys, true);
    return isScalar(node) && (node.type === "BLOCK_LITERAL" || node.type === "BLOCK_FOLDED");
  };
  return { of: (keys) => findLine(document, lines, keys) + (isBlock(keys) ? 1 : 0), isBlock };
}

/** Returns the line of the deepest existing key on the path, so a missing key is reported at its parent. */
function findLine(document: Document, lines: LineCounter, keys: KeyPath): number {
  for (let length = keys.length; length > 0; length -= 1) {
    const node: unknown = document.getIn(keys.slice(0, length), true);
    if (typeof node === "object" && node !== null && "range" in node && Array.isArray(node.range)) {
      return lines.linePos(Number(node.range[0])).line;
    }
  }
  return 1;
}

function explain(issue: v.BaseIssue<unknown>): string {
  if (issue.type === "strict_object") {
    return issue.expected === "never" ? "unknown key" : "it's missing";
  }
  // For length errors, there's no need to repeat the value.
  if (/^(?:non_empty|min_length|max_length)$/.test(issue.type)) return issue.message;
  // Include the received value only if it's a primitive. "Object" doesn't help the author.
  if (/^[A-Z]/.test(issue.received) && issue.kind === "validation") return issue.message;
  const received = issue.received === "undefined" ? "nothing" : issue.received;
  return `${issue.message}; got ${received}`;
}
