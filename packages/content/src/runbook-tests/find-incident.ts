/** Finds the incident that a runbook's `testedBy` names. */
import { suggestNames } from "@fieldbook/input";
import { toPrintable } from "@fieldbook/kernel/printable";
import { join } from "node:path";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import { hasIncidentScript, loadIncidentFile } from "../extract/incident-file.ts";
import type { IncidentFile } from "../extract/incident-file.ts";
import { listStockRehearsals, readStoredResult } from "../extract/rehearsals.ts";
import { findPageFile } from "../pages/page-ids.ts";
import { isUnpublished } from "../pages/unpublished.ts";

export interface TestIncident {
  /** A stock incident's name, or a page's path in `pages/` without its extension. */
  readonly name: string;
  readonly variations: number;
  /** Absent for a stock incident. Its `path` is relative to the edition's directory. */
  readonly file?: IncidentFile;
  /** That file's path for messages, which starts with its edition's name. */
  readonly pagePath?: string;
}

const toName = (file: string): string => file.replace(/^pages\//, "").replace(/\.\w+$/, "");

/** Whether a name is a stock incident's, or that of a page with a `fault` block. */
export function namesIncident(name: string, dir: EditionDir, bookDir: string): boolean {
  if (listStockRehearsals(bookDir).includes(name)) return true;
  const file = findPageFile(name, dir.listPages().pages);
  return file !== undefined && hasIncidentScript(dir.scan(file));
}

/**
 * Like `fieldbook rehearse`, this prefers a stock incident. It only looks in the runbook's own edition, so that a test
 * never runs a file from somewhere else.
 *
 * @throws ContentError at `location`, if there's no such incident, or if it can't be played
 */
export function findTestIncident(
  name: unknown,
  location: SourceLocation,
  dir: EditionDir,
  bookDir: string,
): TestIncident {
  if (typeof name !== "string" || name.trim() === "") {
    const hint = "Name one incident, as in testedBy: redis-full, or testedBy: postmortems/locked-table.";
    throw new ContentError(location, "testedBy isn't the name of an incident.", hint);
  }
  const stockNames = listStockRehearsals(bookDir);
  if (stockNames.includes(name)) return { name, variations: readStoredResult(bookDir, name)!.card.variations };
  const { pages } = dir.listPages();
  const file = findPageFile(name, pages);
  if (file === undefined) {
    // A team server can post this warning in a thread, so it mustn't name a draft.
    const published = pages.filter((page) => hasIncidentScript(dir.scan(page)) && !isUnpublished(dir, page));
    const suggestion = suggestNames(name, [...stockNames, ...published.map(toName)]);
    const hint = `Use a stock incident's name, or a page's path in pages/. ${suggestion}`;
    throw new ContentError(location, `testedBy names "${toPrintable(name)}", but there's no such incident.`, hint);
  }
  try {
    const loaded = loadIncidentFile(dir.read(file), file, join(dir.path, file));
    return { name: toName(file), variations: 1, file: loaded, pagePath: dir.resolvePath(file) };
  } catch (error) {
    if (!(error instanceof ContentError)) throw error;
    const problem = `testedBy names ${file}, which can't be played (line ${error.line}). ${error.problem}`;
    throw new ContentError(location, problem, error.hint);
  }
}
