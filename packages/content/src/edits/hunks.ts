/** Splits a suggestion into the smallest changes to a block's text: by line, then by table cell, and then by word. */
import { diffArrays } from "diff";
import type { Nodes } from "mdast";
import type { Span } from "../anchors/sentences.ts";
import { diffWords } from "../anchors/word-diff.ts";
import { EditError } from "./edit-error.ts";
import { isBlank, isInside } from "./source-map.ts";
import type { Hunk, SourceChar, SourceMap } from "./source-map.ts";
import {
  createNewRowError,
  createUnclearCellError,
  hasEmptyCell,
  listEditedCells,
  markAllCells,
  markCells,
} from "./table-cells.ts";

const inlineTypes = new Set([
  "emphasis",
  "strong",
  "delete",
  "link",
  "linkReference",
  "image",
  "inlineCode",
  "textDirective",
]);

export const isInline = (node: Nodes): boolean => inlineTypes.has(node.type);

export const contains = (outer: Span, inner: Span): boolean => outer.start <= inner.start && inner.end <= outer.end;

/** Returns the nodes that have some of a span's text. For an empty span, that's the nodes with text on both sides. */
export const listTouchedNodes = ({ extents }: SourceMap, { start, end }: Span): readonly (readonly [Nodes, Span])[] =>
  [...extents].filter(([, extent]) => extent.start < end && start < extent.end);

/** Whether a span starts or ends in the middle of a link, a command, or emphasis, and continues outside it. */
const crossesMarkup = (map: SourceMap, span: Span): boolean =>
  listTouchedNodes(map, span).some(
    ([node, extent]) => isInline(node) && !contains(extent, span) && !contains(span, extent),
  );

/** Whether a span includes the boundary between two paragraphs, list items, or cells. */
const hasGap = ({ chars }: SourceMap, { start, end }: Span): boolean =>
  chars.slice(Math.max(0, start), end).some((char) => char?.isGap);

/**
 * Replaces each piece of a span, such as a word, a cell, or a line, with the new piece at the same index. One character
 * separates the pieces. Returns `undefined` if the number of pieces has changed.
 */
function pairPieces(start: number, before: readonly string[], after: readonly string[]): readonly Hunk[] | undefined {
  if (before.length !== after.length) return undefined;
  let end = start - 1;
  return before.map(({ length }, index) => {
    end += 1 + length;
    return { start: end - length, end, added: after[index]! };
  });
}

/** A paragraph's line breaks are only in the source, so a suggestion that has spaces there leaves them alone. */
function keepLineBreaks({ text, chars }: SourceMap, hunk: Hunk): Hunk {
  const isSoftBreak = (index: number): boolean =>
    text[index] === "\n" && chars[index]?.isGap === false && !isInside(chars[index], "code");
  let { start, end, added } = hunk;
  if (start < end && isSoftBreak(start) && added.startsWith(" ")) [start, added] = [start + 1, added.slice(1)];
  if (start < end && isSoftBreak(end - 1) && added.endsWith(" ")) [end, added] = [end - 1, added.slice(0, -1)];
  return { start, end, added };
}

/** Tries to turn a change that crosses markup into ones that don't, so that the markup can stay. */
function avoidCrossing(map: SourceMap, hunk: Hunk): readonly Hunk[] {
  if (!crossesMarkup(map, hunk)) return [hunk];
  const { start, end, added } = hunk;
  // In "`drain --all` now", removing " --all" is the same as removing "--all ".
  if (added === "" && map.text[start - 1] === map.text[end - 1]) return [{ start: start - 1, end: end - 1, added }];
  return pairPieces(start, map.text.slice(start, end).split(" "), added.split(" ")) ?? [hunk];
}

function diffByWord(map: SourceMap, { start, end, added }: Hunk): readonly Hunk[] {
  const hunks: Hunk[] = [];
  let offset = start;
  for (const { kind, text } of diffWords(map.text.slice(start, end), added)) {
    const removal = kind === "added" && hunks.at(-1)?.end === offset ? hunks.pop() : undefined;
    if (kind === "added") hunks.push({ start: removal?.start ?? offset, end: offset, added: text });
    if (kind === "removed") hunks.push({ start: offset, end: offset + text.length, added: "" });
    if (kind !== "added") offset += text.length;
  }
  return hunks.flatMap((hunk) => avoidCrossing(map, keepLineBreaks(map, hunk)));
}

/** Without tabs, "Platform team January 15" could add "team" to either cell. Swapping or removing words is clear. */
function isClearWithoutTabs(map: SourceMap, { start, end, added }: Hunk): boolean {
  if (added === "" || !hasGap(map, { start: start - 1, end: end + 1 })) return true;
  const removed = map.text.slice(start, end);
  return !hasGap(map, { start, end }) && removed !== "" && removed.split(" ").length === added.split(/\s/).length;
}

