import { bookDir } from "@fieldbook/book/dir";
import { assembleBook } from "@fieldbook/content";
import { createTwoFilesPatch } from "diff";
import { cpSync, existsSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { loadClaims } from "../../load-claims.ts";
import { writeFile } from "../../files.ts";
import { UserError } from "../../terminal.ts";

interface Change {
  /** Relative to the book's directory. */
  readonly file: string;
  readonly before: string;
  readonly after: string;
}

/**
 * Writes a change to the book as a patch for `git apply`.
 *
 * @throws ContentError if the change would make the book invalid. Nothing is written in that case.
 */
export async function writePatch(
  { file, before, after }: Change,
  { output, force }: { readonly output: string; readonly force?: true },
): Promise<void> {
  assertNotTarget(output, join(bookDir, file));
  const claims = await loadClaims();
  const workDir = mkdtempSync(join(tmpdir(), "fieldbook-propose-"));
  try {
    const copy = join(workDir, "book");
    cpSync(bookDir, copy, {
      recursive: true,
      filter: (path) => !/node_modules|evidence/.test(relative(bookDir, path)),
    });
    writeFileSync(join(copy, file), after);
    assembleBook(copy, claims);
  } finally {
    rmSync(workDir, { recursive: true, force: true });
  }
  writeFile(output, formatPatch(`book/${file}`, before, after), force === true);
}

/** @throws UserError if writing the patch would overwrite the file that it changes */
export function assertNotTarget(output: string, target: string): void {
  if (!existsSync(output) || !existsSync(target) || realpathSync(output) !== realpathSync(target)) return;
  throw new UserError(`${output} is the file that the patch changes. Choose another name, such as change.patch.`);
}

/** @param before Undefined for a new file. */
export const formatPatch = (file: string, before: string | undefined, after: string): string =>
  createTwoFilesPatch(
    before === undefined ? "/dev/null" : `a/${file}`,
    `b/${file}`,
    before ?? "",
    after,
    "",
    "",
  ).replace(/^=+\n/, "");
