/** The parts of a reader's progress that the command line, the browser, and the server share. It has no dependencies. */
export {
  findLaterPass,
  formatPassLink,
  getPassPrefix,
  isPassDay,
  parsePassLink,
  passPrefix,
  toStockPassName,
  undatedPass,
} from "./passes.ts";
export type { Pass } from "./passes.ts";
export { getLeadTableUrl, getSharingUrl, getTrackUrl, publishedTracksFile } from "./published-track.ts";
export type { LeadSharing, PublishedTrack, TrackSharing } from "./published-track.ts";
export { describeStepResult, formatPassDay, readStepResult } from "./step-result.ts";
export type { StepKeys, StepResult, StoredWork, TrackStep } from "./step-result.ts";
