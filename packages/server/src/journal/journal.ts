import * as v from "valibot";
import { localUser, reminderAuthor, suggestionsAuthor } from "../accounts/actor.ts";

/*
 * The journal is a file next to the backups, which every backup updates. It has what was erased and the latest state of
 * each user's access, so that a restore can take away what an older backup still has. It never grants anything.
 *
 * Several teams can share a directory. Random IDs can't collide, so only the other entries name their team.
 */

/**
 * `version` is the time of the value's last change according to the audit log, or 0. Restored data has its backup's
 * versions, so backing it up can't overwrite a later change.
 */
const versioned = <Schema extends v.GenericSchema>(value: Schema) => v.object({ value, version: v.number() });
const strings = v.array(v.string());

const userSchema = v.object({
  team: v.string(),
  role: versioned(v.picklist(["reader", "contributor", "editor", "owner"])),
  isBlocked: versioned(v.boolean()),
  /** The version is the only sign of a new password. Nothing here is derived from one. */
  hasPassword: versioned(v.boolean()),
  addressHash: versioned(v.string()),
  /** The hashes of the linked SSO identities. */
  identityHashes: versioned(strings),
});

const teamSchema = v.object({
  /** The time of the team's latest backup, as Unix time in milliseconds. */
  updatedAt: v.number(),
  /** The identities and addresses of blocked people who have no account. */
  blockedHashes: strings,
  /** Blocked identities and addresses that have been let back in, with another account. */
  liftedHashes: strings,
});

export const journalSchema = v.object({
  /** By team key. See `readTeamKey`. */
  teams: v.record(v.string(), teamSchema),
  /** By user ID. */
  users: v.record(v.string(), userSchema),
  erasedPosts: strings,
  erasedThreads: strings,
  /** The changes to each person's texts, by `getPersonKey`. */
  erasedPeople: v.record(v.string(), v.picklist(["kept", "deleted"])),
  /** When each user last deleted their saved numbers, as Unix time in milliseconds, by user ID. */
  erasedNumbers: v.optional(v.record(v.string(), v.number())),
  /** The identity hashes of users in `blocked.txt`, by user ID. That file has no teams or times. */
  earlierBlocks: v.record(v.string(), strings),
});

export type Journal = v.InferOutput<typeof journalSchema>;
export type UserAccess = v.InferOutput<typeof userSchema>;

export const createJournal = (): Journal => ({
  teams: {},
  users: {},
  erasedPosts: [],
  erasedThreads: [],
  erasedPeople: {},
  earlierBlocks: {},
});

export const union = (...lists: readonly (readonly string[])[]): string[] => [...new Set(lists.flat())];

const builtInIds = new Set([localUser, reminderAuthor, suggestionsAuthor].map(({ id }) => id));

/** Every team has the built-in authors, under the same IDs. */
export const getPersonKey = (team: string, id: string): string => (builtInIds.has(id) ? `${id} of ${team}` : id);

/** Texts that were deleted once stay deleted. */
export function addErasedPerson(journal: Journal, key: string, texts: "kept" | "deleted"): void {
  if (journal.erasedPeople[key] !== "deleted") journal.erasedPeople[key] = texts;
}

export const listHashes = ({ addressHash, identityHashes }: UserAccess): readonly string[] => [
  addressHash.value,
  ...identityHashes.value,
];

/** A block from `blocked.txt` holds until the audit log has something to say about it. */
export const isUserBlocked = ({ users, earlierBlocks }: Journal, id: string): boolean =>
  users[id]?.isBlocked.value === true || (earlierBlocks[id] !== undefined && (users[id]?.isBlocked.version ?? 0) === 0);

/** Lists the identities and addresses that a team has blocked, including any that it has let back in since. */
export function listBlockedHashes(journal: Journal, team: string): readonly string[] {
  const { users, earlierBlocks, teams } = journal;
  const ids = union(Object.keys(users), Object.keys(earlierBlocks));
  const blockedIds = ids.filter((id) => (users[id]?.team ?? team) === team && isUserBlocked(journal, id));
  return union(
    teams[team]?.blockedHashes ?? [],
    blockedIds.flatMap((id) => earlierBlocks[id] ?? []),
    blockedIds.flatMap((id) => (users[id] === undefined ? [] : listHashes(users[id]))),
  );
}