function diffByCell(map: SourceMap, line: Hunk): readonly Hunk[] {
  const spansCells = hasGap(map, line);
  if (!spansCells && !isInside(map.chars[line.start], "tableCell")) return diffByWord(map, line);
  if (line.added.includes("\t")) {
    const cells = pairPieces(line.start, markCells(map, line).split("\t"), listEditedCells(map, line));
    if (cells === undefined) throw createUnclearCellError();
    return cells.flatMap((cell) => diffByWord(map, cell));
  }
  // A server that doesn't have the page's source can't put tabs in its drafts.
  const hunks = diffByWord(map, { ...line, added: line.added.trim() });
  if (!spansCells || hunks.length === 0) return hunks;
  if (hasEmptyCell(map, line) || !hunks.every((hunk) => isClearWithoutTabs(map, hunk))) throw createUnclearCellError();
  return hunks;
}

/** Removes a span along with the space or line break on one side of it. */
function removeLines({ chars }: SourceMap, { start, end }: Span): Hunk {
  const isSpace = (char: SourceChar | undefined): boolean => char?.isGap === false && isBlank(char.char);
  if (isSpace(chars[end])) return { start, end: end + 1, added: "" };
  return { start: isSpace(chars[start - 1]) ? start - 1 : start, end, added: "" };
}

/** @param start The offset of the line that the new ones go above. After the quote's last line, it's `quote.end + 1`. */
function insertLines(map: SourceMap, quote: Span, start: number, lines: string): Hunk {
  const offset = start === quote.start ? start : start - 1;
  const quoted = map.chars.slice(quote.start, quote.end).filter((char) => char?.isGap === false);
  const mixesCodeAndText = new Set(quoted.map((char) => isInside(char, "code"))).size > 1;
  const isAtEdgeOfCode = isInside(map.chars[offset - 1], "code") !== isInside(map.chars[offset + 1], "code");
  if (mixesCodeAndText && isAtEdgeOfCode)
    throw new EditError("It isn't clear whether the new line is a command. Select only the command, or only the text.");
  return { start: offset, end: offset, added: start === quote.start ? `${lines}\n` : `\n${lines}` };
}

/** Rewords a list item as the line that's most like it, and adds the other lines as items above and below. */
function splitItem(map: SourceMap, item: Span, lines: readonly string[]): readonly Hunk[] {
  const { start, end } = item;
  const countShared = (line: string): number =>
    diffWords(map.text.slice(start, end), line).reduce(
      (sum, { kind, text }) => sum + (kind === "same" ? text.length : 0),
      0,
    );
  const counts = lines.map(countShared);
  const index = counts.indexOf(Math.max(...counts));
  return [
    { start, end: start, added: [...lines.slice(0, index), ""].join("\n") },
    ...diffByWord(map, { start, end, added: lines[index]! }),
    { start: end, end, added: ["", ...lines.slice(index + 1)].join("\n") },
  ];
}

/** A run of changed lines, and its offset in the block's text. */
interface LineGroup {
  readonly start: number;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

function diffLineGroup(map: SourceMap, quote: Span, { start, before, after }: LineGroup): readonly Hunk[] {
  const span = { start, end: start + before.join("\n").length };
  const lines = pairPieces(start, before, after);
  if (lines !== undefined) return lines.flatMap((line) => diffByCell(map, line));
  if (after.length === 0) return [removeLines(map, span)];
  if (before.length === 0) return [insertLines(map, quote, start, after.join("\n"))];
  const isItem = before.length === 1 && isInside(map.chars[start], "listItem") && !isInside(map.chars[start], "code");
  if (isItem && !hasGap(map, span)) return splitItem(map, span, after);
  if (!hasGap(map, span)) return diffByWord(map, { ...span, added: after.join("\n") });
  if (after.length > before.length && isInside(map.chars[start], "tableCell")) throw createNewRowError();
  throw new EditError("This both rewords some lines and adds or removes others. Make those two separate suggestions.");
}

/** Returns each run of changed lines. A removal and the addition that follows it are one run. */
function listLineGroups(start: number, before: string[], after: string[]): readonly LineGroup[] {
  const changes = diffArrays(before, after);
  const groups: LineGroup[] = [];
  let offset = start;
  for (const [index, { value, added, removed }] of changes.entries()) {
    const next = changes[index + 1];
    if (removed) groups.push({ start: offset, before: value, after: next?.added === true ? next.value : [] });
    if (added && changes[index - 1]?.removed !== true) groups.push({ start: offset, before: [], after: value });
    if (!added) offset += value.join("\n").length + 1;
  }
  return groups;
}

/** Removes the tabs from the rows that are unchanged, so that removing another row doesn't seem to reword them. */
function unmarkSameRows(map: SourceMap, quote: Span, lines: readonly string[]): string[] {
  if (map.kind !== "table") return [...lines];
  const rows = new Set(markAllCells(map, quote).split("\n"));
  return lines.map((line) => (rows.has(line) ? line.trim().replaceAll(/\t+/g, " ") : line));
}

/** @throws EditError if the suggestion could mean more than one change to the source */
export function listHunks(map: SourceMap, quote: Span, suggestion: string): readonly Hunk[] {
  const before = map.text.slice(quote.start, quote.end).split("\n");
  const lines = suggestion === "" ? [] : suggestion.split("\n");
  const after = lines.length < before.length ? unmarkSameRows(map, quote, lines) : lines;
  return listLineGroups(quote.start, before, after)
    .flatMap((group) => diffLineGroup(map, quote, group))
    .filter((hunk) => map.text.slice(hunk.start, hunk.end) !== hunk.added);
}
