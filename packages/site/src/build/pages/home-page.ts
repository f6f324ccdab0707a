import { chapterUrl, getChapterSubject } from "@fieldbook/content";
import type { Chapter, StepKind } from "@fieldbook/content";
import { pluralize } from "@fieldbook/kernel/internal";
import { icon } from "../../features/navigation/icons.ts";
import type { IconName } from "../../features/navigation/icons.ts";
import { drawOpening } from "../../features/puzzle/thumbnail.ts";
import { drawTimeline } from "../sections/rehearsal-timeline.ts";
import { groupAnswersByTopic } from "../data/answers.ts";
import { countPuzzles, featuredPuzzle } from "../data/card-chapters.ts";
import { groupChaptersByUnit, listCoreChapterSteps, renderPartAnchor } from "../data/course.ts";
import type { ChapterGroup, Unit } from "../data/course.ts";
import { readFirstDrill } from "../data/drills.ts";
import { listAllRehearsalOffers } from "../data/rehearsals.ts";
import { reuseRendered } from "../result-store/reuse-rendered.ts";
import { escapeHtml } from "../html.ts";
import { renderAnswerLink } from "../sections/answer-html.ts";
import type { Page } from "./page.ts";
import {
  drawDrillPreview,
  drawExercisePreview,
  drawLabPreview,
  drawSimulationPreview,
  drawTerminalPreview,
} from "../sections/previews.ts";
import { getBookTitle } from "../data/site-book.ts";
import { probeLab } from "../data/probe-lab.ts";
import type { SiteBook } from "../data/site-book.ts";
import { renderResumePanel } from "../sections/resume-panel.ts";
import { renderStepAttributes } from "../sections/step-html.ts";
import { renderFrontStage } from "../sections/front-stage.ts";
import { renderToolOutput } from "../sections/tool-output.ts";
import { drawUnitGlyph } from "../sections/unit-glyphs.ts";

const renderArrowLink = (url: string, text: string, id?: string): string =>
  `<a class="arrow-link" href="${url}"${id === undefined ? "" : ` id="${id}"`}>${escapeHtml(text)} ${icon("arrow")}</a>`;

interface Tile {
  readonly url: string;
  readonly icon: IconName;
  readonly title: string;
  readonly note: string;
  readonly says: string;
  readonly preview: string;
  /** Earlier releases had a section with this ID. */
  readonly id?: string;
}

function renderTiles(book: SiteBook): string {
  const count = (kind: StepKind, noun: string): string =>
    pluralize(book.course.steps.filter((step) => step.kind === kind).length, noun);
  const drills = [readFirstDrill(book)]
    .filter((drill) => drill !== undefined)
    .map((drill): Tile => ({
      url: "/practice/#drills",
      id: "on-call",
      icon: "drill",
      title: "Drills",
      note: count("drill", "outage"),
      says: "Get paged, find the cause, stop the bleeding.",
      preview: drawDrillPreview(drill),
    }));
  const all: readonly Tile[] = [
    {
      url: "/practice/#puzzles",
      icon: "graph",
      title: "Puzzles",
      note: `${countPuzzles(book)} to solve`,
      says: "You’re the network. Lose a message, and break the shop.",
      preview: `<div class="preview puzzle-preview">${drawOpening(featuredPuzzle).toString()}</div>`,
    },
    ...drills,
    {
      url: "/practice/#exercises",
      id: "write",
      icon: "exercise",
      title: "Exercises",
      note: `${count("exercise", "bug")} to fix`,
      says: "Fix the code. A fuzzer tries to break your fix.",
      preview: reuseRendered(["exercise preview"], drawExercisePreview),
    },
    {
      url: "/practice/#labs",
      icon: "lab",
      title: "Labs",
      note: count("lab", "lab"),
      says: "Step through Raft or Paxos, then plant a bug.",
      preview: reuseRendered(["lab preview"], drawLabPreview),
    },
    {
      url: "/docs/guides/test/",
      icon: "terminal",
      title: "Test your program",
      note: "Any language",
      says: "Run your nodes through crashes and partitions.",
      preview: drawTerminalPreview(),
    },
    {
      url: "/playground/",
      icon: "graph",
      title: "Playground",
      note: "In your browser",
      says: "Sketch your system and find its weak spots.",
      preview: reuseRendered(["simulation preview"], drawSimulationPreview),
    },
  ];
  return all
    .map(
      (tile) => `<a class="tile" href="${tile.url}"${tile.id === undefined ? "" : ` id="${tile.id}"`}>${tile.preview}
<div><h3>${icon(tile.icon)}${tile.title} <small>${tile.note}</small></h3><p>${tile.says}</p></div></a>`,
    )
    .join("\n");
}

