/**
 * Places an edition's text for an answer that the handbook has since merged into another. That text goes first on the
 * merged page, and removes nothing, because the page also covers a topic that the edition never overrode. Only the
 * page's own ID replaces or hides it.
 *
 * For example, an edition replaces the answer `queue` with "Use Kafka." Then the handbook merges `queue` into `cache`:
 *
 *     Before the merge     After it                        After it, if the edition hides `cache`
 *
 *     ### Which cache?     ### Which cache?                ### Which queue?
 *     Use none.            **Which queue?** Use Kafka.     Use Kafka.
 *     ### Which queue?     Use none.
 *     Use Kafka.           Use a table.
 *
 * Here, `queue` is the merged-away answer, `cache` is the merged page, "Use Kafka." is a passage, and the bold title
 * is its lead-in.
 */
import type { RootContent } from "mdast";
import assert from "node:assert";
import { toKey } from "../answers/merges.ts";
import type { Chapter } from "../chapter.ts";
import { getSectionBody } from "../parse/answers.ts";
import type { FrontMatter, Merge } from "../parse/front-matter.ts";
import type { Vocabulary } from "../parse/inline.ts";
import type { ChapterDraft, DraftNode } from "../parse/parse-chapter.ts";
import { addFormerTitle, flattenHeadings, startsSection } from "./former-section.ts";
import { findMerge, findMergedHeading, hasHeading, placeInFormerChapter } from "./merged-answers.ts";
import { keepsQuestion, listHeadingIds } from "./overlay-answer.ts";
import type { Override } from "./override.ts";
import { removesBlock } from "./patch.ts";
import type { Patch } from "./patch.ts";
import { isAnswerPin } from "./pins.ts";

/** The base's chapters, before this edition's patches. */
interface Base {
  readonly drafts: readonly ChapterDraft[];
  readonly chapters: readonly Chapter[];
  readonly vocabulary: Vocabulary;
}

interface MergedPage {
  /** The chapter that it's a section of. */
  readonly draft: ChapterDraft;
  readonly title: string;
  /** The indexes of its heading and of the blocks below that, in the chapter. */
  readonly headingIndex: number;
  readonly bodyIndexes: readonly number[];
  /** The patches for any of its blocks. */
  readonly patches: readonly Patch[];
  /** The patch that replaces or hides it by its own ID. */
  readonly pagePatch: Patch | undefined;
}

/** Returns `undefined` if the edition no longer has the page. */
function readMergedPage(merge: Merge, allPatches: readonly Patch[], base: Base): MergedPage | undefined {
  const found = findMergedHeading(merge, base.chapters);
  if (found === undefined) return undefined;
  const { chapter, index: headingIndex, block: heading } = found;
  const draft = base.drafts.find(({ id }) => id === chapter.id);
  assert(draft !== undefined, "Every chapter was built from a draft.");
  const bodyIndexes = getSectionBody(chapter.blocks, heading).map((block) => chapter.blocks.indexOf(block));
  const patches = allPatches.filter(
    (patch) => patch.chapter === chapter.id && [headingIndex, ...bodyIndexes].includes(patch.blockIndex),
  );
  const pagePatch = patches.find(({ answer }) => answer?.isWhole === true);
  return { draft, title: heading.text, headingIndex, bodyIndexes, patches, pagePatch };
}

/** A base edition's passage, which is already on the merged page. */
interface InheritedPassage {
  readonly override: Override;
  readonly merge: Merge;
  readonly indexes: readonly number[];
  readonly nodes: readonly RootContent[];
}

/** Lists the passages that base editions put on a merged page, without any blocks that this edition removes. */
function listInheritedPassages(page: MergedPage, { chapters, vocabulary }: Base): readonly InheritedPassage[] {
  const removed = new Set(page.patches.filter(removesBlock).map(({ blockIndex }) => blockIndex));
  const kept = page.draft.nodes
    .map((item, index) => ({ ...item, index }))
    .filter(({ index }) => [page.headingIndex, ...page.bodyIndexes].includes(index) && !removed.has(index));
  return [...Map.groupBy(kept, ({ override }) => override)].flatMap(([override, items]) => {
    const merge = override && findMerge(override.id, chapters, vocabulary);
    if (override === undefined || merge === undefined) return [];
    return { override, merge, indexes: items.map(({ index }) => index), nodes: items.map(({ node }) => node) };
  });
}

