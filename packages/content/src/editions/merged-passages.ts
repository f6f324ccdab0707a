/** Only a page's own ID replaces or hides it. An edition's text for an answer that was merged into it goes first. */
import { toKey } from "../answers/merges.ts";
import type { Chapter, HeadingBlock } from "../chapter.ts";
import { getSectionBody } from "../parse/answers.ts";
import type { FrontMatter, Merge } from "../parse/front-matter.ts";
import type { Vocabulary } from "../parse/inline.ts";
import type { ChapterDraft, DraftNode } from "../parse/parse-chapter.ts";
import { addFormerTitle, flattenHeadings, startsSection } from "./former-section.ts";
import { findMerge, findMergedHeading, hasHeading, placeInFormerChapter } from "./merged-answers.ts";
import { listHeadingIds } from "./overlay-answer.ts";
import type { Patch } from "./patch.ts";

interface Base {
  readonly drafts: readonly ChapterDraft[];
  readonly chapters: readonly Chapter[];
  readonly vocabulary: Vocabulary;
}

/** Returns patches that put back a base edition's text for merged-away answers, when `own` covers the whole page. */
function listInheritedPatches(own: Patch, patches: readonly Patch[], { drafts, chapters, vocabulary }: Base): Patch[] {
  const { chapter, blockIndex, answer, report } = own;
  const { nodes } = drafts.find(({ id }) => id === chapter)!;
  const overridden = patches.flatMap((patch) => (patch.chapter === chapter ? (patch.splitOffIndexes ?? []) : []));
  const covered = answer!.bodyIndexes.filter((index) => !overridden.includes(index)).map((index) => nodes[index]!);
  return [...Map.groupBy(covered, ({ override }) => override)].flatMap(([override, items]): Patch[] => {
    const merge = override && findMerge(override.id, chapters, vocabulary);
    if (override === undefined || merge === undefined) return [];
    const text = items.map(({ node }) => node);
    return [{ action: "after", chapter, blockIndex, nodes: text, override, merge, report, isInherited: true }];
  });
}

/** Headings become lead-ins, or the handbook's steps would be filed under them. */
function placeFirst(patches: readonly Patch[], { title }: Merge, { blocks }: Chapter, heading: HeadingBlock): Patch[] {
  const titled = patches.find(({ override, isInherited }) => override.action === "replace" && isInherited !== true);
  const last = getSectionBody(blocks, heading).at(-1) ?? heading;
  return patches.flatMap((patch) => {
    const nodes =
      patch === titled ? addFormerTitle(patch.nodes, title === heading.text ? undefined : title) : patch.nodes;
    // An answer that the passage adds keeps its own page.
    const split = nodes.findIndex((node, index) => startsSection(node) && (index > 0 || patch !== titled));
    const lead = split < 0 ? nodes : nodes.slice(0, split);
    const first = { nodes: flattenHeadings(lead), leadAnchors: listHeadingIds(lead) };
    return [
      { ...patch, action: "after", blockIndex: blocks.indexOf(heading), ...first },
      { ...patch, action: "after", blockIndex: blocks.indexOf(last), nodes: nodes.slice(lead.length) },
    ];
  });
}

function placeOnOwnPage(patches: readonly Patch[], merge: Merge, { chapters, vocabulary }: Base): Patch[] {
  const home = chapters.find(({ id }) => id === merge.from.chapter)!;
  const first = patches.find(({ override }) => override.action === "replace") ?? patches[0]!;
  const { nodes, ...position } = placeInFormerChapter(first.nodes, merge, home, vocabulary).at(-1)!;
  const all = [{ ...first, nodes, startsPage: true }, ...patches.filter((patch) => patch !== first)];
  return all.map((patch) => ({ ...patch, ...position, splitOffIndexes: [] }));
}

