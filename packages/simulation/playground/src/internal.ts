/** Helpers that only other Fieldbook packages use. They can change in any release. */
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
