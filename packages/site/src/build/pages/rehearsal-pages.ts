/** The page that a rehearsal's card opens. It says how to start, and doesn't give away the fix. */
import { drawTimeline } from "../sections/rehearsal-timeline.ts";
import { listAllRehearsalOffers, listOffersByRunbook } from "../data/rehearsals.ts";
import type { RehearsalOffer } from "../data/rehearsals.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { findRehearsalTrack, renderRehearsalCommand } from "../sections/rehearsal-command.ts";
import type { Page } from "./page.ts";

function renderComparison({ name, command, runbookUrl, hasWorkedSolution }: RehearsalOffer, book: SiteBook): string {
  const advice = "Improvise first, because that teaches the most. Afterward, compare your fix with";
  if (!hasWorkedSolution) return `<p>${advice} <a href="${escapeHtml(runbookUrl)}">the runbook</a>.</p>`;
  const links = listOffersByRunbook(book)
    .filter((offer) => offer.name === name)
    .map((offer) => `<li><a href="${escapeHtml(offer.runbookUrl)}">${escapeHtml(offer.runbookTitle)}</a></li>`);
  return `<p>${advice} the worked solution, which <code>${escapeHtml(command)} --runbook</code> runs. Its commands only work on this shop. For your own systems, read:</p>
<ul>${links.join("")}</ul>`;
}

const buildRehearsalPage = (
  { pageId, title, note, command, hasWorkedSolution, card }: RehearsalOffer,
  comparison: string,
  trackId: string | undefined,
): Page => ({
  id: pageId,
  title,
  eyebrow: `Rehearsal · ${note}`,
  description: `Rehearse it on real servers. ${card.alert}`,
  html: `<div data-search-ignore><p><strong>You’ve been paged.</strong> ${escapeHtml(card.alert)}</p>
<p><a href="/docs/reference/package/#install">Install Fieldbook</a>, and run this on Linux. On any machine with Podman or Docker, you can <a href="/docs/guides/rehearse/#use-a-container">add <code>--container</code></a>.</p>
${renderRehearsalCommand("command", command, trackId)}
<p>You get a shell on real servers, in a sandbox. Type <code>hint</code> if you’re stuck, and <code>exit</code> for your grade and a timeline like this one.</p>
${drawTimeline(card.timeline).toString()}
<p>The script pasted the ${hasWorkedSolution ? "worked solution" : "runbook"} without stopping to read or think. You’ll take longer, and your time isn’t graded.</p>
${comparison}</div>`,
  headings: [],
  hasToc: false,
});

export const buildRehearsalPages = (book: SiteBook): readonly Page[] =>
  listAllRehearsalOffers(book).map((offer) =>
    buildRehearsalPage(offer, renderComparison(offer, book), findRehearsalTrack(book.course, offer.pageId)),
  );