function renderUnitColumn({ title, chapters }: ChapterGroup, unit: Unit, book: SiteBook): string {
  const renderEntry = (chapter: Chapter): string => {
    const step = unit.steps.find(({ kind, id }) => kind === "chapter" && id === chapter.id)!;
    const anchor = renderPartAnchor(book, chapter, "part-");
    return `<li ${renderStepAttributes(step)}${step.isCore === true ? " data-core" : ""}>${anchor}<a href="${chapterUrl(chapter.id)}" title="${escapeHtml(step.blurb ?? chapter.subtitle)}"><span class="contents-number">${step.number ?? ""}</span>${icon("check")} <span>${escapeHtml(step.short ?? getChapterSubject(chapter))}<span class="sr-only when-done"> (done)</span></span></a></li>`;
  };
  return `<li><div class="contents-header">${drawUnitGlyph(unit.id)}<span class="eyebrow">Unit ${unit.number}</span></div>
<h3>${escapeHtml(title)}</h3><ol>${chapters.map(renderEntry).join("\n")}</ol></li>`;
}

/** Renders a column for each unit, and then a line for the chapters that are in none. */
function renderChapterList(groups: readonly ChapterGroup[], book: SiteBook): string {
  const columns = groups.flatMap((group) =>
    group.unit === undefined ? [] : renderUnitColumn(group, group.unit, book),
  );
  const renderLink = (chapter: Chapter): string =>
    `${renderPartAnchor(book, chapter, "part-")}<a href="${chapterUrl(chapter.id)}">${escapeHtml(getChapterSubject(chapter))}</a>`;
  const rest = groups
    .filter(({ unit }) => unit === undefined)
    .map(({ title, chapters }) => `<p class="course-note">${title}: ${chapters.map(renderLink).join(" · ")}</p>`);
  return `<div data-search-ignore><ol class="front-contents">${columns.join("\n")}</ol>${rest.join("")}</div>`;
}

function renderRehearsalSection(book: SiteBook): string {
  const offers = listAllRehearsalOffers(book);
  const [easiest] = offers;
  if (easiest === undefined) return "";
  const [worstOutage] = offers.map(({ card }) => card.timeline).toSorted((a, b) => b.failedRequests - a.failedRequests);
  return `<section><div class="section-header"><h2 id="rehearse">Rehearse an outage on real servers</h2>${renderArrowLink("/practice/#rehearsals", "All rehearsals")}</div>
<div class="front-probe" data-search-ignore><div><p><code>fieldbook rehearse</code> breaks PostgreSQL, Redis, etcd, or nginx in a sandbox, and pages you. You get a shell, hints if you want them, and a grade.</p>
<p class="front-links">${renderArrowLink(easiest.url, "Start with the easiest")}</p></div>
${drawTimeline(worstOutage!).toString()}</div></section>`;
}

const probeGuide = "/docs/guides/probe/";

const renderProbeSection = (): string =>
  `<section><div class="section-header"><h2 id="probe">Find a bug in your own service</h2>${renderArrowLink("/tools/", "All tools")}</div>
<div class="front-probe"><div><p>Give <code>fieldbook probe</code> a few sample requests. It overlaps them, loses replies, and kills your service between writes, then shows the data that came out wrong.</p>
<p>You don’t write a test. On Linux, it works with any language that uses PostgreSQL, MySQL, or Redis.</p>
<p class="front-links">${renderArrowLink(probeGuide, "Probe your service")} ${renderArrowLink(probeLab.url, "Try the lab")}</p></div>
${renderToolOutput(probeGuide, "fieldbook probe")}</div></section>`;

