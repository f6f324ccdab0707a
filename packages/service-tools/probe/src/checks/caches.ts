// The rules for data that expires. They're all for review, because only the user knows whether it may be wrong until then.
import { describeBody } from "../data/describe-bodies.ts";
import { shorten } from "../data/describe-changes.ts";
import { tableOfKey } from "../data/effects.ts";
import { formatBestEffort } from "../requests/declarations.ts";
import type { Response, Step } from "../types.ts";
import type { Alarm } from "./alarm.ts";

/** A read that's served from a cache, and that the write changes. */
export interface CachedRead {
  readonly read: Step;
  readonly after: Response;
  /** The response's fields that the write changes. */
  readonly paths: readonly string[];
  /** The Redis key prefixes of the entries that matter, and their longest TTL, if they're known. */
  readonly tables: readonly string[];
  readonly ttlSeconds: number | undefined;
}

/** A read cached an old value. Example: it selects a price, a write changes and evicts it, and then the read stores it. */
export function describeStaleRead(pair: [read: Step, write: Step], expected: Response, actual: Response): Alarm {
  const { route } = pair[1];
  return {
    check: "race",
    pair,
    topic: "stale",
    summary: `races with ${route}: it caches a stale value`,
    detail: `with ${route} (responses)`,
    states: [
      describeBody("The next read, in series", expected),
      describeBody("The next read, after the overlap", actual),
    ],
    // The entry may expire, and only the user knows whether that's soon enough.
    needsReview: true,
    fix: "Store a version with the entry and reject an older one, or accept stale reads until the entry expires.",
  };
}

/** A fault kept a write from evicting an entry. Example: the DEL fails, the PUT gets 200, and a GET has the old price. */
export function describeLostInvalidation({ read, after, tables, ttlSeconds }: CachedRead, stale: Response): Alarm {
  const show = (label: string, given: Response) => describeBody(`${read.route} ${label} (${given.status})`, given);
  const duration = ttlSeconds === undefined ? "" : `, for up to ${Math.ceil(ttlSeconds / 3600)} h`;
  return {
    check: "lost",
    summary: `succeeds, but ${read.route} keeps returning the old data${duration}`,
    detail: `(${tables.join(", ") || "responses"})`,
    states: [show("without the fault", after), show("with the fault", stale)],
    // No TTL shows whether old data matters: a price and an avatar are cached the same way.
    needsReview: true,
    fix: "Retry the invalidation, fail the request if the entry can't be invalidated, or shorten the TTL.",
    toPass: tables.length > 0 ? formatBestEffort(tables) : undefined,
  };
}

/** Two copies stored the same next value. Example: a quota goes 100, 90, 90 instead of 100, 90, 80. */
export function describeLostUpdate(step: Step, key: string, serial: string[], stored: string[]): Alarm {
  const show = (label: string, values: string[]) => ({
    label,
    changes: values.map((value) => shorten(JSON.stringify({ key, value }), 140)),
  });
  return {
    check: "race",
    pair: [step, step],
    summary: "races with itself: it loses an update to a Redis key with a short TTL",
    detail: `with itself (${tableOfKey(key)})`,
    states: [show("One after the other", serial), show("Overlapping", stored)],
    // It may be a rate limit that's meant to be approximate.
    needsReview: true,
    fix: "Update the key in one step, with INCRBY, WATCH, or a script.",
  };
}
