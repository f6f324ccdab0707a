/** The base may split a paragraph after an edition replaced it, usually into advice and a warning. */
import { splitSentences } from "../anchors/sentences.ts";
import type { Block } from "../chapter.ts";
import { splitWords } from "./find-block.ts";

function listSentences(paragraph: string): readonly string[] {
  const text = paragraph.replaceAll(/^(?:Warning|Check|Undo|Why): /gm, "");
  return splitSentences(text).map(({ start, end }) => text.slice(start, end));
}

/** The words that a sentence gains just by standing alone. */
const connectives = new Set("also because before first since that them then these they this those".split(" "));

/** Returns a sentence's numbers, and the first letters of its longer words, so that "leave" matches "leaving". */
const listStems = (text: string): readonly string[] =>
  splitWords(text).flatMap((word) =>
    /\d/.test(word) ? word : word.length < 4 || connectives.has(word) ? [] : word.slice(0, 4),
  );

const isNegative = (sentence: string): boolean => /\b(?:no|not|never|cannot|avoid)\b|n['’]t\b/i.test(sentence);

const maxNewWords = 2;
const maxNewShare = 1 / 3;

/**
 * Whether a sentence is one of the old ones, give or take the few words that it takes to move it. "Other requests will
 * see a saga half finished" restates "…will see it half finished", but "Never restart it" doesn't restate "Restart it".
 */
function restatesSentence(sentence: string, oldSentences: readonly string[]): boolean {
  const stems = listStems(sentence);
  const known = new Set(oldSentences.flatMap(listStems));
  const isNew = (stem: string | undefined): boolean => stem !== undefined && !known.has(stem);
  // A new number, or two new words in a row, as in "or the transaction ahead of it", is new advice.
  const hasNewFact = stems.some((stem, index) => isNew(stem) && (/\d/.test(stem) || isNew(stems[index + 1])));
  if (hasNewFact || stems.filter(isNew).length > Math.min(maxNewWords, stems.length * maxNewShare)) return false;
  const words = splitWords(sentence);
  const countShared = (old: string): number => words.filter((word) => splitWords(old).includes(word)).length;
  const [closest = ""] = oldSentences.toSorted((a, b) => countShared(b) - countShared(a));
  return countShared(closest) >= words.length / 2 && (!isNegative(sentence) || isNegative(closest));
}

/** Whether a text says nothing new. One new sentence is enough to fail, so that a new warning is never hidden. */
export function restates(text: string, oldText: string): boolean {
  const oldSentences = listSentences(oldText);
  return listSentences(text).every((sentence) => restatesSentence(sentence, oldSentences));
}

/** A runbook repeats lines such as "Expect no STOP.", and a recipe's description belongs to its file. */
const canBePart = (block: Block): boolean =>
  block.kind === "paragraph" && block.content.data?.recipe === undefined && !/^(?:Expect|Basis:)/.test(block.text);

/** Returns the paragraphs in a section that only restate a pinned one, so that they must have been split off it. */
export const findSplitParts = (section: readonly Block[], pinnedText: string): readonly Block[] =>
  section.filter((block) => canBePart(block) && restates(block.text, pinnedText));
