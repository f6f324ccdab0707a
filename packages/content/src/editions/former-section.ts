/** Finds where an edition's passage goes once the block or answer that it was written for is gone. */
import type { Nodes, RootContent } from "mdast";
import type { Chapter } from "../chapter.ts";
import { getSectionBody } from "../parse/answers.ts";
import { isCutHeading } from "../parse/former-ids.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { tabsBySection } from "../parse/tab-sections.ts";
import { findBlock } from "./find-block.ts";
import type { FoundBlock } from "./find-block.ts";
import { findReleasedHeading, introductionId, readReleasedAnswers } from "./released-book.ts";

/** The blocks from `start` up to `end`, which is the next heading's index. */
export interface FormerSection {
  readonly chapter: Chapter;
  readonly start: number;
  readonly end: number;
}

export interface Placement {
  readonly chapter: string;
  readonly action: "before" | "after";
  readonly blockIndex: number;
  readonly nodes: readonly RootContent[];
}

/** Returns the index of the first block after the lesson. */
export function findLessonEnd({ blocks }: Chapter): number {
  const index = blocks.findIndex(({ id }) => tabsBySection.has(id));
  return index < 0 ? blocks.length : index;
}

/** Whether a heading was cut from "In production". An edition's answer needs to stay there to keep its page. */
const isCutFromProduction = (home: Chapter, id: string, vocabulary: Vocabulary): boolean =>
  isCutHeading(home, id) && readReleasedAnswers(vocabulary).releases[home.id]?.[id] !== undefined;

/** Returns the section that took over from a block's or a heading's, or else an empty one that ends the lesson. */
export function findFormerSection(
  home: Chapter,
  blockId: string,
  chapters: readonly Chapter[],
  vocabulary: Vocabulary,
): FormerSection {
  const releasedId = findReleasedHeading(home.id, blockId, vocabulary) ?? blockId;
  const headingId = isCutFromProduction(home, releasedId, vocabulary) ? "in-production" : releasedId;
  const heading = findBlock(home, headingId, undefined, chapters);
  if (heading === undefined && headingId !== introductionId) {
    const end = findLessonEnd(home);
    return { chapter: home, start: end, end };
  }
  const chapter = heading?.chapter ?? home;
  const start = heading === undefined ? 0 : heading.index + 1;
  const next = chapter.blocks.findIndex(({ kind }, index) => index >= start && kind === "heading");
  return { chapter, start, end: next < 0 ? chapter.blocks.length : next };
}

export const startsSection = (node: Nodes): boolean => node.type === "heading" && node.depth <= 3;

/** Turns headings into bold lead-ins, because the handbook's text below one would look like part of the edition's. */
export const flattenHeadings = (nodes: readonly RootContent[]): readonly RootContent[] =>
  nodes.flatMap((node, index): RootContent[] => {
    const next = nodes[index + 1];
    if (node.type === "paragraph" && nodes[index - 1]?.type === "heading") return [];
    if (node.type !== "heading") return [node];
    const leadIn = { type: "strong", children: node.children } as const;
    if (next?.type !== "paragraph") return [{ ...node, type: "paragraph", children: [leadIn] }];
    return [{ ...next, children: [leadIn, { type: "text", value: " " }, ...next.children] }];
  });

/** Starts a replacement for an answer that's gone with that answer's question, unless it has its own. */
export function addFormerTitle(nodes: readonly RootContent[], pinnedText: string | undefined): readonly RootContent[] {
  const [first] = nodes;
  if (first === undefined || startsSection(first) || pinnedText === undefined) return nodes;
  const children = [{ type: "text", value: pinnedText.split("\n", 1)[0]! } as const];
  return [
    { type: "heading", depth: 3, children, position: first.position, data: { file: first.data?.file } },
    ...nodes,
  ];
}

/**
 * Puts a passage first in a section, because it may say not to follow the rest. Any sections that the passage adds,
 * such as the edition's own answer, go last, where they keep their headings and pages.
 *
 * @param isAnswer Whether the passage replaced a whole answer, so that its `###` heading was only that answer's title.
 */
export function placePassage(
  nodes: readonly RootContent[],
  { chapter, start, end }: FormerSection,
  isAnswer: boolean,
): readonly Placement[] {
  const placeAt = (index: number, part: readonly RootContent[]): Placement => {
    const previous = chapter.blocks[index - 1];
    const isAtLessonEnd = start === end && previous?.kind !== "heading";
    return previous === undefined || isAtLessonEnd
      ? { chapter: chapter.id, action: "before", blockIndex: index, nodes: part }
      : { chapter: chapter.id, action: "after", blockIndex: index - 1, nodes: part };
  };
  if (start === end) return [placeAt(start, nodes)];
  const split = isAnswer ? -1 : nodes.findIndex(startsSection);
  if (split < 0) return [placeAt(start, flattenHeadings(nodes))];
  return [placeAt(start, flattenHeadings(nodes.slice(0, split))), placeAt(end, nodes.slice(split))];
}

/**
 * Reports whether an answer's ID now leads to a section that's more than that answer under a new title: a part of the
 * lesson, or a section that continues another answer of the same release. Replacing that section would hide advice
 * that the edition never overrode.
 */
export function isMergedAnswer(
  home: Chapter,
  id: string,
  successor: FoundBlock,
  chapters: readonly Chapter[],
  vocabulary: Vocabulary,
): boolean {
  if (successor.block.id === id) return false;
  const { blocks } = successor.chapter;
  const production = blocks.find((block) => block.id === "in-production");
  if (production?.kind !== "heading" || !getSectionBody(blocks, production).includes(successor.block)) return true;
  const { releases } = readReleasedAnswers(vocabulary);
  const release = releases[home.id]?.[id]?.split(" ").at(-1) ?? "";
  return chapters.some((chapter) =>
    Object.entries(releases[chapter.id] ?? {}).some(
      ([otherId, versions]) =>
        otherId !== id &&
        versions.split(" ").includes(release) &&
        findBlock(chapter, otherId, undefined, chapters)?.block === successor.block,
    ),
  );
}
