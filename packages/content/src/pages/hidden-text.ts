/**
 * Removes comments and hidden elements from Markdown before it's parsed, so that no later step can publish them. When
 * it's unclear where one ends, the rest of the text is left out and reported, because a leak can't be taken back.
 */
import type { Span } from "../anchors/sentences.ts";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import { definitionComment, htmlComment, mermaidComment, percentComment } from "./comment-syntax.ts";
import { findHiddenRange, getLineBefore, listMarks, startsLine } from "./hidden-marks.ts";
import type { Mark } from "./hidden-marks.ts";

export interface HiddenSpan extends Span {
  /** The 1-based line that it starts on. */
  readonly line: number;
  /** Set if the author may not have meant to hide it. It never quotes the hidden text. */
  readonly warning?: { readonly problem: string; readonly hint: string } | undefined;
  /** Whether it's never closed, and so runs to the end of the text. */
  readonly isUnclosed: boolean;
  /** Whether it's a kind of comment that GitHub hides too. */
  readonly isStandard: boolean;
}

export interface VisibleText {
  /** An HTML comment stays as `<!---->`, because it can separate two lists or paragraphs. */
  readonly text: string;
  /** The source's line number for each line of `text`. */
  readonly lines: readonly number[];
  readonly spans: readonly HiddenSpan[];
}

/** The edition's lists. */
export interface HiddenTextReport {
  readonly warnings: ContentError[];
  readonly notices: string[];
}

const countLineBreaks = (text: string): number => text.split("\n").length - 1;

function findWarning(text: string, mark: Mark, end: number | "unclosed"): HiddenSpan["warning"] {
  const { start, syntax, tag } = mark;
  const hint = "If readers should see the mark itself, put it in backticks.";
  if (end === "unclosed" && tag !== undefined) {
    return {
      problem: `This <${tag.name}> is never closed, so it hides everything after it.`,
      hint: `If it's a placeholder, put a backslash before its "<". Otherwise, add </${tag.name}> where the hidden text ends.`,
    };
  }
  if (end === "unclosed") {
    const problem = `This ${syntax ? "comment" : "hidden block"} is never closed, so everything after it is left out.`;
    return { problem, hint: `Close it. ${hint}` };
  }
  if (syntax?.problem !== undefined) return { problem: syntax.problem, hint: "Keep only the text that readers need." };
  if (tag?.name === "script" || tag?.name === "style")
    return { problem: `The HTML element <${tag.name}> isn't supported, so it's left out.`, hint };
  if (syntax !== percentComment) return undefined;
  // It may be ordinary text, as in "%%time and %%bash".
  if (/[\p{L}\p{N}]%%|%%[\p{L}\p{N}]/u.test(text.slice(Math.max(0, start - 1), start + 3))) {
    const problem = "This %% touches a word, but it's read as a comment, so the text up to the next %% is left out.";
    return { problem, hint: `If it's a comment, put a space on each side of this %%. ${hint}` };
  }
  if (startsLine(text, start) || !/\n\s*\n/.test(text.slice(start, end))) return undefined;
  const problem = "This %% starts a comment that ends in a later paragraph, so the text between them is left out.";
  return { problem, hint: `If it's a comment, start it on its own line. ${hint}` };
}

/** Adds the whitespace that would otherwise be left as a blank line in a table, an indent, or a hard line break. */
function addWhitespace(text: string, { start, end }: Span): Span {
  const before = getLineBefore(text, start);
  const [after, newline] = /^[ \t]*(\n|$)?/.exec(text.slice(end))!;
  if (newline !== undefined && /^[\s>]*$/.test(before))
    return { start: start - before.length, end: end + after.length };
  if (startsLine(text, start)) return { start, end: end + after.replace("\n", "").length };
  const endsWord = after !== "" || newline !== undefined;
  return { start: endsWord ? start - (before.length - before.trimEnd().length) : start, end };
}

function toSpan(text: string, mark: Mark, end: number | "unclosed", allowsHtml: boolean): Span {
  if (end === "unclosed") return addWhitespace(text, { start: mark.start, end: text.length });
  if (allowsHtml && mark.syntax === htmlComment) return { start: mark.end, end: text.lastIndexOf("--", end - 3) };
  return addWhitespace(text, { start: mark.start, end });
}

