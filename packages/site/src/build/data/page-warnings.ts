import { ContentError, listRemovedAnswerPages } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { listPageGroups } from "../pages/all-pages.ts";
import { findCueProblem } from "../sections/cues.ts";
import { getIncidentRuns } from "../sections/incident-section.ts";
import { listLeadersProblems } from "./leader-checks.ts";
import { readMeeting } from "./meeting.ts";
import { mergedPageIds } from "./merged-pages.ts";
import { listRetiredPages } from "./retired-pages.ts";
import { listAllPages } from "./site-book.ts";
import type { SiteBook } from "./site-book.ts";

/** The sections that aren't page groups: the standalone claims, and the server's own pages. */
const otherSections = ["c", "threads", "account", "people", "services", "operations"];

function checkSiteLinks(book: SiteBook): readonly ContentError[] {
  const ids = new Set([
    ...listPageGroups(book, () => []).flatMap((group) => group.ids),
    ...listRetiredPages(book).map(({ id }) => id),
    ...mergedPageIds,
    ...listRemovedAnswerPages(book).keys(),
    ...otherSections.flatMap((id) => [id, `${id}/*`]),
  ]);
  return (book.edition?.siteLinks ?? []).flatMap((link) => {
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
  return blocks.flatMap((block) => {
    const runs = block.kind === "paragraph" && block.content.type === "incident" && getIncidentRuns(block.content);
    return runs instanceof ContentError ? [runs] : [];
  });
}

/**
 * Lists the problems on an edition's pages that don't stop the build, by file and line.
 */
export function listPageWarnings(book: SiteBook): readonly ContentError[] {
  if (book.edition === undefined) return [];
  const pages = listAllPages(book).filter(({ isEditionPage }) => isEditionPage);
  const cues = listAllPages(book).flatMap(({ blocks }) => blocks.flatMap((block) => block.cues ?? []));
  const warnings = [
    ...book.edition.warnings,
    ...(book.course.warnings ?? []),
    ...readMeeting(book).problems,
    ...checkSiteLinks(book),
    ...pages.flatMap((page) => checkSimulations(page)),
    ...cues.flatMap((cue) => findCueProblem(cue) ?? []),
    ...listLeadersProblems(listAllPages(book), book),
  ];
  return warnings.toSorted((a, b) => (a.path === b.path ? a.line - b.line : a.path < b.path ? -1 : 1));
}
