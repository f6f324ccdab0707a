/** Patches for an edition's own ledger and pages, so that the clone of the handbook stays unmodified. */
import { addReviews } from "@fieldbook/content";
import type { Book, Chapter, EditionBook, SignedReview } from "@fieldbook/content";
import { readEditionBook } from "@fieldbook/site/static";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readFileToEdit, writeFile } from "../../files.ts";
import { loadClaims } from "../../load-claims.ts";
import { assertNotTarget, formatPatch } from "./write-patch.ts";

interface Output {
  readonly output: string;
  readonly force?: true;
}

export const loadEdition = async (dir: string): Promise<EditionBook> => readEditionBook(dir, await loadClaims());

export const findPage = (
  { parts, pages = [] }: Book & Partial<Pick<EditionBook, "pages">>,
  id: string,
): Chapter | undefined => [...parts.flatMap((part) => part.chapters), ...pages].find((page) => page.id === id);

/**
 * @param files The new text, by path in the edition.
 * @returns The command that applies the patch.
 */
export function writeEditionPatch(dir: string, files: ReadonlyMap<string, string>, { output, force }: Output): string {
  const patches = [...files].flatMap(([file, after]) => {
    const path = join(dir, file);
    assertNotTarget(output, path);
    const before = existsSync(path) ? readFileToEdit(path) : undefined;
    return before === after ? [] : formatPatch(file, before, after);
  });
  writeFile(output, patches.join(""), force === true);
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
  const before = existsSync(join(dir, "ledger.yaml")) ? readFileToEdit(join(dir, "ledger.yaml")) : "";
  const after = addReviews(
    before,
    path,
    reviews,
    book.ledger.filter((entry) => entry.path !== path),
  );
  if (after === before) return undefined;
  return `Signed reviews for ${path}. Apply them: ${writeEditionPatch(dir, new Map([["ledger.yaml", after]]), options)}\n`;
}
