import { chapterUrl, findLensBlock } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { sharedInputs } from "@fieldbook/content/browser";
import { groupChaptersByPart, listChaptersInOrder } from "../data/contents.ts";
import { groupChaptersByUnit, renderPartAnchor } from "../data/course.ts";
import { readMeeting } from "../data/meeting.ts";
import { renderMeeting } from "../sections/meeting-section.ts";
import { renderTopFive } from "../sections/top-five.ts";
import { listDecisionsWithFollowUps } from "../sections/leaders-section.ts";
import { calculateDecision } from "../../features/decision/calculate.ts";
import {
  copyStatus,
  linkButton,
  linkNotice,
  renderArithmetic,
  renderDecisionForm,
  renderNumbers,
  renderRollUpRow,
  wrapDecisions,
} from "../../features/decision/decision-view.ts";
import { escapeHtml } from "../html.ts";
import type { Page } from "./page.ts";
import type { SiteBook } from "../data/site-book.ts";

function listAllDecisions(book: SiteBook) {
  const all = listDecisionsWithFollowUps([...book.pages, ...listChaptersInOrder(book)], book);
  return [...all.filter(({ isOwn }) => isOwn), ...all.filter(({ isOwn }) => !isOwn)];
}

/** Links to every brief and decision, by part. Existing links use these IDs. */
function renderBriefIndex(book: SiteBook): string {
  const units = groupChaptersByUnit(book).filter(({ unit }) => unit !== undefined);
  const renderEntry = (chapter: Chapter): string => {
    const box = findLensBlock(chapter, "executive");
    const link = `<a href="${escapeHtml(chapterUrl(chapter.id, box?.id))}">${escapeHtml(box?.headline ?? chapter.title)}</a>`;
    if (book.pages.includes(chapter)) return `<li>${link}</li>`;
    const unit = units.find(({ chapters }) => chapters[0] === chapter);
    const anchors = renderPartAnchor(book, chapter) + (unit === undefined ? "" : `<span id="${unit.id}"></span>`);
    return `<li id="${chapter.id.replace("/", "-")}">${anchors}${link}</li>`;
  };
  const ownPages = book.pages.filter((page) => findLensBlock(page, "executive") !== undefined);
  const parts = [{ id: "our-briefs", title: "Our pages", chapters: ownPages }, ...groupChaptersByPart(book)]
    .filter(({ chapters }) => chapters.length > 0)
    .map(
      ({ id, title, chapters }) =>
        `<section id="${id}"><h3>${escapeHtml(title)}</h3><ul>${chapters.map(renderEntry).join("\n")}</ul></section>`,
    );
  return `<h2 id="other-chapters">Every brief and checklist</h2><div class="link-index not-content">${parts.join("\n")}</div>`;
}

/** Renders an edition's `manager` or `executive` track. The handbook has neither. */
const renderTrack = ({ course }: SiteBook, lens: "manager" | "executive"): string =>
  course[lens].length === 0 ? "" : `<h2>Our questions for ${lens}s</h2>${renderTopFive(course, lens)}`;

/** Lists the decisions. A script adds the reader's choices. */
function renderRollUp(book: SiteBook): string {
  const decisions = listAllDecisions(book);
  if (decisions.length === 0) return "";
  const used = new Set(
    decisions.flatMap(({ inputs }) => inputs.flatMap(({ name, isShared }) => (isShared ? name : []))),
  );
  const shared = sharedInputs.filter(({ name }) => used.has(name));
  const rows = decisions
    .filter(({ parent }) => parent === undefined)
    .map((decision) => renderRollUpRow(decision, {}, ""));
  const html = `${linkNotice}<p>If no one decides, a default setting does. <b class="decision-tally" role="status"></b></p>
<ul class="decision-list">${rows.join("\n")}</ul>
<p class="decision-total" role="status"></p>
${renderNumbers({ id: "", inputs: shared })}<div class="decision-buttons needs-script">${linkButton}${copyStatus}</div>`;
  return `<div id="decisions" class="roll-up"><h2>Decisions that engineers can’t make for you</h2>${wrapDecisions(decisions, html)}</div>`;
}

/**
 * Builds the leaders' page: the meeting's questions, the decisions, and a link to every brief.
 *
 * @throws ContentError if one of the handbook's questions has a broken link. In an edition, that's a warning.
 */
export function buildSummaryPage(book: SiteBook): Page {
  const { questions, problems } = readMeeting(book);
  if (book.edition === undefined && problems[0] !== undefined) throw problems[0];
  const minutes = questions.some(({ startHere }) => startHere) ? "10 or 30" : "30";
  return {
    id: "summary",
    title: "Is our system robust, secure, and maintainable?",
    eyebrow: `For leaders · ${minutes} minutes · The questions print on one page`,
    description: "One page of questions for engineers, managers, and executives to go through together.",
    html: `<div id="questions" class="meeting not-content"><span id="top-five"></span>${renderMeeting(questions, book)}</div>
${renderRollUp(book)}
<div id="checklist" class="meeting-more">${renderTrack(book, "manager")}${renderTrack(book, "executive")}${renderBriefIndex(book)}</div>`,
    headings: [],
    hasToc: false,
    layout: "index",
  };
}

/** Builds a page for each decision that stands in for one that doesn't apply. */
export const buildFollowUpPages = (book: SiteBook): readonly Page[] =>
  listAllDecisions(book).flatMap((decision) => {
    const { parent, path, question, intro, leavesOut, by } = decision;
    if (parent === undefined) return [];
    const html = `<div id="the-decision" class="leaders decision follow-up">
<p class="decision-intro">${escapeHtml(intro)} Who decides: ${escapeHtml(by)}.</p>
${renderDecisionForm(decision)}
<details class="decision-fold"><summary>What this leaves out, and where the numbers come from</summary>
<div class="decision-sources"><p>${escapeHtml(leavesOut)}</p><ul class="decision-arithmetic">${renderArithmetic(decision, calculateDecision(decision, {}))}</ul></div></details>
<p>Back to <a href="${parent.path}#the-decision">${escapeHtml(parent.question)}</a></p></div>`;
    return { id: path.slice(1, -1), title: question, description: intro, html, headings: [], hasToc: false };
  });
