import { suggestNames } from "@fieldbook/input";
import { UserError } from "../../terminal.ts";

/**
 * Returns the included handbook's answer as an edition's `answers/SLUG.md`. It never reads the edition, because the
 * shell may have just emptied that file to redirect the output into it.
 *
 * @param input `answers/SLUG`, the slug alone, the answer's URL, or its ID in search results.
 * @throws UserError if the handbook has no such answer.
 */
export async function readSource(input: string): Promise<string> {
  const example = "fieldbook docs --source answers/a-manual-failover";
  if (input === "") throw new UserError(`--source needs an answer, as in: ${example}`);
  const { findAnswerUrl, indexAnswerPages, listAnswerPages } = await import("@fieldbook/content");
  const { findAnswerSource, readSiteBook } = await import("@fieldbook/site/book-text");
  const book = await readSiteBook("");
  const sources = listAnswerPages(book).filter(({ heading }) => heading.answer !== undefined);
  const path = (findAnswerUrl(book, input) ?? input).replace(/[?#].*/, "").replace(/(?:\/|\/index\.html|\.md)$/, "");
  const id = `answers/${path.replace(/^(?:.*\/)?answers\//, "")}`;
  const page = indexAnswerPages(book).get(id);
  if (page?.heading.answer !== undefined) return findAnswerSource(page, book)!;
  const hint = suggestNames(
    id,
    sources.map((item) => item.id),
  );
  throw new UserError(`"${input}" isn't one of the handbook's answers. ${hint}`);
}
