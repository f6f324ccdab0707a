import { ContentError, listRemovedAnswerPages } from "@fieldbook/content";
import type { Chapter, SiteLink } from "@fieldbook/content";
import { listPageGroups } from "../pages/all-pages.ts";
import { findCueProblem } from "../sections/cues.ts";
import { findIncidentProblem } from "../sections/incident-section.ts";
import { listLeadersProblems } from "./leader-checks.ts";
import { readMeeting } from "./meeting.ts";
import { mergedPageIds } from "./merged-pages.ts";
import { listRetiredPages } from "./retired-pages.ts";
import { listAllPages } from "./site-book.ts";
import type { SiteBook } from "./site-book.ts";

/** The sections that aren't page groups: the standalone claims, and the server's own pages. */
const otherSections = ["c", "threads", "account", "people", "services", "operations"];

function checkSiteLinks(book: SiteBook, links: readonly SiteLink[]): readonly ContentError[] {
  if (links.length === 0) return [];
  const ids = new Set([
    ...listPageGroups(book, () => []).flatMap((group) => group.ids),
    ...listRetiredPages(book).map(({ id }) => id),
    ...mergedPageIds,
    ...listRemovedAnswerPages(book).keys(),
    ...otherSections.flatMap((id) => [id, `${id}/*`]),
  ]);
  return links.flatMap((link) => {
    const id = link.url.replace(/\/(?:[?#].*)?$/s, "").slice(1) || "index";
    if (ids.has(id) || (id.includes("/") && ids.has(`${id.split("/")[0]!}/*`))) return [];
    return [
      new ContentError(
        link,
        `The link "${link.url}" doesn't match a page on this site.`,
        "Correct the path, or use a full URL.",
      ),
    ];
  });
}

function checkSimulations({ blocks }: Chapter): readonly ContentError[] {
  return blocks.flatMap((block) =>
    block.kind === "paragraph" && block.content.type === "incident" ? (findIncidentProblem(block.content) ?? []) : [],
  );
}

/** Lists the problems in these pages that only the site's build can find. */
export const checkPages = (
  book: SiteBook,
  pages: readonly Chapter[],
  siteLinks: readonly SiteLink[],
): readonly ContentError[] => [
  ...checkSiteLinks(book, siteLinks),
  ...pages.filter(({ isEditionPage }) => isEditionPage).flatMap((page) => checkSimulations(page)),
  ...pages
    .flatMap(({ blocks }) => blocks.flatMap((block) => block.cues ?? []))
    .flatMap((cue) => findCueProblem(cue) ?? []),
  ...listLeadersProblems(pages, book),
];

/** Lists the problems on an edition's pages that don't stop the build, by file and line. */
export function listPageWarnings(book: SiteBook): readonly ContentError[] {
  if (book.edition === undefined) return [];
  const warnings = [
    ...book.edition.warnings,
    ...(book.course.warnings ?? []),
    ...readMeeting(book).problems,
    ...checkPages(book, listAllPages(book), book.edition.siteLinks),
  ];
  return warnings.toSorted((a, b) => (a.path === b.path ? a.line - b.line : a.path < b.path ? -1 : 1));
}
