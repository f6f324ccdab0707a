/** The pages that `edition new` writes have `placeholder: true`, so that they never get in the way of a team's wiki. */
import { posix } from "node:path";
import type { EditionDir } from "../editions/edition-dir.ts";
import { isIndexPage } from "./page-tree.ts";
import { readRawFrontMatter } from "./privacy-keys.ts";

export const isPlaceholder = (dir: EditionDir, file: string): boolean =>
  /^placeholder: true\b/m.test(readRawFrontMatter(dir.read(file)) ?? "");

/** Leaves out a placeholder README.md if the team has its own index page, so that theirs keeps its URL and comes first. */
export function removeReplacedFrontPage(files: Map<string, EditionDir>, notices: string[]): void {
  const file = "pages/README.md";
  const dir = files.get(file);
  const other = [...files.keys()].find((path) => path !== file && posix.dirname(path) === "pages" && isIndexPage(path));
  if (dir === undefined || other === undefined || !isPlaceholder(dir, file)) return;
  files.delete(file);
  notices.push(`${dir.resolvePath(file)}: This page is a placeholder, so ${other} is published instead.`);
}
