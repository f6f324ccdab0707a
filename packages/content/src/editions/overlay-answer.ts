/** Replacing or hiding an answer covers its whole section, so that a page never has two defaults. */
import type { RootContent } from "mdast";
import type { Block, Chapter, HeadingBlock } from "../chapter.ts";
import { getSectionBody, listAnswers } from "../parse/answers.ts";
import { slugify } from "../parse/block-ids.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import type { FrontMatter, Merge } from "../parse/front-matter.ts";
import type { FoundBlock } from "./find-block.ts";
import type { PinnedText } from "./override.ts";
import { ignoreNewTitles, isAnswerPin, pinAnswer, pinBlock } from "./pins.ts";

export interface CoveredAnswer {
  readonly id: string;
  /** False for an entry that was written for the heading alone. */
  readonly isWhole: boolean;
  readonly pinned: PinnedText;
  /** The positions of the covered blocks below the heading. */
  readonly bodyIndexes: readonly number[];
  /** The current and former IDs of the covered headings. */
  readonly anchors: readonly string[];
}

interface Target {
  readonly action: string;
  /** The block ID as the entry has it. */
  readonly blockId: string;
  readonly pin: string | undefined;
  readonly pinnedText: string | undefined;
  readonly merge: Merge | undefined;
}

/**
 * The pin records what an entry was written for. So an override of a heading doesn't grow when that heading becomes an
 * answer, and an override of an answer doesn't shrink when its question is reworded.
 */
function coversSection({ action, blockId, pin, pinnedText, merge }: Target, heading: HeadingBlock): boolean {
  // The exception: hiding the heading of an answer on either side of a merge hides all of it, whatever was pinned.
  if (action === "hide" && (merge ?? heading.answer?.merged) !== undefined) return true;
  if (pinnedText !== undefined) return isAnswerPin(pin, pinnedText);
  const title = blockId === heading.id ? heading.text : merge?.title;
  return title?.endsWith("?") === true && pin !== ignoreNewTitles(pinBlock(heading), pin, [heading]).hash;
}

/** Returns how much of an answer a `replace` or `hide` entry covers, or `undefined` if its target isn't one. */
export function findCoveredAnswer(target: Target, { chapter, block }: FoundBlock): CoveredAnswer | undefined {
  if (block.kind !== "heading" || block.depth !== 3) return undefined;
  const isAnswer = block.answer?.merged !== undefined || listAnswers(chapter).some(({ heading }) => heading === block);
  if (!isAnswer && !isAnswerPin(target.pin, target.pinnedText)) return undefined;
  const isWhole = coversSection(target, block);
  return coverAnswer(chapter, block, isWhole ? getSectionBody(chapter.blocks, block) : undefined);
}

/** @param section The answer's other blocks, unless only its heading is covered. */
export function coverAnswer(chapter: Chapter, block: Block, section: readonly Block[] | undefined): CoveredAnswer {
  const isWhole = section !== undefined;
  const body = section ?? [];
  const ids = [block, ...body].filter(({ kind }) => kind === "heading").map(({ id }) => id);
  return {
    id: block.id,
    isWhole,
    pinned: isWhole ? pinAnswer([block, ...body]) : pinBlock(block),
    bodyIndexes: body.map((item) => chapter.blocks.indexOf(item)),
    anchors: [...ids, ...[...chapter.formerIds].flatMap(([former, id]) => (ids.includes(id) ? [former] : []))],
  };
}

/** Whether the base's question stays, because the replacement doesn't start with its own. */
export const keepsQuestion = (
  answer: Pick<CoveredAnswer, "isWhole"> | undefined,
  [first]: readonly RootContent[],
): boolean => answer?.isWhole === true && first !== undefined && (first.type !== "heading" || first.depth > 3);

export const listHeadingIds = (nodes: readonly RootContent[]): readonly string[] =>
  nodes
    .filter((node) => node.type === "heading")
    .map((node) => node.data?.answer?.id ?? node.data?.headingId ?? slugify(toCanonicalText(node)));

/** Passes an answer's anchors and emergency status on to its replacement, which is empty for a hidden answer. */
export function forwardAnswer(
  frontMatter: FrontMatter,
  answer: Pick<CoveredAnswer, "id" | "isWhole" | "anchors">,
  replacement: readonly RootContent[],
): FrontMatter {
  const ids = listHeadingIds(replacement);
  const id = keepsQuestion(answer, replacement) ? answer.id : ids[0];
  const others = Object.entries(frontMatter.formerly ?? {}).filter(([former]) => !answer.anchors.includes(former));
  if (id === undefined) return { ...frontMatter, formerly: Object.fromEntries(others) };
  const forwarded = answer.anchors.filter((anchor) => anchor !== id && !ids.includes(anchor));
  return {
    ...frontMatter,
    formerly: Object.fromEntries([...others, ...forwarded.map((anchor) => [anchor, id] as const)]),
    emergencies: frontMatter.emergencies?.map((item) => (item === answer.id ? id : item)),
  };
}
