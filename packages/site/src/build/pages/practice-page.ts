import { incidentCount } from "@fieldbook/book/hunt";
import { puzzles } from "@fieldbook/book/puzzles";
import { chapterUrl, getPlayUrl, toStepKey } from "@fieldbook/content";
import { formatAlertTitle } from "@fieldbook/content/incident-file";
import { pluralize } from "@fieldbook/kernel/internal";
import { systems } from "@fieldbook/lab";
import { puzzleIds } from "../../features/puzzle/puzzle-order.ts";
import { getPuzzleUrl } from "../../features/puzzle/static-puzzle.ts";
import { drawOpening } from "../../features/puzzle/thumbnail.ts";
import { buildResumeLink } from "../../features/stage/card-link.ts";
import { findCardChapter } from "../data/card-chapters.ts";
import { getExerciseUrl, sortByCourseOrder } from "../data/course.ts";
import { readDrills } from "../data/drills.ts";
import type { LoadedDrill } from "../data/drills.ts";
import { listAllRehearsalOffers, renderGameInvitation } from "../data/rehearsals.ts";
import { listAllPages } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderPick } from "../sections/picks.ts";
import { renderFold, renderPracticeList } from "../sections/practice-list.ts";
import type { PracticeItem } from "../sections/practice-list.ts";
import { listExercises } from "./exercises-page.ts";
import type { Page } from "./page.ts";

/** A group's place to start. `text` and `picture` are HTML. */
const renderStart = (start: Record<"url" | "note" | "title" | "text" | "action" | "picture", string>): string =>
  `<section class="feature"><div><small>Start here · ${start.note}</small><h3>${escapeHtml(start.title)}</h3><p>${start.text}</p>
<div class="pills"><a class="pill pill-main" href="${start.url}">${start.action}</a></div></div>${start.picture}</section>`;

const renderAlert = (text: string): string =>
  `<p class="practice-alert"><b>You’ve been paged</b> ${escapeHtml(text)}</p>`;

function listInvestigations(book: SiteBook): readonly PracticeItem[] {
  const card = "hunt-unguided";
  const chapter = findCardChapter(book, card);
  if (chapter === undefined) return [];
  return Array.from({ length: incidentCount }, (_, index) => {
    const seed = index + 1;
    const url = chapterUrl(chapter.id) + buildResumeLink(card, [`start:${seed}`]);
    const incident = `incident-${seed}`;
    return { url, title: `Investigation ${seed}`, number: seed, step: `card:${incident}`, data: { incident } };
  });
}

function renderFewMinutesGroup(book: SiteBook): string {
  const available = puzzleIds
    .filter((id) => findCardChapter(book, id) !== undefined)
    .map((id) => ({ id, title: puzzles[id]!.title, setup: puzzles[id]!.setup }));
  const [first] = available;
  const start =
    first &&
    renderStart({
      url: getPuzzleUrl(first.id),
      note: "a puzzle, with no typing",
      title: first.title,
      text: `You’re the network. ${escapeHtml(first.setup)} Decide which messages arrive.`,
      action: "Play the puzzle",
      picture: drawOpening(first.id).toString(),
    });
  const puzzleList = renderPracticeList({
    id: "puzzles",
    title: "Puzzles",
    lead: "Deliver, delay, and drop messages until something goes wrong.",
    items: available.map(({ id, title }) => ({
      url: getPuzzleUrl(id),
      title,
      step: `card:${id}`,
      data: { puzzle: id },
    })),
  });
  const investigationList = renderPracticeList({
    id: "incidents",
    title: "Investigations",
    lead: "Some requests are slow. Use a heatmap to find what they have in common, and choose one fix.",
    items: listInvestigations(book),
  });
  return `<h2 id="start">A few minutes</h2>${start ?? ""}\n${puzzleList}\n${investigationList}`;
}

function renderDrillNotes(first: LoadedDrill | undefined): string {
  const own =
    '<p>To practice your own last incident, <a href="/docs/guides/drill/">write a drill</a> from a graph of your services.</p>';
  if (first === undefined) return own;
  // Not every browser opens a <details> for a link into it, so the anchor is on the part that's always visible.
  return `<details><summary id="with-a-team">How drills work, alone and with a team</summary>
<p>You diagnose the incident from a service map, graphs, logs, traces, and a change log. The clock only moves when you act or wait. The debrief counts the impact on customers, and replays the incident without each of your actions. In many drills, the fault moves when you play again. Hard mode hides the most helpful evidence and adds a false lead.</p>
<p>Choose “Run it with your team” in any drill except the one about leading an incident. One person is the incident commander and has no dashboard. Everyone else sees a different part of the system on their own phone or laptop. You don’t need preparation or accounts. Each drill has a link for every role and a printable facilitator’s sheet. <a href="/on-call/${first.id}/#team">Start with the first drill.</a> If you’re sharing one screen, have everyone write down a prediction before each action, then compare.</p>${own}</details>`;
}

