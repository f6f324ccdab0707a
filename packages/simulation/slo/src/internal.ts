/** Helpers for other Fieldbook packages. They can change in any release. */
export { findDetection, isFullyCovered, overlaps } from "./objectives/detection.ts";
export { detectImpossibleCounts } from "./objectives/impossible-counts.ts";
export { parseCompoundDuration } from "./promql/compound-duration.ts";
export { mergeIncidentReports } from "./objectives/known-incidents.ts";
export { computeWindowCoverage } from "./objectives/problems.ts";
export { formatSelector } from "./objectives/missing-events.ts";
export type { Aggregation, Binary, Expression, Selector } from "./promql/expression.ts";
export { getMetricName } from "./promql/selectors.ts";
export { isContradictory } from "./promql/matchers.ts";
export { isLimitAssumed, limitAssumption } from "./objectives/rule-limit.ts";
