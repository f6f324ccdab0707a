/** Once an edition hides or replaces part of a section, what the handbook asks or concludes from it may be wrong. */
import type { Block, Chapter } from "../chapter.ts";
import type { Patch } from "./patch.ts";

const getSectionId = (block: Block | undefined): string | undefined =>
  block?.kind === "heading" ? block.id : block?.section;

/** Returns the IDs of the headings whose text these patches, or a base edition's, hide or replace. */
export function listChangedSections({ blocks, changedSections = [] }: Chapter, patches: readonly Patch[]): string[] {
  const changed = patches
    .filter(({ override }) => override.action !== "add")
    // A brief or a decision is in another tab, wherever it is in the file.
    .flatMap(({ blockIndex }) => (blocks[blockIndex]?.kind === "lens" ? [] : (getSectionId(blocks[blockIndex]) ?? [])));
  return [...new Set([...changedSections, ...changed])];
}

/** Whether all of these sections still have the handbook's text. An edition may have added to them. */
export const hasOriginalSections = (chapter: Chapter, sections: readonly string[]): boolean =>
  chapter.isEditionPage !== true && sections.every((id) => chapter.changedSections?.includes(id) !== true);

/** Removes the handbook's questions about changed sections. Call it last, so that any edition can still target one. */
export function dropOutdatedQuestions(chapter: Chapter): Chapter {
  if (chapter.changedSections === undefined || chapter.isEditionPage) return chapter;
  const isOutdated = (block: Block): boolean =>
    block.kind === "quote" &&
    block.content.type === "question" &&
    block.override === undefined &&
    !hasOriginalSections(chapter, block.content.sections ?? []);
  return { ...chapter, blocks: chapter.blocks.filter((block) => !isOutdated(block)) };
}
