/**
 * A page's outline is whatever other pages can depend on: everything but its prose. If an edit leaves the outline alone,
 * no other page has to be read or rendered again.
 */
import type { Nodes } from "mdast";
import type { Block, Chapter } from "../chapter.ts";
import { flattenNodes } from "../parse/flatten-nodes.ts";
import type { PageLinks, PageReader } from "./draft-page.ts";

/** The part of a page's outline that can't be seen in its `Chapter`. */
export interface PageTraits extends Pick<PageLinks, "anchors" | "facts" | "controls" | "hasDiagrams" | "namedBlocks"> {
  /** The IDs of the pages that it links to. */
  readonly cited: readonly string[];
  /** The targets of its links, as `PAGE#BLOCK`. */
  readonly linkTargets: readonly string[];
  /** The paths on the site of its images and attachments. */
  readonly files: readonly string[];
}

/** Returns the targets of a page's links, as `PAGE#BLOCK`. */
export function listLinkTargets({ id, blocks }: Chapter): readonly string[] {
  const roots = blocks
    .flatMap((block) => (block.kind === "lens" ? block.blocks : block))
    .flatMap((block): Nodes | readonly Nodes[] => ("content" in block ? block.content : []));
  return flattenNodes(roots).flatMap((node) => {
    if (node.type === "chapterLink") return `${node.chapter}#${node.fragment}`;
    return node.type === "link" && node.url.startsWith("#") ? id + node.url : [];
  });
}

const toSortedSet = (items: Iterable<string>): readonly string[] => [...new Set(items)].toSorted();

/**
 * Returns the traits of these pages by ID. Their links must have been resolved.
 *
 * @param citations The IDs of the pages that link to each page.
 */
export function collectTraits(
  pages: readonly Chapter[],
  reader: PageReader,
  citations: ReadonlyMap<string, ReadonlySet<string>>,
): ReadonlyMap<string, PageTraits> {
  const links = [...citations].flatMap(([to, sources]) => [...sources].map((from) => ({ from, to })));
  const linksBySource = Map.groupBy(links, ({ from }) => from);
  return new Map(
    pages.map((page) => {
      const { anchors, facts, controls, hasDiagrams, namedBlocks, source } = reader.pages.get(page.id)!;
      const cited = toSortedSet(linksBySource.get(page.id)?.map(({ to }) => to) ?? []);
      const files = toSortedSet(reader.files.listUsedBy(source.path));
      const linkTargets = toSortedSet(listLinkTargets(page));
      return [page.id, { anchors, facts, controls, hasDiagrams, namedBlocks, cited, linkTargets, files }];
    }),
  );
}

/**
 * Removes a page's prose. Its headings, claims, and boxes stay.
 *
 * @param namedBlocks The IDs of the paragraphs that links name. They stay too, because an edit changes such an ID.
 */
export function outlinePage(page: Chapter, namedBlocks: ReadonlySet<string>): Chapter {
  const forwardedTo = new Set(page.formerIds.values());
  const blocks = page.blocks.flatMap((block): Block | readonly Block[] => {
    const { kind, id } = block;
    if (kind === "heading") return { ...block, content: [] };
    const isProse = kind !== "claim" && kind !== "lens" && id.startsWith("b-");
    return !isProse || namedBlocks.has(id) || forwardedTo.has(id) ? block : [];
  });
  return { ...page, blocks };
}

/**
 * Like `outlinePage`, but a chapter that an edition wrote or changed stays whole. Its prose decides which sections get
 * an answer's page, and so where a link to one of them leads.
 */
export const outlineChapter = (chapter: Chapter, namedBlocks: ReadonlySet<string>): Chapter =>
  chapter.isEditionPage === true || chapter.overrides !== undefined ? chapter : outlinePage(chapter, namedBlocks);

/** Sorts keys, and drops the positions that change when a line is added above. */
function toComparable(key: string, value: unknown): unknown {
  if (key === "line" || key === "position") return undefined;
  if (value instanceof Map || value instanceof Set) return [...value];
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns a string that's the same for two versions of a page if their outlines are. The summary counts as prose. */
export const formatOutline = (page: Chapter, traits: PageTraits, namedBlocks: ReadonlySet<string>): string =>
  JSON.stringify([{ ...outlinePage(page, namedBlocks), summary: "" }, traits], toComparable);
