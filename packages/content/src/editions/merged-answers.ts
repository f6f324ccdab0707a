/** Follows an answer that the handbook merged into another, in an edition that may have copied or hidden either chapter. */
import type { RootContent } from "mdast";
import assert from "node:assert";
import { toKey } from "../answers/merges.ts";
import type { BookDraft } from "../assemble/assemble-book.ts";
import type { Chapter, HeadingBlock } from "../chapter.ts";
import { toTitle } from "../pages/page-title.ts";
import { findCurrentId } from "../parse/former-ids.ts";
import type { BaseAnswer, FrontMatter, Merge, MovedTarget } from "../parse/front-matter.ts";
import type { Vocabulary } from "../parse/inline.ts";
import type { ChapterDraft } from "../parse/parse-chapter.ts";
import { findBlock } from "./find-block.ts";
import type { FoundBlock } from "./find-block.ts";
import { addFormerTitle, findFormerSection, placePassage } from "./former-section.ts";
import type { Placement } from "./former-section.ts";
import { listHeadingIds } from "./overlay-answer.ts";
import { findReleasedHeading, readReleasedAnswers } from "./released-book.ts";

const findReleasedTitle = ({ chapter, fragment }: MovedTarget, book: Pick<Vocabulary, "readFile">): string =>
  readReleasedAnswers(book).titles[chapter]?.[fragment] ?? toTitle(fragment);

export function listMerges(handbook: BookDraft): readonly Merge[] {
  return handbook.parts
    .flatMap(({ pages }) => pages)
    .flatMap(({ draft }) =>
      draft.nodes
        .flatMap(({ node }) => (node.type === "heading" ? (node.data?.answer ?? []) : []))
        .flatMap(({ id, topic, merged = [] }) =>
          merged.map((from) => ({
            from,
            into: { chapter: draft.id, fragment: id },
            title: findReleasedTitle(from, handbook),
            topic,
          })),
        ),
    );
}

/**
 * Returns the merge that removed an answer, unless the edition's version of the chapter still has that answer.
 *
 * @param key The answer's heading or one of its blocks, as `CHAPTER#ID`.
 */
export function findMerge(key: string, chapters: readonly Chapter[], vocabulary: Vocabulary): Merge | undefined {
  const { merges = [] } = vocabulary;
  const [chapter = "", blockId = ""] = key.split("#");
  const from = { chapter, fragment: findReleasedHeading(chapter, blockId, vocabulary) ?? blockId };
  const home = chapters.find(({ id }) => id === chapter);
  if (home === undefined || home.blocks.some(({ id }) => id === from.fragment)) return undefined;
  const listed = merges.find((merge) => toKey(merge.from) === toKey(from));
  if (listed !== undefined) return listed;
  // A heading that's forwarded to a merged page counts too, even if that page's `merged` doesn't list it.
  const successor = findBlock(home, from.fragment, undefined, chapters)?.block;
  const merge = successor && merges.find((item) => findMergedHeading(item, chapters)?.block === successor);
  if (merge === undefined || toKey(merge.into) === toKey(from)) return undefined;
  return { ...merge, from, title: findReleasedTitle(from, vocabulary) };
}

/** Returns the merged answer's heading, unless the edition hid its chapter or rewrote it in a copy of that chapter. */
export function findMergedHeading({ into }: Merge, chapters: readonly Chapter[]): FoundBlock<HeadingBlock> | undefined {
  const chapter = chapters.find(({ id }) => id === into.chapter);
  const id = chapter && findCurrentId(chapter, into.fragment);
  const block = chapter?.blocks.find((item) => item.id === id);
  if (chapter === undefined || block?.kind !== "heading") return undefined;
  if (chapter.isEditionPage && block.answer === undefined) return undefined;
  return { chapter, index: chapter.blocks.indexOf(block), block };
}

/** Keeps an edition's answer as a section of its old chapter, for when there's no merged page to put it on. */
export function placeInFormerChapter(
  nodes: readonly RootContent[],
  { from, title, topic }: Merge,
  chapters: readonly Chapter[],
  vocabulary: Vocabulary,
): readonly Placement[] {
  const home = chapters.find(({ id }) => id === from.chapter);
  assert(home !== undefined, "findMerge only returns a merge whose former chapter is in the edition.");
  const answer = { id: from.fragment, topic, errors: [] };
  const section = addFormerTitle(nodes, title).map((node, index): RootContent => {
    if (node.type !== "heading") return node;
    if (index === 0) return { ...node, depth: 3, data: { ...node.data, answer } };
    // An entry's `###` section can be an answer with its own URL.
    return node.depth === 3 ? node : { ...node, depth: 4 };
  });
  return placePassage(section, findFormerSection(home, "in-production", [home], vocabulary), false);
}

export const hasHeading = ({ nodes }: Pick<ChapterDraft, "nodes">, id: string): boolean =>
  listHeadingIds(nodes.map(({ node }) => node)).includes(id);

/** Forwards the anchors of merged answers in a copy of their chapter, whose front matter may predate the merge. */
export function forwardMergedAnchors(copy: ChapterDraft, { merges = [] }: Vocabulary): ChapterDraft {
  const formerly = new Map(Object.entries(copy.frontMatter.formerly ?? {}));
  const moved = { ...copy.frontMatter.moved };
  for (const { from, into } of merges) {
    const id = from.fragment;
    if (from.chapter !== copy.id || hasHeading(copy, id) || formerly.has(id) || Object.hasOwn(moved, id)) continue;
    for (const anchor of [id, ...[...formerly.keys()].filter((former) => formerly.get(former) === id)]) {
      formerly.delete(anchor);
      if (into.chapter !== copy.id) moved[anchor] = into;
      else if (hasHeading(copy, into.fragment)) formerly.set(anchor, into.fragment);
    }
  }
  return { ...copy, frontMatter: { ...copy.frontMatter, formerly: Object.fromEntries(formerly), moved } };
}

/** Reserves the URLs of a chapter's merged-away answers for the edition's versions of them. */
export function reserveMergedPages({ id, frontMatter }: ChapterDraft, { merges = [] }: Vocabulary): FrontMatter {
  const { baseAnswers = [], formerly = {} } = frontMatter;
  const reserved = merges.flatMap(({ from: { chapter, fragment }, into, topic }): BaseAnswer[] => {
    if (chapter !== id || formerly[fragment] === into.fragment || baseAnswers.some((base) => base.id === fragment))
      return [];
    return [{ id: fragment, topic, errors: [], anchors: [fragment], pin: "", blocks: undefined }];
  });
  return reserved.length === 0 ? frontMatter : { ...frontMatter, baseAnswers: [...reserved, ...baseAnswers] };
}
