/** The end of a page in the course: a lesson's questions and bridge, Next, and the optional links below it. */
import { chapterUrl, getChapterSubject, toStepKey } from "@fieldbook/content";
import type { Chapter, StepKind } from "@fieldbook/content";
import { getTrackUrl } from "@fieldbook/content/progress";
import { takeawaysUrl } from "../../features/course/resume-data.ts";
import { companyText } from "../../shared/i18n/company-text.ts";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { rehearsalText } from "../../shared/i18n/rehearsal-text.ts";
import { getContentsUrl, listChaptersInOrder } from "../data/contents.ts";
import { findStep, getReviewUrl, isLesson, listRequiredSteps } from "../data/course.ts";
import type { Course, Step, Unit } from "../data/course.ts";
import {
  findStepAfter,
  findStepAfterUnit,
  findStepBefore,
  findStepInCourseOrder,
  listSkippedSteps,
} from "../data/reading-order.ts";
import { findRecall } from "../data/recall.ts";
import { outlineShortBook } from "../data/short-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { renderBridge } from "./bridge.ts";
import { renderRecall } from "./recall-section.ts";
import { listRehearsalOffers } from "../data/rehearsals.ts";
import { formatStepPlace, renderCard, renderStepAttributes } from "./step-html.ts";
import type { Destination } from "./step-html.ts";

const allChapters: Destination = { url: "/short-book/", lead: labels.next, title: labels.backToCourse };

const toNext = (step: Step, course: Course): Destination => ({
  url: step.url,
  lead: `${labels.next} · ${formatStepPlace(step, course)} · ${step.minutes} min`,
  title: step.title,
});

/** Marks a step that Continue can lead to, so that reading it moves the reader's place. */
const renderEndAttributes = (course: Course, step: Step): string =>
  renderStepAttributes(step) + (step.isCore === true || course.start.steps.includes(step) ? " data-continues" : "");

const renderPreviousLink = (step: Step | undefined): string =>
  step === undefined ? "" : `<a rel="prev" href="${step.url}">${labels.previous}: ${escapeHtml(step.title)}</a>`;

function renderLinkGroup(name: string, links: readonly Destination[]): string {
  const items = links.map(
    ({ url, lead, title }) =>
      `<li><a href="${url}">${escapeHtml(title)}</a>${lead === "" ? "" : ` <small>${escapeHtml(lead)}</small>`}</li>`,
  );
  return items.length === 0 ? "" : `<div class="step-detours"><b>${name}</b><ul>${items.join("")}</ul></div>`;
}

/** Lists the steps that Next skips, including the review of an edition's own unit if Next leaves it. */
function renderDetours(course: Course, step: Step, ownPractice: readonly Destination[]): string {
  const next = findStepInCourseOrder(course, step);
  const skipped = listSkippedSteps(course, step, next);
  // A start track changes where Next leads, so also link to the step that it would lead to without the track.
  if (next !== undefined && findStepAfter(course, step) !== next) skipped.unshift(next);
  const endingOwnUnits = course.units.filter(
    ({ isOwn, steps }) => isOwn === true && steps.includes(step) && (next === undefined || !steps.includes(next)),
  );
  const practice = [
    ...ownPractice,
    ...skipped.flatMap(({ kind, url, title }) => (kind === "chapter" ? [] : { url, title, lead: labels.kinds[kind] })),
    ...endingOwnUnits.map((unit) => ({ url: getReviewUrl(unit), title: labels.unitReview, lead: unit.title })),
  ];
  const reading = skipped.flatMap(({ kind, url, title }) => (kind === "chapter" ? { url, title, lead: "" } : []));
  return renderLinkGroup(labels.optionalPractice, practice) + renderLinkGroup(labels.optionalReading, reading);
}

/** Next and Previous for a unit's review. */
export function renderUnitEnd(unit: Unit, course: Course): string {
  const next = findStepAfterUnit(course, unit);
  const card = renderCard(next === undefined ? allChapters : toNext(next, course), ' rel="next"');
  return `\n<div class="step-end not-content">${card}<p>${renderPreviousLink(listRequiredSteps(unit).at(-1))}</p></div>`;
}

/** Builds the Next card's link and label. Within a start track, the label gives the position in the track. */
function findDestination(course: Course, step: Step): Destination | undefined {
  const next = findStepAfter(course, step);
  if (next === undefined) return undefined;
  const { title, steps } = course.start;
  if (!steps.includes(next)) return toNext(next, course);
  return {
    url: next.url,
    title: next.title,
    lead: `${labels.next} · ${title} · ${steps.indexOf(next) + 1}/${steps.length}`,
  };
}

/** Next and Previous for an edition's ordinary page. Empty unless it's in the start track. */
export function renderTrackEnd(course: Course, page: string): string {
  const { start } = course;
  const step = start.steps.find(({ kind, id }) => kind === "page" && id === page);
  if (step === undefined) return "";
  const previous = start.steps[start.steps.indexOf(step) - 1];
  const next = findDestination(course, step) ?? allChapters;
  const back = previous === undefined ? "" : `<p>${renderPreviousLink(previous)}</p>`;
  return `<div class="step-end not-content" ${renderEndAttributes(course, step)}>${renderCard(next, ' rel="next" data-completes')}${back}</div>`;
}

