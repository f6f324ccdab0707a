/** The questions on the leaders' page. */
import type { MeetingQuestion } from "../data/meeting.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { listRehearsalOffers } from "../data/rehearsals.ts";
import { renderReviewNotice, toChapterReview } from "./review-notice.ts";

const printedFields =
  '<div class="meeting-notes"><span>Good</span><span>Gap</span><span>Don’t know</span><small>Owner, date</small></div>';

const renderText = (text: string): string => escapeHtml(text.replaceAll(/(?<=\w)'/g, "’"));

function renderLinks({ id, brief, checkUrl, rehearsal }: MeetingQuestion, book: SiteBook): string {
  const offer = rehearsal && listRehearsalOffers(rehearsal.chapter, book).find(({ name }) => name === rehearsal.name);
  return Object.entries({ Brief: brief.url, "How to check": checkUrl, "Rehearse it": offer?.url })
    .flatMap(([label, url]) =>
      url === undefined ? [] : `<a href="${escapeHtml(url)}" aria-describedby="ask-${id}">${label}</a>`,
    )
    .join(" ");
}

function renderQuestion(question: MeetingQuestion, book: SiteBook): string {
  const { id, startHere, brief, decision } = question;
  const riskLine = brief.risk === undefined ? "" : `<p><b>Without the fix:</b> ${renderText(brief.risk)}</p>`;
  const decisionLine =
    decision === undefined
      ? ""
      : `<p>Decision: <a href="${escapeHtml(decision.url)}">${renderText(decision.question)}</a> <b data-choice-for="${decision.id}"></b></p>`;
  const mark = startHere ? '<mark class="meeting-start">Start here</mark> ' : "";
  return `<li><h3 id="ask-${id}">${mark}${renderText(brief.ask)}</h3><p><b>A good answer:</b> ${renderText(brief.answer)}</p>
<div class="meeting-cost">${riskLine}<p><b>The fix costs:</b> ${renderText(brief.cost)}</p>${decisionLine}</div>
<p class="meeting-links">${renderLinks(question, book)}</p>${printedFields}</li>`;
}

/** Names the questions to start with by number, since an edition can hide some of them. */
function renderShortVersion(questions: readonly MeetingQuestion[]): string {
  const links = questions.flatMap(({ id, startHere }, index) =>
    startHere ? `<a href="#ask-${id}">${index + 1}</a>` : [],
  );
  if (links.length === 0) return "";
  const numbers = new Intl.ListFormat("en").format(links);
  return `<b>If you only have ten minutes,</b> start with ${links.length === 1 ? "question" : "questions"} ${numbers}.`;
}

export function renderMeeting(questions: readonly MeetingQuestion[], book: SiteBook): string {
  if (questions.length === 0) return "";
  const groups = [...Map.groupBy(questions, ({ group }) => group)].map(
    ([title, members]) => `<h2>${escapeHtml(title)}</h2>
<ol start="${questions.indexOf(members[0]!) + 1}">${members.map((question) => renderQuestion(question, book)).join("\n")}</ol>`,
  );
  const chapters = questions.map(({ brief }) => toChapterReview(brief.chapter));
  return `<p class="meeting-lead">Pick one system, and give each question three minutes. <b>The engineer</b> answers, with evidence. <b>The executive</b> decides whether a fix is worth its cost. <b>The manager</b> writes down an owner and a date. ${renderShortVersion(questions)}</p>
${groups.join("\n")}
<p class="meeting-lead"><b>In the time that’s left,</b> choose at most three gaps to close, starting with any risk of permanent loss. Then set a date to ask again.</p>
<p class="meeting-status">${renderReviewNotice({ kind: "briefs", chapters })}</p>`;
}
