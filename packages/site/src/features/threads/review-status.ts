/** Shows a signed review in a page's header and in the list of due reviews, before it's in the ledger. */
import type { SignedReview } from "@fieldbook/content/discussion";
import { make } from "../../shared/dom.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { markIfOverdue } from "../../shared/overdue.ts";

const dayMs = 86_400_000;

export const formatDate = (time: number): string => new Date(time).toISOString().slice(0, 10);

const makeDate = (time: number): HTMLTimeElement => make("time", { datetime: formatDate(time) }, formatDate(time));

export const resetsClock = (review: SignedReview): boolean => review.resetsClock !== false;

/** Updates a page's header, unless it was built with a later review. */
export function showInHeader({ name, signedAt }: SignedReview): void {
  const status = document.querySelector<HTMLElement>("[data-review-every]");
  const reviewed = status?.querySelector<HTMLTimeElement>("time:not([data-review-due])")?.dateTime ?? "";
  if (status === null || reviewed > formatDate(signedAt)) return;
  const due = makeDate(signedAt + Number(status.dataset["reviewEvery"]) * dayMs);
  status.replaceChildren(`${uiText.reviewed} `, makeDate(signedAt), `, ${uiText.dueBy} `, due, ` (${name})`);
  markIfOverdue(due);
  document.querySelector("[data-reviewer]")?.replaceChildren(makeDate(signedAt), ` ${uiText.reviewedBy(name)}.`);
}

/** Updates a row of the list, which has a due date and the date of the last review or of publication. */
export function showInRow(row: HTMLElement, { signedAt }: SignedReview): void {
  const [oldDue, last] = row.querySelectorAll("time");
  if (!last!.hasAttribute("data-published") && last!.dateTime >= formatDate(signedAt)) return;
  const due = makeDate(signedAt + Date.parse(oldDue!.dateTime) - Date.parse(last!.dateTime));
  oldDue!.parentElement!.replaceChildren(due);
  last!.parentElement!.replaceChildren(makeDate(signedAt));
  markIfOverdue(due);
}
