/**
 * Turns a suggestion into a change to an edition's files, or to the handbook's. A reader edits the text that the page
 * shows, but the change has to be made in the Markdown:
 *
 *     Markdown     Run `get pods` in prod.
 *     Quote        Run get pods in prod.
 *     Suggestion   Run get nodes on prod.
 *     Result       Run `get nodes` on prod.
 *
 * 1. `block-source.ts` finds the lines of the block (a paragraph, list, table, and so on) that has the quote.
 * 2. `source-map.ts` finds each character of the block's text in those lines.
 * 3. `hunks.ts` reduces the suggestion to the smallest changes, or hunks: "pods" to "nodes," and "in" to "on."
 * 4. `edit-block.ts` applies the hunks to the Markdown, and `read-back.ts` checks that it now shows the suggestion.
 *    `misleading-links.ts` checks that its links still open the addresses that they show.
 * 5. This file returns the new lines as a `Replacement`. For the handbook's text, which isn't in the edition's files,
 *    it returns a `NewOverride` instead.
 */
import type { AnchorBlock } from "../anchors/revision.ts";
import type { Span } from "../anchors/sentences.ts";
import { readPageMarkdown } from "../pages/page-markdown.ts";
import { parseAnswerFile } from "../parse/answer-file.ts";
import { isBasis } from "../parse/basis.ts";
import { slugify } from "../parse/block-ids.ts";
import { hashContent } from "../parse/canonical-text.ts";
import { tabsBySection } from "../parse/tab-sections.ts";
import type { BlockSource, LineRange } from "./block-source.ts";
import { editBlock } from "./edit-block.ts";
import type { EditOptions } from "./edit-block.ts";
import { createGeneratedTextError, EditError } from "./edit-error.ts";
import { addOverride, readPassage } from "./edition-yaml.ts";
import type { OverrideEntry } from "./edition-yaml.ts";
import { applyLineChange, createLineChange, normalizeFile, restoreLineEndings, sliceLines } from "./file-lines.ts";
import type { LineChange } from "./file-lines.ts";
import { getInnerSpan, getSpan, mapSource } from "./source-map.ts";
import { markAllCells } from "./table-cells.ts";
import { readVisibleLines } from "./visible-lines.ts";

/** The text that a suggestion replaces. */
export interface EditTarget {
  readonly chapter: string;
  readonly block: AnchorBlock;
  /** The part of the block's text that the thread quotes. */
  readonly quote: Span;
  readonly source: BlockSource;
  /** The contents of the source's file. */
  readonly fileText: string;
}

/** A change to one block's lines. */
export interface Replacement extends LineChange {
  readonly kind: "replacement";
  readonly file: string;
  /** The change to show in a diff, if the lines have hidden text. */
  readonly visible?: Pick<LineChange, "before" | "after">;
}

/** A new entry in `edition.yaml`, and the snapshot of the handbook's text that it's pinned to. */
export interface NewOverride {
  readonly kind: "override";
  readonly entry: OverrideEntry;
  readonly snapshot: { readonly file: string; readonly text: string };
}

export type SourceEdit = Replacement | NewOverride;

export interface PlannedEdit {
  readonly edit: SourceEdit;
  /** The quote's Markdown, if the edit removes some of its links, citations, or other formatting. */
  readonly lostMarkup: string | undefined;
  /** The 1-based line that the quote starts on in its file. */
  readonly line: number;
}

/** Some Markdown, and the lines in it that have the block. */
interface Excerpt {
  readonly markdown: string;
  readonly range: LineRange;
}

const shiftRange = ({ line, nextLine }: LineRange, firstLine: number): LineRange => ({
  line: line - firstLine + 1,
  nextLine: nextLine && nextLine - firstLine + 1,
});

