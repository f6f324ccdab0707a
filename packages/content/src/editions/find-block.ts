/** Finds the block that an edition's entry refers to, wherever the base has put it since. */
import { splitSentences } from "../anchors/sentences.ts";
import type { Block, Chapter } from "../chapter.ts";
import { getSectionBody, isManagedServiceLine, isWarning, listAnswers } from "../parse/answers.ts";
import { findCurrentId, isCutHeading } from "../parse/former-ids.ts";

export interface FoundBlock<Found extends Block = Block> {
  readonly chapter: Chapter;
  readonly index: number;
  readonly block: Found;
}

const listBlocks = (chapter: Chapter): FoundBlock[] =>
  chapter.blocks.map((block, index) => ({ chapter, index, block }));

/** Follows `formerly` and `moved`, which can span several releases. A cut heading has no successor. */
function findById(chapter: Chapter, id: string, others: readonly Chapter[]): FoundBlock | undefined {
  if (isCutHeading(chapter, id)) return undefined;
  const current = findCurrentId(chapter, id);
  if (current !== undefined) return listBlocks(chapter).find(({ block }) => block.id === current);
  const target = chapter.moved?.[id];
  const next = others.find((other) => other.id === target?.chapter);
  return (
    target &&
    next &&
    findById(
      next,
      target.fragment,
      others.filter((other) => other !== next),
    )
  );
}

/** Related answers have similar "Check" and "Basis" lines, so an entry needs a closer match to leave its own. */
const minOverlapOutsideAnswer = 0.75;

function findAnswerBody(
  home: Chapter,
  id: string | undefined,
  others: readonly Chapter[],
): readonly Block[] | undefined {
  const found = id === undefined ? undefined : findById(home, id, others);
  if (found === undefined) return undefined;
  const heading = found.block;
  if (heading.kind !== "heading" || heading.answer === undefined) return undefined;
  if (heading.id !== id && heading.answer.merged === undefined) return undefined;
  return getSectionBody(found.chapter.blocks, heading);
}

/**
 * Finds a block by ID. Hash-based IDs change with the text, so this falls back to the block most similar to the pinned
 * text, if more than half the words match.
 *
 * @param findFormerHeading Returns the ID of the heading that the block was released under.
 */
export function findBlock(
  home: Chapter,
  id: string,
  pinnedText: string | undefined,
  chapters: readonly Chapter[],
  findFormerHeading?: () => string | undefined,
): FoundBlock | undefined {
  // An entry that was written for the handbook's text must not replace or hide an edition's.
  const others = chapters.filter((chapter) => chapter !== home && !chapter.isEditionPage);
  const isHash = /^b-[0-9a-f]{12}/.test(id);
  // A heading never stands in for a paragraph, because hiding or replacing it would take its answer's page too.
  const canSucceed = ({ block }: FoundBlock): boolean => !isHash || block.kind !== "heading" || block.id === id;
  const named = findById(home, id, others);
  if (named !== undefined && canSucceed(named)) return named;
  if (pinnedText === undefined || isCutHeading(home, id)) return undefined;
  // A claim's ID, a question, or a hash identifies a block in any chapter. Another heading, such as "Limits", doesn't.
  const same = others.flatMap((other) =>
    listBlocks(other).filter(
      ({ block }) =>
        block.id === id &&
        (isHash || block.kind === "claim" || listAnswers(other).some(({ heading }) => heading === block)),
    ),
  );
  const destinations = new Set(isHash ? Object.values(home.moved ?? {}).map(({ chapter }) => chapter) : []);
  const nearby = [home, ...others.filter((other) => destinations.has(other.id))].flatMap(listBlocks);
  const moved = same.length === 1 ? same[0] : undefined;
  if (moved !== undefined && !isHash) return moved;
  const formerAnswer = findAnswerBody(home, findFormerHeading?.(), others);
  const scores = nearby.map((found, index) => {
    if (!canSucceed(found)) return 0;
    const { block } = found;
    const next = nearby[index + (isManagedServiceLine(nearby[index + 1]?.block) ? 2 : 1)];
    const score = scoreBlock(block, isManagedServiceLine(block) ? undefined : next?.block, pinnedText);
    return formerAnswer?.includes(block) === false && score < minOverlapOutsideAnswer ? 0 : score;
  });
  const bestScore = Math.max(...scores);
  if (bestScore <= 0.5) return moved;
  const best = nearby[scores.indexOf(bestScore)]!;
  const lead = nearby.find(({ block }) => block === formerAnswer?.[0]);
  return lead !== undefined && keptFirstSentence(lead.block, best.block, pinnedText) ? lead : best;
}

const listSentences = (text: string): string[] => splitSentences(text).map(({ start, end }) => text.slice(start, end));

/** An answer's default may have been split up. Its entry stays first, even if a later paragraph got most of the words. */
function keptFirstSentence(lead: Block, other: Block, pinnedText: string): boolean {
  if (lead.kind !== "paragraph" || other.kind !== "paragraph") return false;
  const [first = ""] = listSentences(pinnedText);
  const score = (sentence = ""): number => computeWordOverlap(sentence, first);
  return score(listSentences(lead.text)[0]) > Math.max(0.5, ...listSentences(other.text).map(score));
}

/**
 * A paragraph may have been split into advice and a warning since it was pinned. Its entry belongs to the advice, even
 * if the warning got most of the words, or else a replacement would come second and leave two defaults.
 */
function scoreBlock(block: Block, next: Block | undefined, pinnedText: string): number {
  const score = computeWordOverlap(block.text, pinnedText);
  if (block.kind !== "paragraph" || !isWarning(next) || pinnedText.startsWith("Warning:")) return score;
  return Math.max(score, computeWordOverlap(`${block.text} ${next.text}`, pinnedText));
}

export const splitWords = (text: string): string[] =>
  text
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== "");

/** Returns the Dice coefficient of two texts' words: 1 for the same words in any order. */
function computeWordOverlap(a: string, b: string): number {
  const left = splitWords(a);
  const counts = new Map<string, number>();
  for (const word of left) counts.set(word, (counts.get(word) ?? 0) + 1);
  const right = splitWords(b);
  let shared = 0;
  for (const word of right) {
    const count = counts.get(word) ?? 0;
    if (count === 0) continue;
    counts.set(word, count - 1);
    shared += 1;
  }
  return left.length + right.length === 0 ? 0 : (2 * shared) / (left.length + right.length);
}
