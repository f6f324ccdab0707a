import { splitSentences } from "@fieldbook/content/anchors";
import type { AnchorChapter } from "@fieldbook/content/anchors";

interface Span {
  readonly start: number;
  readonly end: number;
}

/**
 * Extends a selection to the rest of its sentence where the source wraps it. An anchor treats every line break as the
 * end of a sentence, but the page doesn't show those breaks, so a suggestion would start from half a sentence.
 */
export function includeWrappedLines({ kind, text }: AnchorChapter["blocks"][number], selected: Span): Span {
  const lines = splitSentences(text, kind);
  const continuesOnNextLine = (index: number): boolean => {
    const [line, next] = [lines[index], lines[index + 1]];
    if (line === undefined || next === undefined || kind === "table") return false;
    if (/[.!?:…]["'”’)\]]*$/u.test(text.slice(line.start, line.end))) return false;
    if (kind === "paragraph") return true;
    // In a list or a callout, the next line can also be another item or a command, so it has to finish the sentence.
    const rest = text.slice(next.start, next.end);
    return /^\p{Ll}/u.test(rest) && (/\S[.!?]$/u.test(rest) || continuesOnNextLine(index + 1));
  };
  let first = lines.findIndex(({ end }) => end > selected.start);
  let last = lines.findLastIndex(({ start }) => start < selected.end);
  if (first < 0 || last < first) return selected;
  while (continuesOnNextLine(first - 1)) first -= 1;
  while (continuesOnNextLine(last)) last += 1;
  return { start: lines[first]!.start, end: lines[last]!.end };
}
