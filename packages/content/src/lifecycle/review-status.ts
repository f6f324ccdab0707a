import type { Chapter } from "../chapter.ts";
import { countDaysBetween } from "../date.ts";
import { getReviewDueDate } from "../parse/front-matter.ts";

/** The human review of a chapter's advice. It's always reported separately from machine verification. */
export interface ReviewFacts {
  /** Absent until the chapter has an owner. */
  readonly owner?: string;
  /** The date of first publication, if known. */
  readonly published?: string;
  /** The date of the last review. This and the next two fields are absent until the first review. */
  readonly reviewed?: string;
  readonly reviewer?: string;
  /** The scope of the review, in the reviewer's words. */
  readonly reviewCovers?: string;
  /** The last date on which the review is current, or the first review's due date. */
  readonly due?: string;
  readonly everyDays: number;
  /** Whether a model wrote the text. True for handbook chapters with no owner. */
  readonly isDraftedByModel: boolean;
  readonly sources: number;
  /** The oldest last-checked date among the sources, if any. */
  readonly sourcesChecked?: string;
}

export interface ReviewStatus extends ReviewFacts {
  /** 0 unless the due date has passed. */
  readonly overdueDays: number;
}

/** Returns the review details that don't depend on today's date. */
export function collectReviewFacts(chapter: Chapter): ReviewFacts {
  const [oldest] = chapter.sources.flatMap((source) => source.checked ?? []).toSorted();
  const { owner, review, reviewEveryDays, overrides = [] } = chapter;
  const due = getReviewDueDate(chapter);
  return {
    owner,
    published: chapter.published,
    reviewed: review?.day,
    reviewer: review?.by,
    reviewCovers: review?.checked,
    due,
    everyDays: reviewEveryDays,
    isDraftedByModel:
      owner === undefined && !chapter.isEditionPage && !overrides.some(({ target }) => target === "page"),
    sources: chapter.sources.length,
    sourcesChecked: oldest,
  };
}

/**
 * @param today YYYY-MM-DD
 * @throws RangeError if `today` is invalid
 */
export function reviewStatus(chapter: Chapter, today: string): ReviewStatus {
  const facts = collectReviewFacts(chapter);
  return { ...facts, overdueDays: facts.due === undefined ? 0 : Math.max(0, countDaysBetween(facts.due, today)) };
}

/** Summarizes the review in a sentence or two, for print and exports. */
export function describeReview(chapter: Chapter): string {
  const { owner, reviewed, reviewer, due, isDraftedByModel } = collectReviewFacts(chapter);
  // No model of ours checked an edition's passages.
  if (isDraftedByModel && reviewed === undefined && chapter.blocks.every(({ override }) => override === undefined)) {
    return "Drafted and checked by a model; not yet reviewed by a person.";
  }
  const ownerText = owner === undefined ? "" : `Owner: ${owner}. `;
  if (reviewed === undefined) return `${ownerText}Not yet reviewed by a person.`;
  return `${ownerText}Reviewed by ${reviewer ?? ""} on ${reviewed}. The next review is due by ${due ?? ""}.`;
}
