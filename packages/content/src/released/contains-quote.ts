import type { PhrasingContent } from "mdast";
import { toCanonicalText } from "../parse/canonical-text.ts";
import { flattenNodes } from "../parse/flatten-nodes.ts";
import { readMarkdown } from "../parse/markdown.ts";
import { blankFrontMatter } from "../suggest.ts";

/** Like `toCanonicalText`, but keeps the whitespace around a text node, which separates it from its siblings. */
const getText = (node: PhrasingContent): string =>
  node.type === "text" ? node.value.normalize("NFC") : toCanonicalText(node);

const collapseSpaces = (text: string): string => text.replaceAll(/\s+/gu, " ");

/**
 * Reports whether a paragraph, heading, or table cell in one of the handbook's files has a passage.
 *
 * @deprecated Use `applySuggestion`, which throws if the passage is missing.
 */
export function containsQuote(markdown: string, quote: string): boolean {
  const passage = collapseSpaces(quote.normalize("NFC")).trim();
  const { children } = readMarkdown(blankFrontMatter(markdown.replaceAll("\r\n", "\n")));
  return flattenNodes(children).some(
    (node) =>
      (node.type === "paragraph" || node.type === "heading" || node.type === "tableCell") &&
      collapseSpaces(node.children.map(getText).join("")).includes(passage),
  );
}
