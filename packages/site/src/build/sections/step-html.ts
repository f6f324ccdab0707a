import { chapterUrl, toStepKey, getChapterSubject } from "@fieldbook/content";
import type { Chapter, StepKind } from "@fieldbook/content";
import { buildMeter } from "../../features/course/resume-data.ts";
import type { ResumeStep } from "../../features/course/resume-data.ts";
import { icon } from "../../features/navigation/icons.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { findNextUnit, getReviewUrl, groupChaptersByUnit, hasCore, listRequiredSteps } from "../data/course.ts";
import type { Course, Step, Unit } from "../data/course.ts";
import { escapeHtml } from "../html.ts";
import type { SiteBook } from "../data/site-book.ts";

export const sumMinutes = (steps: readonly Step[]): number => steps.reduce((sum, { minutes }) => sum + minutes, 0);

/** "Chapter 3", "Drill 1", "Lab", or "Exercise". */
export const formatStepLabel = ({ kind, number }: Step): string =>
  kind === "chapter" || kind === "drill" ? `${labels.kinds[kind]} ${number}` : labels.kinds[kind];

/** The attributes that let a script show a step's progress. */
export const renderStepAttributes = ({ key, claims = [] }: Step): string =>
  `data-step="${escapeHtml(key)}"${claims.length === 0 ? "" : ` data-claims="${escapeHtml(claims.join(" "))}"`}`;

interface Destination {
  readonly url: string;
  /** Such as "Exercise · 15 min". */
  readonly lead: string;
  readonly title: string;
}

/** @param attributes Trusted HTML. */
export const renderCard = ({ url, lead, title }: Destination, attributes = "", description = ""): string =>
  `<a class="next-card" href="${url}"${attributes}><small>${escapeHtml(lead)}</small> <b>${escapeHtml(title)}</b>${description === "" ? "" : ` <span>${escapeHtml(description)}</span>`}</a>`;

const toNext = (step: Step): Destination => ({
  url: step.url,
  lead: `${labels.next} · ${formatStepLabel(step)} · ${step.minutes} min`,
  title: step.title,
});

const renderPreviousLink = (url: string, title: string): string =>
  `<a rel="prev" href="${url}">${labels.previous}: ${escapeHtml(title)}</a>`;

/** Lists what Next skips. */
function renderDetours(links: readonly Destination[]): string {
  const items = links.map(
    ({ url, lead, title }) => `<li><a href="${url}">${escapeHtml(title)}</a> <small>${escapeHtml(lead)}</small></li>`,
  );
  return items.length === 0
    ? ""
    : `<div class="step-detours"><b>${labels.optional}</b><ul>${items.join("")}</ul></div>`;
}

/** A skipped chapter stands for its own labs and exercises. */
function toDetours(skipped: readonly Step[]): readonly Destination[] {
  const firstChapter = skipped.findIndex(({ kind }) => kind === "chapter");
  return skipped
    .filter(({ kind }, index) => firstChapter < 0 || index < firstChapter || kind === "chapter" || kind === "drill")
    .map((step) => ({ ...step, lead: `${formatStepLabel(step)} · ${step.minutes} min` }));
}

/** Next and Previous for the end of a unit. */
export function renderUnitEnd(unit: Unit, course: Course): string {
  const nextUnit = findNextUnit(unit, course);
  const previous = listRequiredSteps(unit).at(-1);
  const next = nextUnit && (listRequiredSteps(nextUnit)[0] ?? nextUnit.steps[0]);
  const forward =
    next === undefined ? { url: "/course/", lead: labels.next, title: labels.backToCourse } : toNext(next);
  const detours = [
    ...toDetours(unit.steps.filter(({ isOptional }) => isOptional === true)),
    ...course.units
      .slice(unit.number, nextUnit && nextUnit.number - 1)
      .map(({ id, number, title }) => ({ url: `/course/#unit-${id}`, lead: `${labels.unit} ${number}`, title })),
    ...toDetours(next === undefined ? [] : nextUnit!.steps.slice(0, nextUnit!.steps.indexOf(next))),
  ];
  const back = previous === undefined ? "" : `<p>${renderPreviousLink(previous.url, previous.title)}</p>`;
  return `\n<div class="step-end not-content">${renderCard(forward, ' rel="next"')}${renderDetours(detours)}${back}</div>`;
}

