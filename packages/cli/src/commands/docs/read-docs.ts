import { docsBundleFile, formatDocsBundle, parsePageList } from "@fieldbook/content/browser";
import type { Docs as BuiltDocs } from "@fieldbook/content/browser";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readTextFile, writeFile } from "../../files.ts";
import { UserError } from "../../terminal.ts";
import type { IndexFile } from "./index-file.ts";

export interface Docs extends BuiltDocs {
  /** Where the search index is stored, if anywhere. */
  readonly indexFile?: IndexFile;
}

/** Reads the pages that a directory's `llms.txt` lists. The directory is a built site or the installed package. */
export function readDocs(dir: string): Docs {
  const listFile = join(dir, "llms.txt");
  const { title = dir, files } = parsePageList(readTextFile(listFile), (file) => existsSync(join(dir, file)));
  if (files.length === 0) {
    const hint = "Build one with `fieldbook edition build DIR --output OUT`.";
    throw new UserError(`${listFile} doesn't list the pages of a handbook. ${hint}`);
  }
  return { title, pages: new Map(files.map(([id, file]) => [id, readTextFile(join(dir, file))])) };
}

/** Adds the file that lets `fieldbook docs` read a built site from a static host with one request. */
export function writeDocsBundle(siteDir: string): void {
  writeFile(join(siteDir, docsBundleFile), formatDocsBundle(readDocs(siteDir)), true);
}
