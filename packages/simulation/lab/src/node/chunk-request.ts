import type { SystemChunk } from "../systems/system-campaign.ts";

/** A range of seeds for one system. */
export type SystemChunkRequest = {
  readonly kind: "system";
  readonly system: string;
  /** Only checks the first run for a message storm. */
  readonly checkForStorm?: true;
} & SystemChunk;

/** The message type behind the storm, if any. */
export interface StormReply {
  readonly storm: string | undefined;
}
