import type { TrackStep } from "@fieldbook/content/progress";

/** The data that a track's page gives its script. */
export interface TrackData {
  readonly id: string;
  readonly title: string;
  /** In the order of the page's rows. */
  readonly steps: readonly (TrackStep & {
    /** A rehearsal's name in a pass link. */
    readonly incident?: string | undefined;
    /** When it took that name from another page, in ISO 8601. */
    readonly nameReusedAt?: string | undefined;
  })[];
}
