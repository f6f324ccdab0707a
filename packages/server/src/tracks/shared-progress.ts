/** The only place where one user's saved work is read for another. */
import { readStepResult } from "@fieldbook/content/progress";
import type { PublishedTrack, StepResult } from "@fieldbook/content/progress";
import type { Store } from "../data/store.ts";
import { sanitizeName } from "../threads/sanitize-name.ts";
import { toShareDatabase } from "./share-tables.ts";
import { isLead } from "./shares.ts";

export interface LearnerProgress {
  readonly name: string;
  readonly email: string;
  /** One for each of the track's steps. It's `undefined` if the step isn't done. */
  readonly results: readonly (StepResult | undefined)[];
}

/** Returns the first key after all those that start with a prefix. Keys are compared as bytes in both databases. */
const findEndOfRange = (prefix: string): string =>
  prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);

/**
 * Returns the progress that's shared with a lead, sorted by address, or `undefined` if they don't lead this track.
 * The number of queries doesn't depend on the number of learners.
 */
export async function readSharedProgress(
  store: Store,
  track: PublishedTrack,
  leadId: string,
): Promise<readonly LearnerProgress[] | undefined> {
  if (!(await isLead(store, track, leadId))) return undefined;
  const keys = track.steps.flatMap(({ keys: { mark, otherMarks = [], record } }) =>
    [mark ?? [], otherMarks, record ?? []].flat(),
  );
  const prefixes = track.steps.flatMap(({ keys: { passPrefixes = [] } }) => passPrefixes);
  const shares = toShareDatabase(store.db)
    .selectFrom("track_share")
    .where("lead_id", "=", leadId)
    .where("track", "=", track.id);
  const learners = await shares
    .innerJoin("user", "user.id", "track_share.user_id")
    .select(["id", "name", "email", "shutOut"])
    .orderBy("email")
    .execute();
  const rows = await shares
    .innerJoin("saved_work", "saved_work.user_id", "track_share.user_id")
    .select(["saved_work.user_id", "key", "value"])
    .where((eb) =>
      eb.or([
        ...(keys.length === 0 ? [] : [eb("key", "in", keys)]),
        ...prefixes.map((prefix) => eb.and([eb("key", ">", prefix), eb("key", "<", findEndOfRange(prefix))])),
      ]),
    )
    .execute();
  const rowsByUser = Map.groupBy(rows, (row) => row.user_id);
  return learners
    .filter(({ shutOut }) => !shutOut)
    .map(({ id, name, email }) => {
      const work = new Map(
        rowsByUser.get(id)?.flatMap(({ key, value }) => (value === null ? [] : [[key, value] as const])),
      );
      return { name: sanitizeName(name), email, results: track.steps.map((step) => readStepResult(step.keys, work)) };
    });
}
