import { formatExplanation, formatMarkdownReport } from "../readiness/write-report.ts";
import type { Report } from "../readiness/write-report.ts";

/** @deprecated Use `Warning`. */
export type { Warning as Caution } from "../delivery/warning.ts";

/** @deprecated Use `ItemResult`. */
export type { ItemResult as Finding } from "../readiness/item-result.ts";

/** @deprecated Use `RecordProblem`. */
export type { RecordProblem as Flaw } from "../input/fields.ts";

/** @deprecated Use `Timestamp`. */
export type { Timestamp as Moment } from "../input/timestamp.ts";

/** @deprecated Use `ParsedDeployments`. */
export type { ParsedDeployments as ReadDeployments } from "../delivery/read-deployments.ts";

/** @deprecated Use `ReadinessDir`. */
export type { ReadinessDir as ReadinessFolder } from "../readiness/read-dir.ts";

/** @deprecated Use `Proportion`. */
export type { Proportion as Share } from "../delivery/measure.ts";

/** @deprecated Use `ThousandsSeparator`. */
export type { ThousandsSeparator as ThousandsMark } from "../objectives/table-numbers.ts";

/** @deprecated Use `groupByService`. */
export { groupByService as byService } from "../delivery/choose-records.ts";

/** @deprecated Use `capitalize`. */
export { capitalize as capital } from "@fieldbook/kernel/internal";

/** @deprecated Use `msPerDay`. */
export { msPerDay as dayLength } from "../input/timestamp.ts";

/** @deprecated Use `splitPeriod`. */
export { splitPeriod as divide } from "../delivery/choose-records.ts";

/** @deprecated Use `expiresSoon`. */
export { expiresSoon as endsSoon } from "../readiness/check-services.ts";

/** @deprecated Use `pickFrequencyUnit`. */
export { pickFrequencyUnit as frequencyUnit } from "../output/format-values.ts";

/** @deprecated Use `checkServices`. */
export { checkServices as judge } from "../readiness/check-services.ts";

/** @deprecated Use `guessService`. */
export { guessService as likelyService } from "../input/service-names.ts";

/** @deprecated Use `formatPeriodName`. */
export { formatPeriodName as nameOf } from "../delivery/choose-records.ts";

/** @deprecated Use `assertHasQueries`. */
export { assertHasQueries as needQueries } from "../objectives/replay.ts";

/** @deprecated Use `findProduction`. */
export { findProduction as productionAmong } from "../delivery/choose-records.ts";

/** @deprecated Use `parseTimestamp`. */
export { parseTimestamp as readMoment } from "../input/timestamp.ts";

/** @deprecated Use `listFailingServices`. */
export { listFailingServices as shortServices } from "../readiness/write-report.ts";

/** @deprecated Use `findUnmatchedServices`. */
export { findUnmatchedServices as unplacedServices } from "../objectives/known-incidents.ts";

/** @deprecated Use `listExpiringItems`. */
export { listExpiringItems as whatEndsSoon } from "../readiness/next-steps.ts";

/** @deprecated Use `listMissingEvidence`. */
export { listMissingEvidence as whatIsMissing } from "../readiness/next-steps.ts";

/** @deprecated Use `formatCount`. */
export { formatCount as writeCount } from "../output/format-values.ts";

/** @deprecated Use `formatDate`. */
export { formatDate as writeDay } from "../input/timestamp.ts";

/** @deprecated Use `formatDuration`. */
export { formatDuration as writeLength } from "../output/format-values.ts";

/** @deprecated Use `formatDurationRange`. */
export { formatDurationRange as writeLengths } from "../output/format-values.ts";

/** @deprecated Use `formatMinute`. */
export { formatMinute as writeMinute } from "../input/timestamp.ts";

/** @deprecated Use `formatPercent`. */
export { formatPercent as writePercent } from "../output/format-values.ts";

/** @deprecated Use `readMetricsHistory`. */
export { readMetrics } from "../objectives/read-metrics.ts";

/** @deprecated Use `readReadinessDir`. */
export { readReadinessDir as readFolder } from "../readiness/read-dir.ts";

/** @deprecated Use `formatOscal`. */
export { formatOscal as writeOscal } from "../readiness/write-oscal.ts";

/** @deprecated Use `formatJsonReport`. */
export { formatJsonReport as writeJson } from "../readiness/write-report.ts";

/** @deprecated Use `formatTextReport`. */
export { formatTextReport as writeText } from "../readiness/write-report.ts";

/** A report whose `chaptersDir` may have its released name. */
type ReleasedReport = Report & { readonly texts?: string };

const toReport = (report: ReleasedReport): Report => ({ ...report, chaptersDir: report.texts ?? report.chaptersDir });

/** @deprecated Use `formatExplanation`. */
export const writeExplanation = (report: ReleasedReport): string => formatExplanation(toReport(report));

/** @deprecated Use `formatMarkdownReport`. */
export const writeMarkdown = (report: ReleasedReport): string => formatMarkdownReport(toReport(report));