/**
 * Returns a patch that removes a base edition's passage if this edition overrides the same merged-away answer, or that
 * puts it back if this edition replaces or hides the page. Otherwise, the passage needs none.
 */
function patchInheritedPassage(passage: InheritedPassage, page: MergedPage): Patch | undefined {
  const { override, merge, indexes, nodes } = passage;
  const remover = page.patches.find(
    ({ override: { id, now } }) => id === toKey(merge.from) && isAnswerPin(now?.hash, now?.text),
  );
  const cause = remover ?? page.pagePatch;
  if (cause === undefined) return undefined;
  return {
    action: "after",
    chapter: page.draft.id,
    blockIndex: page.headingIndex,
    nodes: remover === undefined ? nodes : [],
    removedIndexes: indexes,
    override,
    merge,
    isInherited: true,
    report: cause.report,
  };
}

/** Splits a passage at the first section that it adds, because that section can be an answer with its own page. */
function splitAtAddedSection(nodes: readonly RootContent[], hasTitle: boolean) {
  const start = nodes.findIndex((node, index) => startsSection(node) && (index > 0 || !hasTitle));
  return start < 0 ? { lead: nodes, added: [] } : { lead: nodes.slice(0, start), added: nodes.slice(start) };
}

/**
 * Puts one merged-away answer's passages below the page's title. Their headings become bold lead-ins, or the handbook's
 * steps would look like part of the edition's last section.
 */
function placeFirst(patches: readonly Patch[], { title, headingIndex, bodyIndexes }: MergedPage): Patch[] {
  const titled = patches.find(({ override, isInherited }) => override.action === "replace" && isInherited !== true);
  const formerTitle = titled?.merge?.title === title ? undefined : titled?.merge?.title;
  return patches.flatMap((patch) => {
    const nodes = patch === titled ? addFormerTitle(patch.nodes, formerTitle) : patch.nodes;
    const { lead, added } = splitAtAddedSection(nodes, patch === titled);
    const first = {
      nodes: flattenHeadings(lead),
      formerHeadingIds: listHeadingIds(lead),
      isFirstOnPage: true,
    } as const;
    return [
      { ...patch, action: "after", blockIndex: headingIndex, ...first },
      { ...patch, action: "after", blockIndex: bodyIndexes.at(-1) ?? headingIndex, nodes: added },
    ];
  });
}

/** Gives one merged-away answer's passages their old page back, because the edition hides the merged page. */
function placeOnOwnPage(patches: readonly Patch[], { chapters, vocabulary }: Base): Patch[] {
  const shown = patches.filter(({ nodes }) => nodes.length > 0);
  const first = shown.find(({ override }) => override.action === "replace") ?? shown[0];
  const rest = shown.filter((patch) => patch !== first);
  if (first?.merge === undefined) return [];
  const placement = placeInFormerChapter(first.nodes, first.merge, chapters, vocabulary).at(-1);
  assert(placement?.nodes[0] !== undefined, "The last placement has the answer's section, starting with its title.");
  const { nodes, ...position } = placement;
  const { node: title } = addSearchTerms({ node: placement.nodes[0] }, patches);
  const { lead, added } = splitAtAddedSection(nodes.with(0, title), true);
  const parts = [{ ...first, nodes: lead }, ...rest, { ...first, nodes: added }];
  return parts.map((patch) => ({ ...patch, ...position, removedIndexes: [] }));
}

/** Whether a patch's text has to move. If its block survived the merge, it stays there unless the whole page goes. */
const isDisplaced = ({ merge, nodes, override }: Patch, { pagePatch }: MergedPage): boolean =>
  merge !== undefined && nodes.length > 0 && (pagePatch !== undefined || override.keepsOriginal === true);

const keepOriginal = (patch: Patch): Patch => ({ ...patch, override: { ...patch.override, keepsOriginal: true } });

/** Whether a patch removes the merged page's title. An answer with no title has no page to put passages on. */
function removesTitle(patch: Patch, { headingIndex }: MergedPage): boolean {
  if (patch.blockIndex !== headingIndex || !removesBlock(patch)) return false;
  const [first] = patch.nodes;
  return first === undefined || !(startsSection(first) || keepsQuestion(patch.answer, patch.nodes));
}

