/** Helpers that Fieldbook's packages share. They can change in any release. */
export { microsecondsPerUnit, parseDuration } from "./duration.ts";
export { capitalize, escapeHtml, formatPercent, pluralize } from "./text.ts";
export { resolveAliases } from "./aliases.ts";
export type { Aliased } from "./aliases.ts";
