import { listAnswerPages } from "@fieldbook/content";
import { renderAttribution, renderOwnTest } from "@fieldbook/site/book-text";
import type { SiteBook } from "@fieldbook/site/static";
import type { Root } from "hast";
import { fromHtml } from "hast-util-from-html";

/** Returns the HTML that says who wrote a stock answer, or whether an edition's passed its test. It may be empty. */
export function findAttribution(chapterId: string, headingId: string, book: SiteBook): string {
  const page = listAnswerPages(book).find(
    ({ chapter, heading }) => chapter.id === chapterId && heading.id === headingId,
  );
  return page === undefined ? "" : renderAttribution(page, book) + renderOwnTest(page.chapter, headingId);
}

/**
 * Adds that line below the heading of each of a chapter's answers.
 *
 * @param idPrefix The prefix that the tree's IDs already have.
 */
export function addAttributions(tree: Root, chapterId: string, book: SiteBook, idPrefix: string): void {
  tree.children = tree.children.flatMap((node) => {
    if (node.type !== "element" || node.properties["dataDepth"] !== "3") return node;
    const html = findAttribution(chapterId, String(node.properties["id"]).slice(idPrefix.length), book);
    return [node, ...fromHtml(html, { fragment: true }).children];
  });
}
