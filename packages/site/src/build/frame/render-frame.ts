import { listAnswerPages } from "@fieldbook/content";
import { answerText } from "../../shared/i18n/answer-text.ts";
import { icon } from "../../features/navigation/icons.ts";
import type { Navigation, NavigationLink } from "../../features/navigation/navigation-data.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { findAnswerEditUrl, findEditUrl, findOwnAnswerFile, findRepositoryPath } from "../data/edit-links.ts";
import { buildRepositoryLinks } from "../data/repository-links.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { hasTabs } from "../pages/page.ts";
import type { Page } from "../pages/page.ts";
import { linkToAnswerPages } from "../sections/answer-html.ts";
import { mainLinks, pagesLink, renderContents, renderOutline } from "./contents.ts";
import { renderHead } from "./head.ts";
import type { Assets } from "./head.ts";
import { companyText } from "../../shared/i18n/company-text.ts";

export interface FrameContext {
  readonly book: SiteBook;
  readonly navigation: Navigation;
  readonly assets: Assets;
}

/** The server reads `data-company` for its sign-in page and its email. */
function renderLogo({ title }: Navigation, { edition }: SiteBook): string {
  const { company, logo } = edition?.edition ?? {};
  const data = company === undefined ? "" : ` data-company="${encodeURIComponent(company)}"`;
  const image = logo === undefined ? "" : `<img src="${escapeHtml(logo)}" alt="">`;
  return `<a class="site-logo" href="/" translate="no"${data}>${image}${escapeHtml(company ?? title)}</a>`;
}

const renderMargin = ({ neighbors, layout, landing }: Page): string =>
  neighbors === undefined || layout !== undefined || landing === true
    ? ""
    : `<nav class="neighbors" aria-label="${companyText.nearbyPages}"><div><p class="eyebrow">${labels.ourPages}</p>${neighbors}</div></nav>`;

const renderHeader = (logo: string): string => `<header class="site-header">
<button type="button" class="contents-open" popovertarget="site-contents" aria-label="${labels.contents}">${icon("menu")}</button>
<div class="site-name">${logo}
<span class="site-place" aria-hidden="true"></span></div>
<button type="button" class="search-open" data-search-open hidden aria-keyshortcuts="Control+K Meta+K /">${icon("search")}<span>${uiText.search}</span></button>
<button type="button" class="theme-toggle needs-script" aria-label="${labels.switchTheme}"></button>
</header>`;

const searchDialog = `<dialog class="search" data-search aria-label="${uiText.searchHandbook}">
<form method="dialog" role="search">
<label class="sr-only" for="search-words">${uiText.searchTerms}</label>
<input id="search-words" type="search" placeholder="${uiText.searchTerms}" autocomplete="off" spellcheck="false">
<button>${uiText.close}</button>
</form>
<p class="search-count" role="status"></p>
<ol class="search-results"></ol>
</dialog>`;

const about = { title: labels.about, url: "/about/" };

/** The page that lists a section's pages, by their path or its first part. */
const parents: Readonly<Record<string, NavigationLink>> = {
  "lab/three-bugs": { title: labels.tools, url: "/tools/#more-tools" },
  "lab/any-language": { title: labels.tools, url: "/tools/#more-tools" },
  lab: { title: labels.practice, url: "/practice/#labs" },
  exercises: { title: labels.practice, url: "/practice/#exercises" },
  "on-call": { title: labels.practice, url: "/practice/#drills" },
  docs: { title: labels.docs, url: "/tools/#docs" },
  radar: about,
  due: about,
  changes: about,
  changelog: about,
  versions: about,
};

const findParent = (id: string): NavigationLink | undefined => parents[id] ?? parents[id.split("/")[0]!];

/** The pages that belong to a tab without being under its URL. */
const toolSections = new Set(["playground", "check", "databases", "alerts", "consistency-map"]);

