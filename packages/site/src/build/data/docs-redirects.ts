/** The site's redirects, as comments in a page's Markdown. That's all that `fieldbook docs` gets from a server. */
import { listAnswerPages, listRemovedAnswerPages } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { formatFormerId } from "@fieldbook/content/browser";
import type { SiteBook } from "./site-book.ts";

const topAnchor = "_top";

/** Only headings have an anchor in Markdown, so a claim or a paragraph is replaced by the heading above it. */
function findHeading({ blocks, formerIds }: Chapter, anchor: string): string {
  const current = formerIds.get(anchor) ?? anchor;
  const block = blocks.find(({ id }) => id === current);
  return block === undefined || block.kind === "heading" ? current : (block.section ?? topAnchor);
}

function listSectionRedirects({ blocks, moved = {} }: Chapter, { parts }: SiteBook): (readonly [string, string])[] {
  // An edition can put a block with the same ID back on the page.
  const entries = Object.entries(moved).filter(([former]) => !blocks.some(({ id }) => id === former));
  return entries.map(([former, { chapter, fragment }]) => {
    const target = parts.flatMap(({ chapters }) => chapters).find(({ id }) => id === chapter);
    return [former, `${chapter}#${target === undefined ? fragment : findHeading(target, fragment)}`];
  });
}

/** Returns the paths that lead to a page: those of its answers, and its own former paths. */
const listPageRedirects = (chapter: Chapter, book: SiteBook): (readonly [string, string])[] => [
  ...listAnswerPages(book)
    .filter((page) => page.chapter.id === chapter.id)
    .map(({ id, heading }) => [id, heading.id] as const),
  ...[...listRemovedAnswerPages(book)].flatMap(([id, target]) => {
    const [page, anchor = topAnchor] = target.split("#");
    return page === chapter.id ? [[id, findHeading(chapter, anchor)] as const] : [];
  }),
  ...(book.edition?.records?.get(chapter.id)?.formerIds ?? []).map((id) => [id, topAnchor] as const),
];

export const formatRedirects = (chapter: Chapter, book: SiteBook): string =>
  [...chapter.formerIds, ...listSectionRedirects(chapter, book), ...listPageRedirects(chapter, book)]
    .map(([former, current]) => formatFormerId(former, current))
    .join("");
