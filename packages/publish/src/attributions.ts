import { listAnswerPages } from "@fieldbook/content";
import { renderAttribution } from "@fieldbook/site/book-text";
import type { SiteBook } from "@fieldbook/site/static";
import type { Root } from "hast";
import { fromHtml } from "hast-util-from-html";

/** Returns the HTML that says who wrote an answer, or an empty string if the heading isn't a stock answer's. */
export function findAttribution(chapterId: string, headingId: string, book: SiteBook): string {
  const page = listAnswerPages(book).find(
    ({ chapter, heading }) => chapter.id === chapterId && heading.id === headingId,
  );
  return page === undefined ? "" : renderAttribution(page, book);
}

/**
 * Says who wrote each of a chapter's stock answers, below its heading.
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
