/** An edition's runbooks that name an incident in `testedBy`. These names can change in any release. */
export { EditionDir } from "../editions/edition-dir.ts";
export { IncidentFinder, loadTestIncident } from "./find-incident.ts";
export { formatPassLine, getTestDueDate, setPass } from "./pass-record.ts";
export type { PassRecord } from "./pass-record.ts";
export { readRunbookTest } from "./runbook-test.ts";
export type { RunbookTest, ValidTest } from "./runbook-test.ts";
