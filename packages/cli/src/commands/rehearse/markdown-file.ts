import { readMarkdown } from "@fieldbook/content/runbook-steps";
import { removeFence } from "@fieldbook/input";
import { decodeText } from "@fieldbook/input/decode-text";
import { readFileBytes } from "../../files.ts";

const maxFileBytes = 1_000_000;

/**
 * Removes a code fence around a whole document, as a chat reply has. A runbook that only starts and ends with a code
 * block looks similar, but without its first and last lines, it would have no block, or would end inside one.
 */
function unwrapDocument(text: string): string {
  const inner = removeFence(text);
  if (inner === text) return text;
  const nodes = readMarkdown(`${inner}\n\nA paragraph, unless a block is still open.`).children;
  const hasBlocks = /^[\s>]*(?:```|~~~)/mu.test(inner);
  return hasBlocks && nodes.at(-1)?.type === "paragraph" ? inner : text;
}

/**
 * Reads an incident or a runbook.
 *
 * @throws UserError
 */
export const readMarkdownFile = (path: string, sizeHint: string): string =>
  unwrapDocument(decodeText(readFileBytes(path, maxFileBytes, sizeHint), path).replaceAll(/\r(?!\n)/g, "\n"));
