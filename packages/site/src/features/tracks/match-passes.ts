import { findLaterPass, undatedPass } from "@fieldbook/content/progress";
import type { Pass, StoredWork } from "@fieldbook/content/progress";
import type { TrackData } from "./track-data.ts";

/** A pass that a link offers, and that the reader doesn't have yet. */
export interface NewPass {
  readonly title: string;
  readonly key: string;
  readonly day: string;
}

/** The terminal can be in a time zone that's up to 14 hours ahead of UTC. */
const maxOffsetMs = 14 * 60 * 60 * 1000;

/** A day ends 36 hours after it starts in UTC, in the last time zone. */
const dayEndMs = 36 * 60 * 60 * 1000;

/** The terminal saves a pass under its file's name, so one from before a page took that name was at another incident. */
const isForEarlierPage = (day: string, nameReusedAt: string | undefined): boolean =>
  nameReusedAt !== undefined && (day === undatedPass || Date.parse(day) + dayEndMs < Date.parse(nameReusedAt));

/** Returns the passes that would change the reader's progress in this track, or else the reason that there are none. */
export function matchPasses(
  passes: readonly Pass[],
  { steps }: TrackData,
  work: StoredWork,
  now: number,
): readonly NewPass[] | "other track" | "future" | "known" {
  const inTrack = passes.flatMap(({ incident, variation, day }) => {
    // A Mac's file names can be in another Unicode form than the build's.
    const step = steps.find((candidate) => candidate.incident?.normalize() === incident.normalize());
    const prefix = step?.keys.passPrefixes?.[0];
    if (step === undefined || prefix === undefined || isForEarlierPage(day, step.nameReusedAt)) return [];
    return { title: step.title, key: prefix + variation, day };
  });
  if (inTrack.length === 0) return "other track";
  // The later day always wins, so a wrong one could never be corrected.
  const possible = inTrack.filter(({ day }) => day === undatedPass || Date.parse(day) <= now + maxOffsetMs);
  const added = possible.filter(({ key, day }) => {
    const stored = work.get(key);
    return stored === undefined || findLaterPass(stored, day) !== stored;
  });
  return added.length > 0 ? added : possible.length < inTrack.length ? "future" : "known";
}
