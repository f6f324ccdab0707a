/** Finds the runbooks that `fieldbook edition test` runs, without building the edition. */
import { bookDir } from "@fieldbook/book/dir";
import { ContentError } from "@fieldbook/content";
import { IncidentFinder, readRunbookTest } from "@fieldbook/content/runbook-tests";
import type { EditionDir, RunbookTest } from "@fieldbook/content/runbook-tests";
import { suggestNames } from "@fieldbook/input";
import { posix, relative, resolve } from "node:path";
import { UserError } from "../../../terminal.ts";

/** A test, with the text that its digest was computed from. */
export type SelectedRunbook = RunbookTest & { readonly markdown: string };

const withoutExtension = (file: string): string => file.replace(/\.\w+$/u, "");

function readRunbook(incidents: IncidentFinder, file: string): SelectedRunbook | undefined {
  // `scan` accepts any encoding, so an unreadable page only matters if it has a test.
  const scanned = incidents.dir.scan(file);
  const test = readRunbookTest(incidents, file, scanned);
  if (test === undefined) return undefined;
  try {
    const markdown = incidents.dir.read(file);
    return { ...(markdown === scanned ? test : readRunbookTest(incidents, file, markdown)!), markdown };
  } catch (error) {
    if (!(error instanceof ContentError)) throw error;
    return { file, state: "invalid", problems: [error], markdown: "" };
  }
}

/** A page or a directory of pages can be named from the current directory, from the edition's, or from its `pages/`. */
function matchFiles(argument: string, files: readonly string[], dir: EditionDir): readonly string[] {
  const inEdition = argument.startsWith(".") ? [] : [argument, `pages/${argument}`];
  for (const candidate of [relative(dir.path, resolve(argument)), ...inEdition]) {
    const path = posix.normalize(candidate.replaceAll("\\", "/")).replace(/\/$/u, "");
    const isInside = (file: string): boolean => path === "." || file.startsWith(`${path}/`);
    const matches = files.filter((file) => file === path || withoutExtension(file) === path || isInside(file));
    if (matches.length > 0) return matches;
  }
  throw new UserError(`There's no page "${argument}" in ${dir.inputPath}. ${suggestNames(argument, files)}`);
}

const howToAdd = "To pair a runbook with an incident, add a line such as `testedBy: redis-full` to its front matter.";

/**
 * Lists the edition's own runbooks that have `testedBy`, or only the named ones. A base edition's aren't included.
 *
 * @throws UserError if that leaves nothing to test
 */
export function selectRunbooks(dir: EditionDir, names: readonly string[]): readonly SelectedRunbook[] {
  const files = [...dir.listPages().pages, ...dir.listAnswers().filter((file) => dir.has(file))];
  const incidents = new IncidentFinder(dir, bookDir);
  const select = (chosen: readonly string[], name: string): readonly SelectedRunbook[] => {
    const runbooks = chosen.flatMap((file) => readRunbook(incidents, file) ?? []);
    if (runbooks.length === 0) throw new UserError(`There's nothing to test in ${name}. ${howToAdd}`);
    return runbooks;
  };
  if (names.length === 0) return select(files, dir.path);
  const runbooks = names.flatMap((name) => select(matchFiles(name, files, dir), name));
  return [...new Map(runbooks.map((runbook) => [runbook.file, runbook])).values()];
}
