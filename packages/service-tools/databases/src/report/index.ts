/**
 * Reads the results of `fieldbook database`. Nothing here starts or connects to a database.
 *
 * @example
 * import { findResult, recheck } from "@fieldbook/databases/report";
 *
 * if (recheck(report).length === 0) console.log(findResult(report, "lost update", "read committed")?.outcome);
 */
export { checkHistory } from "./check-history.ts";
export { listActors, describeRuns, findHighlight } from "./highlight.ts";
export { recheck } from "./recheck.ts";
export {
  formatCheckCommand,
  controlSetting,
  findResult,
  formatHistory,
  formatReport,
  getCellId,
  randomTest,
  listSettings,
  countOperations,
} from "./report.ts";
export type { Report, Result } from "./report.ts";
export { scripts } from "./scripts.ts";
