/** Finds the figures, recipes, and answers that a page includes. */
import type { Vocabulary } from "../parse/inline.ts";
import { isUnpublished } from "../pages/unpublished.ts";
import type { EditionDir } from "./edition-dir.ts";

type ReadFile = NonNullable<Vocabulary["readFile"]>;

/**
 * Looks in an edition's `pages/` first. Falling back to the base lets a copy of a handbook page keep its figures and
 * recipes.
 *
 * @param included The paths, for messages, of the edition's files that were found. This adds to it.
 */
export const createFileReader =
  (dir: EditionDir, readBaseFile: ReadFile | undefined, included: Set<string>): ReadFile =>
  (name) => {
    const file = `pages/${name}`;
    if (!dir.has(file) || isUnpublished(dir, file)) return readBaseFile?.(name);
    included.add(dir.resolvePath(file));
    return {
      path: dir.resolvePath(file),
      // Some callers only ask whether a file exists, and it may be an image.
      get text() {
        return dir.read(file);
      },
    };
  };
