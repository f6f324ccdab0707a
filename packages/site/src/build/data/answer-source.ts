import { bookDir } from "@fieldbook/book/dir";
import { findBasePin, readAnswerSource } from "@fieldbook/content";
import type { AnswerPage } from "@fieldbook/content";
import type { SiteBook } from "./site-book.ts";

/** Returns the file that an edition's version of an answer starts from, unless its base has changed the chapter. */
export function findAnswerSource(page: AnswerPage, { edition }: Pick<SiteBook, "edition">): string | undefined {
  const { chapter, heading } = page;
  const title = edition?.edition.title ?? "";
  const isStock = chapter.overrides?.every((override) => override.edition === title) ?? true;
  return isStock && heading.answer !== undefined && heading.override === undefined
    ? readAnswerSource(bookDir, heading.answer.id, findBasePin(page, title))
    : undefined;
}
