/** The page that a rehearsal's card opens. It says how to start, and doesn't give away the fix. */
import { chapterUrl } from "@fieldbook/content";
import { drawTimeline } from "../sections/rehearsal-timeline.ts";
import { listAllRehearsalOffers, listOffersByRunbook } from "../data/rehearsals.ts";
import type { LessonOffer, RehearsalOffer, RunbookOffer } from "../data/rehearsals.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { findRehearsalTrack, renderBriefing, renderRehearsalCommand } from "../sections/rehearsal-command.ts";
import type { Page } from "./page.ts";

function renderComparison({ name, command, runbookUrl, hasWorkedSolution }: RunbookOffer, book: SiteBook): string {
  const advice = "Improvise first, because that teaches the most. Afterward, compare your fix with";
  if (!hasWorkedSolution) return `<p>${advice} <a href="${escapeHtml(runbookUrl)}">the runbook</a>.</p>`;
  const links = listOffersByRunbook(book)
    .filter((offer) => offer.name === name)
    .map((offer) => `<li><a href="${escapeHtml(offer.runbookUrl)}">${escapeHtml(offer.runbookTitle)}</a></li>`);
  return `<p>${advice} the worked solution, which <code>${escapeHtml(command)} --runbook</code> runs. Its commands only work on this shop. For your own systems, read:</p>
<ul>${links.join("")}</ul>`;
}

const gameText =
  "You get a shell on real servers, in a sandbox. Type <code>hint</code> if you’re stuck, and <code>exit</code> for your grade";

const renderRunbookDetails = (offer: RunbookOffer, book: SiteBook): string =>
  `<p>${gameText} and a timeline like this one.</p>
${drawTimeline(offer.card.timeline).toString()}
<p>The script pasted the ${offer.hasWorkedSolution ? "worked solution" : "runbook"} without stopping to read or think. You’ll take longer, and your time isn’t graded.</p>
${renderComparison(offer, book)}`;

/** Links to the lesson's chapter, because the name of its section could give away the fix. */
function renderLessonDetails({ chapter, card: { archiveHosts, briefing } }: LessonOffer): string {
  const download =
    archiveHosts.length === 0
      ? ""
      : `<p>The first time you play, <code>--fetch</code> downloads the servers’ software from ${escapeHtml(archiveHosts.join(", "))}.</p>`;
  return `${download}<p>${gameText}. Your time isn’t graded.</p>
<p>For the ideas behind it, read <a href="${chapterUrl(chapter.id)}">${escapeHtml(chapter.title)}</a>.</p>
${renderBriefing(briefing)}`;
}

function buildRehearsalPage(offer: RehearsalOffer, book: SiteBook): Page {
  const { pageId, title, alert, note, command } = offer;
  return {
    id: pageId,
    title,
    eyebrow: `Rehearsal · ${note}`,
    description: `Rehearse it on real servers. ${alert}`,
    html: `<div data-search-ignore><p><strong>You’ve been paged.</strong> ${escapeHtml(alert)}</p>
<p><a href="/docs/reference/package/#install">Install Fieldbook</a>, and run this on Linux. On any machine with Podman or Docker, you can <a href="/docs/guides/rehearse/#use-a-container">add <code>--container</code></a>.</p>
${renderRehearsalCommand("command", command, findRehearsalTrack(book.course, pageId))}
${offer.kind === "runbook" ? renderRunbookDetails(offer, book) : renderLessonDetails(offer)}</div>`,
    headings: [],
    hasToc: false,
  };
}

export const buildRehearsalPages = (book: SiteBook): readonly Page[] =>
  listAllRehearsalOffers(book).map((offer) => buildRehearsalPage(offer, book));
