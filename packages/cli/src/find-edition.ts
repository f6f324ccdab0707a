/** Decides which handbook a command reads, so that they all agree. */
import { parseWithinDepth } from "@fieldbook/input";
import { existsSync, lstatSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parseDocument } from "yaml";
import type { Environment } from "./command-line.ts";
import { readTextFile } from "./files.ts";
import { UserError } from "./terminal.ts";

export interface Source {
  readonly kind: "url" | "built site" | "edition";
  /** An absolute path, or a URL that ends with a slash. */
  readonly location: string;
  /** The flag, variable, or file that named it. */
  readonly namedBy: string;
}

/** @throws UserError that doesn't repeat the text, which may contain a secret. */
export function parseSiteUrl(text: string, namedBy: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || !/^https?:$/.test(url.protocol) || url.href !== url.origin + url.pathname) {
    throw new UserError(
      `${namedBy}: expected the site's URL, such as https://handbook.example.org/, without credentials, a query, or an anchor.`,
    );
  }
  return url.href.replace(/(?:\/llms\.txt|\/*)$/, "/");
}

export function parseSource(text: string, namedBy: string, baseDir: string): Source {
  if (/^[a-z][a-z\d+.-]*:\/\//i.test(text)) return { kind: "url", location: parseSiteUrl(text, namedBy), namedBy };
  const location = resolve(baseDir, text);
  return { kind: existsSync(join(location, "llms.txt")) ? "built site" : "edition", location, namedBy };
}

function readPointerFile(file: string): Source {
  const text = readTextFile(file);
  const document = parseWithinDepth(
    () => parseDocument(text),
    (_, problem, hint) => {
      throw new UserError(`${file}: ${problem} ${hint}`);
    },
  );
  const edition = document.get("edition");
  const [error] = document.errors;
  if (error !== undefined || typeof edition !== "string" || edition.trim() === "") {
    const line = error?.linePos?.[0].line ?? 1;
    throw new UserError(`${file}:${line}: expected one line, \`edition: DIRECTORY\` or \`edition: URL\`.`);
  }
  if (Object.keys(document.toJS() as object).length > 1) {
    throw new UserError(
      `${file}: remove every key but \`edition\`. To save a token outside the repository, run \`fieldbook docs --login URL\`.`,
    );
  }
  return parseSource(edition.trim(), file, dirname(file));
}

/** A broken symlink counts, because skipping it would select the stock handbook. */
const hasEntry = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

function findNearest(dir: string): Source | undefined {
  const [pointerFile, editionFile] = [join(dir, ".fieldbook.yaml"), join(dir, "edition.yaml")];
  if (hasEntry(editionFile)) return { kind: "edition", location: dir, namedBy: editionFile };
  if (hasEntry(pointerFile)) return readPointerFile(pointerFile);
  const misnamedFile = join(dir, ".fieldbook.yml");
  if (hasEntry(misnamedFile)) throw new UserError(`${misnamedFile}: rename this file to .fieldbook.yaml.`);
  return dirname(dir) === dir ? undefined : findNearest(dirname(dir));
}

/**
 * Returns the edition in FIELDBOOK_EDITION, or else the one that encloses `cwd` or that a `.fieldbook.yaml` names.
 * It's `undefined` only if there's none, which selects the included handbook. The edition may be broken.
 */
export function findEdition(environment: Environment, cwd = process.cwd()): Source | undefined {
  const dir = environment["FIELDBOOK_EDITION"];
  return dir ? { kind: "edition", location: resolve(cwd, dir), namedBy: "FIELDBOOK_EDITION" } : findNearest(cwd);
}

/** The help text's description of `findEdition`. */
export const editionDefault = "FIELDBOOK_EDITION, or the edition that you're in";

/**
 * Returns the directory for a command that needs an edition's files, or `undefined` for the included handbook.
 *
 * @param argument The directory on the command line, which always wins.
 * @throws UserError if the edition is only known by its site
 */
export function findEditionDir(
  argument: string | undefined,
  environment: Environment,
  cwd = process.cwd(),
): string | undefined {
  if (argument) return argument;
  const source = findEdition(environment, cwd);
  if (source === undefined || source.kind === "edition") return source?.location;
  throw new UserError(
    `${source.namedBy} selects the site at ${source.location}, but this command needs that edition's files. Run it in the edition's directory, or set FIELDBOOK_EDITION to that directory.`,
  );
}