/** Next stays in the core, as does a core chapter's exercise. For a reader who has left it, Next skips only exercises. */
function findNextInUnit({ steps }: Unit, from: Step): Step | undefined {
  const isInCore = steps.some(
    (step) => step.isCore === true && (step === from || (from.kind === "exercise" && step.id === from.chapter)),
  );
  return steps
    .slice(steps.indexOf(from) + 1)
    .find(({ isCore, kind }) => isCore === true || (!isInCore && kind !== "exercise"));
}

/** Returns where Next leads from a step, unless an edition removed the step from the course. */
export function findFollowing(units: readonly Unit[], key: string): Pick<Step, "url" | "title"> | undefined {
  const unit = units.find(({ steps }) => steps.some((step) => step.key === key));
  const step = unit?.steps.find((other) => other.key === key);
  return unit && step && (findNextInUnit(unit, step) ?? { url: getReviewUrl(unit), title: labels.unitReview });
}

/** Previous retraces Next, so a unit's first step links to the review of the unit before it. */
function renderBackLink(step: Step, unit: Unit, units: readonly Unit[]): string {
  const previous = unit.steps
    .slice(0, unit.steps.indexOf(step))
    .findLast(({ isCore }) => isCore === true || step.isCore !== true);
  if (previous !== undefined) return renderPreviousLink(previous.url, previous.title);
  const earlier = units.slice(0, units.indexOf(unit)).findLast((other) => hasCore(other) || step.isCore !== true);
  return earlier === undefined ? "" : renderPreviousLink(getReviewUrl(earlier), labels.unitReview);
}

/** Returns the step after this one in an edition's start track. */
function findNextInTrack({ title, steps }: Course["start"], key: string): Destination | undefined {
  const position = steps.findIndex((step) => step.key === key) + 1;
  const next = position === 0 ? undefined : steps[position];
  return (
    next && { url: next.url, title: next.title, lead: `${labels.next} · ${title} · ${position + 1}/${steps.length}` }
  );
}

/** Next and Previous for an edition's ordinary page. Empty unless it's in the start track. */
export function renderTrackEnd({ start }: Course, page: string): string {
  const step = start.steps.find(({ kind, id }) => kind === "page" && id === page);
  if (step === undefined) return "";
  const previous = start.steps[start.steps.indexOf(step) - 1];
  const next = findNextInTrack(start, step.key) ?? { url: "/course/", lead: labels.next, title: labels.backToCourse };
  const back = previous === undefined ? "" : `<p>${renderPreviousLink(previous.url, previous.title)}</p>`;
  return `<div class="step-end not-content" ${renderStepAttributes(step)}>${renderCard(next, ' rel="next" data-completes')}${back}</div>`;
}

/** Renders Next, with a line of links below it. Empty if an edition removed the step from the course. */
function renderEnd(
  { units, start }: Course,
  key: string,
  renderLinks: (step: Step, unit: Unit) => string,
  firstCard = "",
): string {
  const unit = units.find(({ steps }) => steps.some((step) => step.key === key));
  if (unit === undefined) return "";
  const index = unit.steps.findIndex((step) => step.key === key);
  const [step, later] = [unit.steps[index]!, unit.steps.slice(index + 1)];
  const next = findNextInUnit(unit, step);
  const skipped = later.slice(0, next && later.indexOf(next));
  const review = { url: getReviewUrl(unit), lead: `${labels.next} · ${labels.unitReview}`, title: unit.title };
  const inCourse = next === undefined ? review : toNext(next);
  const forward = findNextInTrack(start, key) ?? inCourse;
  // Exercises and drills only count once they're solved or played.
  const completes = step.kind === "chapter" || step.kind === "lab" ? " data-completes" : "";
  return `\n<div class="step-end not-content" ${renderStepAttributes(step)}>
${firstCard}${renderCard(forward, ` rel="next"${completes}`)}
${renderDetours([...(forward.url === inCourse.url ? [] : [inCourse]), ...toDetours(skipped)])}<p>${renderLinks(step, unit)}</p></div>`;
}

/** The end of a lab, exercise, or drill: Next, Previous, and a Done checkbox. */
export const renderStepEnd = (course: Course, kind: StepKind, id: string): string =>
  renderEnd(
    course,
    toStepKey(kind, id),
    (step, unit) => `${renderBackLink(step, unit, course.units)}
<a href="/course/#unit-${unit.id}">${labels.unit} ${unit.number}: ${escapeHtml(unit.title)}</a>
<label class="needs-script"><input type="checkbox" class="step-done" autocomplete="off"> ${labels.done}<span class="sr-only">: ${escapeHtml(step.title)}</span></label>`,
  );

