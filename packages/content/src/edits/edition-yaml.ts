/** Changes `edition.yaml` as text, so that its comments and layout stay. Each change is parsed again to check it. */
import assert from "node:assert";
import { isDeepStrictEqual } from "node:util";
import { isMap, isScalar, isSeq, parseDocument, stringify } from "yaml";
import type { Document, Node, Range } from "yaml";
import { findLineStart } from "./added-text.ts";
import type { LineRange } from "./block-source.ts";
import { createChangedTextError, EditError } from "./edit-error.ts";
import { createLineChange, sliceLines } from "./file-lines.ts";
import type { LineChange } from "./file-lines.ts";

export type OverrideEntry = Readonly<Record<string, string>>;

const unsupportedLayout = "The layout of edition.yaml doesn't allow this change, so someone has to make it by hand.";

function getRange({ range }: Node): Range {
  assert(range, "A node that was parsed from text has offsets.");
  return range;
}

const getLine = (text: string, offset: number): number => text.slice(0, offset).split("\n").length;
const getColumn = (text: string, offset: number): number => offset - findLineStart(text, offset);
const indent = (text: string, width: number): string => text.replaceAll(/^(?=.)/gm, " ".repeat(width));

/** Whether a text is valid YAML with exactly the expected data. */
function hasData(text: string, expected: Document): boolean {
  const document = parseDocument(text);
  return document.errors.length === 0 && isDeepStrictEqual(document.toJS(), structuredClone(expected.toJS()));
}

/** The `text` of an entry in `blocks`. */
export interface Passage {
  readonly markdown: string;
  /** The line in `edition.yaml` that the build counts as the Markdown's first. */
  readonly firstLine: number;
  /** @throws EditError */
  replaceWith(markdown: string): LineChange;
}

/** Returns ways to write a value in place of a scalar that isn't a `|` block, starting with the one that's most like it. */
function listRewrites(value: string, isQuoted: boolean, keyColumn: number): readonly string[] {
  const block = stringify(`${value}\n`, { blockQuote: "literal", lineWidth: 0 }).trimEnd();
  // An edition's multi-line text has to be a block.
  if (value.includes("\n")) return [indent(block, keyColumn + 2).trimStart()];
  return isQuoted ? [JSON.stringify(value)] : [value, JSON.stringify(value)];
}

/**
 * @param text The normalized file.
 * @throws EditError if the entry has no text of its own
 */
export function readPassage(text: string, entry: number): Passage {
  const document = parseDocument(text);
  const [parent, scalar] = [document.getIn(["blocks", entry], true), document.getIn(["blocks", entry, "text"], true)];
  if (!isMap(parent) || !isScalar<string>(scalar) || scalar.anchor !== undefined)
    throw new EditError(unsupportedLayout);
  const { value, type = "" } = scalar;
  const [start, valueEnd] = getRange(scalar);
  const end = start + text.slice(start, valueEnd).trimEnd().length;
  const line = getLine(text, start);
  const firstLine = line + (type.startsWith("BLOCK") ? 1 : 0);
  const range: LineRange = { line, nextLine: getLine(text, end) + 1 };
  const listCandidates = (markdown: string): readonly string[] => {
    if (type !== "BLOCK_LITERAL") return listRewrites(markdown, type !== "PLAIN", getColumn(text, getRange(parent)[0]));
    const [header, ...lines] = text.slice(start, end).split("\n");
    const margin = Math.min(...lines.map((item) => item.search(/\S/)).filter((width) => width >= 0));
    return [`${header}\n${indent(markdown, margin)}`];
  };
  const replaceWith = (markdown: string): LineChange => {
    if (markdown.trim() === "")
      throw new EditError("A suggestion can't remove the whole of a passage in edition.yaml.");
    for (const candidate of listCandidates(markdown.trimEnd())) {
      const edited = text.slice(0, start) + candidate + text.slice(end);
      const written = parseDocument(edited).getIn(["blocks", entry, "text"]);
      if (typeof written !== "string" || written.trimEnd() !== markdown.trimEnd()) continue;
      scalar.value = written;
      const nextLine = line + candidate.split("\n").length;
      if (hasData(edited, document)) return createLineChange(text, range, sliceLines(edited, { line, nextLine }));
    }
    throw new EditError(unsupportedLayout);
  };
  return { markdown: value, firstLine, replaceWith };
}

export const formatEntry = (entry: OverrideEntry): string =>
  stringify([entry], { blockQuote: "literal", lineWidth: 0 });

function insertEntry(text: string, blocks: unknown, lines: string): string {
  if (!isSeq(blocks)) return `${text}blocks:\n${indent(lines, 2)}`;
  const [start, end] = getRange(blocks);
  const lastChar = start + text.slice(start, end).trimEnd().length;
  const lineEnd = text.indexOf("\n", lastChar) + 1;
  if (blocks.flow !== true) return text.slice(0, lineEnd) + indent(lines, getColumn(text, start)) + text.slice(lineEnd);
  return text.slice(0, start).trimEnd() + text.slice(lastChar, lineEnd) + indent(lines, 2) + text.slice(lineEnd);
}

/**
 * Adds an entry to the end of `blocks`.
 *
 * @param text The normalized file.
 * @throws EditError if the edition already replaces or hides the same block
 */
export function addOverride(text: string, entry: OverrideEntry): string {
  const document = parseDocument(text);
  if (document.errors.length > 0 || !isMap(document.contents)) throw new EditError("edition.yaml isn't valid YAML.");
  const blocks = document.get("blocks", true);
  const items = isSeq(blocks) ? blocks.items : [];
  const target = entry["replace"] ?? entry["hide"];
  if (items.some((item) => isMap(item) && (item.get("replace") ?? item.get("hide")) === target))
    throw createChangedTextError();
  const edited = insertEntry(text.endsWith("\n") ? text : `${text}\n`, blocks, formatEntry(entry));
  document.set("blocks", document.createNode([...items, entry]));
  if (!hasData(edited, document)) throw new EditError(unsupportedLayout);
  return edited;
}
