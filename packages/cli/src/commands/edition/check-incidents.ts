// Finds the incidents in an edition that `rehearse` would reject before it starts a sandbox, or whose lesson is missing.
// No block is run.
import { listIncidentPages } from "@fieldbook/content/edition-incidents";
import type { IncidentPage } from "@fieldbook/content/edition-incidents";
import { describeDisabledBlocks } from "@fieldbook/content/incident-file";
import type { IncidentFile } from "@fieldbook/content/incident-file";
import { FileError } from "@fieldbook/kernel";
import { canCheckSyntax, findSyntaxErrors } from "@fieldbook/rehearse";
import { join } from "node:path";
import { UserError } from "../../terminal.ts";
import { parseId, readSection } from "../docs/look-up.ts";
import type { Docs } from "../docs/read-docs.ts";
import { readIncidentFile } from "../rehearse/read-incident.ts";

interface PageResult {
  readonly incident?: IncidentFile;
  readonly errors: readonly FileError[];
  readonly notices: readonly string[];
}

function checkPage({ dir, file }: IncidentPage): PageResult {
  try {
    const incident = readIncidentFile(join(dir.path, file), dir.resolvePath(file));
    return { incident, errors: findSyntaxErrors(incident), notices: describeDisabledBlocks(incident) };
  } catch (error) {
    if (error instanceof FileError) return { errors: [error], notices: [] };
    throw error;
  }
}

/** Whether `fieldbook docs` would print a page or section for this ID, instead of an error or search results. */
function hasSection(docs: Docs, input: string): boolean {
  const id = parseId(docs, input);
  if (id === undefined) return false;
  try {
    readSection(docs, id);
    return true;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}

function checkLessons(incidents: readonly IncidentFile[], renderDocs: () => Docs): readonly FileError[] {
  let docs: Docs | undefined;
  return incidents.flatMap(({ path, faultLine, lesson }) => {
    if (lesson === undefined || hasSection((docs ??= renderDocs()), lesson)) return [];
    const problem = `lesson= names "${lesson}", but there's no such page or section.`;
    return new FileError({ path, line: faultLine }, problem, "Use an ID that `fieldbook docs` prints, or remove it.");
  });
}

/**
 * Drafts are skipped, as they are by the other checks.
 *
 * @param renderDocs Returns the edition's pages. That's slow, so it's only called if an incident names a lesson.
 */
export function checkIncidents(
  dir: string,
  renderDocs: () => Docs,
): {
  readonly warnings: readonly FileError[];
  readonly notices: readonly string[];
} {
  const pages = listIncidentPages(dir).filter(({ isPublished }) => isPublished);
  const results = pages.map(checkPage);
  const unplayable = results
    .flatMap(({ errors }) => errors)
    .map((error) => new FileError(error, `This incident can't be played. ${error.problem}`, error.hint));
  const incidents = results.flatMap(({ incident }) => incident ?? []);
  const warnings = [...unplayable, ...checkLessons(incidents, renderDocs)];
  const notices = results.flatMap((result) => result.notices);
  if (pages.length > 0 && !canCheckSyntax())
    notices.push("The incidents' syntax wasn't checked, because that needs Bash 5.");
  return { warnings, notices };
}
