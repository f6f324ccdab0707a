/** The front page: a simulation, the Start button, and the three ways to use the handbook. */
import { chapterUrl } from "@fieldbook/content";
import { getTrackUrl } from "@fieldbook/content/progress";
import { pluralize } from "@fieldbook/kernel/internal";
import { icon } from "../../features/navigation/icons.ts";
import { drawOpening } from "../../features/puzzle/thumbnail.ts";
import { featuredPuzzle } from "../data/card-chapters.ts";
import { countChapters } from "../data/course.ts";
import { listOffersByRunbook, renderGameInvitation } from "../data/rehearsals.ts";
import { getBookTitle } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderFrontStage } from "../sections/front-stage.ts";
import { drawTimeline } from "../sections/rehearsal-timeline.ts";
import { renderResumePanel } from "../sections/resume-panel.ts";
import type { Page } from "./page.ts";

const renderArrowLink = (url: string, text: string): string =>
  `<a class="arrow-link" href="${url}">${escapeHtml(text)} ${icon("arrow")}</a>`;

/** Keeps links to the page's former sections working. */
const renderAnchors = (ids: readonly string[]): string =>
  ids.map((id) => `<span id="${escapeHtml(id)}"></span>`).join("");

/** One way to use the handbook. `text`, `picture`, and `link` are HTML. */
interface Door {
  readonly id: string;
  readonly formerIds: readonly string[];
  readonly title: string;
  readonly text: string;
  readonly picture: string;
  readonly link: string;
}

function describeReading(book: SiteBook): Door {
  const { lessons, others } = countChapters(book);
  const size = lessons === 0 ? pluralize(others, "chapter") : pluralize(lessons, "lesson");
  const more = lessons === 0 || others === 0 ? "" : ` There’s more depth in ${pluralize(others, "optional chapter")}.`;
  return {
    id: "book",
    formerIds: ["chapters", ...book.parts.map(({ id }) => `part-${id}`)],
    title: "Read it",
    text: `Learn why systems fail in ${size}, with simulations that you can run and break.${more}`,
    picture: drawOpening(featuredPuzzle).toString(),
    link: renderArrowLink("/short-book/", "See the contents"),
  };
}

function describePractice(book: SiteBook): Door {
  const [worstOutage] = listOffersByRunbook(book)
    .map(({ card }) => card.timeline)
    .toSorted((a, b) => b.failedRequests - a.failedRequests);
  const onServers =
    worstOutage === undefined ? "" : " Then fix an outage on real servers in a sandbox, and get a grade.";
  return {
    id: "learn-by-doing",
    formerIds: ["on-call", "write", "rehearse"],
    title: "Practice it",
    text: `Solve a puzzle or take the pager in your browser.${onServers}${renderGameInvitation(book)}`,
    picture: worstOutage === undefined ? "" : drawTimeline(worstOutage).toString(),
    link: renderArrowLink("/practice/", "Pick something to practice"),
  };
}

/** A page of a made-up company's edition. It's text instead of a screenshot, so it's small and follows the theme. */
const editionPicture = `<figure class="door-edition" role="img" aria-label="A postmortem in a company’s edition, under the company’s name, with an owner and a colleague’s comment.">
<div class="door-edition-header"><b>Larkspur</b><u>Our pages</u><span>Chapters</span></div>
<div><b class="door-edition-title">Postmortem: checkout timed out</b><small>Owned by the Payments team</small></div>
<p>A new sales report <mark>locked the orders table</mark> for 40 minutes.</p>
<p class="door-edition-comment"><b>Comment</b> Should reports use the replica?</p></figure>`;

function describeEditions(): Door {
  return {
    id: "make-it-yours",
    formerIds: [],
    title: "Make it your company’s",
    text: "Add your own runbooks, postmortems, and numbers. Host the result for your team, with sign-in and comments.",
    picture: editionPicture,
    link: renderArrowLink("/docs/guides/edition/", "Create your team’s edition"),
  };
}

const renderDoor = ({ id, formerIds, title, text, picture, link }: Door): string =>
  `<section class="door" id="${id}"><h2>${renderAnchors(formerIds)}${title}</h2><p>${text}</p>
<div class="door-picture" data-search-ignore>${picture}</div>${link}</section>`;

function renderEditionLine({ edition, pages }: SiteBook): string {
  if (edition === undefined) return "";
  const ownPages = pages.length === 0 ? "" : ` Start with <a href="/pages/">our own pages</a>.`;
  return `<p>This is ${escapeHtml(edition.edition.title)}, <a href="/edition/">a customized edition</a>.${ownPages}</p>`;
}

/** Links to the comparison with real servers, unless an edition has removed that section or its chapter. */
function renderEvidenceLink({ parts }: SiteBook): string {
  const chapterId = "robust/metastable-failure";
  const sectionId = "a-storm-on-real-servers";
  const chapter = parts.flatMap(({ chapters }) => chapters).find(({ id }) => id === chapterId);
  return chapter?.blocks.some(({ id }) => id === sectionId) === true
    ? renderArrowLink(chapterUrl(chapterId, sectionId), "See how our simulations are checked")
    : renderArrowLink("/about/#how-to-read-a-claim", "See how to read a simulation’s results");
}

export function buildHomePage(book: SiteBook): Page {
  const { course, edition } = book;
  const doors = [describeReading(book), describePractice(book), ...(edition === undefined ? [describeEditions()] : [])];
  const tracks = course.tracks.map(({ id, title }) => renderArrowLink(getTrackUrl(id), title));
  // The doors fill several screens on a phone, so the first screen has its own link for emergencies.
  const shortcuts = `<p class="front-links">${tracks.join(" ")} ${renderArrowLink("/answers/", "Runbooks for emergencies")}</p>`;
  return {
    id: "index",
    title: getBookTitle(book),
    description: "A hands-on guide to building and running distributed systems, with simulations that you can break.",
    html: `<div class="front landing not-content">${renderAnchors(["probe"])}
<div class="front-hero"><div><h1 id="_top">Break it <br>here first.</h1>
<p class="front-lead">A hands-on guide to <b>building and running distributed systems.</b></p>${renderEditionLine(book)}
${renderResumePanel(book, "front")}
${shortcuts}</div>
${renderFrontStage(book)}</div>
<div class="front-doors">${doors.map(renderDoor).join("\n")}</div>
<ul class="front-more" id="look-up">
<li id="breaks">${renderAnchors(["answers"])}<b>Been paged?</b> ${renderArrowLink("/answers/#emergencies", "Find your emergency’s runbook")}</li>
<li><b>Accountable for uptime?</b> ${renderArrowLink("/summary/", "Get one page of questions for leaders")}</li>
<li id="how-to-read-a-claim"><b>Want the evidence?</b> ${renderEvidenceLink(book)}</li>
</ul>
</div>`,
    headings: [],
    hasToc: false,
    landing: true,
  };
}