/** Returns new patches for a page's displaced and inherited passages, one merged-away answer at a time. */
function placePassages(displaced: readonly Patch[], page: MergedPage, base: Base): readonly Patch[] {
  const inherited = listInheritedPassages(page, base).flatMap((passage) => patchInheritedPassage(passage, page) ?? []);
  const byAnswer = Map.groupBy([...displaced, ...inherited].map(keepOriginal), ({ merge }) => merge?.from.fragment);
  const isHidden = page.patches.some((patch) => removesTitle(patch, page));
  return [...byAnswer.values()].flatMap((group) => (isHidden ? placeOnOwnPage(group, base) : placeFirst(group, page)));
}

/** Puts the text for merged-away answers first on their merged page, or on their own pages if that one is hidden. */
export function placeMergedPassages(patches: readonly Patch[], base: Base): readonly Patch[] {
  const oneMergePerPage = new Map(base.vocabulary.merges?.map((merge) => [toKey(merge.into), merge]));
  let placed = patches;
  for (const merge of oneMergePerPage.values()) {
    const page = readMergedPage(merge, patches, base);
    if (page === undefined) continue;
    const displaced = page.patches.filter((patch) => isDisplaced(patch, page));
    placed = [...placePassages(displaced, page, base), ...placed.filter((patch) => !displaced.includes(patch))];
  }
  return placed;
}

/** Adds the search terms of a page's merged passages to its heading. */
export function addSearchTerms(heading: DraftNode, passages: readonly Patch[]): DraftNode {
  const { node } = heading;
  const added = passages.flatMap(({ searchTerms }) => searchTerms ?? []);
  if (node.type !== "heading" || node.data?.answer === undefined || added.length === 0) return heading;
  const all = [node.data.answer, ...added];
  const collect = (key: "errors" | "questions"): string[] => [...new Set(all.flatMap((terms) => terms[key] ?? []))];
  const answer = { ...node.data.answer, errors: collect("errors"), questions: collect("questions") };
  return { ...heading, node: { ...node, data: { ...node.data, answer } } };
}

/** Returns the ID of the heading above a passage. */
function findHeadingAbove(nodes: readonly DraftNode[], override: Override): string {
  const start = nodes.findIndex((item) => item.override === override);
  const id = listHeadingIds(nodes.slice(0, start).map(({ node }) => node)).at(-1);
  assert(id !== undefined, "A passage with a lead-in is below its merged page's title.");
  return id;
}

/** Forwards the headings that became lead-ins to their page. */
export function forwardLeadIns({ frontMatter, nodes }: ChapterDraft, patches: readonly Patch[]): FrontMatter {
  const formerly = { ...frontMatter.formerly };
  for (const { override, formerHeadingIds = [] } of patches) {
    for (const id of formerHeadingIds.filter((item) => !hasHeading({ nodes }, item) && !frontMatter.moved?.[item])) {
      formerly[id] ??= findHeadingAbove(nodes, override);
    }
  }
  return { ...frontMatter, formerly };
}

/** Returns a notice if a patch covers less or more than it did before its answer was merged. */
export function describeMerge({ override, merge, answer, chapter }: Patch, { merges = [] }: Vocabulary): string[] {
  const { location, action, state, keepsOriginal, movedTo, file } = override;
  const prefix = `${location.path}:${location.line}:`;
  if (keepsOriginal === true && merge !== undefined && action !== "add") {
    const fix = file === undefined ? `use "${action}: ${movedTo}"` : `rename the file to ${merge.into.fragment}.md`;
    const effect = `so this ${action}s none of the handbook's text. To ${action} that whole page, ${fix}.`;
    return [`${prefix} "${merge.title}" was merged into another page, ${effect}`];
  }
  const absorbed = merges.filter(({ into }) => toKey(into) === `${chapter}#${answer?.id}`);
  if (absorbed.length === 0 || answer?.isWhole !== true || state === "fits") return [];
  const titles = absorbed.map(({ title }) => `"${title}"`).join(" and ");
  return [`${prefix} This page was merged with ${titles}, so this ${action}s all of it. If you want that, pin again.`];
}
