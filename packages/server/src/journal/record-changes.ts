import { getAccountDatabase } from "../accounts/account-tables.ts";
import type { BackupStamp } from "../data/backup-stamp.ts";
import type { Store } from "../data/store.ts";
import { listRemovals } from "../personal-data/removal-tables.ts";
import { numbersDeleted } from "../saved-work/saved-work.ts";
import { threadDeleted } from "../threads/delete-content.ts";
import { addErasedPerson, getPersonKey, isUserBlocked, listBlockedHashes, listHashes, union } from "./journal.ts";
import type { Journal, UserAccess } from "./journal.ts";
import { updateJournal } from "./journal-file.ts";
import { byRestore, readAccess } from "./read-access.ts";

/** Takes the later version of each value. */
function mergeAccess(saved: UserAccess, current: UserAccess): UserAccess {
  const pick = <Field extends Exclude<keyof UserAccess, "team">>(field: Field): UserAccess[Field] =>
    saved[field].version > current[field].version ? saved[field] : current[field];
  return {
    team: current.team,
    role: pick("role"),
    isBlocked: pick("isBlocked"),
    hasPassword: pick("hasPassword"),
    addressHash: pick("addressHash"),
    identityHashes: pick("identityHashes"),
  };
}

/** Deletes erased users' entries, and returns the hashes of those who were blocked. */
function dropErasedUsers(journal: Journal, team: string): readonly string[] {
  const erased = Object.entries(journal.users).filter(
    ([id, user]) => user.team === team && journal.erasedPeople[id] !== undefined,
  );
  const blockedHashes = erased.flatMap(([id, user]) => (isUserBlocked(journal, id) ? listHashes(user) : []));
  for (const [id] of erased) delete journal.users[id];
  return blockedHashes;
}

/** Merges a store into a directory's journal. Entries that the store doesn't know stay, because other backups need them. */
export async function recordChanges(store: Store, dir: string, { team, takenAt }: BackupStamp): Promise<void> {
  const db = getAccountDatabase(store);
  const users = await readAccess(db, team);
  const people = await listRemovals(store);
  const blocks = await db.selectFrom("blocked_identity").select("identity_hash").execute();
  const threads = await db.selectFrom("audit_entry").select("subject").where("action", "=", threadDeleted).execute();
  const posts = await store.db.selectFrom("post").select("id").where("deleted_at", "is not", null).execute();
  const numbers = await db
    .selectFrom("audit_entry")
    .select(["subject", "at"])
    .where("action", "=", numbersDeleted)
    .where("detail", "!=", byRestore)
    .execute();
  const blockedHere = new Set(blocks.map(({ identity_hash }) => identity_hash));
  await updateJournal(dir, (journal) => {
    journal.erasedPosts = union(
      journal.erasedPosts,
      posts.map(({ id }) => id),
    );
    journal.erasedThreads = union(
      journal.erasedThreads,
      threads.map(({ subject }) => subject),
    );
    for (const { subject, at } of numbers) {
      journal.erasedNumbers ??= {};
      journal.erasedNumbers[subject] = Math.max(at, journal.erasedNumbers[subject] ?? 0);
    }
    for (const { person_id, texts } of people) addErasedPerson(journal, getPersonKey(team, person_id), texts);
    for (const [id, access] of users) journal.users[id] = mergeAccess(journal.users[id] ?? access, access);

    const saved = journal.teams[team] ?? { updatedAt: 0, blockedHashes: [], liftedHashes: [] };
    const blockedHashes = union(saved.blockedHashes, [...blockedHere], dropErasedUsers(journal, team));
    journal.teams[team] = { ...saved, updatedAt: Math.max(saved.updatedAt, takenAt), blockedHashes };

    // A block was lifted if its hash now belongs to an active user, and the store no longer has the block.
    const activeHashes = new Set<string>();
    const stillBlocked = new Set(blockedHere);
    for (const [id, access] of users) {
      const isActive = journal.users[id] !== undefined && !isUserBlocked(journal, id);
      for (const hash of listHashes(access)) (isActive ? activeHashes : stillBlocked).add(hash);
    }
    const lifted = listBlockedHashes(journal, team).filter((hash) => activeHashes.has(hash));
    journal.teams[team].liftedHashes = union(saved.liftedHashes, lifted).filter((hash) => !stillBlocked.has(hash));
  });
}
