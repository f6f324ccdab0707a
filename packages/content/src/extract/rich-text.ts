/** Reduces Markdown to the structure that a debrief shows. It holds no HTML, and its text is safe to print. */
import { toPrintable } from "@fieldbook/kernel/printable";
import type { Nodes } from "mdast";
import { isFaultBlock, toText } from "./runbook-steps.ts";
import type { TextBlock, TextSpan } from "./text-block.ts";

export type { TextBlock, TextSpan };

const linkProtocols = new Set(["http:", "https:", "mailto:"]);

/** Any other URL could run a script, or is relative to a file that the debrief isn't next to. */
function toSafeUrl(url: string): string | undefined {
  if (!URL.canParse(url)) return undefined;
  const { protocol, href } = new URL(url);
  return linkProtocols.has(protocol) ? href : undefined;
}

function readSpans(node: Nodes, format: Omit<TextSpan, "text"> = {}): readonly TextSpan[] {
  const toSpans = (text: string, change: typeof format = {}) => [{ ...format, ...change, text: toPrintable(text) }];
  const readChildren = (change: typeof format): readonly TextSpan[] =>
    "children" in node ? node.children.flatMap((child) => readSpans(child, { ...format, ...change })) : [];
  switch (node.type) {
    case "text":
      return toSpans(node.value);
    case "inlineCode":
      return toSpans(node.value, { style: "code" });
    case "strong":
    case "emphasis":
    case "delete":
      return readChildren({ style: node.type });
    case "link":
      return readChildren({ url: toSafeUrl(node.url) });
    // A debrief loads nothing, so an image is only a link.
    case "image":
      return toSpans(node.alt || "image", { url: format.url ?? toSafeUrl(node.url) });
    default:
      return readChildren({});
  }
}

function readBlocks(node: Nodes): readonly TextBlock[] {
  const readChildren = (parent: Nodes): readonly TextBlock[] =>
    "children" in parent ? parent.children.flatMap(readBlocks) : [];
  switch (node.type) {
    case "paragraph":
    case "heading":
      return [{ kind: node.type, spans: readSpans(node) }];
    case "code":
      return isFaultBlock(node) ? [] : [{ kind: "code", text: toText(node).replaceAll(/[^\n\t]+/gu, toPrintable) }];
    case "blockquote":
      return [{ kind: "quote", blocks: readChildren(node) }];
    case "list": {
      const start = node.ordered === true ? (node.start ?? 1) : undefined;
      return [{ kind: "list", start, items: node.children.map(readChildren) }];
    }
    case "table": {
      const rows = node.children.map((row) => row.children.map((cell) => readSpans(cell)));
      return [{ kind: "table", rows }];
    }
    default:
      return readChildren(node);
  }
}

/** Reads some of the blocks from `reducePage`, apart from the `sh fault` blocks. */
export const readRichText = (nodes: readonly Nodes[]): readonly TextBlock[] => nodes.flatMap(readBlocks);
