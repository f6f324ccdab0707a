import { sql } from "kysely";
import type { Transaction } from "kysely";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { upsertPerson } from "../threads/people.ts";
import { AccountError } from "./account-error.ts";
import type { AccountTables } from "./account-tables.ts";
import { serverCommandActor, recordAuditEvent } from "./audit-log.ts";
import { cancelResetLinks } from "./revoke-access.ts";

interface Profile {
  readonly id: string;
  readonly name: string;
  /** Lowercase. */
  readonly email: string;
}

/**
 * Changes a user's name or email address. Posts show the new name, but signed reviews keep the old one.
 *
 * @param actorId The ID of the user making the change.
 * @throws AccountError if the user doesn't exist or another account has the address.
 */
export async function updateProfile(
  store: Store,
  tx: Transaction<AccountTables>,
  actorId: string,
  { id, name, email }: Profile,
): Promise<void> {
  const user = await tx.selectFrom("user").select(["name", "email"]).where("id", "=", id).executeTakeFirst();
  if (user === undefined) throw new AccountError("User not found.", "not-found");
  if (user.name === name && user.email === email) return;
  const conflictingUser = tx.selectFrom("user").select("id").where("email", "=", email).where("id", "<>", id);
  if ((await conflictingUser.executeTakeFirst()) !== undefined)
    throw new AccountError("Another account uses this email address.");
  await tx.updateTable("user").set({ name, email }).where("id", "=", id).execute();
  if (user.email !== email) {
    // Clean up invitations to the old address now, because user removal won't be able to find them later.
    const wasSentToOldAddress = sql<boolean>`lower(email) = ${user.email}`;
    await tx.deleteFrom("invitation").where(wasSentToOldAddress).where("used_at", "is", null).execute();
    await tx.updateTable("invitation").set({ email: null }).where(wasSentToOldAddress).execute();
    // Reset links went to the old address, and an approval or a confirmation covered only that address.
    await cancelResetLinks(tx, id);
    await tx.deleteFrom("confirmed_address").where("user_id", "=", id).execute();
    await tx.deleteFrom("sso_approval").where("user_id", "=", id).execute();
  }
  await upsertPerson(tx as unknown as Transaction<Tables>, { id, name });
  const detail = [user.name !== name && "name", user.email !== email && "address"].filter(Boolean).join(" and ");
  await recordAuditEvent(store, tx, { actorId, action: "person.details-changed", subject: id, detail });
}

/** Promotes and unblocks a user who redeemed an owner link. */
export async function becomeOwner(store: Store, tx: Transaction<AccountTables>, id: string): Promise<void> {
  const shutOut = store.kind === "postgres" ? false : 0;
  await tx.updateTable("user").set({ role: "owner", shutOut }).where("id", "=", id).execute();
  await recordAuditEvent(store, tx, {
    actorId: serverCommandActor,
    action: "person.changed",
    subject: id,
    detail: "owner",
  });
}