function renderHalfHourGroup(book: SiteBook): string {
  const drills = readDrills(book);
  const first = drills.find(({ drill }) => !drill.leads);
  const start =
    first &&
    renderStart({
      url: `/on-call/${first.id}/`,
      note: "a drill, alone or with your team",
      title: "Take the pager",
      text: "Read the dashboards of a simulated outage, find the cause, and stop it. Then see what each of your actions cost.",
      action: "Play the drill",
      picture: renderAlert(first.drill.name),
    });
  const drillList = renderPracticeList({
    id: "drills",
    title: "Drills",
    lead: "You’re on call, and all you have is the alert.",
    items: drills.map(({ id, drill: { name, lost } }) => ({
      url: `/on-call/${id}/`,
      title: name.replace(/\.$/, ""),
      step: toStepKey("drill", id),
      data: { drill: id, lost },
    })),
    firstUrl: first && `/on-call/${first.id}/`,
    after: renderDrillNotes(first),
  });
  const exerciseList = renderPracticeList({
    id: "exercises",
    title: "Exercises",
    lead: "Fix a few lines of TypeScript while a fuzzer tries to break them. Best with a keyboard.",
    items: listExercises(book).map(({ id, title, minutes }) => ({
      url: getExerciseUrl(id),
      title,
      note: `${minutes} min`,
      step: toStepKey("exercise", id),
      data: { exercise: id },
    })),
  });
  const labList = renderPracticeList({
    id: "labs",
    title: "Labs",
    lead: "Run a whole protocol, and crash whatever you like.",
    items: sortByCourseOrder(book.course, "lab", systems).map(({ id, title }) => ({
      url: `/lab/${id}/`,
      title,
      step: toStepKey("lab", id),
      data: { lab: id },
    })),
    after: '<p>To break a system of your own, sketch it in the <a href="/playground/">playground</a>.</p>',
  });
  return `<h2 id="in-the-browser">Half an hour in the browser</h2>${start ?? ""}\n${drillList}\n${exerciseList}\n${labList}`;
}

function renderRealServersGroup(book: SiteBook): string {
  const heading = '<h2 id="rehearsals">Real servers</h2>';
  const [first, ...rest] = listAllRehearsalOffers(book);
  if (first === undefined) return `${heading}<p>There are no rehearsals here yet.</p>`;
  const start = renderStart({
    url: first.url,
    note: "a rehearsal, on Linux or in a container",
    title: first.title,
    text: `A <a href="/docs/guides/rehearse/">rehearsal</a> breaks real servers in a sandbox. You get a shell, hints if you want them, and a grade.${renderGameInvitation(book)}`,
    action: "Rehearse it",
    picture: renderAlert(first.alert),
  });
  const cards = rest.map(({ url, title, note, alert }) => renderPick({ url, title, text: `Alert: ${alert}`, note }));
  const more = renderFold(
    pluralize(rest.length, "more rehearsal"),
    `<div class="picks picks-wide">${cards.join("\n")}</div>`,
  );
  return `${heading}${start}${rest.length === 0 ? "" : more}
<p>With a team, <a href="/docs/guides/rehearse-game-day/">run a game day</a>, or <a href="/docs/guides/rehearse-your-own/">rehearse your own incident</a>.</p>`;
}

/** Lists an edition's own postmortems that can be played. Without any, there's no such group. */
function renderOwnIncidentsGroup(book: SiteBook): string {
  const cards = listAllPages(book).flatMap(({ id, incident }) =>
    incident === undefined
      ? []
      : renderPick({
          url: getPlayUrl(chapterUrl(id)),
          title: formatAlertTitle(incident.alert),
          text: "One of our own outages.",
          note: "On real servers",
        }),
  );
  if (cards.length === 0) return "";
  return `<h2 id="our-incidents">Our incidents</h2>
<p>Replay one of our postmortems in a sandbox, and get a grade. To add one, <a href="/docs/guides/rehearse-your-own/">give its page a fault</a>.</p>
<div class="picks picks-wide">${cards.join("\n")}</div>`;
}

/** Everything there is to play, grouped by what the reader has. A script adds the reader's results. */
export const buildPracticePage = (book: SiteBook): Page => ({
  id: "practice",
  title: "Practice",
  description:
    "Puzzles, investigations, on-call drills, coding exercises, and protocol labs in your browser, and rehearsals on real servers.",
  html: `<div class="gallery practice-page landing not-content"><h1 id="_top">Practice</h1>
<p class="gallery-lead">Break a system, find out why it broke, and fix it.</p>
<nav class="pills" aria-label="Groups"><a class="pill" href="#start">A few minutes</a><a class="pill" href="#in-the-browser">Half an hour</a><a class="pill" href="#rehearsals">Real servers</a></nav>
${renderOwnIncidentsGroup(book)}${renderFewMinutesGroup(book)}
${renderHalfHourGroup(book)}
${renderRealServersGroup(book)}</div>`,
  headings: [],
  hasToc: false,
  landing: true,
  layout: "index",
});
