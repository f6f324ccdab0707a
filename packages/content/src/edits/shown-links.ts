/** Lists a block's links as a reader sees them, whichever syntax made them. */
import type { Nodes } from "mdast";
import type { Span } from "../anchors/sentences.ts";
import { flattenNodes } from "../parse/flatten-nodes.ts";
import { lineTags } from "../parse/canonical-text.ts";
import { hasScheme, mayBeAddress } from "./addresses.ts";
import { isInline } from "./hunks.ts";
import { readAsPage } from "./read-back.ts";

export interface ShownLink {
  readonly target: string;
  /** The label's words, including any part of an address that's outside the link, as in `example.org/[docs](…)`. */
  readonly words: readonly string[];
  /** The targets of any links that are written inside or around this one. */
  readonly otherTargets: readonly string[];
}

/** A link, and the span of its label in the text. */
interface Label extends Span {
  readonly target: string;
  /** Whether it's a URL or an email address that links to itself, without any markup. */
  readonly isBare: boolean;
  /** Formatting ends a bare link, even if the address continues after it. */
  readonly mayBeCutShort: boolean;
}

/** A word, without the brackets and quotation marks around it or the punctuation after it. */
const wordPattern = /[^\s<>[\](){}"'“”‘’«»，。、：；（）—]*[\p{L}\p{N}/]/gu;
/** In these scripts, no space separates an address from the words around it. */
const unspacedPattern = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Hangul}\p{sc=Thai}]/gu;
/** A link's Markdown, shown as text. */
const typedLinkPattern = /\[[^[\]\n]*\]\(([^\s()]+)\)/g;

function findTarget(node: Nodes, definitions: ReadonlyMap<string, string>): string | undefined {
  if (node.type === "link") return node.url;
  if (node.type === "linkReference") return definitions.get(node.identifier);
  // A term links to the glossary.
  return node.type === "textDirective" && node.name === "term" ? `#${node.attributes?.["key"] ?? ""}` : undefined;
}

const formattingTypes = new Set(["emphasis", "strong", "delete", "inlineCode"]);

/** A bare link has no delimiters, so it starts where its label does. */
const isBareLink = (node: Nodes): boolean =>
  node.type === "link" &&
  node.data?.hProperties === undefined &&
  node.position?.start.offset === node.children[0]?.position?.start.offset;

function endsAtFormatting(node: Nodes, parent: Nodes): boolean {
  const siblings: readonly Nodes[] = "children" in parent ? parent.children : [];
  const next = siblings[siblings.indexOf(node) + 1];
  return next === undefined ? isInline(parent) : formattingTypes.has(next.type);
}

function separatesWords(node: Nodes): boolean {
  if (node.type === "htmlElement") return lineTags.test(node.tagName);
  return node.type !== "text" && !isInline(node);
}

function readLabels(root: Nodes): { readonly text: string; readonly labels: readonly Label[] } {
  const definitions = new Map(
    flattenNodes([root])
      .filter((node) => node.type === "definition")
      // The first definition of a name wins.
      .toReversed()
      .map(({ identifier, url }) => [identifier, url]),
  );
  let text = "";
  const labels: Label[] = [];
  const add = (node: Nodes, parent: Nodes): void => {
    const start = text.length;
    if ("value" in node) text += node.value.replaceAll(unspacedPattern, " ");
    if ("children" in node) for (const child of node.children) add(child, node);
    const target = findTarget(node, definitions);
    if (target !== undefined)
      labels.push({
        target,
        start,
        end: text.length,
        isBare: isBareLink(node),
        mayBeCutShort: endsAtFormatting(node, parent),
      });
    if (separatesWords(node)) text += "\n";
  };
  add(root, root);
  return { text, labels };
}

const overlaps = (a: Span, b: Span): boolean => a.start < b.end && b.start < a.end;

/** Leaves out whole bare links, which always open the address that they show. */
export function listShownLinks(markdown: string): readonly ShownLink[] {
  const { text, labels } = readLabels(readAsPage(markdown));
  const locate = (pattern: RegExp) =>
    [...text.matchAll(pattern)].map((match) => ({ match, start: match.index, end: match.index + match[0].length }));
  const words = locate(wordPattern);
  const typed = locate(typedLinkPattern).map(({ match, ...span }) => ({ ...span, target: match[1]! }));
  const links = [...labels, ...typed];
  const marked = labels.filter(({ isBare }) => !isBare);
  const listWords = (label: Label): readonly string[] =>
    words
      .filter((word) => overlaps(word, label))
      .map(({ match: [word], start, end }) => {
        // "[read](…)/[write](…)/[sync](…)" isn't a path.
        const isShared = marked.some((other) => !overlaps(other, label) && overlaps(other, { start, end }));
        const isAddress = hasScheme(word) || (!isShared && mayBeAddress(word));
        return isAddress ? word : text.slice(Math.max(start, label.start), Math.min(end, label.end));
      });
  const checked = labels.filter(({ isBare, mayBeCutShort }) => !isBare || mayBeCutShort);
  return checked.map((label) => ({
    target: label.target,
    words: listWords(label),
    otherTargets: links.filter((link) => link !== label && overlaps(link, label)).map(({ target }) => target),
  }));
}
