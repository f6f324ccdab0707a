import { bookDir } from "@fieldbook/book/dir";
import {
  changesFeed,
  collectChapterChecks,
  dueCalendar,
  dueFeed,
  dueItems,
  collectReviewFacts,
} from "@fieldbook/content";
import type { Chapter, DueItem } from "@fieldbook/content";
import { publishedTracksFile } from "@fieldbook/content/progress";
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { repositoryRoot } from "../data/manuals.ts";
import type { Manual } from "../data/manuals.ts";
import { buildMarkdownPages, formatCompanyLink, formatPageList, withSiteLinks } from "../data/markdown-files.ts";
import { buildManualRedirects } from "../pages/manual-redirects.ts";
import { getVerificationStatus, listAllPages } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { readSiteUrl } from "../data/site-url.ts";
import { readSiteLanguage } from "../data/site-language.ts";
import { languages } from "../../shared/i18n/ui-text.ts";
import { createTitleLookup } from "../pages/changes-page.ts";
import { listPublishedTracks } from "../pages/track-pages.ts";
import { buildPublishedText } from "./published-text.ts";

/** Records the build's settings, so the server can reject settings that don't match. */
const formatBuildSettings = (environment: Readonly<Record<string, string | undefined>>): string => {
  const edition = environment["FIELDBOOK_EDITION"] ?? "";
  const settings = {
    FIELDBOOK_LANGUAGE: readSiteLanguage(environment).tag,
    FIELDBOOK_EDIT_URL: environment["FIELDBOOK_EDIT_URL"] ?? "",
    FIELDBOOK_REPOSITORY_URL: environment["FIELDBOOK_REPOSITORY_URL"] ?? "",
    FIELDBOOK_EDITION: edition === "" ? "" : resolve(edition),
  };
  return JSON.stringify({ settings, languages: Object.keys(languages) });
};

const getMarkdownUrl = (page: string): string => `${readSiteUrl(process.env) ?? "."}/${page}.md`;

/** Returns an edition's page's line in `llms.txt`. */
export const formatListedPage = (page: Chapter, book: SiteBook): string =>
  `\n${formatCompanyLink(page, book, getMarkdownUrl)}\n`;

/** Returns the chapters, the manuals, and an edition's pages as Markdown, with their list. */
export function buildTextFiles(book: SiteBook, manuals: readonly Manual[]): Readonly<Record<string, string>> {
  const pages = buildMarkdownPages(book, manuals);
  return {
    ...Object.fromEntries(
      [...pages].map(([page, markdown]) => [
        `${page}.md`,
        page.startsWith("docs/") ? withSiteLinks(markdown) : markdown,
      ]),
    ),
    "llms.txt": formatPageList(book, manuals, getMarkdownUrl),
  };
}

/**
 * Returns the server's data for readiness checks: the published checklists, the items to ask about, and the claims with
 * their chapters, if any.
 */
function buildReadinessData({ parts, claims }: SiteBook) {
  const chapters = parts.flatMap((part) => part.chapters);
  const chapterByClaim = new Map(
    // If an edition shows a claim again, the handbook's chapter has to come last.
    chapters
      .toSorted((a, b) => Number(!a.isEditionPage) - Number(!b.isEditionPage))
      .flatMap(({ id, blocks }) =>
        blocks.flatMap((block) => (block.kind === "claim" ? [[block.claim, id] as const] : [])),
      ),
  );
  return {
    list: readFileSync(join(bookDir, "readiness.yaml"), "utf8"),
    checks: collectChapterChecks(chapters),
    claims: [...claims.values()].map(({ id, description }) => ({ id, description, chapter: chapterByClaim.get(id) })),
  };
}

/** Returns every chapter's review and verification status, plus due dates. Consumers work out what's overdue. */
function buildDueData(book: SiteBook, items: readonly DueItem[]): unknown {
  const chapters = listAllPages(book).map((chapter) => {
    const { id, title, ring } = chapter;
    return {
      id,
      title,
      ring,
      review: collectReviewFacts(chapter),
      verification: getVerificationStatus(chapter, book),
    };
  });
  return { chapters, due: items };
}

/**
 * Returns machine-readable files of due items and changes.
 *
 * @param url The handbook's public URL, without a trailing slash.
 */
export function buildLifecycleFiles(book: SiteBook, url: string | undefined): Readonly<Record<string, string>> {
  const items = dueItems(book);
  return {
    "due.ics": dueCalendar(items, url),
    "due.atom": dueFeed(items, url),
    "due.json": `${JSON.stringify(buildDueData(book, items), null, 2)}\n`,
    "changes.atom": changesFeed(book.ledger, createTitleLookup(book), url),
  };
}

/** Returns the examples and images that manuals link to, and the redirects from their former URLs. */
export function collectManualFiles(manuals: readonly Manual[]): Readonly<Record<string, string | Uint8Array>> {
  const files = manuals.flatMap((manual) => [...manual.files]);
  return {
    ...Object.fromEntries(files.map(([url, path]) => [url.slice(1), readFileSync(join(repositoryRoot, path))])),
    ...buildManualRedirects(manuals),
  };
}

/** Returns the files that the server reads. */
export const buildServerFiles = (book: SiteBook): Readonly<Record<string, string>> => ({
  ...buildPublishedText(book),
  "published/readiness.json": JSON.stringify(buildReadinessData(book)),
  [publishedTracksFile]: JSON.stringify(listPublishedTracks(book.course)),
  ".built-with": formatBuildSettings(process.env),
});
