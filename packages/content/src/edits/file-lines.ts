/** Replaces whole lines of a file, and leaves its other bytes alone, including its line endings. */
import { measureCommonEnds } from "../anchors/word-diff.ts";
import type { LineRange } from "./block-source.ts";
import { createChangedTextError } from "./edit-error.ts";

/**
 * A change to consecutive lines. Its texts use "\n", whatever the file does.
 *
 * It's applied by searching for `context` and `before`, because the lines may have moved by then. To change the second
 * "Wait." in "Drain.\nWait.\nStop.\nWait.\n", the context is "\nStop.\n".
 */
export interface LineChange {
  /** The 1-based line that `before` starts on. */
  readonly line: number;
  /** The shortest text above `before` that distinguishes it from any copies. "\0" marks the start of the file. */
  readonly context: string;
  readonly before: string;
  readonly after: string;
}

const byteOrderMark = /^\uFEFF/;

export const normalizeFile = (text: string): string => text.replace(byteOrderMark, "").replaceAll("\r\n", "\n");

/** Splits a text into lines, each with its line ending. */
export const splitLines = (text: string): readonly string[] => (text === "" ? [] : text.split(/(?<=\n)/));

export const sliceLines = (text: string, { line, nextLine = Infinity }: LineRange): string =>
  splitLines(text)
    .slice(line - 1, nextLine - 1)
    .join("");

/** Returns the offsets of the first two matches, which is enough to know whether there's exactly one. */
function findLines(text: string, context: string, lines: string): readonly number[] {
  // A last line with no line ending must not match the start of a longer one.
  const [file, needle] = [`\0${text}\0`, context + lines + (lines === "" || lines.endsWith("\n") ? "" : "\0")];
  const first = file.indexOf(needle);
  const starts = first < 0 ? [] : [first, file.indexOf(needle, first + 1)];
  return starts.filter((start) => start >= 0).map((start) => start + context.length - 1);
}

/** @param text The normalized file. */
export function createLineChange(text: string, range: LineRange, after: string): LineChange {
  const before = sliceLines(text, range);
  const above = `\0${sliceLines(text, { line: 1, nextLine: range.line })}`;
  let start = above.length - 1;
  while (start > 0 && findLines(text, above.slice(start), before).length > 1)
    start = Math.max(0, above.lastIndexOf("\n", start - 1));
  return { line: range.line, context: above.slice(start), before, after };
}

/** Returns a file's new text, given its normalized form. Unchanged lines keep their own endings. */
export function restoreLineEndings(original: string, normalized: string): string {
  const mark = byteOrderMark.exec(original)?.[0] ?? "";
  const [raw, after] = [splitLines(original.slice(mark.length)), splitLines(normalized)];
  const { head, tail } = measureCommonEnds(splitLines(normalizeFile(original)), after);
  const ending = /\r?\n/.exec(raw[head] ?? "")?.[0] ?? /\r?\n/.exec(original)?.[0] ?? "\n";
  const changed = after.slice(head, after.length - tail).map((line) => line.replace("\n", ending));
  return [mark, ...raw.slice(0, head), ...changed, ...raw.slice(raw.length - tail)].join("");
}

/**
 * Applies a change wherever its lines are now, since other edits may have moved them.
 *
 * @throws EditError unless the file has exactly those lines, once
 */
export function applyLineChange(original: string, { context, before, after }: LineChange): string {
  const text = normalizeFile(original);
  const [start, secondStart] = findLines(text, context, before);
  // A change that only adds lines above or below would still match after it has been made.
  const isApplied = `\n${after}`.includes(`\n${before}`) && findLines(text, context, after).length > 0;
  if (start === undefined || secondStart !== undefined || isApplied) throw createChangedTextError();
  return restoreLineEndings(original, text.slice(0, start) + after + text.slice(start + before.length));
}
