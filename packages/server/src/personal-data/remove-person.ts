import { randomBytes } from "node:crypto";
import type { Transaction } from "kysely";
import { AccountError } from "../accounts/account-error.ts";
import type { AccountTables } from "../accounts/account-tables.ts";
import { lockAudit, recordAuditEvent } from "../accounts/audit-log.ts";
import { keepBlock } from "../accounts/blocked-identities.ts";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { findInvitations } from "./personal-invitations.ts";
import { asUntypedDatabase, personalTables } from "./personal-rows.ts";
import { purgeRemoved } from "./purge.ts";
import { toRemovalDatabase } from "./removal-tables.ts";
import type { Removal } from "./removal-tables.ts";
import { replaceMentions } from "./replace-mentions.ts";

/** The name shown on a removed user's posts. */
const formerMember = "Former member";

type Tx = Transaction<Tables>;

export interface RemovalRequest {
  readonly personId: string;
  /** The owner's ID, or "server command". */
  readonly by: string;
  /** Whether to delete their content too. */
  readonly texts: Removal["texts"];
}

/**
 * Erases a user's account, sessions, tokens, and mentions. Their content is either deleted or attributed to "Former
 * member". IDs remain, so the audit log stays intact. A block remains too, as hashes.
 *
 * @returns False if the data is deleted but still readable in the SQLite files. See `purgeRemoved`.
 * @throws AccountError if the user doesn't exist or is the last owner.
 */
export async function removePerson(store: Store, request: RemovalRequest): Promise<boolean> {
  await store.db.transaction().execute(async (tx) => {
    const hadAccount = await erasePerson(store, tx, request);
    if (hadAccount) await assertOwnerRemains(tx as unknown as Transaction<AccountTables>);
  });
  return purgeRemoved(store);
}

/**
 * Erases a person even if they're the last owner.
 *
 * @returns Whether they had an account.
 */
export async function erasePerson(store: Store, tx: Tx, { personId, by, texts }: RemovalRequest): Promise<boolean> {
  const accounts = tx as unknown as Transaction<AccountTables>;
  await lockAudit(store, accounts);
  const user = await accounts
    .selectFrom("user")
    .select(["name", "email"])
    .where("id", "=", personId)
    .executeTakeFirst();
  const person = await tx.selectFrom("person").select(["name", "handle"]).where("id", "=", personId).executeTakeFirst();
  if (user === undefined && person === undefined) throw new AccountError("User not found.", "not-found");
  if (person !== undefined) await anonymize(tx, personId, person.handle, [person.name, user?.name, user?.email]);
  if (texts === "deleted") await deleteContent(store, tx, personId);
  await deleteInvitations(accounts, personId);
  await keepBlock(accounts, personId);
  for (const { table, column, removal } of personalTables) {
    if (removal === "deleted") await asUntypedDatabase(tx).deleteFrom(table).where(column, "=", personId).execute();
  }
  await toRemovalDatabase(tx)
    .insertInto("removed_person")
    .values({ person_id: personId, texts, at: store.now() })
    .onConflict((conflict) => conflict.column("person_id").doUpdateSet({ texts, purged_at: null }))
    .execute();
  await recordAuditEvent(store, accounts, {
    actorId: by,
    action: "person.removed",
    subject: personId,
    detail: `texts ${texts}`,
  });
  return user !== undefined;
}

async function assertOwnerRemains(tx: Transaction<AccountTables>): Promise<void> {
  const people = await tx.selectFrom("user").select(["role", "shutOut"]).execute();
  if (!people.some(({ role, shutOut }) => role === "owner" && !shutOut)) {
    throw new AccountError("A handbook needs an owner. Make someone else an owner first.");
  }
}

/** Deletes the user's invitations, and unused ones they created. */
async function deleteInvitations(tx: Transaction<AccountTables>, personId: string): Promise<void> {
  const invitations = tx.deleteFrom("invitation");
  for (const { id } of await findInvitations(tx, personId)) await invitations.where("id", "=", id).execute();
  await invitations.where("invited_by", "=", personId).where("used_at", "is", null).execute();
  await tx.updateTable("invitation").set({ invited_by: null }).where("invited_by", "=", personId).execute();
}

/** Anonymizes the user's profile, their signed reviews, and @-mentions of them. */
async function anonymize(
  tx: Tx,
  personId: string,
  handle: string,
  names: readonly (string | undefined)[],
): Promise<void> {
  const newHandle = `former-member-${randomBytes(4).toString("hex")}`;
  await replaceMentions(tx, handle, newHandle);
  await tx.updateTable("person").set({ name: formerMember, handle: newHandle }).where("id", "=", personId).execute();
  const db = asUntypedDatabase(tx);
  await db.updateTable("signed_review").set({ name: formerMember }).where("person_id", "=", personId).execute();
  const serviceReviews = await db
    .selectFrom("service_review")
    .select(["id", "name", "records"])
    .where("person_id", "=", personId)
    .execute();
  for (const { id, name: signedAs, records } of serviceReviews) {
    // The user may have been renamed since they signed.
    const lines = [...names, String(signedAs)].reduce<string>(
      (text, name) =>
        name === undefined ? text : text.replaceAll(`"by":${JSON.stringify(name)}`, `"by":"${formerMember}"`),
      String(records),
    );
    await db.updateTable("service_review").set({ name: formerMember, records: lines }).where("id", "=", id).execute();
  }
}

/**
 * Deletes a user's posts, edit history, titles, reasons, and reviews. Tombstones remain to preserve each thread's
 * structure.
 */
async function deleteContent(store: Store, tx: Tx, personId: string): Promise<void> {
  const ownPosts = tx.selectFrom("post").select("id").where("author_id", "=", personId);
  await tx.deleteFrom("post_version").where("post_id", "in", ownPosts).execute();
  await tx
    .updateTable("post")
    .set(({ eb }) => ({
      body: "",
      search_text: "",
      deleted_at: store.now(),
      deleted_by: personId,
      version: eb("version", "+", 1),
    }))
    .where("author_id", "=", personId)
    .where("deleted_at", "is", null)
    .execute();
  await tx
    .updateTable("thread")
    .set(({ eb }) => ({ title: null, option_name: null, search_text: "", version: eb("version", "+", 1) }))
    .where("author_id", "=", personId)
    .execute();
  // Cached threads are validated by version.
  const changedThreads = tx.selectFrom("thread_event").select("thread_id").where("person_id", "=", personId);
  await tx
    .updateTable("thread")
    .set(({ eb }) => ({ version: eb("version", "+", 1) }))
    .where("id", "in", changedThreads)
    .execute();
  await tx.updateTable("thread_event").set({ reason: "" }).where("person_id", "=", personId).execute();
  const db = asUntypedDatabase(tx);
  for (const table of ["signed_review", "service_review"])
    await db.deleteFrom(table).where("person_id", "=", personId).execute();
}
