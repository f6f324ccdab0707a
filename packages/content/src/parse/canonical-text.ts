import { createHash } from "node:crypto";
import type { Nodes } from "mdast";
import { collectLabels } from "./figure.ts";

const lineKinds: ReadonlySet<string> = new Set(["paragraph", "heading", "listItem", "tableRow", "code"]);

/** The HTML elements that end a line of text. */
export const lineTags = /^(?:br|caption|d[dt]|div|figcaption|li|p|summary|t[dh])$/;

/** Any whitespace but a single space. Replacing those too would rebuild every line in the book. */
const irregularSpace = /\s{2,}|[^\S ]/gu;

function collect(node: Nodes): string {
  if (node.type === "break") return " ";
  if (node.type === "image") return `${node.alt ?? ""}\n${collectLabels(node.data?.figure ?? "")}`;
  if ("value" in node) return node.value;
  if (!("children" in node)) return "";
  const text = node.children.map(collect).join("");
  if (node.type === "tableCell") return `${text}\t`;
  if (node.type === "htmlElement" && lineTags.test(node.tagName)) return `${text}\n`;
  return lineKinds.has(node.type) ? `${text}\n` : text;
}

/**
 * Returns a node's text without formatting, so that text that reads the same compares equal. Whitespace is collapsed,
 * each paragraph, item, and row is on its own line, and Unicode is normalized to NFC.
 */
export function toCanonicalText(node: Nodes): string {
  const lines = collect(node).normalize("NFC").split("\n");
  if (node.type === "code") return lines.map((line) => line.trimEnd()).join("\n");
  return lines
    .map((line) => line.replace(irregularSpace, " ").trim())
    .filter((line) => line !== "")
    .join("\n");
}

/** Returns a 12-digit hex hash of a block's kind and canonical text. */
export const hashContent = (kind: string, text: string): string =>
  createHash("sha256").update(`${kind}\n${text}`).digest("hex").slice(0, 12);

/** Counts words, ignoring tokens with no letters or digits, such as "%" and "–". */
export const countWords = (text: string): number =>
  text.split(/\s+/u).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
