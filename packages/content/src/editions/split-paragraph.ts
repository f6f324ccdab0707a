/** The base may split a paragraph after an edition replaced it, usually into advice and a warning. */
import { splitSentences } from "../anchors/sentences.ts";
import type { Block } from "../chapter.ts";
import { isStepPart } from "../extract/runbook-steps.ts";

export interface PinnedParagraph {
  readonly pinnedText: string;
  /** The hashes of the paragraphs that we split off it and reworded, from `split-paragraphs.json`. */
  readonly rewordedHashes: readonly string[];
}

/** Returns a text's sentences without their initial capitals, punctuation after a word, or the "Warning:" label. */
function listSentences(paragraph: string): readonly string[] {
  const text = paragraph.replaceAll(/^Warning: /gm, "").replaceAll(/(?<![.?!\n])\n(?!\n)/g, " ");
  return splitSentences(text).map(({ start, end }) =>
    text
      .slice(start, end)
      .replace(/^./u, (letter) => letter.toLowerCase())
      .replaceAll(/[.,;:!?]*(?:\s+|$)/gu, " ")
      .trim(),
  );
}

/** Whether another text has each of a text's sentences, word for word. One changed word can reverse a warning. */
export function isVerbatimIn(text: string, other: string): boolean {
  const known = new Set(listSentences(other));
  return listSentences(text).every((sentence) => known.has(sentence));
}

/** Whether a block says nothing that the pinned paragraph didn't. */
export const isTakenFrom = ({ hash, text }: Block, { pinnedText, rewordedHashes }: PinnedParagraph): boolean =>
  rewordedHashes.includes(hash) || isVerbatimIn(text, pinnedText);

/** Steps and their "Why:" lines repeat an introduction on purpose, and a recipe's description belongs to its file. */
const canBeSplitOff = (block: Block): boolean =>
  block.kind === "paragraph" &&
  block.content.data?.recipe === undefined &&
  !isStepPart(block.content) &&
  !/^(?:Why|Basis):/.test(block.text);

/**
 * Returns the paragraphs in a section that were moved out of a pinned one.
 *
 * @param remainingText What the pinned paragraph says today. A block that repeats it was never moved.
 */
export const findSplitOffBlocks = (
  section: readonly Block[],
  pinned: PinnedParagraph,
  remainingText = "",
): readonly Block[] =>
  section.filter(
    (block) => canBeSplitOff(block) && isTakenFrom(block, pinned) && !isVerbatimIn(block.text, remainingText),
  );
