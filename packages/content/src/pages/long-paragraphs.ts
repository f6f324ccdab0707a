/**
 * Parsing a paragraph's links and emphasis takes quadratic time, which shows once someone pastes a log without a fence.
 * So a paragraph over a limit is left as it was typed.
 */
import type { Nodes, Paragraph, Root } from "mdast";
import { visit } from "unist-util-visit";

declare module "mdast" {
  interface ParagraphData {
    /** Set if the paragraph is too long to parse, so its only child is its source. */
    isUnparsed?: true;
  }
}

export const maxParagraphTokens = 10_000;

/** Counts the words and marks that the parser stops at. Length isn't the measure, because a `data:` URL is cheap. */
const isTooLong = (text: string): boolean =>
  text.length > maxParagraphTokens && (text.match(/\s+|[*_~`[\]<&\\]/g)?.length ?? 0) > maxParagraphTokens;

const getStart = ({ position }: Nodes): number => position!.start.offset!;

/** Returns a text of the same length and lines, in the same quotes and lists, that takes no time to parse. */
const mask = (source: string): string => source.replaceAll(/(\n[ \t>]*)|[^\n]/g, (_, margin?: string) => margin ?? "%");

/**
 * Finds the long paragraphs with `parseBlocks`, masks them for `parse`, and then puts their text back. The text isn't
 * code yet, so that comments in it are still found and removed.
 *
 * @param parseBlocks Leaves the text inside each block unparsed.
 */
export function parseAroundLongParagraphs(
  text: string,
  parse: (text: string) => Root,
  parseBlocks: (text: string) => Root,
): Root {
  if (!text.split(/\n[ \t]*\n/).some((stretch) => isTooLong(stretch))) return parse(text);
  const long = new Map<number, Paragraph["children"]>();
  let masked = text;
  // A line of dashes below a log makes it a heading.
  visit(parseBlocks(text), (node) => {
    if (node.type !== "paragraph" && node.type !== "heading") return;
    const [start, end] = [getStart(node), node.position!.end.offset];
    if (!isTooLong(text.slice(start, end))) return;
    long.set(start, node.children);
    masked = masked.slice(0, start) + mask(text.slice(start, end)) + masked.slice(end);
  });
  const tree = parse(masked);
  visit(tree, "paragraph", (node) => {
    const children = long.get(getStart(node));
    if (children !== undefined) Object.assign(node, { children, data: { isUnparsed: true } });
  });
  return tree;
}
