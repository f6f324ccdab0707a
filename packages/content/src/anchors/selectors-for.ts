import { suggestNames } from "@fieldbook/input";
import { AnchorError, maxQuoteLength, toChapterSource } from "./anchor.ts";
import type { Anchor, AnchorSelector } from "./anchor.ts";
import { countCodePoints } from "./code-points.ts";
import type { AnchorBlock, AnchorChapter } from "./revision.ts";
import { splitSentences } from "./sentences.ts";
import type { Span } from "./sentences.ts";
import { contextLength } from "./source-sentence.ts";

/** A reader's selection on the page. */
export type Selection =
  | {
      readonly kind: "claim";
      readonly claim: string;
      /** Name of one of its figures. */
      readonly figure?: string;
      /** The claim's sentence, stored in case the claim is later deleted. */
      readonly description?: string;
    }
  | { readonly kind: "block"; readonly block: string }
  | ({
      /** Offsets in the block's canonical text, which are expanded to whole sentences. */
      readonly kind: "text";
      readonly block: string;
    } & Span);

/** A lone surrogate, left over from slicing a string. */
const splitSurrogateAtStart = /^[\uDC00-\uDFFF]/;
const splitSurrogateAtEnd = /[\uD800-\uDBFF]$/;

/** Expands a selection to whole sentences. Returns `undefined` if it doesn't touch any. */
function widen(text: string, kind: AnchorBlock["kind"], { start, end }: Span): Span | undefined {
  const touched = splitSentences(text, kind).filter((sentence) => sentence.start < end && sentence.end > start);
  const first = touched[0];
  const last = touched.at(-1);
  return first === undefined || last === undefined ? undefined : { start: first.start, end: last.end };
}

function findBlock({ id, blocks }: AnchorChapter, blockId: string): AnchorBlock {
  const block = blocks.find((candidate) => candidate.id === blockId);
  if (block !== undefined) return block;
  const suggestions = suggestNames(
    blockId,
    blocks.map((item) => item.id),
  );
  throw new AnchorError(`The chapter "${id}" has no block "${blockId}". ${suggestions}`);
}

/** Returns the canonical text before and after a span, crossing block boundaries and skipping claims. */
function getSurroundingText(
  { blocks }: AnchorChapter,
  block: AnchorBlock,
  span: Span,
): { prefix: string; suffix: string } {
  const index = blocks.indexOf(block);
  const join = (subset: readonly AnchorBlock[]): string =>
    subset.flatMap(({ kind, text }) => (kind === "claim" || text === "" ? [] : [text])).join("\n");
  const before = [join(blocks.slice(Math.max(0, index - 8), index)), block.text.slice(0, span.start)];
  const after = [block.text.slice(span.end), join(blocks.slice(index + 1, index + 9))];
  return {
    prefix: before
      .filter((text) => text !== "")
      .join("\n")
      .slice(-contextLength)
      .replace(splitSurrogateAtStart, ""),
    suffix: after
      .filter((text) => text !== "")
      .join("\n")
      .slice(0, contextLength)
      .replace(splitSurrogateAtEnd, ""),
  };
}

function buildClaimSelectors(
  chapter: AnchorChapter,
  { claim, figure, description }: Selection & { kind: "claim" },
): AnchorSelector[] {
  const claims = chapter.blocks.filter(({ kind }) => kind === "claim").map(({ text }) => text);
  if (!claims.includes(claim)) {
    throw new AnchorError(`The chapter "${chapter.id}" has no claim "${claim}". ${suggestNames(claim, claims)}`);
  }
  const fragment = { type: "FragmentSelector", value: claim, figure } as const;
  if (description === undefined) return [fragment];
  return [fragment, { type: "TextQuoteSelector", exact: description, prefix: "", suffix: "" }];
}

function buildTextSelectors(
  chapter: AnchorChapter,
  selection: Selection & { kind: "block" | "text" },
): AnchorSelector[] {
  const block = findBlock(chapter, selection.block);
  const range = selection.kind === "block" ? { start: 0, end: block.text.length } : selection;
  const { start, end } = range;
  if (
    !Number.isSafeInteger(start) ||
    !Number.isSafeInteger(end) ||
    start < 0 ||
    start >= end ||
    end > block.text.length
  ) {
    const hint = `Both must be integers from 0 to ${block.text.length}, and the start must be less than the end.`;
    throw new AnchorError(`The block "${block.id}" has no text from ${start} to ${end}. ${hint}`);
  }
  const span = selection.kind === "block" ? range : widen(block.text, block.kind, range);
  if (span === undefined) {
    throw new AnchorError(`The selection in "${block.id}" contains no words. Select at least part of a sentence.`);
  }
  const exact = block.text.slice(span.start, span.end);
  if (exact.length > maxQuoteLength) {
    throw new AnchorError(`The selection has ${exact.length} characters. Select at most ${maxQuoteLength}.`);
  }
  const refinedBy =
    selection.kind === "block"
      ? undefined
      : ({
          type: "TextPositionSelector",
          start: countCodePoints(block.text.slice(0, span.start)),
          end: countCodePoints(block.text.slice(0, span.end)),
        } as const);
  return [
    { type: "FragmentSelector", value: block.id, hash: block.hash, section: block.section, refinedBy },
    { type: "TextQuoteSelector", exact, ...getSurroundingText(chapter, block, span) },
  ];
}

/**
 * Builds the anchor for a selection. A claim is identified by its ID. Text is identified by its block, hash, and
 * offsets, with the quote and its context as a fallback.
 *
 * @param revision The published revision that the selection was made in.
 * @throws AnchorError if the selection isn't in the chapter
 */
export function selectorsFor(chapter: AnchorChapter, selection: Selection, revision?: string): Anchor {
  if (
    selection.kind !== "claim" &&
    chapter.blocks.some((block) => block.id === selection.block && block.kind === "claim")
  ) {
    return selectorsFor(chapter, { kind: "claim", claim: selection.block }, revision);
  }
  return {
    type: "SpecificResource",
    source: toChapterSource(chapter.id),
    state: revision === undefined ? undefined : { type: "ContentRevision", revision },
    selector:
      selection.kind === "claim" ? buildClaimSelectors(chapter, selection) : buildTextSelectors(chapter, selection),
  };
}
