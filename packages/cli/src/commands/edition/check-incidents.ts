// Finds the incidents in an edition that `rehearse` would reject before it starts a sandbox. No block is run.
import { listIncidentPages } from "@fieldbook/content/edition-incidents";
import type { IncidentPage } from "@fieldbook/content/edition-incidents";
import { FileError } from "@fieldbook/kernel";
import { canCheckSyntax, findSyntaxErrors } from "@fieldbook/rehearse";
import { join } from "node:path";
import { readIncidentFile } from "../rehearse/read-incident.ts";

function listErrors({ dir, file }: IncidentPage): readonly FileError[] {
  try {
    return findSyntaxErrors(readIncidentFile(join(dir.path, file), dir.resolvePath(file)));
  } catch (error) {
    if (error instanceof FileError) return [error];
    throw error;
  }
}

/** Drafts are skipped, as they are by the other checks. */
export function checkIncidents(dir: string): {
  readonly warnings: readonly FileError[];
  readonly notices: readonly string[];
} {
  const pages = listIncidentPages(dir).filter(({ isPublished }) => isPublished);
  const warnings = pages
    .flatMap(listErrors)
    .map((error) => new FileError(error, `This incident can't be played. ${error.problem}`, error.hint));
  const isSyntaxUnchecked = pages.length > 0 && !canCheckSyntax();
  return {
    warnings,
    notices: isSyntaxUnchecked ? ["The incidents' syntax wasn't checked, because that needs Bash 5."] : [],
  };
}
