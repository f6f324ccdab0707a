/** Brings everything that a page says about reviews up to date with the signed ones, before they're in the ledger. */
import type { SignedReview } from "@fieldbook/content/discussion";
import { make } from "../../shared/dom.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { markIfOverdue } from "../../shared/overdue.ts";
import { describeNotice } from "../../shared/review-notices.ts";
import type { ReviewNotice } from "../../shared/review-notices.ts";

const dayMs = 86_400_000;

export const formatDate = (time: number): string => new Date(time).toISOString().slice(0, 10);

const makeDate = (time: number): HTMLTimeElement => make("time", { datetime: formatDate(time) }, formatDate(time));

export const resetsClock = (review: SignedReview): boolean => review.resetsClock !== false;

/** Updates a page's header, unless it was built with a later review. */
function showInHeader({ name, signedAt }: SignedReview): void {
  const status = document.querySelector<HTMLElement>("[data-review-every]");
  const reviewed = status?.querySelector<HTMLTimeElement>("time:not([data-review-due])")?.dateTime ?? "";
  if (status === null || reviewed > formatDate(signedAt)) return;
  const due = makeDate(signedAt + Number(status.dataset["reviewEvery"]) * dayMs);
  status.replaceChildren(`${uiText.reviewed} `, makeDate(signedAt), `, ${uiText.dueBy} `, due, ` (${name})`);
  markIfOverdue(due);
  document.querySelector("[data-reviewer]")?.replaceChildren(makeDate(signedAt), ` ${uiText.reviewedBy(name)}.`);
}

/** Updates a row of the list, which has a due date and the date of the last review or of publication. */
function showInRow(row: HTMLElement, { signedAt }: SignedReview): void {
  const [oldDue, last] = row.querySelectorAll("time");
  if (!last!.hasAttribute("data-published") && last!.dateTime >= formatDate(signedAt)) return;
  const due = makeDate(signedAt + Date.parse(oldDue!.dateTime) - Date.parse(last!.dateTime));
  oldDue!.parentElement!.replaceChildren(due);
  last!.parentElement!.replaceChildren(makeDate(signedAt));
  markIfOverdue(due);
}

/** The latest signed review of each chapter that reset its clock, by chapter ID. */
type LatestReviews = ReadonlyMap<string, SignedReview>;

function showInNotice(element: HTMLElement, latest: LatestReviews): void {
  const notice = JSON.parse(element.dataset["reviewNotice"]!) as ReviewNotice;
  const chapters = notice.chapters.map(({ id, day }) => {
    const signed = latest.has(id) ? formatDate(latest.get(id)!.signedAt) : "";
    return { id, day: signed > (day ?? "") ? signed : day };
  });
  element.textContent = describeNotice({ ...notice, chapters });
}

function showInDueLists(latest: LatestReviews): void {
  const findReview = (item: Element) => latest.get(item.querySelector("a")!.getAttribute("href")!.slice(1, -1));
  for (const row of document.querySelectorAll<HTMLElement>("tr:has([data-review-due])")) {
    const review = findReview(row);
    if (review !== undefined) showInRow(row, review);
  }
  for (const item of document.querySelectorAll("[data-unreviewed] li")) if (findReview(item)) item.remove();
  document.querySelector("[data-unreviewed]:not(:has(li))")?.remove();
}

/**
 * @param reviews Oldest first. They have to cover every chapter that the page has a notice about.
 * @param chapter The chapter that the page's header is about, if any.
 */
export function showReviews(reviews: readonly SignedReview[], chapter = ""): void {
  const latest = new Map(reviews.filter(resetsClock).map((review) => [review.chapter, review]));
  if (latest.has(chapter)) showInHeader(latest.get(chapter)!);
  for (const element of document.querySelectorAll<HTMLElement>("[data-review-notice]")) showInNotice(element, latest);
  showInDueLists(latest);
}
