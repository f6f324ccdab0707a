/** Helpers for other Fieldbook packages. They can change in any release. */
export { accountForSeries, listCounters } from "./objectives/history-warnings.ts";
export { assertNotSummed, findPartialDrop } from "./objectives/summed-counters.ts";
export { mayRunRenderer } from "./readiness/read-dir.ts";
export { decideReadiness } from "./readiness/settle.ts";
export { applyColumnRoles } from "./what-if/column-roles.ts";
