/** Finds the incident that a runbook's `testedBy` names. */
import { suggestNames } from "@fieldbook/input";
import { toPrintable } from "@fieldbook/kernel/printable";
import { join, posix } from "node:path";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import { loadIncidentFile } from "../extract/incident-file.ts";
import type { IncidentFile } from "../extract/incident-file.ts";
import { listStockRehearsals, readStoredResult } from "../extract/rehearsals.ts";
import { toPageFile } from "../pages/page-ids.ts";

export interface TestIncident {
  /** A stock incident's name, or a page's path in `pages/` without its extension. */
  readonly name: string;
  readonly variations: number;
  /** Absent for a stock incident. Its `path` is relative to the edition's directory. */
  readonly file?: IncidentFile;
}

const toName = (file: string): string => file.replace(/^pages\//, "").replace(/\.\w+$/, "");

/** Like `fieldbook rehearse`, this prefers a stock incident. The page's path has to match exactly, as it does in CI. */
function findPage(name: string, dir: EditionDir): string | undefined {
  const wanted = toName(posix.normalize(toPageFile(name.replaceAll("\\", "/")))).normalize();
  return dir.listPages().pages.find((file) => toName(file).normalize() === wanted);
}

/**
 * Only looks in the runbook's own edition, so that a test never runs a file from somewhere else.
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
  const file = findPage(name, dir);
  if (file === undefined) {
    const suggestion = suggestNames(name, [...stockNames, ...dir.listPages().pages.map(toName)]);
    const hint = `Use a stock incident's name, or a page's path in pages/. ${suggestion}`;
    throw new ContentError(location, `testedBy names "${toPrintable(name)}", but there's no such incident.`, hint);
  }
  try {
    return { name: toName(file), variations: 1, file: loadIncidentFile(dir.read(file), file, join(dir.path, file)) };
  } catch (error) {
    if (!(error instanceof ContentError)) throw error;
    const problem = `testedBy names ${file}, which can't be played (line ${error.line}). ${error.problem}`;
    throw new ContentError(location, problem, error.hint);
  }
}
