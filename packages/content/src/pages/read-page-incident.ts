import { findPlayableAlert, listVariations, parseIncidentFile } from "../extract/incident-file.ts";
import type { PageIncident } from "./page-incident.ts";
import type { ParsedPage } from "./read-page.ts";

/** Returns `undefined` if `fieldbook rehearse` can't play the page. */
export function readPageIncident(page: ParsedPage, file: string, markdown: string): PageIncident | undefined {
  if (findPlayableAlert(page) === undefined) return undefined;
  const incident = parseIncidentFile(markdown, page.path);
  const { alert, briefing = [] } = incident;
  return { file, alert, briefing, variations: listVariations(incident).length };
}
