import { collectReviewFacts, toStepKey } from "@fieldbook/content";
import type { Chapter, ReviewFacts, VerificationStatus } from "@fieldbook/content";
import { navigationText as labels } from "../../shared/i18n/navigation-text.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { findEntry, findPart, getContentsUrl } from "../data/contents.ts";
import { findStep } from "../data/course.ts";
import type { Step } from "../data/course.ts";
import { getRingName, getVerificationStatus } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { formatStepPlace } from "./step-html.ts";
import { renderOwnTest } from "./test-status.ts";

const renderDate = (date: string, attributes = ""): string => `<time datetime="${date}"${attributes}>${date}</time>`;

const warn = (text: string): string => `<strong class="review-overdue">${text}</strong>`;

/** Every claim is a simulation, so a chapter is simulated once all of its claims have current evidence. */
function summarizeChecks({ date, proved, claims }: VerificationStatus): string {
  if (date === undefined) return warn(`${uiText.verified}: ${uiText.notYet}`);
  return proved < claims ? warn(`${uiText.verified}: ${uiText.claimsProved(proved, claims)}`) : labels.simulated;
}

export const summarizeReview = ({ reviewed, due = "" }: ReviewFacts): string =>
  reviewed === undefined
    ? uiText.notHumanReviewed.replace(/\.$/, "")
    : `${uiText.reviewed} ${renderDate(reviewed)}, ${uiText.dueBy} ${renderDate(due, " data-review-due")}`;

export const renderFirstReviewDate = ({ due }: ReviewFacts): string =>
  due === undefined ? "" : `${uiText.firstReviewDue} ${renderDate(due, " data-review-due")}`;

function describeReview(review: ReviewFacts, { id, path, isEditionPage }: Chapter): string {
  const { reviewed, reviewer = "", reviewCovers, owner, sources, due } = review;
  const firstDue = due === undefined ? "" : ` ${renderFirstReviewDate(review)}.`;
  const unreviewed = review.isDraftedByModel ? uiText.notReviewed : uiText.notHumanReviewed;
  const facts = [
    owner === undefined ? uiText.noOwner : uiText.ownedBy(owner),
    uiText.reviewEvery(review.everyDays),
    ...(sources > 0 ? [uiText.sourceCount(sources)] : []),
  ];
  const versions = isEditionPage ? "" : ` · <a href="/versions/${id}/">${uiText.versions}</a>`;
  return `<div data-reviewer>${reviewed === undefined ? unreviewed + firstDue : `${renderDate(reviewed)} ${escapeHtml(uiText.reviewedBy(reviewer))}.`}
${reviewCovers === undefined ? "" : `<p dir="auto">${escapeHtml(reviewCovers)}</p>`}</div>
<p>${escapeHtml(facts.join(" "))} ${uiText.writtenIn} <code>${escapeHtml(path)}</code>.
<a href="/due/">${uiText.due}</a>${versions}</p>`;
}

function describeChecks({ date, proved, claims, controls, engine, digest = "–" }: VerificationStatus): string {
  const result = date === undefined ? uiText.notYet : `${renderDate(date)}, ${uiText.claimsProved(proved, claims)}.`;
  return `${result}<p>${escapeHtml(uiText.verificationDetail(engine, controls, digest))}</p>`;
}

/** Links a lesson to its part of the contents, and an optional chapter to its lesson there. */
function renderPlace(step: Step, { course }: SiteBook): string {
  const [entry, part] = [findEntry(course, step), findPart(course, step)];
  if (entry.number === undefined) return `<a href="/short-book/#${part.id}">${escapeHtml(part.title)}</a>`;
  return entry === step
    ? `<a class="lesson-place" href="/short-book/#${part.id}">${formatStepPlace(step, course)}</a> · ${escapeHtml(part.title)}`
    : `<a href="${getContentsUrl(course, step)}">${labels.deepens(entry.number)}</a> · ${escapeHtml(entry.title)}`;
}

/** Renders a chapter's place, title, and subtitle, and a line that opens into its review and verification status. */
export function renderChapterTitle(chapter: Chapter, book: SiteBook): string {
  const step = findStep(book.course, toStepKey("chapter", chapter.id));
  const [review, checks] = [collectReviewFacts(chapter), getVerificationStatus(chapter, book)];
  const summary = [
    ...(step === undefined ? [] : [`${step.minutes} min`, ...(step.isCore === true ? [] : [labels.optional])]),
    ...(checks.claims === 0 ? [] : [summarizeChecks(checks)]),
    `<span data-review-every="${review.everyDays}">${summarizeReview(review)}</span>`,
  ];
  const ring = `<span class="ring" data-ring="${chapter.ring}" lang="en">${escapeHtml(getRingName(book, chapter.ring))}</span>`;
  const up = step && renderPlace(step, book);
  return `<header class="page-header not-content">${up === undefined ? "" : `<p class="eyebrow">${up}</p>`}
<h1 id="_top">${escapeHtml(chapter.title)}</h1>
${chapter.subtitle === "" ? "" : `<p class="page-subtitle">${escapeHtml(chapter.subtitle)}</p>`}
<details class="chapter-status" lang="${uiText.tag}"><summary>${summary.join(" · ")}</summary><dl>
<div><dt>${uiText.ring}</dt><dd><a href="/changes/">${ring}</a><p>${uiText.ringMeaning}</p></dd></div>
<div><dt>${uiText.reviewed}</dt><dd>${describeReview(review, chapter)}</dd></div>
<div><dt>${uiText.verified}</dt><dd>${describeChecks(checks)}</dd></div>
</dl></details>${renderOwnTest(chapter)}</header>`;
}
