/** Helpers that only other Fieldbook packages use. They can change in any release. */
export { meanDuration } from "./graph/durations/mean-duration.ts";
export { isAsync, listCallFrequencies, listStepsByRequest } from "./graph/steps.ts";
