import { stepKinds } from "@fieldbook/content";
import { pluralize } from "@fieldbook/kernel/internal";
import { formatMinutes } from "../../features/course/resume-data.ts";
import { icon } from "../../features/navigation/icons.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { countPuzzles } from "../data/card-chapters.ts";
import { getReviewUrl, hasCore, listRequiredSteps, pace } from "../data/course.ts";
import type { Course, Step, Unit } from "../data/course.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import type { Page } from "./page.ts";
import { renderResumePanel } from "../sections/resume-panel.ts";
import { renderStepAttributes, formatStepLabel, sumMinutes } from "../sections/step-html.ts";
import { drawUnitGlyph } from "../sections/unit-glyphs.ts";

/** The same for every drill, because anything more specific would give away the cause. */
const drillBlurb = "You’re on call. Anything you’ve covered so far could be the cause.";

const optionalTag = ` <span class="step-tag">${labels.optional}</span>`;

function renderStepRow(step: Step): string {
  const { kind, title, url, minutes } = step;
  const blurb = step.blurb ?? (kind === "drill" ? drillBlurb : undefined);
  const tag = step.isOptional === true ? optionalTag : step.isNew === true ? ' <span class="step-tag">New</span>' : "";
  return `<li class="step" data-kind="${kind}"${step.isOptional === true ? " data-optional" : ""} ${renderStepAttributes(step)}>
<label class="needs-script"><input type="checkbox" class="step-done" autocomplete="off" aria-label="Done: ${escapeHtml(title)}"></label>
<a href="${url}"><span class="step-kind">${icon(kind)}${formatStepLabel(step)}</span> <span><b>${escapeHtml(title)}</b>${tag}${blurb === undefined ? "" : ` <small>${escapeHtml(blurb)}</small>`}</span></a>
<span class="step-time">${minutes} min</span></li>`;
}

function describeUnitContents(unit: Unit): string {
  const { steps, buildsOn } = unit;
  const required = listRequiredSteps(unit);
  const counts = stepKinds.flatMap((kind) => {
    const { length } = required.filter((step) => step.kind === kind);
    const noun = kind === "chapter" && hasCore(unit) ? "lesson" : kind;
    return length === 0 ? [] : `<span>${icon(kind)}${pluralize(length, noun)}</span>`;
  });
  if (required.length < steps.length) counts.push(`<span>+ ${steps.length - required.length} optional</span>`);
  const earlier = new Intl.ListFormat("en-US").format(buildsOn.map(String));
  const base = `<span class="unit-base">Builds on ${buildsOn.length === 1 ? "unit" : "units"} ${earlier}</span>`;
  // The core only builds on itself.
  return `<span class="unit-contents">${counts.join(" ")}${buildsOn.length === 0 || hasCore(unit) ? "" : base}</span>`;
}

function describeCore({ steps }: Course): string {
  const chapters = steps.filter(({ kind }) => kind === "chapter");
  const core = chapters.filter(({ isCore }) => isCore === true);
  const rest =
    core.length === chapters.length ? "" : " The other chapters are marked optional, and are there when you need them.";
  return `<b><a href="/short-book/">The short book</a> is ${pluralize(core.length, "lesson")}, about ${formatMinutes(sumMinutes(core))} of reading.</b>${rest}`;
}

const renderUnitCard = (
  unit: Unit,
): string => `<li class="unit" id="unit-${unit.id}"${hasCore(unit) ? "" : " data-optional"}><span class="unit-number">${unit.number}</span>
<details${unit.number === 1 ? " open" : ""}><summary>${drawUnitGlyph(unit.id)}
<div><h3>${escapeHtml(unit.title)}${hasCore(unit) ? "" : optionalTag}</h3><span class="unit-goal">${escapeHtml(unit.goal)}</span>${describeUnitContents(unit)}</div>
<span class="unit-time"><b>${formatMinutes(sumMinutes(listRequiredSteps(unit)))}</b> <span data-unit="${unit.number}"></span></span>${icon("down")}</summary>
<ol>${unit.steps.map(renderStepRow).join("\n")}</ol>
<a class="unit-review" href="${getReviewUrl(unit)}"><b>Review and results</b> for unit ${unit.number}</a></details></li>`;

/** Only an edition has a start track. Otherwise, links to it lead to the Start button. */
function renderStartTrack({ start: { title, steps } }: Course): string {
  if (steps.length === 0) return "";
  const items = steps.map(
    (step) => `<li data-step="${escapeHtml(step.key)}"><span class="track-dot">${icon(step.kind)}${icon("check")}</span>
<a href="${step.url}"><small>${labels.kinds[step.kind]} · ${step.minutes} min</small> ${escapeHtml(step.title)}<span class="sr-only when-done"> (done)</span></a></li>`,
  );
  return `<section><div class="section-header"><h2 id="start">${escapeHtml(title)}</h2><p>Start here. Next follows these steps.</p></div>
<ol class="track">${items.join("\n")}</ol></section>`;
}

/** Its IDs are the targets of links from earlier releases. */
const leadersNote = `<p class="course-note" id="leaders">For leaders: <a id="executives" href="/summary/">one page of questions</a> and <a id="managers" href="/summary/#checklist">every brief and checklist</a>.</p>`;

export function buildCoursePage(book: SiteBook): Page {
  const { course } = book;
  const puzzleCount = countPuzzles(book);
  const { units, steps, changeReasons } = course;
  const counts = stepKinds.map((kind) => {
    const count = steps.filter((step) => step.kind === kind).length;
    return `<li>${icon(kind)}<span><b>${count}</b> ${kind}${count === 1 ? "" : "s"}</span></li>`;
  });
  const reasons = changeReasons.map(
    (why) => `<p class="course-note">This edition changes the course: ${escapeHtml(why)}</p>`,
  );
  return {
    id: "course",
    title: "Chapters",
    description: "Every chapter, lab, exercise, and drill in one order, with your progress.",
    html: `<div class="landing not-content">
<div class="course-intro"${course.start.steps.length === 0 ? ' id="start"' : ""}><div><p class="eyebrow">Chapters and practice · ${pluralize(units.length, "unit")}</p>
<h1 id="_top">From your first timeout <br>to a production launch</h1>
<p class="course-lead">${describeCore(course)} If you’ve built a service that calls another one, you’re ready.</p>${reasons.join("")}
<ul class="course-counts">${counts.join("")}<li>${icon("graph")}<a href="/practice/#puzzles"><b>${puzzleCount}</b> puzzle${puzzleCount === 1 ? "" : "s"}</a></li></ul>${leadersNote}</div>
${renderResumePanel(course, "course")}</div>
${renderStartTrack(course)}
<section><div class="section-header"><h2 id="units">Every unit</h2><p>Next and Continue follow the short book. Nothing is locked.</p></div>
<ol>${units.map(renderUnitCard).join("\n")}</ol>
${course.appendix.map(({ url, title }) => `<p class="course-note">Appendix: <a href="${url}">${escapeHtml(title)}</a></p>`).join("")}
<p class="course-note">Times are estimates: ${pace.wordsPerMinute} words per minute, ${pluralize(pace.minutesPerClaim, "minute")} per figure, and ${pace.minutesPerLab} minutes per lab. Puzzles and practice questions are extra. You get a check mark when you solve an exercise, finish a drill, reach a chapter’s summary, or follow Next from a chapter or lab.</p></section>
</div>`,
    headings: [],
    hasToc: false,
    landing: true,
    layout: "index",
  };
}