/** Whether hidden text may have opened a code block or span, which would make the marks after it look like code. */
const mayOpenCode = (hidden: string): boolean => /`|~~~/.test(hidden.replaceAll(/(?<!`)(`+)[^`\n]+\1(?!`)/g, ""));

function findHiddenSpans(source: string, allowsHtml: boolean): readonly HiddenSpan[] {
  const spans: HiddenSpan[] = [];
  let text = source;
  let marks = listMarks(text);
  let offset = 0;
  for (let index = 0; index < marks.length; index += 1) {
    const found = marks[index]!;
    const range =
      found.isLiteral || found.start < offset ? undefined : findHiddenRange(text, found, marks.slice(index + 1));
    if (range === undefined) continue;
    const { start, end } = range;
    const mark = { ...found, start };
    const span = toSpan(text, mark, end, allowsHtml);
    // The text before an attribute list may have had comments in it.
    while ((spans.at(-1)?.start ?? -1) >= start) spans.pop();
    spans.push({
      start: Math.max(span.start, spans.at(-1)?.end ?? 0),
      end: span.end,
      line: 1 + countLineBreaks(text.slice(0, mark.start)),
      warning: findWarning(text, mark, end),
      isUnclosed: end === "unclosed",
      isStandard: [htmlComment, definitionComment, mermaidComment].some((syntax) => syntax === mark.syntax),
    });
    if (end === "unclosed") break;
    offset = end;
    const hidden = text.slice(mark.start, end);
    if (!mayOpenCode(hidden)) continue;
    text = text.slice(0, mark.start) + hidden.replaceAll(/[`~]/g, ".") + text.slice(end);
    marks = listMarks(text);
    index = -1;
  }
  return spans;
}

/** Returns a text without some of its spans, which are in order. */
export const removeSpans = (text: string, spans: readonly Span[]): string =>
  [...spans, { start: text.length }].map(({ start }, index) => text.slice(spans[index - 1]?.end ?? 0, start)).join("");

function toVisibleText(source: string, spans: readonly HiddenSpan[]): VisibleText {
  const lines: number[] = [];
  let line = 1;
  let isLineStart = true;
  for (const [index, { start, end }] of [...spans, { start: source.length, end: source.length }].entries()) {
    for (const piece of source.slice(spans[index - 1]?.end ?? 0, start).match(/[^\n]*\n|[^\n]+/g) ?? []) {
      if (isLineStart) lines.push(line);
      isLineStart = piece.endsWith("\n");
      if (isLineStart) line += 1;
    }
    line += countLineBreaks(source.slice(start, end));
  }
  return { text: removeSpans(source, spans), lines: isLineStart ? [...lines, line] : lines, spans };
}

/** @param source Markdown with "\n" line endings, and without its front matter. */
export const removeHiddenText = (source: string): VisibleText => toVisibleText(source, findHiddenSpans(source, true));

/** Like `removeHiddenText`, but leaves no empty comments. It's for text that can't have HTML, such as a title. */
export const removeHiddenMarkup = (source: string): VisibleText =>
  toVisibleText(source, findHiddenSpans(source, false));

/**
 * Reports the spans that the author may not have meant to hide. Other tools' markup only gets a notice, in case it's
 * ordinary text, such as `{# a #}`.
 *
 * @param location The text's first line.
 */
export function reportHiddenText(
  spans: readonly HiddenSpan[],
  { path, line: firstLine }: SourceLocation,
  { warnings, notices }: HiddenTextReport,
): void {
  const locate = ({ line }: HiddenSpan): number => firstLine + line - 1;
  for (const span of spans) {
    const { warning } = span;
    if (warning) warnings.push(new ContentError({ path, line: locate(span) }, warning.problem, warning.hint));
  }
  const lines = new Set(spans.filter(({ isStandard, warning }) => !isStandard && !warning).map(locate));
  if (lines.size === 0) return;
  const place = `${path}:${[...lines].join(",")}`;
  notices.push(`${place}: A comment or hidden element is left out. To show such markup, put it in backticks.`);
}