/** Returns one of the handbook's blocks as a passage of its own. A box's paragraphs come with the whole box. */
function copyHandbookBlock({ block, source, fileText }: EditTarget): Excerpt {
  const wholeText = { line: 1 };
  // The build splits a chapter into tabs by its headings' IDs, which come from their text.
  if (block.kind === "heading" && tabsBySection.has(block.id)) throw new EditError("Every chapter has this heading.");
  if (isBasis(block))
    throw new EditError(`A "Basis" line says what the handbook tested, so an edition can't change it.`);
  if (source.recipeInfo !== undefined) {
    const fence = "`".repeat(Math.max(2, ...(block.text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
    return { markdown: `${fence}${source.recipeInfo}\n${block.text}\n${fence}\n`, range: wholeText };
  }
  const text = normalizeFile(fileText);
  const chapter = source.file.startsWith("answers/") ? parseAnswerFile(text, source.file).section : text;
  // Only the handbook has `:web[…]`, which leaves words out of print.
  const lines = sliceLines(chapter, source.box ?? source).replaceAll(/:web\[((?:[^[\]]|\[[^[\]]*\])*)\]/g, "$1");
  const [node] = readPageMarkdown(lines).children;
  if (node === undefined) throw createGeneratedTextError();
  // A recipe's description is the label of its directive.
  const { start, end } = node.type === "leafDirective" ? getInnerSpan(node, lines) : { ...getSpan(node), start: 0 };
  const range = source.box === undefined ? wholeText : shiftRange(source, source.box.line);
  return { markdown: `${lines.slice(start, end)}\n`, range };
}

function readExcerpt(target: EditTarget, isOverride: boolean): Excerpt {
  const { source, fileText } = target;
  if (isOverride) return copyHandbookBlock(target);
  if (source.entry === undefined) return { markdown: normalizeFile(fileText), range: source };
  const { markdown, firstLine } = readPassage(normalizeFile(fileText), source.entry);
  return { markdown, range: shiftRange(source, firstLine) };
}

/** A suggestion's text is trimmed, so the indentation of a command's first line isn't part of what it replaces. */
function trimQuote({ block, quote: { start, end } }: EditTarget): Span {
  const text = block.text.slice(start, end);
  return { start: end - text.trimStart().length, end: start + text.trimEnd().length };
}

/**
 * Returns the text that a suggestion starts from: the quote, with a tab between table cells.
 *
 * @throws EditError if no suggestion could change this block
 */
export function draftSuggestion(target: EditTarget): string {
  const { markdown, range } = readExcerpt(target, target.source.edition === undefined);
  const { text, file } = readVisibleLines(markdown, range);
  return markAllCells(mapSource(text, target.block, file), target.quote);
}

function createOverride({ chapter, block, source }: EditTarget, text: string): NewOverride {
  const replaced = source.box ?? block;
  if (source.box === undefined && hashContent(block.kind, block.text) !== block.hash) throw createGeneratedTextError();
  if (block.answers !== undefined && block.text.endsWith("?") !== text.trimEnd().endsWith("?"))
    throw new EditError("A final question mark decides whether this title gets its own page, so keep it as it is.");
  const id = `${chapter}#${replaced.id}`;
  const fields = { pin: replaced.hash, why: "A correction from our discussion." };
  const entry = text === "" ? { hide: id, ...fields } : { replace: id, ...fields, text };
  return { kind: "override", entry, snapshot: { file: `base/${replaced.hash}.txt`, text: replaced.text } };
}

/** Returns the parts of a box's text that the build reads as syntax: labels such as "Cost:", or its question mark. */
function listBoxSyntax({ block, source }: EditTarget, text: string): readonly string[] {
  if (source.box === undefined) return [];
  if (block.kind === "list")
    return text.match(/^(?:Without the fix|The fix costs|Cost|Ask|A good answer):|Evidence:/gm) ?? [];
  return source.line === source.box.line && text.endsWith("?") ? ["?"] : [];
}

function assertKeepsBoxSyntax(target: EditTarget, suggestion: string): void {
  const { block, quote } = target;
  const before = listBoxSyntax(target, block.text);
  const after = listBoxSyntax(target, block.text.slice(0, quote.start) + suggestion + block.text.slice(quote.end));
  if (before.length > 0 && before.join() !== after.join())
    throw new EditError(`This box has a fixed form, so it has to keep "${[...new Set(before)].join('", "')}".`);
}

/** A heading's ID comes from its text, so rewording one on an edition's page would break the links to it. */
function keepLinkedAnchor({ block, source }: EditTarget, markdown: string): string {
  const [line = ""] = markdown.split("\n");
  const isOnOwnPage = source.edition !== undefined && source.entry === undefined;
  if (block.kind !== "heading" || source.isLinked !== true || !isOnOwnPage || !/^ *[^\s<]/.test(line)) return markdown;
  if (slugify(line) === block.id || /\{:? *#[^{}]*\} *$/.test(line)) return markdown;
  return `${line.replace(/[ \t]+#*[ \t]*$/, "")} {#${block.id}}${markdown.slice(line.length)}`;
}

export interface PlanOptions extends EditOptions {
  /** Whether to change the handbook's own file. By default, its text is overridden in the edition. */
  readonly editsHandbook?: boolean;
}

/** @throws EditError if the suggestion can't be applied */
export function planEdit(target: EditTarget, suggestion: string, options: PlanOptions = {}): PlannedEdit {
  assertKeepsBoxSyntax(target, suggestion);
  const { source } = target;
  const isOverride = source.edition === undefined && options.editsHandbook !== true;
  const { markdown, range } = readExcerpt(target, isOverride);
  const lines = readVisibleLines(markdown, range);
  const before = lines.text;
  const allowsMarkup = options.allowsMarkup === true && !isOverride && source.entry === undefined;
  const map = mapSource(before, target.block, lines.file);
  const edited = editBlock(map, trimQuote(target), suggestion, { ...options, allowsMarkup });
  const { markdown: after, quoted, tookMarkup } = edited;
  if (after === before) throw new EditError("This only changes spacing that the page doesn't show.");
  const notes = {
    lostMarkup: tookMarkup ? before.slice(quoted.start, quoted.end) : undefined,
    line: source.line + before.slice(0, quoted.start).split("\n").length - 1,
  };
  const above = sliceLines(markdown, { line: 1, nextLine: range.line });
  const anchored = keepLinkedAnchor(target, after);
  const written = lines.restore(anchored);
  const whole = above + written + markdown.slice(above.length + sliceLines(markdown, range).length);
  if (isOverride) return { ...notes, edit: createOverride(target, whole) };
  const change =
    source.entry === undefined
      ? createLineChange(markdown, range, written)
      : readPassage(normalizeFile(target.fileText), source.entry).replaceWith(whole);
  // The change to a passage covers all of its lines, including those of its other blocks.
  const hidesText = source.entry === undefined ? lines.hasHiddenText : lines.file !== markdown;
  const visible = hidesText && { visible: { before, after: anchored } };
  return { ...notes, edit: { kind: "replacement", file: source.file, ...change, ...visible } };
}

/** Returns the file that an edit changes. An override also adds its snapshot. */
export const getEditedFile = (edit: SourceEdit): string => (edit.kind === "override" ? "edition.yaml" : edit.file);

/**
 * Returns the new text of each file that an edit writes, by path.
 *
 * @param text The current contents of `getEditedFile(edit)`, which may have other changes since the edit was planned.
 * @throws EditError if the text that it replaces has changed
 */
export function applyEdit(edit: SourceEdit, text: string): ReadonlyMap<string, string> {
  if (edit.kind === "replacement") return new Map([[edit.file, applyLineChange(text, edit)]]);
  return new Map([
    ["edition.yaml", restoreLineEndings(text, addOverride(normalizeFile(text), edit.entry))],
    [edit.snapshot.file, edit.snapshot.text],
  ]);
}
