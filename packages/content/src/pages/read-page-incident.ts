import { findPlayableIncident, listVariations } from "../extract/incident-file.ts";
import type { PageIncident } from "./page-incident.ts";
import type { ParsedPage } from "./read-page.ts";

/** Returns `undefined` if `fieldbook rehearse` can't play the page. */
export function readPageIncident(page: ParsedPage, file: string): PageIncident | undefined {
  const incident = findPlayableIncident(page);
  if (incident === undefined) return undefined;
  const { alert, briefing = [] } = incident;
  return { file, alert, briefing, variations: listVariations(incident).length };
}
