/**
 * Rejects a suggestion that asks for more than text can express. Accept never interprets Markdown, so the page would
 * show a typed link's brackets, or "3. 3. Restart it."
 */
import type { Nodes } from "mdast";
import { readIndentedMarkdown } from "../pages/page-markdown.ts";
import { flattenNodes } from "../parse/flatten-nodes.ts";
import { findPosition, isInCommand } from "./added-text.ts";
import { EditError } from "./edit-error.ts";
import { getSpan, isInside } from "./source-map.ts";
import type { Hunk, SourceChar, SourceMap } from "./source-map.ts";

const reasons = {
  link: "A suggestion is plain text, so the page would show this link's Markdown. Type just the URL, which links to itself.",
  code: "A suggestion is plain text, so the page would show the backticks instead of formatting a command. Leave them out.",
  item: "A suggestion is plain text, so the page would show the list marker as you typed it. Leave it out: a new line in a list gets its own.",
  heading: "A suggestion is plain text, so it can't add a heading.",
} as const;

type Markup = keyof typeof reasons;

const lineMarkers: readonly (readonly [Markup, RegExp])[] = [
  // A longer number, such as a year or a status code, is the end of a wrapped sentence.
  ["item", /^[ \t]*(?:[-*+•]|\d{1,2}[.)])[ \t]+\S/gm],
  ["heading", /^[ \t]*#{1,6}[ \t]+\S/gm],
  ["code", /^[ \t]*(?:```|~~~)/gm],
];

function findInlineMarkup(node: Nodes, text: string): Markup | undefined {
  if (node.type === "inlineCode") return "code";
  if (node.type === "html") return /^<a\s+href/i.test(node.value) ? "link" : undefined;
  // A lone "[1]" is text, even if the page defines it.
  if (node.type === "linkReference") return node.referenceType === "full" ? "link" : undefined;
  if (node.type !== "link" && node.type !== "image") return undefined;
  const { start } = getSpan(node);
  // "<host:port>" and "Ann <ann@example.org>" are meant to show their brackets.
  if (text.charAt(start) === "<") return node.url.includes("://") ? "link" : undefined;
  const isBare = !"[!".includes(text.charAt(start));
  // As in "handlers[0](event)".
  const isCall = /\w/.test(text.charAt(start - 1)) && !node.url.includes("/");
  return isBare || isCall ? undefined : "link";
}

/** Lists the markup that a text would have if it were Markdown. */
function listMarkup(text: string, { kind, definitions }: SourceMap): readonly Markup[] {
  // A cell can be "-", and a heading can start with "1."
  const markers = kind === "table" || kind === "heading" ? [] : lineMarkers;
  const nodes = flattenNodes([readIndentedMarkdown(text + definitions)]);
  return [
    ...markers.flatMap(([markup, pattern]) => (text.match(pattern) ?? []).map(() => markup)),
    ...nodes.flatMap((node) => findInlineMarkup(node, text) ?? []),
  ];
}

const maskCode = (text: string): string => text.replaceAll(/[^\n]/g, "x");
/** A command can't hold a backtick, so one that's typed there is meant as formatting. */
const maskCommand = (text: string): string => text.replaceAll(/[^\n`]/g, "x");

const isInLink = (char: SourceChar): boolean => isInside(char, "link") || isInside(char, "linkReference");

/** Returns the block's text after some hunks. Its code is masked, because code can have any symbols. */
function applyToMaskedText(map: SourceMap, hunks: readonly Hunk[]): string {
  const isCode = (index: number): boolean =>
    isInside(map.chars[index], "code") || isInside(map.chars[index], "inlineCode");
  const pieces = [...map.text.split("").map((char, index) => (isCode(index) ? maskCode(char) : char)), ""];
  for (const { start, end } of hunks) pieces.fill("", start, end);
  for (const hunk of hunks.filter(({ added }) => added !== "").toReversed()) {
    const { neighbor } = findPosition(map, hunk);
    let { added } = hunk;
    if (isInside(neighbor, "code")) added = maskCode(added);
    else if (isInCommand(map, hunk) && !isInLink(neighbor)) added = maskCommand(added);
    pieces[hunk.start] = added + pieces[hunk.start];
  }
  return pieces.join("");
}

/** @throws EditError if the hunks add a link, backticks, a list marker, or a heading */
export function assertOnlyText(map: SourceMap, hunks: readonly Hunk[]): void {
  if (map.kind === "code") return;
  const before = listMarkup(applyToMaskedText(map, []), map);
  const after = listMarkup(applyToMaskedText(map, hunks), map);
  const count = (list: readonly Markup[], markup: Markup): number => list.filter((item) => item === markup).length;
  const added = after.find((markup) => count(after, markup) > count(before, markup));
  if (added !== undefined) throw new EditError(reasons[added]);
}