const renderEditionLine = ({ edition }: SiteBook): string =>
  edition === undefined
    ? ""
    : `<p>This is ${escapeHtml(edition.edition.title)}, a customized edition. <a href="/edition/">See what it changes, and why</a>.</p>`;

/** Shows one emergency and the first question of each other topic, up to three rows of three. */
function renderAnswersSection(book: SiteBook): string {
  const groups = groupAnswersByTopic(book);
  const count = groups.flatMap(({ pages }) => pages).length;
  if (count === 0) return "";
  const items = groups
    .filter(({ isEmergency }, index) => index === 0 || !isEmergency)
    .slice(0, 9)
    .map(({ pages }) => `<li>${renderAnswerLink(pages[0]!)}</li>`);
  return `<section><div class="section-header"><h2 id="answers">Answers</h2><p>Came with a question? Start with the default.</p>${renderArrowLink("/answers/", `All ${pluralize(count, "answer")}`)}</div>
<ul class="front-answers" data-search-ignore>${items.join("")}</ul></section>`;
}

export function buildHomePage(book: SiteBook): Page {
  const { course } = book;
  const groups = groupChaptersByUnit(book).filter(({ chapters }) => chapters.length > 0);
  const chapters = groups.flatMap((group) => group.chapters);
  const core = listCoreChapterSteps(course);
  const start =
    course.start.steps.length === 0
      ? renderArrowLink("/short-book/", "The short book")
      : renderArrowLink("/course/#start", course.start.title);
  return {
    id: "index",
    title: getBookTitle(book),
    description:
      "A hands-on guide to distributed systems. Solve puzzles, run the figures, and take the pager, all in your browser.",
    html: `<div class="front landing not-content">
<div class="front-hero"><div><h1 id="_top">Break it <br>here first.</h1>
<p class="front-lead">A hands-on guide to distributed systems. <b>Solve puzzles, run the figures, and take the pager.</b></p>${renderEditionLine(book)}
${renderResumePanel(course, "front")}
<p class="front-links">${start} ${renderArrowLink("/practice/", "Play a puzzle")} ${renderArrowLink("/summary/", "For leaders")} ${renderArrowLink("/answers/", "Something broken?")}</p></div>
${renderFrontStage(book)}</div>
<section id="book"><div class="section-header"><h2 id="chapters">Chapters</h2><p>The ${core.length} numbered lessons are the short book. The other ${chapters.length - core.length} are there when you need them.</p>${renderArrowLink("/course/", "Your progress")}</div>
${renderChapterList(groups, book)}</section>
${renderAnswersSection(book)}
<section><div class="section-header"><h2 id="learn-by-doing">Learn by doing</h2><p>Break a protocol, fix a bug, take the pager.</p>${renderArrowLink("/practice/", "All practice")}</div>
<div class="front-tiles" data-search-ignore>${renderTiles(book)}</div></section>
${renderRehearsalSection(book)}
${renderProbeSection()}
<div class="front-more" id="look-up">
<div><h2>Managing a team?</h2><p>One-page checks that use your own numbers.</p>${renderArrowLink("/summary/#checklist", "Every brief and checklist")}</div>
<div><h2>Accountable for uptime?</h2><p>The questions to ask your teams, and what’s at stake in each.</p>${renderArrowLink("/summary/", "One page for the meeting")}</div>
<div><h2 id="breaks">Something broken right now?</h2><p>What to do first, how to check that it worked, and what to undo afterward.</p>${renderArrowLink("/answers/#emergencies", "Answers for emergencies")}</div>
</div>
<p class="front-about">Where do the numbers come from? ${renderArrowLink("/about/#how-to-read-a-claim", "How to read a figure", "how-to-read-a-claim")}</p>
</div>`,
    headings: [],
    hasToc: false,
    landing: true,
  };
}
