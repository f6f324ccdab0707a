/** Helpers that Fieldbook's packages share. They can change in any release. */
export { microsecondsPerUnit, parseDuration } from "./duration.ts";
export { capitalize, escapeHtml, escapeRegExp, formatPercent, pluralize, quoteForShell } from "./text.ts";
export { percentile, percentileOfUnsorted } from "./percentile.ts";
export { findRenamedField, renameFields } from "./renamed-fields.ts";
