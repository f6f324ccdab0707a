/** @deprecated Use `ProgramResult`. */
export type { ProgramResult as Ended } from "@fieldbook/processes";

/** @deprecated Use `TrialFinding`. */
export type { TrialFinding as Finding } from "../trial.ts";

/** @deprecated Use `TrialContext`. */
export type { TrialContext as TrialBench } from "../trial.ts";

/** @deprecated Use `describeMissingTool`. */
export { describeMissingTool as missingTool } from "../tools.ts";

/** @deprecated Use `getToolVersion`. */
export { getToolVersion as toolVersion } from "../tools.ts";
