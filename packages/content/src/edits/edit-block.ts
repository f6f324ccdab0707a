/** Applies a suggestion to a block's Markdown. A reader edits plain text, so the markup around their words stays. */
import type { Nodes } from "mdast";
import type { Span } from "../anchors/sentences.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import { flattenNodes } from "../parse/flatten-nodes.ts";
import { findLineStart, findPosition, placeAddedText } from "./added-text.ts";
import type { Insertion } from "./added-text.ts";
import { createGeneratedTextError, EditError } from "./edit-error.ts";
import { contains, isInline, listHunks, listTouchedNodes } from "./hunks.ts";
import { findMisleadingTargets, listLinkDelimiters } from "./misleading-links.ts";
import { readsBackAs } from "./read-back.ts";
import { getInnerSpan, getSpan, isBlank, isInside } from "./source-map.ts";
import type { Hunk, SourceMap } from "./source-map.ts";
import { assertStaysInCell } from "./table-cells.ts";
import { assertOnlyText } from "./typed-markup.ts";

export interface BlockEdit {
  readonly markdown: string;
  /** The part of the old Markdown that has the quote. */
  readonly quoted: Span;
  /** Whether it removed a link, a citation, or other formatting. */
  readonly tookMarkup: boolean;
}

export interface EditOptions {
  /** Whether Markdown in the suggestion is formatting. By default, it's shown as it was typed. */
  readonly allowsMarkup?: boolean;
  /** Whether to reject a typed link, backticks, and other changes that text can't express. */
  readonly rejectsMarkup?: boolean;
  /** The most characters that the suggestion can add. Default: no limit. */
  readonly maxAddedLength?: number;
}

/**
 * The characters to escape, from the fewest to all. The first attempt that reads back correctly is used. The first set
 * is always escaped, because parsing one block can't show what it means: `[^1]` is a footnote if the page defines it.
 */
