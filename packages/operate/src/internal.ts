/** Helpers for other Fieldbook packages. They can change in any release. */
export { accountForSeries, listTableCaveats } from "./objectives/history-warnings.ts";
export { applyColumnRoles } from "./what-if/column-roles.ts";
