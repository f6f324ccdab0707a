/**
 * Edits service graphs, injects faults into them, and searches them for weak spots.
 *
 * @example
 * import { findWeakSpots, sketch } from "@fieldbook/playground";
 *
 * const { text } = sketch("", "users > web > db"); // a service graph in YAML
 * const { weakSpots } = findWeakSpots(text);
 */
export { timeline } from "./experiment/fault.ts";
export { listFaults } from "./experiment/faults.ts";
export type { Fault, FaultKind } from "./experiment/fault.ts";
export { ExperimentError, buildFaultVerdict, recordExperiment } from "./experiment/record-experiment.ts";
export type { Recording } from "./experiment/record-experiment.ts";
export { formatCount, formatNumber } from "./numbers.ts";
export type * from "./search/report.ts";
export { listCallSites } from "./topology.ts";
export type { CallSite } from "./topology.ts";
export { fixChapters } from "./search/chapters.ts";
export { runJob } from "./search/job.ts";
export type { Job, JobResult } from "./search/job.ts";
export { defaultMaxEvents, findWeakSpots, searchWeakSpots } from "./search/search.ts";
export type { SearchOptions } from "./search/search.ts";
export { formatServiceGraph } from "./write-service-graph.ts";
export { ChangeError, parseGraph } from "./document/graph-document.ts";
export { listParts, setField } from "./document/parts.ts";
export type { Field, Part } from "./document/parts.ts";
export { computeAdjustableLoad, removePart, rename, setLoad } from "./document/restructure.ts";
export { sketch } from "./document/sketch.ts";
export { isDatabase } from "./document/defaults.ts";
export { describeGuesses, isLoadOrCapacity, lacksCapacities, listGuessedPaths } from "./document/guesses.ts";
export { computeCallerTimeout } from "./experiment/normal-day.ts";
export { recordAttempts } from "./experiment/record-attempts.ts";
export { isLookup, listUnreachedServices } from "./topology.ts";
export {
  countRequests,
  countWaiting,
  describeCounts,
  describeWaiting,
  formatExact,
  recordTimeline,
} from "./experiment/declared-timeline.ts";