const renderOtherTabs = ({ sources }: Chapter): string =>
  `${labels.goDeeper} <a href="#production">${labels.inProduction}</a> <a href="#for-leaders">${labels.forLeaders}</a>
${sources.length === 0 ? "" : `<a href="#sources">${labels.sources}</a>`}`;

/** The end of a lesson: its practice questions, Next, and links to the chapter's other tabs. */
export function renderLessonEnd(course: Course, chapter: Chapter): string {
  const hasQuestions = chapter.blocks.some(({ id }) => id === "try-it-yourself");
  const practice = hasQuestions
    ? renderCard({ url: "#practice", lead: labels.practice, title: labels.checkYourself })
    : "";
  return renderEnd(course, toStepKey("chapter", chapter.id), () => renderOtherTabs(chapter), practice);
}

export const renderPracticeEnd = (course: Course, chapter: Chapter): string =>
  renderEnd(course, toStepKey("chapter", chapter.id), () => renderOtherTabs(chapter));

/** Next for a manager or an executive: through their track or else the meeting's briefs, and then by chapter. */
export function renderLensEnd(chapter: Chapter, book: SiteBook, lens: "manager" | "executive"): string {
  const inOrder = groupChaptersByUnit(book).flatMap(({ chapters }) => chapters);
  const top = book.course[lens].map((ranked) => ranked.chapter);
  const briefs = book.course.meeting.flatMap(({ brief }) => inOrder.find(({ id }) => id === brief) ?? []);
  const sequence = [...new Set([...(top.length > 0 ? top : briefs), ...inOrder])];
  const position = sequence.findIndex(({ id }) => id === chapter.id) + 1;
  const next = sequence[position];
  if (next === undefined) return "";
  const lead = labels.nextFor[lens] + (position < top.length ? ` · ${labels.topFive}: ${position + 1}` : "");
  const url = `${chapterUrl(next.id)}?lens=${lens}#for-${lens}`;
  return `\n<div class="step-end lens-end not-content" data-lens-end="${lens}">${renderCard({ url, lead, title: getChapterSubject(next) })}</div>`;
}

/** The Continue panel. Without JavaScript, it points to the first step. */
export function renderResumePanel({ units, start }: Course, hasActions: boolean): string {
  const steps = units.flatMap((unit) =>
    unit.steps.map((step): ResumeStep => ({
      key: step.key,
      title: step.title,
      url: step.url,
      meta: `Unit ${unit.number} · ${formatStepLabel(step)} · ${step.minutes} min`,
      minutes: step.minutes,
      unit: unit.number,
      isCore: step.isCore,
      isOptional: step.isOptional,
      wasRequired: step.wasRequired,
      isNew: step.isNew,
    })),
  );
  const track = start.steps.map(({ key, title, url, minutes }): ResumeStep => ({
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
    steps[0] ?? { title: "Chapters", url: "/#book", meta: "", unit: 1 };
  const meter = buildMeter(steps, first.unit, () => false);
  const renderButton = (name: string): string =>
    `<button type="button" data-field="${name.toLowerCase()}">${name}</button>`;
  const actions = `<div class="resume-actions needs-script"><span data-save-status>Saved on this device</span>${["Export", "Import", "Reset"].map(renderButton).join("")}
<input type="file" accept=".json,application/json" hidden></div><p class="resume-status" role="status" data-field="status"></p>`;
  return `<section class="resume" aria-label="Your progress" data-resume="${escapeHtml(JSON.stringify(steps))}"${trackData} data-search-ignore>
<div class="resume-next"><p class="eyebrow" data-field="lead">Start here</p><p><b data-field="title">${escapeHtml(first.title)}</b> <small data-field="meta">${escapeHtml(first.meta)}</small></p></div>
<div class="resume-meter"><div class="resume-bars" aria-hidden="true">${meter.bars}</div>
<small data-field="count">${meter.count}</small></div>
<a class="button" data-field="link" href="${first.url}"><span data-field="verb">Start</span>${icon("arrow")}</a>
${hasActions ? actions : ""}</section>`;
}
