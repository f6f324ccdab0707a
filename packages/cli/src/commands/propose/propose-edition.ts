/** Patches for an edition's own ledger and pages, so that the clone of the handbook stays unmodified. */
import { addReviews, applySuggestion } from "@fieldbook/content";
import type { Chapter, EditionBook, SignedReview } from "@fieldbook/content";
import { readEditionBook } from "@fieldbook/site/static";
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { readTextFile, writeFile } from "../../files.ts";
import { loadClaims } from "../../load-claims.ts";
import { UserError } from "../../terminal.ts";
import { assertNotTarget, formatPatch } from "./write-patch.ts";

interface Output {
  readonly output: string;
  readonly force?: true;
}

export const loadEdition = async (dir: string): Promise<EditionBook> => readEditionBook(dir, await loadClaims());

export const findPage = ({ parts, pages }: EditionBook, id: string): Chapter | undefined =>
  [...parts.flatMap((part) => part.chapters), ...pages].find((page) => page.id === id);

/** Returns the path of the edition's answer or page that has the quote, or `undefined` if the text is the handbook's. */
export function findOwnFile(book: EditionBook, id: string, quote: string): string | undefined {
  const page = findPage(book, id);
  const block = page?.blocks.find(({ text, override }) => override?.file !== undefined && text.includes(quote));
  return block?.file ?? (page?.isEditionPage === true ? page.path : undefined);
}

/** @returns The command that applies the patch. */
function writeEditionPatch(dir: string, file: string, after: string, { output, force }: Output): string {
  const path = join(dir, file);
  assertNotTarget(output, path);
  writeFile(output, formatPatch(file, existsSync(path) ? readTextFile(path) : undefined, after), force === true);
  return `git -C ${dir} apply < ${output}`;
}

/** @returns The message to print, or `undefined` if the ledger already has every review. */
export function proposeEditionReviews(
  book: EditionBook,
  reviews: readonly SignedReview[],
  options: Output,
): string | undefined {
  const { dir, name } = book.edition;
  const path = `${name}/ledger.yaml`;
  const before = existsSync(join(dir, "ledger.yaml")) ? readTextFile(join(dir, "ledger.yaml")) : "";
  const after = addReviews(
    before,
    path,
    reviews,
    book.ledger.filter((entry) => entry.path !== path),
  );
  if (after === before) return undefined;
  return `Signed reviews for ${path}. Apply them: ${writeEditionPatch(dir, "ledger.yaml", after, options)}\n`;
}

/** @returns The message to print. */
export function proposeEditionText(
  book: EditionBook,
  path: string,
  quote: string,
  suggestion: string,
  options: Output,
): string {
  const [name, ...rest] = path.split("/");
  const dir = book.edition.chain.findLast((candidate) => basename(candidate) === name);
  if (dir === undefined) throw new UserError(`${path} isn't in this edition.`);
  const file = rest.join("/");
  const before = readTextFile(join(dir, file));
  const { text, line, tookMarkup, replaced } = applySuggestion(before, quote, suggestion, path, true);
  const after = before.includes("\r\n") ? text.replaceAll("\n", "\r\n") : text;
  const markup = tookMarkup
    ? `It replaces markup: ${replaced}\nMake sure that nothing you need is lost, such as a link.\n`
    : "";
  return `${path}:${line}. ${markup}Apply it: ${writeEditionPatch(dir, file, after, options)}\n`;
}
