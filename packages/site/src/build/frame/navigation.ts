import { chapterUrl, getChapterSubject } from "@fieldbook/content";
import type { Navigation, NavigationGroup, NavigationLink } from "../../features/navigation/navigation-data.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { findAppendix, formatPartTitle, listStepsUnder, outlineContents } from "../data/contents.ts";
import { getReviewUrl } from "../data/course.ts";
import type { Step } from "../data/course.ts";
import { groupManuals } from "../data/manuals.ts";
import type { ManualLink } from "../data/manuals.ts";
import { getBookTitle } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";

const createLink = (title: string, page: string): NavigationLink => ({ title, url: `/${page}/` });

export function buildNavigation(book: SiteBook, manuals: readonly ManualLink[]): Navigation {
  const { course } = book;
  const toLink = (step: Step): NavigationLink => ({
    title: step.title,
    url: step.url,
    step: { key: step.key, kind: step.kind, number: step.number },
    optional: listStepsUnder(course, step).map(toLink),
  });
  const parts = outlineContents(course).map((part): NavigationGroup => {
    const review = part.unit === undefined ? [] : [{ title: labels.unitReview, url: getReviewUrl(part.unit) }];
    return { title: formatPartTitle(part), links: [...part.entries.map(toLink), ...review] };
  });
  const appendix = findAppendix(book);
  if (appendix !== undefined) {
    const links = appendix.chapters.map((chapter) => ({
      title: getChapterSubject(chapter),
      url: chapterUrl(chapter.id),
    }));
    parts.push({ title: appendix.title, links });
  }
  return {
    title: getBookTitle(book),
    hasPages: book.pages.length > 0,
    parts,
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
      { title: uiText.saveForOffline, url: "/about/#read-offline" },
      createLink(labels.changes, "changelog"),
      ...(book.edition === undefined ? [] : [createLink(labels.edition, "edition")]),
    ],
  };
}
