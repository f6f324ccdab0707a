/** Finds the sections of a chapter that get their own pages. Editions are applied first, so their text wins. */
import { isHandbookText } from "../chapter.ts";
import type { Block, Chapter, HeadingBlock } from "../chapter.ts";
import { pinAnswer } from "../editions/pins.ts";
import { listRunbooks } from "../extract/runbooks.ts";
import { getSectionBody, listAnswers } from "../parse/answers.ts";
import { findCurrentId } from "../parse/former-ids.ts";
import type { BaseAnswer } from "../parse/front-matter.ts";

export interface AnswerSection {
  readonly heading: HeadingBlock;
  /** The blocks on its page, starting with any note that an edition put above the heading. */
  readonly body: readonly Block[];
  /** The front matter of its file, or of the answer that it replaces. Absent for any other plain section. */
  readonly facts: Pick<BaseAnswer, "id" | "topic" | "errors" | "merged"> | undefined;
}

type Headings = ReadonlyMap<HeadingBlock, BaseAnswer | undefined>;

const startsSection = (block: Block): block is HeadingBlock => block.kind === "heading" && block.depth <= 3;

function findSuccessor(chapter: Chapter, { anchors: [anchor] }: BaseAnswer): HeadingBlock | undefined {
  const headings = chapter.blocks.filter(startsSection);
  const current = findCurrentId(chapter, anchor);
  return (
    headings.find(({ id }) => id === current) ??
    headings.find(
      ({ override }) =>
        override?.action === "replace" && override.now?.id === anchor && override.keepsOriginal !== true,
    )
  );
}

/** Returns each page's heading, with the base's answer that it continues. */
function findHeadings(chapter: Chapter): Headings {
  const { blocks, baseAnswers = [] } = chapter;
  const inherited = new Map(baseAnswers.map((base) => [findSuccessor(chapter, base), base]));
  const production = blocks.filter(startsSection).find(({ id }) => id === "in-production");
  const productionIds = new Set(production && getSectionBody(blocks, production).map(({ id }) => id));
  const ids = new Set([
    ...listAnswers(chapter).map(({ heading }) => heading.id),
    ...listRunbooks(chapter).flatMap(({ id }) => (productionIds.has(id) ? id : [])),
  ]);
  return new Map(
    blocks
      .filter(startsSection)
      .filter((block) => block.depth === 3 && (block.answer !== undefined || inherited.has(block) || ids.has(block.id)))
      .map((heading) => [heading, inherited.get(heading)]),
  );
}

/** Returns the page with the block that an edition's passage was written for. */
function findTargetPage({ id, override }: Block, headings: Headings): HeadingBlock | undefined {
  const findPage = (blockId: string | undefined) =>
    [...headings].find(([, base]) => base?.blocks?.some((block) => block.id === blockId))?.[0];
  // A base edition's passage is part of the base by now, and its target may be gone.
  return findPage(override?.now?.id) ?? findPage(id);
}

/**
 * Groups blocks by their page. Position isn't enough, because a note above a question, or the text below a hidden
 * heading, would end up in the previous answer.
 */
function groupByPage({ blocks }: Chapter, headings: Headings): ReadonlyMap<Block | undefined, readonly Block[]> {
  /** The last heading that an edition didn't insert. */
  let section: HeadingBlock | undefined;
  let page: HeadingBlock | undefined;
  return Map.groupBy(blocks, (block, index) => {
    const { override } = block;
    if (block.kind === "lens") return undefined;
    if (override === undefined) {
      if (startsSection(block)) section = block;
      const baseBlocks = section && headings.get(section)?.blocks;
      page = baseBlocks?.some(({ hash }) => hash === block.hash) === false ? undefined : section;
      return page;
    }
    // Text for a merged-away answer is already below the right heading.
    const hasTarget = override.now !== undefined && override.keepsOriginal !== true;
    if (hasTarget && override !== blocks[index - 1]?.override) page = findTargetPage(block, headings);
    if (!startsSection(block)) return page;
    if (headings.get(block) !== undefined) section = block;
    const isInsideAnswer = block.depth === 3 && page !== undefined && blocks.indexOf(page) < index;
    if (headings.has(block) || !isInsideAnswer) page = block;
    return page;
  });
}

/** Returns a chapter's answers and runbooks in order. */
export function listAnswerSections(chapter: Chapter): readonly AnswerSection[] {
  const headings = findHeadings(chapter);
  const pages = groupByPage(chapter, headings);
  return [...headings].map(([heading, base]) => ({
    heading,
    body: (pages.get(heading) ?? []).filter((block) => block !== heading),
    facts: heading.answer ?? base,
  }));
}

/** Returns the base's answers that an edition hid, or left out of its copy of the chapter. */
export function listRemovedAnswers(chapter: Chapter): readonly BaseAnswer[] {
  const kept = new Set(findHeadings(chapter).values());
  return (chapter.baseAnswers ?? []).filter((base) => !kept.has(base));
}

/** Whether any edition has replaced, added, or hidden one of an answer's blocks. */
export function isChangedAnswer({ heading, body }: Pick<AnswerSection, "heading" | "body">, chapter: Chapter): boolean {
  const blocks = [heading, ...body];
  if (!blocks.every((block) => isHandbookText(block, chapter))) return true;
  // A hidden block leaves nothing behind, so compare the answer with the one that it continues.
  const base = chapter.baseAnswers?.find((answer) => findSuccessor(chapter, answer) === heading);
  return base?.isChanged ?? base?.blocks?.some(({ hash }) => !blocks.some((block) => block.hash === hash)) ?? false;
}

/** Records a chapter's answers, before an edition changes its blocks or replaces the whole page. */
export const recordBaseAnswers = (chapter: Chapter, change: "blocks" | "page"): readonly BaseAnswer[] => [
  ...listRemovedAnswers(chapter).map((base) => ({ ...base, blocks: undefined })),
  ...listAnswerSections(chapter).map(({ heading, body, facts }): BaseAnswer => ({
    id: facts?.id ?? heading.id,
    topic: facts?.topic,
    errors: facts?.errors ?? [],
    merged: facts?.merged,
    anchors: [heading.id, ...[...chapter.formerIds].flatMap(([former, id]) => (id === heading.id ? former : []))],
    pin: pinAnswer([heading, ...body]).hash,
    blocks: change === "page" ? undefined : [heading, ...body].map(({ id, hash }) => ({ id, hash })),
    // Replacing the whole page discards a base edition's changes.
    ...(change === "blocks" && isChangedAnswer({ heading, body }, chapter) && { isChanged: true }),
  })),
];
