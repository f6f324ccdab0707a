/** The data about tracks that the build, the server, and the browser exchange. */
import type { TrackStep } from "./step-result.ts";

/** The file in a built site that lists its tracks for the server. */
export const publishedTracksFile = "published/tracks.json";

export interface PublishedTrack {
  readonly id: string;
  readonly title: string;
  /** Email addresses, as the edition spells them. */
  readonly leads: readonly string[];
  readonly steps: readonly TrackStep[];
}

export const getTrackUrl = (id: string): string => `/tracks/${id}/`;

/** Returns the URL of the table that a team server shows to a track's lead. */
export const getLeadTableUrl = (id: string): string => `/account/tracks/${id}/`;

/** Returns the URL where a team server reads and changes a user's `TrackSharing`. */
export const getSharingUrl = (id: string): string => `${getLeadTableUrl(id)}sharing`;

export interface LeadSharing {
  readonly email: string;
  /** The lead's account. It's absent if the state is "unavailable". */
  readonly id?: string;
  /**
   * A lead is "unavailable" until they have an account with a confirmed address. A share is "paused" while its
   * recipient isn't one of the track's available leads.
   */
  readonly state: "unavailable" | "private" | "shared" | "paused";
}

/** One user's view of who can see their progress in a track. */
export interface TrackSharing {
  /** Whether the track names the user's address, even if that isn't confirmed yet. */
  readonly isNamedAsLead: boolean;
  /** Sorted by address. A lead can't share with themselves, so they aren't listed. */
  readonly leads: readonly LeadSharing[];
}
