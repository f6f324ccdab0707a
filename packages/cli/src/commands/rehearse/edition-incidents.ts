// The incidents of the edition that a command is run in.
import { listIncidentPages } from "@fieldbook/content/edition-incidents";
import type { IncidentPage } from "@fieldbook/content/edition-incidents";
import type { AnyIncident } from "@fieldbook/rehearse";
import { join, relative } from "node:path";
import type { Environment } from "../../command-line.ts";
import { findEdition } from "../../find-edition.ts";
import { isUserError } from "../../terminal.ts";
import { createPlayableIncident, readIncidentFile, toIncidentName } from "./read-incident.ts";

/** It has either an incident or the problem that keeps it from being played. */
export interface EditionIncident {
  readonly name: string;
  readonly incident?: AnyIncident;
  readonly problem?: string;
}

/** Returns a page's path from the working directory, for messages and for the command that replays it. */
export const locatePage = ({ dir, file }: IncidentPage): string => relative(process.cwd(), join(dir.path, file));

/** A broken edition only gets a warning, because the stock incidents don't depend on it. */
export function findIncidentPages(environment: Environment): {
  readonly pages: readonly IncidentPage[];
  readonly warning?: string;
} {
  try {
    const source = findEdition(environment);
    return { pages: source?.kind === "edition" ? listIncidentPages(source.location) : [] };
  } catch (error) {
    if (!isUserError(error)) throw error;
    return { pages: [], warning: `Your edition's incidents can't be listed. ${error.message}` };
  }
}

function readPage(page: IncidentPage): EditionIncident {
  const name = toIncidentName(page.file);
  try {
    return { name, incident: createPlayableIncident(readIncidentFile(locatePage(page))) };
  } catch (error) {
    if (!isUserError(error)) throw error;
    return { name, problem: error.message };
  }
}

/** Reads the published ones. */
export function readEditionIncidents(environment: Environment): {
  readonly own: readonly EditionIncident[];
  readonly warning: string | undefined;
} {
  const { pages, warning } = findIncidentPages(environment);
  return { own: pages.filter(({ isPublished }) => isPublished).map(readPage), warning };
}
