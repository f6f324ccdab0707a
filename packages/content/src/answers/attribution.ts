/** Says who wrote a stock answer. The line is part of the page's frame, so it has no block, pin, or thread. */
import { isHandbookText } from "../chapter.ts";
import type { AnswerPage } from "./answer-pages.ts";
import { isChangedAnswer } from "./answer-sections.ts";
import { englishAttribution } from "./attribution-text.ts";
import type { CompanyInvolvement } from "./attribution-text.ts";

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
export function describeAttribution(page: AnswerPage, company: string | undefined): string | undefined {
  if (!page.body.some((block) => isHandbookText(block, page.chapter))) return undefined;
  if (company === undefined) return englishAttribution.stock;
  return `${englishAttribution.stock} ${englishAttribution.describeInvolvement(getInvolvement(page, company))}`;
}

export function getInvolvement(page: AnswerPage, company: string): CompanyInvolvement {
  const { chapter } = page;
  const isOwnReview = chapter.isEditionPage === true || chapter.review?.isFromEdition === true;
  return {
    company,
    isChanged: isChangedAnswer(page, chapter),
    reviewed: isOwnReview ? chapter.review?.day : undefined,
  };
}
