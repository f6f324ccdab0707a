import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Kysely } from "kysely";
import { StoreError } from "../data/store-error.ts";
import type { Store } from "../data/store.ts";
import { listRemovals } from "../personal-data/removal-tables.ts";
import { getAccountDatabase, oidcProvider } from "./account-tables.ts";
import type { AccountTables } from "./account-tables.ts";
import { recordAuditEvent, serverCommandActor } from "./audit-log.ts";
import { hashIdentity } from "./blocked-identities.ts";
import { revokeAccess } from "./revoke-access.ts";

/** The blocked users, stored next to backups. Older releases would reject these lines in `erasures.txt`. */
const blocksFile = "blocked.txt";

/** A line is a user ID or "sso-HASH-USER_ID". Older releases read the second form as an unknown ID, and keep it. */
const identityLine = /^sso-([\da-f]{64})-([\w-]+)$/;

export interface SavedBlocks {
  readonly userIds: ReadonlySet<string>;
  /** The blocked user's ID, by the hash of each SSO identity that was linked to them. */
  readonly identities: ReadonlyMap<string, string>;
}

/** @throws StoreError for a malformed line. */
export function readBlocks(dir: string): SavedBlocks {
  const file = join(dir, blocksFile);
  const lines = (existsSync(file) ? readFileSync(file, "utf8") : "").split("\n").map((line) => line.trim());
  const badLine = lines.findIndex((line) => !(line.startsWith("sso-") ? identityLine : /^[\w-]*$/).test(line));
  if (badLine >= 0) {
    throw new StoreError(`${file}, line ${badLine + 1}: expected a user ID or sso-HASH-ID; got "${lines[badLine]}".`);
  }
  const userIds = new Set<string>();
  const identities = new Map<string, string>();
  for (const line of lines) {
    const [, hash, userId] = identityLine.exec(line) ?? [];
    if (hash !== undefined && userId !== undefined) identities.set(hash, userId);
    else if (line !== "") userIds.add(line);
  }
  return { userIds, identities };
}

async function listLinks(db: Kysely<AccountTables>) {
  const links = db.selectFrom("account").select(["accountId", "userId"]).where("providerId", "=", oidcProvider);
  return (await links.execute()).map(({ accountId, userId }) => ({ hash: hashIdentity(accountId), userId }));
}

/** Updates the file from the store. IDs that the store doesn't know stay, because another backup may have those users. */
export async function writeBlocks(store: Store, dir: string): Promise<void> {
  const saved = readBlocks(dir);
  const db = getAccountDatabase(store);
  const users = await db.selectFrom("user").select(["id", "shutOut"]).execute();
  if (users.length === 0) return;
  const userIds = new Set(saved.userIds);
  const identities = new Map(saved.identities);
  for (const { identity_hash, user_id } of await db
    .selectFrom("blocked_identity")
    .selectAll()
    .where("user_id", "<>", "")
    .execute()) {
    userIds.add(user_id);
    identities.set(identity_hash, user_id);
  }
  for (const { id, shutOut } of users) {
    if (shutOut) userIds.add(id);
    else userIds.delete(id);
  }
  for (const { hash, userId } of await listLinks(db)) identities.set(hash, userId);
  // Removing a user erases their identity here too.
  const removed = new Set((await listRemovals(store)).map(({ person_id }) => person_id));
  const blockedIdentities = [...identities].filter(([, id]) => userIds.has(id) && !removed.has(id));
  const lines = [...userIds, ...blockedIdentities.map(([hash, id]) => `sso-${hash}-${id}`)];
  // Write an empty list too, so that it replaces an older copy wherever the directory is copied to.
  const file = join(dir, blocksFile);
  writeFileSync(`${file}.new`, lines.map((line) => `${line}\n`).join(""), { mode: 0o600, flush: true });
  renameSync(`${file}.new`, file);
}

export interface ReappliedBlocks {
  /** The email addresses of the users who weren't blocked in the backup. */
  readonly emails: readonly string[];
  /** The number of blocked SSO identities that the backup has no link for. */
  readonly identities: number;
  /** The IDs of blocked users who aren't in the backup and have no saved identity. */
  readonly unmatched: readonly string[];
}

/** Blocks users and their SSO identities again after a restore, even the last owner. */
export function reapplyBlocks(store: Store, { userIds, identities }: SavedBlocks): Promise<ReappliedBlocks> {
  return getAccountDatabase(store)
    .transaction()
    .execute(async (tx) => {
      const blockedIds = new Set(userIds);
      const unlinked = new Map(identities);
      for (const { hash, userId } of await listLinks(tx)) if (unlinked.delete(hash)) blockedIds.add(userId);
      const all = await tx.selectFrom("user").select(["id", "email", "shutOut"]).orderBy("email").execute();
      const users = all.filter(({ id, shutOut }) => blockedIds.has(id) && !shutOut);
      for (const { id } of users) {
        const event = { actorId: serverCommandActor, action: "person.changed", subject: id, detail: "shut-out" };
        await recordAuditEvent(store, tx, event);
        await tx
          .updateTable("user")
          .set({ shutOut: store.kind === "postgres" ? true : 1 })
          .where("id", "=", id)
          .execute();
        await revokeAccess(tx, id);
      }
      for (const [hash, userId] of unlinked) {
        const insert = tx.insertInto("blocked_identity").values({ identity_hash: hash, user_id: userId });
        await insert.onConflict((conflict) => conflict.column("identity_hash").doNothing()).execute();
      }
      const matched = new Set([...all.map(({ id }) => id), ...identities.values()]);
      const unmatched = [...userIds].filter((id) => !matched.has(id));
      return { emails: users.map(({ email }) => email), identities: unlinked.size, unmatched };
    });
}
