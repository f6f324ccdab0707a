// The handbook's own incidents, whether they're built in or written in Markdown.
import { incidentsByDifficulty, listMarkdownIncidents } from "@fieldbook/rehearse";
import type { AnyIncident, FileIncident } from "@fieldbook/rehearse";
import type { EditionIncident } from "./edition-incidents.ts";

export const getDifficulty = (incident: AnyIncident): string =>
  incident.file === undefined ? incident.difficulty : (incident.file.difficulty ?? "hard");

const rank = (incident: AnyIncident): number => ["easy", "medium", "hard"].indexOf(getDifficulty(incident));

/** Leaves out any whose name plays one of the edition's pages instead. */
export const listReachableMarkdown = (own: readonly EditionIncident[] = []): readonly FileIncident[] =>
  listMarkdownIncidents().filter(({ name }) => !own.some((page) => page.name === name));

/** Returns the built-in incidents along with these, in the order to learn them. */
export const sortWithBuiltIn = (markdown: readonly FileIncident[]): readonly AnyIncident[] =>
  [...incidentsByDifficulty, ...markdown].toSorted((a, b) => rank(a) - rank(b));
