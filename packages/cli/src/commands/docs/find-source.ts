/** Decides which handbook `fieldbook docs` reads. */
import { existsSync, lstatSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parseDocument } from "yaml";
import type { Environment } from "../../command-line.ts";
import { readTextFile } from "../../files.ts";
import { UserError } from "../../terminal.ts";

export interface Source {
  readonly kind: "url" | "built site" | "edition";
  /** An absolute path, or a URL that ends with a slash. */
  readonly location: string;
  /** The flag, variable, or file that named it. */
  readonly namedBy: string;
  /** Set for an `edition.yaml` that was found in the working directory or a parent. */
  readonly isImplicit?: true;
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

function parseSource(text: string, namedBy: string, baseDir: string): Source {
  if (/^[a-z][a-z\d+.-]*:\/\//i.test(text)) return { kind: "url", location: parseSiteUrl(text, namedBy), namedBy };
  const location = resolve(baseDir, text);
  return { kind: existsSync(join(location, "llms.txt")) ? "built site" : "edition", location, namedBy };
}

function readPointerFile(file: string): Source {
  const document = parseDocument(readTextFile(file));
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
  if (hasEntry(pointerFile)) return readPointerFile(pointerFile);
  const misnamedFile = join(dir, ".fieldbook.yml");
  if (hasEntry(misnamedFile)) throw new UserError(`${misnamedFile}: rename this file to .fieldbook.yaml.`);
  if (hasEntry(editionFile)) return { kind: "edition", location: dir, namedBy: editionFile, isImplicit: true };
  return dirname(dir) === dir ? undefined : findNearest(dirname(dir));
}

/** Returns `undefined` only if nothing names an edition, which selects the included handbook. */
export function findSource(from: string | undefined, environment: Environment, cwd: string): Source | undefined {
  const { FIELDBOOK_DOCS: docs, FIELDBOOK_EDITION: edition } = environment;
  const named = from ?? docs;
  if (named) return parseSource(named, from === undefined ? "FIELDBOOK_DOCS" : "--from", cwd);
  if (edition) return { kind: "edition", location: resolve(cwd, edition), namedBy: "FIELDBOOK_EDITION" };
  return findNearest(cwd);
}
