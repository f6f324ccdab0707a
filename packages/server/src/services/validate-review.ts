import { FileError } from "@fieldbook/kernel";
import { parseTimestamp, readRecords, startOfDay, formatDate } from "@fieldbook/assess";
import type { Timestamp, ServiceReport } from "@fieldbook/assess";
import { ThreadError } from "../threads/thread-error.ts";
import { formatRecords } from "./service-reviews.ts";
import type { NewServiceReview, ReviewedItem } from "./service-reviews.ts";

export const maxNoteLength = 1_000;
export const maxLinkLength = 2_000;

/** Validates one item of a review. Returns the error message, if any. */
export function validateItem({ result, note, link, until }: ReviewedItem, now: Timestamp): string | undefined {
  if ((note ?? "").length > maxNoteLength) return `The note can't exceed ${maxNoteLength} characters.`;
  if ((link ?? "").length > maxLinkLength) return `The link can't exceed ${maxLinkLength} characters.`;
  if (result !== "waived") return undefined;
  if ((note ?? "").trim() === "") return "Enter a reason for the waiver.";
  const lastDay = parseTimestamp(until ?? "");
  if (lastDay === undefined) return "Enter the last day of the waiver, such as 2027-02-01.";
  return lastDay < startOfDay(now) ? "The waiver's last day is in the past." : undefined;
}

/**
 * Validates and normalizes a review.
 *
 * @param report The service's current report.
 * @throws ThreadError if an item is invalid or the review is empty.
 */
export function validateReview(review: NewServiceReview, report: ServiceReport, now: Timestamp): NewServiceReview {
  const reject = (problem: string): never => {
    throw new ThreadError("invalid", problem, "items");
  };
  const itemIds = report.findings.map(({ item }) => item.id);
  if (review.items.length === 0) reject("Choose a result for at least one item.");
  const seen = new Set<string>();
  for (const line of review.items) {
    if (!itemIds.includes(line.item)) reject(`"${line.item}" isn't on the checklist for ${report.service}.`);
    if (seen.has(line.item)) reject(`"${line.item}" has two results. Remove one.`);
    seen.add(line.item);
    const formError = validateItem(line, now);
    if (formError !== undefined) reject(`"${line.item}": ${formError}`);
  }
  const items = review.items.map(({ until, note, link, ...line }) => ({
    ...line,
    note: note?.trim() || undefined,
    link: link?.trim() || undefined,
    until: line.result === "waived" ? formatDate(parseTimestamp(until ?? "") ?? now) : undefined,
  }));
  const validated = { ...review, service: report.service, items };
  try {
    // Stored records must pass the same validation as the directory's files.
    readRecords(formatRecords(validated, "Somebody", now), "review", {
      services: [report.service],
      items: itemIds,
      today: now,
    });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    reject(`${error.problem} ${error.hint}`);
  }
  return validated;
}
