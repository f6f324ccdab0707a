import { buildMeter } from "../../features/course/resume-data.ts";
import type { ResumePage, ResumeStep } from "../../features/course/resume-data.ts";
import { icon } from "../../features/navigation/icons.ts";
import type { Course } from "../data/course.ts";
import { escapeHtml } from "../html.ts";
import { formatStepPlace } from "./step-html.ts";

/** The Continue panel. Without JavaScript, it points to the first step. */
export function renderResumePanel(course: Course, page: ResumePage): string {
  const { units, start } = course;
  const steps = units.flatMap((unit) =>
    unit.steps.map((step): ResumeStep => ({
      key: step.key,
      title: step.title,
      url: step.url,
      meta: `${formatStepPlace(step, course)} · ${step.minutes} min`,
      minutes: step.minutes,
      unit: unit.number,
      isCore: step.isCore,
      isOptional: step.isOptional,
      wasRequired: step.wasRequired,
      isNew: step.isNew,
    })),
  );
  // The short book's own page always leads into the book.
  const track = (page === "short-book" ? [] : start.steps).map(({ key, title, url, minutes }): ResumeStep => ({
    key,
    title,
    url,
    minutes,
    meta: `${start.title} · ${minutes} min`,
    unit: 1,
  }));
  const trackData = track.length === 0 ? "" : ` data-track="${escapeHtml(JSON.stringify(track))}"`;
  const first = track[0] ??
    steps.find(({ isCore }) => isCore) ??
    steps[0] ?? { title: "Chapters", url: "/#book", meta: "" };
  const meter = buildMeter(steps, () => false);
  const renderButton = (name: string): string =>
    `<button type="button" data-field="${name.toLowerCase()}">${name}</button>`;
  const actions = `<div class="resume-actions needs-script"><span data-save-status>Saved on this device</span>${["Export", "Import", "Reset"].map(renderButton).join("")}
<input type="file" accept=".json,application/json" hidden></div><p class="resume-status" role="status" data-field="status"></p>`;
  return `<section class="resume" aria-label="Your progress" data-resume-page="${page}" data-resume="${escapeHtml(JSON.stringify(steps))}"${trackData} data-search-ignore>
<div class="resume-next"><p class="eyebrow" data-field="lead">Start here</p><p><b data-field="title">${escapeHtml(first.title)}</b> <small data-field="meta">${escapeHtml(first.meta)}</small></p></div>
<div class="resume-meter"><div class="resume-bars" aria-hidden="true">${meter.bars}</div>
<small data-field="count">${meter.count}</small></div>
<a class="button" data-field="link" href="${first.url}"><span data-field="verb">Start</span>${icon("arrow")}</a>
${page === "course" ? actions : ""}</section>`;
}
