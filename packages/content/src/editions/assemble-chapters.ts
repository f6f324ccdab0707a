import { listLinkTargets } from "../pages/page-outline.ts";
import { assembleEdition } from "./assemble-edition.ts";
import type { AssembleEditionOptions, EditionBook } from "./assemble-edition.ts";

/**
 * Loads an edition for a format that leaves out its ordinary pages. The chapters are the same as `assembleEdition`'s,
 * but an ordinary page is empty unless they depend on its text.
 *
 * @throws ContentError if the edition or a base can't be built
 */
export function assembleChapters(path: string, options: AssembleEditionOptions): EditionBook {
  const book = assembleEdition(path, { ...options, onlyPages: new Set() });
  if (book.pages.length === 0) return book;
  const chapters = book.parts.flatMap((part) => part.chapters);
  // A quoted number links to its claim. If no chapter has that claim, any page may.
  const claims = new Set(chapters.flatMap((chapter) => chapter.claims));
  if (chapters.some(({ numbers }) => numbers.some(({ claim }) => !claims.has(claim))))
    return assembleEdition(path, options);
  // A link to a section is resolved against the page's headings.
  const targets = new Set(chapters.flatMap(listLinkTargets).map((target) => target.split("#")[0]));
  const onlyPages = new Set(book.pages.map(({ id }) => id).filter((id) => targets.has(id)));
  return onlyPages.size === 0 ? book : assembleEdition(path, { ...options, onlyPages });
}
