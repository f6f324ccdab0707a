import type { SourceLocation } from "../content-error.ts";

export type OverrideTarget = "page" | "block" | "claim" | "term" | "source" | "ring";

/** One change that an edition makes to its base. */
export interface Override {
  /** The edition's title. */
  readonly edition: string;
  readonly target: OverrideTarget;
  /** A page ID, a block ID as page#block, a claim ID, or a term or source key. */
  readonly id: string;
  readonly action: "add" | "replace" | "hide" | "parameters";
  /** The edition's reason, in a sentence or two. */
  readonly why: string;
  /** Where the override is declared. */
  readonly location: SourceLocation;
  /** The entry's list and index in `edition.yaml`. Absent for overrides declared in other files. */
  readonly entry?: readonly [list: string, index: number];
  /** The path in the edition, if the override is a file in `answers/`. */
  readonly file?: string;
  /**
   * Whether the base has changed since the override was written. With `base gone`, the target no longer exists. The
   * edition's text is still shown. With `not tracked`, it has no pin, so there's no way to tell.
   */
  readonly state: "fits" | "base changed" | "base gone" | "not tracked";
  /** The block's current location as page#block, if the base has moved it to another chapter or merged its answer. */
  readonly movedTo?: string;
  /** Set if it was written for an answer that was merged away, so it removes none of the handbook's text. */
  readonly keepsOriginal?: true;
  /** A 12-digit hex hash. Absent for additions. */
  readonly pin?: string;
  /** The base's current content. Absent for additions and deleted targets. */
  readonly now?: PinnedText;
  /** The base's text when the override was written. Absent for additions. */
  readonly baseThen?: string;
  /** Whether `now` or `baseThen` may be an edition's own text, which readers never get once it's replaced or removed. */
  readonly isBasePrivate?: boolean;
  /** The edition's text. Absent for removals. */
  readonly ours?: string;
}

/** Whether the base is known to have changed since the override was written. */
export const isOutdated = ({ state }: Pick<Override, "state">): boolean =>
  state === "base changed" || state === "base gone";

/** Returns the original text that readers may see: as it is now, and as it was pinned if it has changed since. */
export function getBaseQuotes(override: Override): { readonly current?: string; readonly former?: string } {
  if (override.isBasePrivate === true) return {};
  return { current: override.now?.text, former: isOutdated(override) ? override.baseThen : undefined };
}

/** Returns the IDs of hidden pages and blocks. */
export const listHiddenIds = (overrides: readonly Override[]): ReadonlySet<string> =>
  new Set(
    overrides
      .filter(({ action }) => action === "hide")
      .flatMap(({ id, movedTo = id, keepsOriginal }) => (keepsOriginal === true ? id : [id, movedTo])),
  );

/**
 * Returns the state of an addition whose name the base may have started using since. The edition's version wins.
 *
 * @param pin The hash of the base's version, if the edition has acknowledged it.
 */
export const getAdditionState = (current: PinnedText | undefined, pin?: string): Pick<Override, "state" | "now"> =>
  current === undefined ? { state: "fits" } : { state: current.hash === pin ? "fits" : "base changed", now: current };

/** Base text and the hash that an override pins it by. */
export interface PinnedText {
  readonly hash: string;
  readonly text: string;
  /** A block's current ID, which changes with the text if it's hash-based. */
  readonly id?: string;
}