/** Puts the text for merged-away answers first on their merged page, or on their own pages if that one is hidden. */
export function placeMergedPassages(patches: readonly Patch[], base: Base): readonly Patch[] {
  const { chapters, vocabulary } = base;
  let placed = patches;
  for (const [merge] of Map.groupBy(vocabulary.merges ?? [], ({ into }) => toKey(into)).values()) {
    const found = findMergedHeading(merge!, chapters);
    if (found === undefined) continue;
    const chapter = chapters.find(({ id }) => id === found.chapter)!;
    const inChapter = patches.filter((patch) => patch.chapter === chapter.id);
    const own = inChapter.find(({ blockIndex, answer }) => blockIndex === found.index && answer?.isWhole === true);
    const indexes = [found.index, ...(own?.answer?.bodyIndexes ?? [])];
    const moved = inChapter.filter(
      (patch) => patch.merge && patch.nodes.length > 0 && indexes.includes(patch.blockIndex),
    );
    const passages = [...moved, ...(own === undefined ? [] : listInheritedPatches(own, patches, base))].map(
      (patch): Patch => ({ ...patch, override: { ...patch.override, keepsOriginal: true } }),
    );
    const replacements = [...Map.groupBy(passages, (patch) => patch.merge!.from.fragment).values()].flatMap((group) =>
      own?.action === "hide"
        ? placeOnOwnPage(group, group[0]!.merge!, base)
        : placeFirst(group, group[0]!.merge!, chapter, found.block as HeadingBlock),
    );
    placed = [...replacements, ...placed.filter((patch) => !moved.includes(patch))];
  }
  return placed;
}

/** Adds the search terms of a merged page's passages to its heading. */
export function addSearchTerms(heading: DraftNode, passages: readonly Patch[]): DraftNode {
  const { data } = heading.node;
  if (data?.answer === undefined || passages.every(({ terms }) => terms === undefined)) return heading;
  const all = [data.answer, ...passages.flatMap(({ terms }) => terms ?? [])];
  const collect = (key: "errors" | "questions"): string[] => [...new Set(all.flatMap((terms) => terms[key] ?? []))];
  const answer = { ...data.answer, errors: collect("errors"), questions: collect("questions") };
  return { ...heading, node: { ...heading.node, data: { ...data, answer } } };
}

/** Returns a patched chapter's front matter, with the anchors and page URLs that its merged passages need. */
export function addMergedAnchors(draft: ChapterDraft, patches: readonly Patch[]): FrontMatter {
  const { frontMatter, nodes } = draft;
  const formerly = { ...frontMatter.formerly };
  const baseAnswers = [...(frontMatter.baseAnswers ?? [])];
  for (const { merge, override, terms, startsPage, leadAnchors = [] } of patches) {
    if (merge !== undefined && startsPage === true) {
      const id = merge.from.fragment;
      baseAnswers.push({
        id,
        topic: merge.topic,
        errors: terms?.errors ?? [],
        anchors: [id],
        pin: "",
        blocks: undefined,
      });
    }
    for (const id of leadAnchors.filter((anchor) => !hasHeading(draft, anchor) && !frontMatter.moved?.[anchor])) {
      const above = nodes.slice(
        0,
        nodes.findIndex((item) => item.override === override),
      );
      formerly[id] ??= listHeadingIds(above.map(({ node }) => node)).at(-1)!;
    }
  }
  return { ...frontMatter, formerly, baseAnswers };
}

/** Returns a notice if a patch covers less or more than it did before its answer was merged. */
export function describeMerge(patch: Patch, vocabulary: Vocabulary): string[] {
  const { override, merge, answer, chapter } = patch;
  const { place, action, state, keepsOriginal, movedTo, file } = override;
  const prefix = `${place.path}:${place.line}:`;
  if (keepsOriginal === true && merge !== undefined && action !== "add") {
    const effect = action === "hide" ? "hides none of the handbook's text" : "doesn't replace the handbook's steps";
    const fix = file === undefined ? `use "${action}: ${movedTo}"` : `rename the file to ${merge.into.fragment}.md`;
    return [
      `${prefix} "${merge.title}" was merged into another page, so this ${effect}. To ${action} that whole page, ${fix}.`,
    ];
  }
  const absorbed = (vocabulary.merges ?? []).filter(({ into }) => toKey(into) === `${chapter}#${answer?.id}`);
  if (absorbed.length === 0 || answer?.isWhole !== true || state === "fits") return [];
  const titles = absorbed.map(({ title }) => `"${title}"`).join(" and ");
  return [`${prefix} This page was merged with ${titles}, so this ${action}s all of it. If you want that, pin again.`];
}
