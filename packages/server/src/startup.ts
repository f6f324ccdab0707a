/** Exports for other Fieldbook packages. These names can change in any release. */
export { securityHeaders } from "./security-headers.ts";
export { checkStore } from "./check-store.ts";
export { isInUse } from "./data/dialects.ts";
export { assertNoDataLeftBehind, assertRenamed } from "./old-settings.ts";
export { assertDatabaseUrl } from "./settings.ts";
export { assertTeamStore, describeStore, findStore, hasSqliteFile, writeStoreRecord } from "./team-store.ts";
