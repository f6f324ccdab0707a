/** Combines an edition's changes to the halves of a merged answer, which used to be separate answers. */
import type { Heading, RootContent } from "mdast";
import type { Chapter, HeadingBlock } from "../chapter.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import type { Merge } from "../parse/front-matter.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { startsSection } from "./former-section.ts";
import { listMergesInto } from "./merged-answers.ts";
import { detachPatch } from "./patch.ts";
import type { Patch } from "./patch.ts";

/** Puts a replacement under a subheading: its own title, or else that of the answer that it was written for. */
function toSubsection({ nodes, override }: Patch, merge: Merge, heading: HeadingBlock): readonly RootContent[] {
  const [first] = nodes;
  const own = first?.type === "heading" && first.depth <= 3 ? first : undefined;
  const title = own === undefined || toCanonicalText(own) === heading.text ? merge.title : toCanonicalText(own);
  const id = `${heading.id}-${merge.from.fragment}`;
  // A base edition that replaced both halves has already added the subheading.
  if (first?.data?.headingId === id) return nodes;
  const facts = own?.data?.answer;
  // Search still needs the file's questions, and the errors that it added.
  const errors = facts?.errors.filter((error) => heading.answer?.errors.includes(error) !== true) ?? [];
  const answer = facts && { ...facts, id, errors, merged: undefined };
  const subheading: Heading = {
    type: "heading",
    depth: 4,
    children: [{ type: "text", value: title }],
    position: first?.position,
    data: { file: override.place.path, isEdition: true, headingId: id, answer },
  };
  const body = nodes.filter((node) => node !== own);
  const repeatsTitle = body[0]?.type === "heading" && toCanonicalText(body[0]) === title;
  return [subheading, ...body.slice(repeatsTitle ? 1 : 0)];
}

/** Puts a patch's text below the title. Any title of its own mustn't start a second answer. */
function moveBelowTitle(patch: Patch, heading: HeadingBlock): Patch {
  const nodes = patch.nodes.map((node, index): RootContent => {
    if (index > 0 || node.type !== "heading" || node.depth > 3) return node;
    return { ...node, depth: 4, data: { ...node.data, headingId: `${heading.id}-title` } };
  });
  return { ...patch, nodes, action: "after", answer: undefined };
}

/** A replacement wins over a `hide`, which wins over a new title. */
function getRank({ action, answer }: Patch): number {
  if (answer?.isWhole !== true) return 2;
  return action === "hide" ? 1 : 0;
}

const isForKeptHalf = ({ merge }: Patch): boolean => merge === undefined;

/** Sorts the winner first. Among equal ranks, that's the patch for the half that we kept. */
const comparePatches = (a: Patch, b: Patch): number =>
  getRank(a) - getRank(b) || Number(isForKeptHalf(b)) - Number(isForKeptHalf(a));

function combineAnswer(patches: readonly Patch[], heading: HeadingBlock, index: number): readonly Patch[] {
  const halves = patches
    .filter(({ blockIndex, answer }) => blockIndex === index && answer !== undefined)
    .toSorted(comparePatches);
  // Two entries for the same half are a mistake, which is reported later.
  const ids = halves.filter(({ isInherited }) => isInherited !== true).map(({ override }) => override.id);
  if (new Set(ids).size < ids.length) return patches;
  // Text in place of a heading would leave the merged answer without a title, and so without a page.
  const winner = halves.find(({ answer, nodes }) => answer!.isWhole || nodes.slice(0, 1).some(startsSection));
  const replacements = halves.filter(({ action, answer }) => action === "replace" && answer!.isWhole);
  const combined = halves.map((patch): Patch => {
    const { merge } = patch;
    const needsTitle = merge !== undefined && replacements.length > 1 && replacements.includes(patch);
    const titled = needsTitle ? { ...patch, nodes: toSubsection(patch, merge, heading) } : patch;
    return patch === winner ? titled : moveBelowTitle(titled, heading);
  });
  const covered = winner?.answer?.isWhole === true ? [index, ...winner.answer.bodyIndexes] : [];
  return [...combined, ...patches.filter((patch) => !halves.includes(patch))].map((patch): Patch => {
    if (!covered.includes(patch.blockIndex) || patch.nodes.length === 0) return patch;
    if (winner?.action === "hide") return detachPatch(patch);
    // None of our text is left to place passages by, so they keep the order of their entries.
    return patch.blockIndex === index ? patch : { ...patch, action: "after", blockIndex: index };
  });
}

/** Returns a chapter's patches, with at most one that replaces or hides each merged answer. */
export function combineHalves(patches: readonly Patch[], chapter: Chapter, vocabulary: Vocabulary): readonly Patch[] {
  let combined = patches;
  for (const [index, block] of chapter.blocks.entries()) {
    if (block.kind === "heading" && listMergesInto(chapter, block.id, vocabulary).length > 0)
      combined = combineAnswer(combined, block, index);
  }
  return combined;
}

/** Returns a notice for each entry that hides a merged answer, unless it's pinned to that answer's current ID and text. */
export const describeMergedHides = (patches: readonly Patch[], chapter: Chapter, vocabulary: Vocabulary): string[] =>
  patches.flatMap(({ action, answer, blockIndex, merge, override: { state, place } }) => {
    if (action !== "hide" || answer?.isWhole !== true) return [];
    const isPinnedToCurrentAnswer = state === "fits" && merge === undefined;
    if (isPinnedToCurrentAnswer) return [];
    if (listMergesInto(chapter, answer.id, vocabulary).length === 0) return [];
    const title = chapter.blocks[blockIndex]!.text;
    return `${place.path}:${place.line}: This answer was merged with another, so the entry now hides both: "${title}". If you want that, use "hide: ${chapter.id}#${answer.id}", and pin again.`;
  });
