import type { Paragraph } from "mdast";
import type { HiddenSpan } from "./hidden-text.ts";

const notice = "The rest of this text is missing, because it's in a comment or hidden element that's never closed.";

/**
 * Returns the paragraph that ends a text whose remainder is hidden. Without it, half of a runbook would look like all of
 * it to a reader, who never sees the build's warning.
 *
 * @param firstLine The line of its file that the text starts on.
 */
export function noteIfCut(spans: readonly HiddenSpan[], firstLine = 1): readonly Paragraph[] {
  const last = spans.at(-1);
  if (last?.isUnclosed !== true) return [];
  const point = { line: firstLine + last.line - 1, column: 1 };
  const position = { start: point, end: point };
  const text = { type: "text", value: notice, position } as const;
  return [{ type: "paragraph", children: [{ type: "strong", children: [text], position }], position }];
}
