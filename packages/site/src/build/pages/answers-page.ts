import { icon } from "../../features/navigation/icons.ts";
import { answerText as text } from "../../shared/i18n/answer-text.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { answersSummary, groupAnswers, groupAnswersByTopic, isRareEmergency } from "../data/answers.ts";
import type { TopicGroup } from "../data/answers.ts";
import { groupChaptersByUnit } from "../data/course.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderAnswerList } from "../sections/answer-html.ts";
import type { Page } from "./page.ts";

/** Existing links can name a unit. Each unit's anchor goes to the topic that has most of its answers. */
function placeUnitAnchors(
  book: SiteBook,
  topics: readonly TopicGroup[],
): ReadonlyMap<TopicGroup | undefined, readonly { id: string }[]> {
  const taken = new Set(["emergencies", "everyday", ...topics.map(({ id }) => id)]);
  const units = groupAnswers(book, groupChaptersByUnit(book)).filter(({ id }) => !taken.has(id));
  return Map.groupBy(units, ({ answers }) => {
    const count = ({ pages }: TopicGroup): number =>
      pages.filter((page) => answers.some(({ heading }) => heading === page.heading)).length;
    return topics.toSorted((a, b) => count(b) - count(a))[0];
  });
}

function renderJumps(headingId: string, topics: readonly TopicGroup[]): string {
  const links = topics.map(({ id, title }) => `<a href="#${id}">${escapeHtml(title)}</a>`);
  return `<nav class="answer-jumps" aria-labelledby="${headingId}">${links.join("")}</nav>`;
}

function renderPages({ pages }: TopicGroup, book: SiteBook): string {
  const rare = pages.filter(isRareEmergency);
  const list = renderAnswerList(
    pages.filter((page) => !rare.includes(page)),
    book,
  );
  if (rare.length === 0) return list;
  return `${list}<details class="rare-answers"><summary>${text.lessCommon(rare.length)}</summary>${renderAnswerList(rare, book)}</details>`;
}

export function buildAnswersPage(book: SiteBook): Page {
  const topics = groupAnswersByTopic(book);
  const units = placeUnitAnchors(book, topics);
  const renderTopic = (topic: TopicGroup): string => {
    const anchors = (units.get(topic) ?? []).map(({ id }) => `<span id="${escapeHtml(id)}"></span>`);
    return `<section><h3 id="${topic.id}">${anchors.join("")}${escapeHtml(topic.title)}</h3>${renderPages(topic, book)}</section>`;
  };
  const renderHalf = (id: "emergencies" | "everyday", members: readonly TopicGroup[]): string =>
    members.length === 0
      ? `<span id="${id}"></span>`
      : `<h2 id="${id}">${text[id]}</h2>${renderJumps(id, members)}<div class="answer-topics">${members.map(renderTopic).join("\n")}</div>`;
  const urgent = topics.filter(({ isEmergency }) => isEmergency);
  const everyday = topics.filter(({ isEmergency }) => !isEmergency);
  const skip = everyday.length === 0 ? "" : `<a href="#everyday">${text.everyday}</a>`;
  return {
    id: "answers",
    title: uiText.answers,
    description: answersSummary,
    html: `<div class="answer-index not-content"><header class="page-header"><h1 id="_top">${uiText.answers}</h1>
<button type="button" class="answer-search needs-script" data-search-open>${icon("search")}${text.search}</button>${skip}</header>
${renderHalf("emergencies", urgent)}
${renderHalf("everyday", everyday)}</div>`,
    headings: [],
    hasToc: false,
    landing: true,
    layout: "index",
  };
}
