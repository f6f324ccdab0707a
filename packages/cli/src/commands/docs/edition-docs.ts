/** Reads an edition's directory, which takes seconds unless its files are unchanged. */
import { existsSync, lstatSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { readTextFile } from "../../files.ts";
import { UserError } from "../../terminal.ts";
import { identifyHandbook, renderDocs } from "./own-docs.ts";
import { hashText } from "./private-files.ts";
import type { Copy } from "./saved-copy.ts";

/** The top-level entries that an edition's text comes from. The rest may be a built site or a large repository. */
const inputName = /^(?:answers|base|drills|evidence|pages|.*\.ya?ml)$/;

/** Unlike the modification time, a file's change time can't be preserved by a copy. */
function listFileStamps(path: string): readonly string[] {
  try {
    const stats = lstatSync(path);
    if (!stats.isDirectory()) return [`${path} ${stats.size} ${stats.ctimeMs}`];
    return readdirSync(path)
      .filter((name) => name !== ".git" && name !== "node_modules")
      .flatMap((name) => listFileStamps(join(path, name)));
  } catch (error) {
    // If the edition needs this file, rendering reports it with a fix.
    return [`${path} ${(error as NodeJS.ErrnoException).code}`];
  }
}

/** Lists an edition's directory and those of its bases. Rendering reports a missing base or a cycle. */
function listEditionDirs(dir: string, found: readonly string[] = []): readonly string[] {
  const file = join(dir, "edition.yaml");
  if (found.includes(dir) || !existsSync(file)) return found;
  const base = parseDocument(readTextFile(file)).get("base");
  const dirs = [...found, dir];
  return typeof base === "string" && base !== "fieldbook" ? listEditionDirs(join(dir, "..", base), dirs) : dirs;
}

/**
 * @returns `saved` itself if it's current.
 * @throws UserError if the edition is missing or doesn't build.
 */
export async function readEditionDocs(dir: string, saved: Copy | undefined, render = renderDocs): Promise<Copy> {
  const dirs = listEditionDirs(dir);
  if (dirs.length === 0) {
    const problem = existsSync(dir) ? "has no llms.txt or edition.yaml" : "doesn't exist";
    throw new UserError(`${dir} ${problem}. Name an edition's directory, a built site, or a URL with https://.`);
  }
  const inputs = dirs.flatMap((parent) =>
    readdirSync(parent).flatMap((name) => (inputName.test(name) ? join(parent, name) : [])),
  );
  // This comes before rendering, so that the next query picks up an edit made in the meantime.
  const version = hashText([identifyHandbook(), ...inputs.flatMap(listFileStamps)].join("\n"));
  return saved?.version === version ? saved : { version, docs: await render(dir) };
}
