/** Says who wrote a stock answer. The line is part of the page's frame, so it has no block, pin, or thread. */
import { isHandbookText } from "../chapter.ts";
import type { AnswerPage } from "./answer-pages.ts";
import { isChangedAnswer } from "./answer-sections.ts";

/** What an edition's company has done with a stock answer. */
export interface CompanyInvolvement {
  readonly company: string;
  readonly isChanged: boolean;
  /** The date of the company's latest review of the answer's chapter, as YYYY-MM-DD. */
  readonly reviewed: string | undefined;
}

/** The sentences in one language. */
export interface AttributionText {
  readonly stock: string;
  describeInvolvement(involvement: CompanyInvolvement): string;
}

export const englishAttribution: AttributionText = {
  stock: "General advice from Fieldbook, drafted by an AI model.",
  describeInvolvement({ company, isChanged, reviewed }) {
    // A review covers the chapter as it was then, and we may have added or rewritten this answer since.
    if (reviewed !== undefined)
      return `${company} ${isChanged ? "has" : "hasn’t"} changed it, and last reviewed its chapter on ${reviewed}.`;
    return isChanged
      ? `${company} has changed it, but hasn’t recorded a review.`
      : `${company} hasn’t reviewed or changed it.`;
  },
};

/**
 * Reports whether a paragraph is only the byline that `fieldbook docs` prints below an answer's title.
 *
 * @param companies The names that the byline may have: the company and owner of the edition and its bases.
 */
export function isAttribution(paragraph: string, companies: readonly string[]): boolean {
  const { stock } = englishAttribution;
  if (!paragraph.startsWith(stock)) return false;
  const reviewed = /\d{4}-\d\d-\d\d(?=\.$)/.exec(paragraph)?.[0];
  const involvements = companies.flatMap((company) =>
    [true, false].map((isChanged) => ({ company, isChanged, reviewed })),
  );
  const bylines = [stock, ...involvements.map((item) => `${stock} ${englishAttribution.describeInvolvement(item)}`)];
  const curlApostrophes = (text: string): string => text.replaceAll("'", "’");
  return bylines.map(curlApostrophes).includes(curlApostrophes(paragraph));
}

/**
 * Returns the line below an answer's title, or `undefined` if none of its text is the handbook's.
 *
 * @param company The edition's company, or `undefined` for the stock handbook.
 */
export function describeAttribution(
  page: AnswerPage,
  company: string | undefined,
  text = englishAttribution,
): string | undefined {
  const { chapter, body } = page;
  if (!body.some((block) => isHandbookText(block, chapter))) return undefined;
  if (company === undefined) return text.stock;
  const isOwnReview = chapter.isEditionPage === true || chapter.review?.isFromEdition === true;
  const reviewed = isOwnReview ? chapter.review?.day : undefined;
  return `${text.stock} ${text.describeInvolvement({ company, isChanged: isChangedAnswer(page, chapter), reviewed })}`;
}