const escapeAttempts = [/[[{]|<(?=\S)|\\(?=[[{<])/g, /[\\`*[\]{<&~|]|\b_|_\b/g, /[!-/:-@[-`{-~]/g];

/** A changed number no longer comes from its claim or source. */
const isQuotedNumber = (node: Nodes): boolean =>
  node.type === "textDirective" && (node.name === "number" || node.name === "result");

/** Whether a link's label is its target too, as in `[name]` or `[URL](URL)`, so that a new label can't keep it. */
function isLabeledWithTarget(node: Nodes, markdown: string): boolean {
  if (node.type === "linkReference") return node.referenceType !== "full";
  return node.type === "link" && markdown[getSpan(node).start] === "[" && toCanonicalText(node) === node.url;
}

/** Returns the delimiters of the links, commands, and emphasis that a hunk can't keep. */
function listLostMarkup(map: SourceMap, hunk: Hunk): readonly Span[] {
  return listTouchedNodes(map, hunk).flatMap(([node, extent]) => {
    const isEmptied = contains(hunk, extent) && isBlank(hunk.added);
    const dependsOnText = isQuotedNumber(node) || isLabeledWithTarget(node, map.markdown);
    if (!isInline(node) || (contains(extent, hunk) && !isEmptied && !dependsOnText)) return [];
    const [outer, inner] = [getSpan(node), getInnerSpan(node, map.markdown)];
    return [
      { start: outer.start, end: inner.start },
      { start: inner.end, end: outer.end },
    ];
  });
}

/** The nodes whose source lines are removed along with their text. */
const lineTypes = new Set(["listItem", "tableRow", "code"]);

/**
 * Returns the source to delete for an item at the start of a numbered list. The list counts from its first number, so
 * that one stays: removing "Drain." from "1. Drain.\n2. Stop." deletes " Drain.\n2." and leaves "1. Stop."
 */
function findLeadingItemSpan(map: SourceMap, hunk: Hunk, item: Nodes): Span | undefined {
  const [list, extent] =
    listTouchedNodes(map, hunk).find(
      ([node]) => node.type === "list" && node.ordered === true && node.children.some((child) => child === item),
    ) ?? [];
  if (list?.type !== "list" || extent === undefined || extent.start < hunk.start || extent.end <= hunk.end)
    return undefined;
  const next = list.children[list.children.findIndex((child) => child === item) + 1];
  const findMarkerEnd = (node: Nodes): number =>
    getSpan(node).start + map.markdown.slice(getSpan(node).start).search(/\s/);
  return next && { start: findMarkerEnd(item), end: findMarkerEnd(next) };
}

const findWholeLines = (node: Nodes, markdown: string): Span => ({
  start: findLineStart(markdown, getSpan(node).start),
  end: getSpan(node).end + 1,
});

/** Returns the lines of the items, rows, and blocks that a deletion empties. */
function listEmptiedLines(map: SourceMap, hunk: Hunk): readonly Span[] {
  const { markdown, root } = map;
  const isTopLevel = (node: Nodes): boolean => root.children.some((child) => child === node && child.type !== "html");
  return listTouchedNodes(map, hunk)
    .filter(([node, extent]) => contains(hunk, extent) && (lineTypes.has(node.type) || isTopLevel(node)))
    .map(([node]) => findLeadingItemSpan(map, hunk, node) ?? findWholeLines(node, markdown));
}

/** Returns the citations among a deletion's words. They have no text, so no hunk includes them. */
function listDeletedCitations({ root, chars }: SourceMap, hunk: Hunk): readonly Span[] {
  const deleted = { start: chars[hunk.start]?.start ?? Infinity, end: chars[hunk.end - 1]?.end ?? 0 };
  const citations = flattenNodes([root]).filter((node) => node.type === "textDirective");
  return citations.map(getSpan).filter((span) => contains(deleted, span));
}

function listRemovedChars({ text, chars }: SourceMap, { start, end }: Hunk): readonly Span[] {
  const isGenerated = (char: string, index: number): boolean => chars[start + index] === undefined && !isBlank(char);
  if (text.slice(start, end).split("").some(isGenerated))
    throw new EditError("Some of the changed words are generated, such as a label or a footnote's number. Keep those.");
  return chars.slice(start, end).filter((char) => char !== undefined);
}

function splice(markdown: string, removals: readonly Span[], insertions: readonly Insertion[]): string {
  const pieces = [...markdown.split(""), ""];
  for (const { start, end } of removals) pieces.fill("", start, end);
  for (const { offset, markdown: added } of insertions.toReversed()) pieces[offset] = added + pieces[offset];
  const result = pieces.join("");
  return isBlank(result) ? "" : result;
}

/** Returns the quote's Markdown, including the whole of any link or emphasis that it starts or ends in. */
function findQuotedSource(map: SourceMap, quote: Span): Span {
  const nodes = listTouchedNodes(map, quote).flatMap(([node]) => (isInline(node) ? getSpan(node) : []));
  const spans = [...map.chars.slice(quote.start, quote.end).filter((char) => char !== undefined), ...nodes];
  if (spans.length === 0) throw createGeneratedTextError();
  return {
    start: spans.reduce((min, { start }) => Math.min(min, start), Infinity),
    end: spans.reduce((max, { end }) => Math.max(max, end), 0),
  };
}

/** The changes to make to the Markdown. */
interface Splice {
  readonly removals: readonly Span[];
  readonly insertions: readonly Insertion[];
  readonly tookMarkup: boolean;
}

/** Replaces the whole quote with a suggestion that has its own formatting. */
function replaceWithMarkup(map: SourceMap, quote: Span, suggestion: string, unlinked: readonly Span[]): Splice {
  if (listTouchedNodes(map, quote).some(([node, extent]) => isInline(node) && !contains(quote, extent)))
    throw new EditError("Replacing the quote would also remove text that shares its formatting.");
  const quoted = findQuotedSource(map, quote);
  return {
    removals: [quoted, ...unlinked],
    insertions: [{ offset: quoted.start, markdown: suggestion }],
    tookMarkup: unlinked.length > 0 || /[:[\]*_`]/.test(map.markdown.slice(quoted.start, quoted.end)),
  };
}

interface Change {
  readonly quote: Span;
  readonly suggestion: string;
  readonly hunks: readonly Hunk[];
  readonly allowsMarkup: boolean;
}

/** @param unlinked The delimiters of the links to turn into text. */
function planSplice(map: SourceMap, change: Change, unlinked: readonly Span[]): Splice {
  const { quote, suggestion, hunks, allowsMarkup } = change;
  const lostMarkup = [...unlinked, ...hunks.flatMap((hunk) => listLostMarkup(map, hunk))];
  const deletions = hunks.filter(({ added }) => added === "");
  const removals = [
    ...lostMarkup,
    ...hunks.flatMap((hunk) => listRemovedChars(map, hunk)),
    ...deletions.flatMap((hunk) => listEmptiedLines(map, hunk)),
    ...deletions.flatMap((hunk) => listDeletedCitations(map, hunk)),
  ];
  const expected = map.text.slice(0, quote.start) + suggestion + map.text.slice(quote.end);
  const isOneParagraph = map.chars
    .slice(quote.start, quote.end)
    .every((char) => char?.isGap === false && !isInside(char, "code"));
  const isMarkdown = allowsMarkup && isOneParagraph;
  for (const escape of isMarkdown ? [undefined] : escapeAttempts) {
    const insertions = hunks.flatMap((hunk) => (hunk.added === "" ? [] : placeAddedText(map, hunk, escape)));
    if (readsBackAs(map, splice(map.markdown, removals, insertions), expected))
      return { removals, insertions, tookMarkup: lostMarkup.length > 0 };
  }
  if (isMarkdown) return replaceWithMarkup(map, quote, suggestion, unlinked);
  throw new EditError("The page wouldn't show this change as you typed it, because of the formatting around it.");
}

/** Applies a change, and removes any link that would then show one address and open another. */
function applyChange(map: SourceMap, change: Change): Omit<BlockEdit, "quoted"> {
  const attempt = (unlinked: readonly Span[]) => {
    const { removals, insertions, tookMarkup } = planSplice(map, change, unlinked);
    const markdown = splice(map.markdown, removals, insertions);
    const changed = [...removals, ...insertions.map(({ offset }) => ({ start: offset, end: offset }))];
    return { markdown, tookMarkup, changed, misleading: findMisleadingTargets(map, markdown) };
  };
  let result = attempt([]);
  if (result.misleading.size > 0) result = attempt(listLinkDelimiters(map, result.misleading, result.changed));
  if (result.misleading.size > 0)
    throw new EditError(
      "A link could show one address and open another. Use plain words for its label, or make this change in Git.",
    );
  return { markdown: result.markdown, tookMarkup: result.tookMarkup };
}

/**
 * @param quote The part of the block's text that the suggestion replaces.
 * @throws EditError
 */
export function editBlock(map: SourceMap, quote: Span, typed: string, options: EditOptions = {}): BlockEdit {
  // In a table, the tabs at either end stand for empty cells.
  const isInTable = [quote.start, quote.end - 1].some((index) => isInside(map.chars[index], "tableCell"));
  const suggestion = isInTable ? typed : typed.trim();
  const quoted = findQuotedSource(map, quote);
  const hunks = listHunks(map, quote, suggestion);
  const { maxAddedLength = Infinity, allowsMarkup = false, rejectsMarkup = false } = options;
  if (hunks.reduce((sum, { added }) => sum + added.length, 0) > maxAddedLength)
    throw new EditError(`It adds more than ${maxAddedLength} characters. Split it into smaller suggestions.`);
  for (const hunk of hunks)
    if (hunk.added !== "" && map.kind !== "code") assertStaysInCell(map, hunk, findPosition(map, hunk).neighbor);
  if (rejectsMarkup) assertOnlyText(map, hunks);
  return { ...applyChange(map, { quote, suggestion, hunks, allowsMarkup }), quoted };
}
