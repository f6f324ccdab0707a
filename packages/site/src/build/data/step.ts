import type { StepKind } from "@fieldbook/content";

/** The details of a rehearsal step. Its `url` leads to its place in the track, which has the command with `--link`. */
export interface TrackRehearsal {
  /** The incident's name in a pass link. */
  readonly name: string;
  /** When it took that name from another page, in ISO 8601. */
  readonly nameReusedAt?: string | undefined;
  readonly command: string;
  readonly variations: number;
  readonly isOwn: boolean;
  /** The page with its alert. A stock incident has none if an edition hides its runbook or its lesson. */
  readonly playUrl: string | undefined;
}

/** A step of the course or of a track. */
export interface Step {
  readonly kind: StepKind;
  readonly id: string;
  /** Such as "lab:raft". Stored progress refers to it. */
  readonly key: string;
  readonly title: string;
  readonly url: string;
  /** An estimate. */
  readonly minutes: number;
  /** The chapter that an exercise or drill is based on. */
  readonly chapter?: string;
  /** The IDs of a chapter's claims. */
  readonly claims?: readonly string[];
  /** A lesson's position in the short book, from 1. No other step has a number. */
  readonly number?: number | undefined;
  /** Whether it's on the default path. */
  readonly isCore?: boolean | undefined;
  /** Whether it's optional practice that only needs the core. */
  readonly isSuggested?: boolean | undefined;
  /** Whether its unit can be finished without it. */
  readonly isOptional?: boolean;
  /** The ID of the lesson that an optional step is listed under, if there's one that fits. */
  readonly under?: string | undefined;
  readonly isNew?: boolean | undefined;
  readonly short?: string | undefined;
  readonly blurb?: string | undefined;
  readonly rehearsal?: TrackRehearsal;
}
