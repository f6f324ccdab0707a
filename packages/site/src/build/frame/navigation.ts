import { chapterUrl, getChapterSubject } from "@fieldbook/content";
import type { Navigation, NavigationGroup, NavigationLink } from "../../features/navigation/navigation-data.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { getReviewUrl, groupChaptersByUnit, hasCore } from "../data/course.ts";
import { groupManuals } from "../data/manuals.ts";
import type { ManualLink } from "../data/manuals.ts";
import { getBookTitle } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";

const createLink = (title: string, page: string): NavigationLink => ({ title, url: `/${page}/` });

export function buildNavigation(book: SiteBook, manuals: readonly ManualLink[]): Navigation {
  const units = groupChaptersByUnit(book).map(({ title, chapters, unit }): NavigationGroup =>
    unit === undefined
      ? {
          title,
          links: chapters.map((chapter) => ({ title: getChapterSubject(chapter), url: chapterUrl(chapter.id) })),
        }
      : {
          title: `${labels.unit} ${unit.number}: ${title}${hasCore(unit) ? "" : ` (${labels.optional.toLowerCase()})`}`,
          links: [
            ...unit.steps.map((step) => ({
              title: step.title,
              url: step.url,
              step: { key: step.key, kind: step.kind, number: step.number, isOptional: step.isOptional === true },
            })),
            { title: labels.unitReview, url: getReviewUrl(unit) },
          ],
        },
  );
  return {
    title: getBookTitle(book),
    hasPages: book.pages.length > 0,
    units,
    reference: {
      title: labels.reference,
      links: [
        createLink(labels.recipes, "recipes"),
        createLink(labels.incidents, "incidents"),
        createLink(labels.glossary, "glossary"),
        createLink(labels.sources, "sources"),
        createLink(labels.forLeaders, "summary"),
      ],
    },
    docs: groupManuals(manuals).map((group) => ({
      title: group.title,
      links: group.manuals.map(({ title, url }) => ({ title, url })),
    })),
    footer: [
      createLink(labels.about, "about"),
      createLink(labels.changes, "changelog"),
      ...(book.edition === undefined ? [] : [createLink(labels.edition, "edition")]),
    ],
  };
}
