/*
 * Offsets within a block count only letters and digits, so typographic quotes and spacing don't affect them. Citation
 * names and script-inserted content are skipped.
 */

const letter = /[\p{L}\p{N}]/gu;
const ignoredSelector =
  ".citation-name, .edition-number, .incident > :not(figcaption), [data-question-label], [data-thread-ui]";

const countLetters = (text: string): number => text.match(letter)?.length ?? 0;

function* walkTextNodes(block: Element): Generator<Text> {
  const walker = document.createTreeWalker(block, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    if (node.parentElement?.closest(ignoredSelector) === null) yield node as Text;
  }
}

/** Converts a DOM range to offsets within a block. Returns `undefined` if it has no letters or digits. */
export function toOffsets(
  block: Element,
  range: Range,
): { readonly start: number; readonly end: number; readonly exact: string } | undefined {
  let start = 0;
  let length = 0;
  let exact = "";
  for (const node of walkTextNodes(block)) {
    if (!range.intersectsNode(node)) {
      // This node is outside the range, so it only affects the start offset.
      if (length === 0) start += countLetters(node.data);
      continue;
    }
    const from = node === range.startContainer ? range.startOffset : 0;
    const to = node === range.endContainer ? range.endOffset : node.length;
    if (length === 0) start += countLetters(node.data.slice(0, from));
    const part = node.data.slice(from, to);
    length += countLetters(part);
    exact += part;
  }
  return length === 0 ? undefined : { start, end: start + length, exact };
}

/** Converts offsets within a block to a DOM range. Returns `undefined` if they're out of bounds. */
export function toRange(
  block: Element,
  { start, end }: { readonly start: number; readonly end: number },
): Range | undefined {
  const range = document.createRange();
  let counted = 0;
  let hasStarted = false;
  for (const node of walkTextNodes(block)) {
    for (const match of node.data.matchAll(letter)) {
      if (counted === start && !hasStarted) {
        range.setStart(node, match.index);
        hasStarted = true;
      }
      counted += 1;
      if (counted === end && hasStarted) {
        range.setEnd(node, match.index + match[0].length);
        return range;
      }
    }
  }
  return undefined;
}