function renderSiteLinks({ id }: Page, { hasPages }: Navigation): string {
  const tabs = [...(hasPages === true ? [pagesLink] : []), ...mainLinks];
  const [section = ""] = id.split("/");
  const sectionUrl = toolSections.has(section) ? "/tools/" : (findParent(id)?.url.split("#")[0] ?? `/${section}/`);
  const links = tabs.map(({ title, url }) => {
    const current = url === `/${id}/` ? ' aria-current="page"' : url === sectionUrl ? ' aria-current="true"' : "";
    return `<a href="${url}"${current}>${title}</a>`;
  });
  return `<nav class="site-tabs" aria-label="${labels.site}">${links.join("")}</nav>`;
}

/** Chapters and landing pages render their own titles. */
function renderTitle({ id, title, eyebrow, chapter, landing }: Page): string {
  if (chapter !== undefined || landing === true) return "";
  const parent = findParent(id);
  const above = parent === undefined ? escapeHtml(eyebrow ?? "") : `<a href="${parent.url}">${parent.title}</a>`;
  const up = above === "" ? "" : `<p class="eyebrow">${above}</p>`;
  return `<header class="page-header">${up}<h1 id="_top">${escapeHtml(title)}</h1></header>`;
}

/** Without JavaScript, comments are on their own pages. */
function renderDiscussionLink({ id, chapter }: Page): string {
  if (chapter === undefined && id !== "index") return "";
  const [url, text] =
    chapter === undefined
      ? ["/threads/", uiText.discussion]
      : [`/threads/in/${chapter.partOf ?? id}/`, chapter.isOrdinary ? labels.pageComments : labels.comments];
  return `<noscript data-needs-server><p><a href="${url}">${text}</a></p></noscript>`;
}

function findAnswerEditLink({ id }: Page, book: SiteBook): { title: string; url: string } | undefined {
  const answer = book.edition && listAnswerPages(book).find((page) => page.id === id);
  const url = answer && findAnswerEditUrl(answer, book);
  if (answer === undefined || url === undefined) return undefined;
  return { title: findOwnAnswerFile(answer, book) === undefined ? answerText.replace : labels.editPage, url };
}

function renderFooter(page: Page, { footer }: Navigation, book: SiteBook): string {
  const id = page.chapter?.partOf ?? page.id;
  const file = findRepositoryPath(id, book);
  const repository = buildRepositoryLinks(file === undefined ? page : { ...page, chapter: { file } }, process.env);
  const editLink = findAnswerEditLink(page, book) ?? {
    title: labels.editPage,
    url: page.chapter && findEditUrl(id, page.chapter.file, book),
  };
  const links = [
    ...footer,
    editLink,
    { title: labels.viewSource, url: repository?.source },
    { title: labels.reportIssue, url: repository?.issue },
  ];
  const items = links.map((link) => {
    const { title, url } = link;
    // The suggestion form offers the edit link too.
    const marker = link === editLink ? " data-edit-page" : "";
    return url === undefined ? "" : `<li${marker}><a href="${escapeHtml(url)}">${escapeHtml(title)}</a></li>`;
  });
  return `<footer class="site-footer"><ul>${items.join("")}</ul></footer>`;
}

/** Returns a page as a whole document. The book's text is in English, regardless of the UI language. */
export function renderFrame(page: Page, { book, navigation, assets }: FrameContext): string {
  const isChapter = page.chapter !== undefined;
  const outline = hasTabs(page) || page.layout !== undefined || !page.hasToc ? "" : renderOutline(page);
  return `<!doctype html>
<html lang="${uiText.tag}">
<head>
${renderHead(page, book, assets)}
</head>
<body${page.layout === undefined ? "" : ` data-layout="${page.layout}"`}>
<a class="skip-link" href="#_top">${labels.skipToContent}</a>
${renderHeader(renderLogo(navigation, book))}
${renderContents(page, navigation)}
${renderSiteLinks(page, navigation)}
<main class="page" tabindex="-1">
${renderTitle(page)}
${outline === "" ? "" : `<nav class="page-outline" aria-label="${labels.onThisPage}">${outline}</nav>`}
<div class="page-body ${isChapter ? "chapter" : "prose"}" lang="en">${linkToAnswerPages(page, book)}</div>
${renderDiscussionLink(page)}${renderMargin(page)}
</main>
${renderFooter(page, navigation, book)}
${searchDialog}
</body>
</html>
`;
}
