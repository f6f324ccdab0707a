import { chapterUrl } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { describeClaim } from "../../features/claim/static-claim.ts";
import { getClaimUrl } from "../../features/claim/share-link.ts";
import { getBookTitle, findClaimView } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { getShownEvidence } from "../sections/render-options.ts";

/** A standalone claim page with a short URL, which other sites can embed. */
export interface ClaimPage {
  readonly title: string;
  /** The labels of the claim and its control. */
  readonly labels: readonly string[];
  readonly url: string;
  /** The chapter that contains it. */
  readonly chapter: { readonly title: string; readonly url: string };
  readonly chapterId: string;
  readonly book: string;
}

/** The standalone page of a claim or a puzzle. */
export interface EmbedPage extends Omit<ClaimPage, "chapter" | "chapterId"> {
  readonly chapter: ClaimPage["chapter"] | undefined;
  /** Whether there's a preview image next to the page. Default: true. */
  readonly hasImage?: boolean;
}

/** Returns a page for each claim in the book's chapters, under its current and former IDs. */
export function buildClaimPages(book: SiteBook): ReadonlyMap<string, ClaimPage & { readonly claim: string }> {
  // If an edition shows a claim again, the last page wins, and that should be the handbook's.
  const chapters = book.parts
    .flatMap((part) => part.chapters)
    .toSorted((a, b) => Number(!a.isEditionPage) - Number(!b.isEditionPage));
  const pages = chapters.flatMap((chapter) =>
    chapter.claims.flatMap((id) => {
      const claim = book.claims.get(id)!;
      const page = { claim: id, ...buildClaimPage(id, chapter, book), book: getBookTitle(book) };
      return [id, ...(claim.formerly ?? [])].map((name) => [name, page] as const);
    }),
  );
  return new Map(pages);
}

const buildClaimPage = (id: string, chapter: Chapter, book: SiteBook): Omit<ClaimPage, "book"> => ({
  ...describeClaim(book.claims.get(id)!, getShownEvidence(id, book), findClaimView(id, book)),
  url: getClaimUrl(id),
  chapterId: chapter.id,
  chapter: { title: chapter.title, url: chapterUrl(chapter.id, `claim-${id}`) },
});