const renderDoneCheckbox = ({ title }: Step): string =>
  `<label class="needs-script"><input type="checkbox" class="step-done" autocomplete="off"> ${labels.done}<span class="sr-only">: ${escapeHtml(title)}</span></label>`;

/**
 * A Done checkbox and the way back, for an ordinary page that's only in other tracks than the start track. Reading
 * doesn't check it, because the page may describe a task, such as shadowing a shift.
 */
export function renderTrackLinks({ tracks, start }: Course, page: string): string {
  const isThisPage = ({ kind, id }: Step): boolean => kind === "page" && id === page;
  const step = tracks.flatMap(({ steps }) => steps).find(isThisPage);
  if (step === undefined || start.steps.some(isThisPage)) return "";
  return `<p class="track-links" ${renderStepAttributes(step)}>${linkToTracks(tracks, step)} ${renderDoneCheckbox(step)}</p>`;
}

const linkToTracks = (tracks: Course["tracks"], { key }: Step): string =>
  tracks
    .filter(({ steps }) => steps.some((step) => step.key === key))
    .map(({ id, title }) => `<a href="${getTrackUrl(id)}">${companyText.track}: ${escapeHtml(title)}</a>`)
    .join(" ");

const lastPage: Destination = { url: takeawaysUrl, lead: `${labels.next} · ${labels.theEnd}`, title: labels.takeaways };

function renderNext(course: Course, step: Step): string {
  const next = findDestination(course, step) ?? (isLesson(step) ? lastPage : allChapters);
  // Exercises and drills only count once they're solved or played.
  const completes = step.kind === "chapter" || step.kind === "lab" ? " data-completes" : "";
  return renderCard(next, ` rel="next"${completes}`);
}

/** @param links Trusted HTML, for the line below Next. */
const renderEnd = (course: Course, step: Step, links: string, ownPractice: readonly Destination[] = []): string =>
  `\n<div class="step-end not-content" ${renderEndAttributes(course, step)}>
${renderNext(course, step)}
<p>${linkToTracks(course.tracks, step)} ${links}</p>${renderDetours(course, step, ownPractice)}</div>`;

/** The end of a lab, exercise, or drill: Next, Previous, and a Done checkbox. Empty if an edition removed the step. */
export function renderStepEnd(course: Course, kind: StepKind, id: string): string {
  const step = findStep(course, toStepKey(kind, id));
  if (step === undefined) return "";
  const links = `${renderPreviousLink(findStepBefore(course, step))}
<a href="${getContentsUrl(course, step)}">${labels.contents}</a>
${renderDoneCheckbox(step)}`;
  return renderEnd(course, step, links);
}

const renderChapterLinks = ({ sources }: Chapter, course: Course, step: Step): string =>
  `<a href="${getContentsUrl(course, step)}">${labels.contents}</a> <a href="#production">${labels.inProduction}</a> <a href="#for-leaders">${labels.forLeaders}</a>
${sources.length === 0 ? "" : `<a href="#sources">${labels.sources}</a>`}`;

/** In an edition, a start track or a required drill can come between two lessons, and then their bridge doesn't fit. */
function renderBridgeToNext(book: SiteBook, step: Step): string {
  const bridge = outlineShortBook(book).lessons.find((lesson) => lesson.step === step)?.bridge;
  const fits = bridge !== undefined && findDestination(book.course, step)?.url === chapterUrl(bridge.to);
  return fits ? renderBridge(bridge) : "";
}

/** The end of a chapter's first tab. Empty if the chapter isn't in the course. */
export function renderLessonEnd(book: SiteBook, chapter: Chapter): string {
  const step = findStep(book.course, toStepKey("chapter", chapter.id));
  if (step === undefined) return "";
  const recall = findRecall(book, chapter.id);
  const isAskedHere = recall !== undefined && recall.questions.length > 0;
  const linksToQuestions = !isAskedHere && chapter.blocks.some(({ id }) => id === "try-it-yourself");
  const practice = [
    ...(linksToQuestions ? [{ url: "#practice", title: labels.checkYourself, lead: "" }] : []),
    ...listRehearsalOffers(chapter, book).map(({ url, title }) => ({ url, title, lead: rehearsalText.kind })),
  ];
  return (
    (recall === undefined ? "" : renderRecall(recall, book)) +
    renderBridgeToNext(book, step) +
    renderEnd(book.course, step, renderChapterLinks(chapter, book.course, step), practice)
  );
}

export function renderPracticeEnd(course: Course, chapter: Chapter): string {
  const step = findStep(course, toStepKey("chapter", chapter.id));
  return step === undefined ? "" : renderEnd(course, step, renderChapterLinks(chapter, course, step));
}

/** Next for a manager or an executive: through their track or else the meeting's briefs, and then by chapter. */
export function renderLensEnd(chapter: Chapter, book: SiteBook, lens: "manager" | "executive"): string {
  const inOrder = listChaptersInOrder(book);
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
