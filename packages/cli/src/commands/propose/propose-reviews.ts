import { bookDir } from "@fieldbook/book/dir";
import { addReviews } from "@fieldbook/content";
import type { EditionBook, SignedReview } from "@fieldbook/content";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readFileToEdit, writeFile } from "../../files.ts";
import { UserError } from "../../terminal.ts";
import { findPage, proposeEditionReviews } from "./propose-edition.ts";
import { writePatch } from "./write-patch.ts";

const ledgerFile = "ledger.yaml";

/** The response to GET /api/v1/reviews. */
export interface ReviewsResponse {
  readonly reviews: readonly {
    readonly chapter: string;
    readonly name: string;
    readonly checked: string;
    readonly signedAt: number;
    /** Absent from older servers, where every review did. */
    readonly resetsClock?: boolean;
  }[];
}

const isRecord = (data: unknown): data is Readonly<Record<string, unknown>> =>
  typeof data === "object" && data !== null;

export const isReviews = (data: unknown): data is ReviewsResponse =>
  isRecord(data) &&
  Array.isArray(data["reviews"]) &&
  data["reviews"].every(
    (item: unknown) =>
      isRecord(item) &&
      ["chapter", "name", "checked"].every((key) => typeof item[key] === "string") &&
      Number.isFinite(item["signedAt"]) &&
      typeof (item["resetsClock"] ?? true) === "boolean",
  );

/** The response to GET /api/v1/service-reviews. */
interface ServiceReviews {
  readonly reviews: readonly { readonly records: string }[];
}

export const isServiceReviews = (data: unknown): data is ServiceReviews =>
  isRecord(data) &&
  Array.isArray(data["reviews"]) &&
  data["reviews"].length > 0 &&
  data["reviews"].every((item: unknown) => isRecord(item) && typeof item["records"] === "string");

/**
 * Writes service reviews as records to store next to `fieldbook.yaml`.
 *
 * @returns The message to print.
 */
export function saveServiceReviews(
  { reviews }: ServiceReviews,
  { output, force }: { readonly output: string; readonly force?: true },
): string {
  writeFile(output, reviews.map(({ records }) => records).join(""), force === true);
  const count = reviews.length === 1 ? "1 service review" : `${reviews.length} service reviews`;
  return `Wrote ${count} to ${output}. Commit the file next to fieldbook.yaml.\n`;
}

const describeSkipped = (reason: string, items: readonly string[]): string =>
  items.length === 0 ? "" : `Skipped, because ${reason}: ${items.join(", ")}.\n`;

/**
 * Creates a ledger patch from the reviews signed on a server.
 *
 * @returns The message to print.
 * @throws UserError if there are no new reviews.
 */
export async function proposeReviews(
  { reviews }: ReviewsResponse,
  options: { readonly output: string; readonly force?: true },
  edition?: EditionBook,
): Promise<string> {
  const hasChapter = ({ practice }: SignedReview): boolean =>
    edition === undefined
      ? /^[a-z0-9-]+\/[a-z0-9-]+$/.test(practice) && existsSync(join(bookDir, `${practice}.md`))
      : findPage(edition, practice) !== undefined;
  // A ledger entry would reset the clock.
  const counted = reviews.filter(({ resetsClock }) => resetsClock !== false);
  const signed = counted.map(({ chapter, name, checked, signedAt }): SignedReview => ({
    practice: chapter,
    date: new Date(signedAt).toISOString().slice(0, 10),
    who: name.trim(),
    review: checked.trim(),
  }));
  const unknownChapters = [...new Set(signed.filter((item) => !hasChapter(item)).map(({ practice }) => practice))];
  const advised = reviews.filter(({ resetsClock }) => resetsClock === false);
  const skipped =
    describeSkipped("this book has no such chapter", unknownChapters) +
    describeSkipped(
      "the signer wasn't the page's owner or an editor",
      advised.map(({ chapter, name }) => `${chapter} (${name})`),
    );
  const known = signed.filter(hasChapter);
  const message =
    edition === undefined ? await proposeBookReviews(known, options) : proposeEditionReviews(edition, known, options);
  if (message !== undefined) return skipped + message;
  const rest = advised.length === 0 ? "signed review" : "other signed review";
  throw new UserError(`${skipped}The ledger already has every ${rest}; nothing was written.`);
}

async function proposeBookReviews(
  reviews: readonly SignedReview[],
  options: { readonly output: string; readonly force?: true },
): Promise<string | undefined> {
  const before = readFileToEdit(join(bookDir, ledgerFile));
  const after = addReviews(before, `book/${ledgerFile}`, reviews);
  if (after === before) return undefined;
  await writePatch({ file: ledgerFile, before, after }, options);
  return `Signed reviews for book/${ledgerFile}. Apply them: git apply ${options.output}\n`;
}
