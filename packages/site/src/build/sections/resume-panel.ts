import { buildMeter } from "../../features/course/resume-data.ts";
import type { ResumeStep } from "../../features/course/resume-data.ts";
import { icon } from "../../features/navigation/icons.ts";
import { listStepsInOrder } from "../data/contents.ts";
import { findRecall } from "../data/recall.ts";
import { findStepAfterBook } from "../data/rehearsals.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { formatStepPlace } from "./step-html.ts";

/** The Continue panel. Without JavaScript, it points to the first step. */
export function renderResumePanel(book: SiteBook, page: "front" | "short-book" | "refresher"): string {
  const { course } = book;
  const { start } = course;
  const steps = listStepsInOrder(course).map((step): ResumeStep => ({
    key: step.key,
    title: step.title,
    url: step.url,
    meta: `${formatStepPlace(step, course)} · ${step.minutes} min`,
    minutes: step.minutes,
    isCore: step.isCore,
    questions: step.kind === "chapter" ? findRecall(book, step.id)?.questions.length : undefined,
  }));
  const track = start.steps.map(({ key, title, url, minutes }): ResumeStep => ({
    key,
    title,
    url,
    minutes,
    meta: `${start.title} · ${minutes} min`,
  }));
  const trackData = track.length === 0 ? "" : ` data-track="${escapeHtml(JSON.stringify(track))}"`;
  const first = track[0] ??
    steps.find(({ isCore }) => isCore) ??
    steps[0] ?? { title: "Chapters", url: "/short-book/", meta: "" };
  const meter = buildMeter(steps, () => false);
  const renderButton = (name: string): string =>
    `<button type="button" data-field="${name.toLowerCase()}">${name}</button>`;
  const actions = `<div class="resume-actions needs-script"><span data-save-status>Saved on this device</span>${["Export", "Import", "Reset"].map(renderButton).join("")}
<a href="/about/#read-offline">Save for offline</a>
<input type="file" accept=".json,application/json" hidden></div><p class="resume-status" role="status" data-field="status"></p>`;
  return `<section class="resume" aria-label="Your progress" data-resume="${escapeHtml(JSON.stringify(steps))}"${trackData} data-after="${escapeHtml(JSON.stringify(findStepAfterBook(book)))}" data-search-ignore>
<div class="resume-next"><p class="eyebrow" data-field="lead">Start here</p><p><b data-field="title">${escapeHtml(first.title)}</b> <small data-field="meta">${escapeHtml(first.meta)}</small></p></div>
<div class="resume-meter"><div class="resume-bars" aria-hidden="true">${meter.bars}</div>
<small data-field="count">${meter.count}</small></div>
<a class="button" data-field="link" href="${first.url}"><span data-field="verb">Start</span>${icon("arrow")}</a>
${page === "refresher" ? "" : '<p class="resume-more" data-field="more"></p>'}${page === "short-book" ? actions : ""}</section>`;
}
