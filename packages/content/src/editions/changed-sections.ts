/** Tracks the sections that an edition hides or replaces, since our questions and rules about them may no longer hold. */
import type { Block, Chapter } from "../chapter.ts";
import { findLessonEnd } from "./former-section.ts";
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

/** Returns the IDs of the sections that one of the handbook's questions depends on, or none for any other block. */
const listRequiredSections = (block: Block): readonly string[] =>
  block.kind === "quote" && block.content.type === "question" && block.override === undefined
    ? (block.content.sections ?? [])
    : [];

const isEmptySection = (block: Block, next: Block | undefined): boolean =>
  block.kind === "heading" && (next === undefined || (next.kind === "heading" && next.depth <= block.depth));

/**
 * Removes the questions in a lesson's text that are about changed sections, and any heading that this leaves with
 * nothing below it. The Practice tab's questions stay, because each gives its own setup. Call it last, so that any
 * edition can still target them.
 */
export function dropOutdatedQuestions(chapter: Chapter): Chapter {
  if (chapter.changedSections === undefined || chapter.isEditionPage) return chapter;
  const lesson = chapter.blocks.slice(0, findLessonEnd(chapter));
  const outdated = lesson.filter((block) => !hasOriginalSections(chapter, listRequiredSections(block)));
  const kept = chapter.blocks.filter((block) => !outdated.includes(block));
  const lostQuestion = ({ id }: Block): boolean =>
    outdated.some((question) => question.section === id && listRequiredSections(question).includes(id));
  const blocks = kept.filter((block, index) => !(lostQuestion(block) && isEmptySection(block, kept[index + 1])));
  return { ...chapter, blocks };
}
