import { puzzles } from "@fieldbook/book/puzzles";
import { getPuzzleUrl } from "../../features/puzzle/static-puzzle.ts";
import { drawOpening } from "../../features/puzzle/thumbnail.ts";
import { featuredPuzzle, findCardChapter } from "../data/card-chapters.ts";
import { readDrills } from "../data/drills.ts";
import type { LoadedDrill } from "../data/drills.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import {
  listIncidentPicks,
  listLabPicks,
  listPuzzlePicks,
  listRehearsalPicks,
  renderDrillPick,
  renderExercisePick,
  shelfSize,
} from "../sections/picks.ts";
import { listExercises } from "./exercises-page.ts";
import type { Page } from "./page.ts";

interface Shelf {
  readonly id: string;
  readonly title: string;
  readonly lead: string;
  readonly picks: readonly string[];
  /** HTML that follows the cards. */
  readonly after?: string;
}

function renderShelf({ id, title, lead, picks, after = "" }: Shelf): string {
  const rest = `<details class="shelf-rest"><summary>All ${picks.length}<span class="sr-only"> ${id}</span></summary><div class="picks">${picks.slice(shelfSize).join("\n")}</div></details>`;
  return `<section class="shelf"><h2 id="${id}">${title}</h2><p>${picks.length === 0 ? `There are no ${id} here yet.` : lead}</p>
<div class="picks">${picks.slice(0, shelfSize).join("\n")}</div>${picks.length > shelfSize ? rest : ""}${after}</section>`;
}

function renderDrillNotes(drills: readonly LoadedDrill[]): string {
  const own =
    '<p>To practice your own last incident, <a href="/docs/guides/drill/">write a drill</a> from a graph of your services.</p>';
  const first = drills.find(({ drill }) => !drill.leads);
  if (first === undefined) return own;
  return `<details class="shelf-note"><summary>How drills work, alone and with a team</summary>
<p>You diagnose the incident from a service map, graphs, logs, traces, and a change log. The clock only moves when you act or wait. The debrief counts the impact on customers, and replays the incident without each of your actions. In many drills, the fault moves when you play again. Hard mode hides the most helpful evidence and adds a false lead.</p>
<p id="with-a-team">Choose “Run it with your team” in any drill except the one about leading an incident. One person is the incident commander and has no dashboard. Everyone else sees a different part of the system on their own phone or laptop. You don’t need preparation or accounts. Each drill has a link for every role and a printable facilitator’s sheet. <a href="/on-call/${first.id}/#team">Start with the first drill.</a> If you’re sharing one screen, have everyone write down a prediction before each action, then compare.</p>${own}</details>`;
}

function listShelves(book: SiteBook): readonly Shelf[] {
  const drills = readDrills(book);
  return [
    {
      id: "puzzles",
      title: "Puzzles",
      lead: "Deliver, delay, and drop messages until something goes wrong. A few minutes each.",
      picks: listPuzzlePicks(book),
    },
    {
      id: "incidents",
      title: "Incidents",
      lead: "Some requests went bad. Find what they have in common, and choose one fix.",
      picks: listIncidentPicks(book),
    },
    {
      id: "drills",
      title: "Drills",
      lead: "You’ve been paged. Ten minutes, alone or with your team.",
      picks: drills.map((drill, index) => renderDrillPick(drill, `Drill ${index + 1}`)),
      after: renderDrillNotes(drills),
    },
    {
      id: "rehearsals",
      title: "Rehearsals",
      lead: 'Fix real servers in a sandbox, on Linux or in a container. The easiest come first. <a href="/docs/guides/rehearse/">How rehearsals work</a>',
      picks: listRehearsalPicks(book),
    },
    {
      id: "exercises",
      title: "Exercises",
      lead: "Fix a few lines of TypeScript while a fuzzer tries to break them. Best with a keyboard.",
      picks: listExercises(book).map((exercise) => renderExercisePick(exercise)),
    },
    {
      id: "labs",
      title: "Labs",
      lead: 'Run a whole protocol, and crash whatever you like. Or test <a href="/lab/any-language/">your own nodes</a>, in any language.',
      picks: listLabPicks(),
    },
  ];
}

function renderFeature(book: SiteBook): string {
  if (findCardChapter(book, featuredPuzzle) === undefined) return "";
  const { title, setup } = puzzles[featuredPuzzle]!;
  return `<section class="feature"><div><small>Start here · 2 minutes · no typing</small><h2 id="start">${escapeHtml(title)}</h2>
<p>You’re the network. ${escapeHtml(setup)} Decide which messages arrive.</p>
<div class="pills"><a class="pill pill-main" href="${getPuzzleUrl(featuredPuzzle)}">Play the puzzle</a></div></div>${drawOpening(featuredPuzzle).toString()}</section>`;
}

/** Everything there is to play. A script adds the reader's results. */
export function buildPracticePage(book: SiteBook): Page {
  const shelves = listShelves(book);
  const links = shelves.map(
    ({ id, title, picks }) => `<a class="pill" href="#${id}">${title} <small>${picks.length}</small></a>`,
  );
  return {
    id: "practice",
    title: "Practice",
    description:
      "Puzzles, incidents, on-call drills, coding exercises, and protocol labs in your browser, and rehearsals on real servers.",
    html: `<div class="gallery landing not-content"><h1 id="_top">Practice</h1>
<p class="gallery-lead">Break a system, find out why it broke, and fix it.</p>
<nav class="pills" aria-label="Kinds of practice">${links.join("")}</nav>
${renderFeature(book)}${shelves.map((shelf) => renderShelf(shelf)).join("\n")}</div>`,
    headings: [],
    hasToc: false,
    landing: true,
    layout: "index",
  };
}
