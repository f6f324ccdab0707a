import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { listCoreChapterSteps } from "../data/course.ts";
import type { Course, Step } from "../data/course.ts";
import { escapeHtml } from "../html.ts";

export const sumMinutes = (steps: readonly Step[]): number => steps.reduce((sum, { minutes }) => sum + minutes, 0);

/** "Lesson 3", or else the step's kind, such as "Chapter" or "Lab". */
export const formatStepLabel = ({ kind, number, rehearsal }: Pick<Step, "kind" | "number" | "rehearsal">): string =>
  number !== undefined
    ? labels.lessonNumber(number)
    : rehearsal?.isOwn === true
      ? labels.ownRehearsal
      : labels.kinds[kind];

/** "Lesson 3 of 20", or else the step's kind. */
export const formatStepPlace = ({ kind, number }: Step, course: Course): string =>
  number === undefined ? labels.kinds[kind] : labels.lessonOf(number, listCoreChapterSteps(course).length);

/** The attributes that let a script show a step's progress. */
export const renderStepAttributes = ({ key, claims = [] }: Step): string =>
  `data-step="${escapeHtml(key)}"${claims.length === 0 ? "" : ` data-claims="${escapeHtml(claims.join(" "))}"`}`;

export interface Destination {
  readonly url: string;
  /** Such as "Exercise · 15 min". */
  readonly lead: string;
  readonly title: string;
}

/** @param attributes Trusted HTML. */
export const renderCard = ({ url, lead, title }: Destination, attributes = "", description = ""): string =>
  `<a class="next-card" href="${url}"${attributes}><small>${escapeHtml(lead)}</small> <b>${escapeHtml(title)}</b>${description === "" ? "" : ` <span>${escapeHtml(description)}</span>`}</a>`;
