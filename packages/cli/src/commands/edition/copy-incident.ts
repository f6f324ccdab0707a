import { bookDir } from "@fieldbook/book/dir";
import { listStockIncidentFiles, loadStockIncident, locateStockIncident } from "@fieldbook/content/stock-incidents";
import { suggestNames } from "@fieldbook/input";
import { toPrintable } from "@fieldbook/kernel/printable";
import { existsSync, lstatSync, mkdirSync, readFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { writeFile } from "../../files.ts";
import { UserError } from "../../terminal.ts";

/** The copy's name then differs from the original's, so both can be played, and they have separate passes. */
const destination = "rehearsals";

function createDir(path: string): void {
  try {
    mkdirSync(path, { recursive: true });
  } catch (error) {
    throw new UserError(`Can't create ${path} (${(error as NodeJS.ErrnoException).code}). Check its parent directory.`);
  }
}

/**
 * Copies a stock Markdown incident and its `files=` directory into an edition. It never replaces anything.
 *
 * @returns A message with the next steps.
 * @throws UserError
 */
export function copyIncident(name: string, editionDir: string): string {
  const names = listStockIncidentFiles(bookDir);
  if (!names.includes(name)) {
    const problem = `"${toPrintable(name)}" isn't one of the incidents that are written in Markdown.`;
    throw new UserError(`${problem} ${suggestNames(name, names)}`);
  }
  if (!existsSync(join(editionDir, "edition.yaml"))) {
    throw new UserError(`${editionDir} has no edition.yaml. To create an edition, run \`fieldbook edition new DIR\`.`);
  }
  const incident = loadStockIncident(bookDir, name);
  const parent = join(editionDir, "pages", destination);
  const page = join(parent, `${name}.md`);
  const filesDir =
    incident.on === "ours" && incident.filesDir !== undefined ? join(parent, incident.filesDir) : undefined;
  const paths = filesDir === undefined ? [page] : [page, filesDir];
  // A broken symlink counts, since writing to it would create its target.
  const taken = paths.find((path) => existsSync(dirname(path)) && lstatSync(path, { throwIfNoEntry: false }));
  if (taken !== undefined) throw new UserError(`${taken} already exists, so nothing was copied. Move it first.`);
  createDir(parent);
  // The page goes first, because an edition would publish a directory that no incident names.
  writeFile(page, readFileSync(locateStockIncident(bookDir, name)), false);
  for (const { path, base64, isExecutable } of incident.files ?? []) {
    const target = join(filesDir!, path);
    createDir(dirname(target));
    writeFile(target, Buffer.from(base64, "base64"), false, isExecutable ? 0o777 : 0o666);
  }
  return [
    `Copied ${paths.join(" and ")}.`,
    "Make it yours, and then play it from the edition's directory:",
    `  fieldbook rehearse ${posix.join(destination, name)}`,
    "",
  ].join("\n");
}
