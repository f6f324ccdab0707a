/** Invitees type their own address, so one only identifies a person once it's confirmed. */
import type { Kysely, Transaction } from "kysely";
import type { Store } from "../data/store.ts";
import { AccountError } from "./account-error.ts";
import { getAccountDatabase } from "./account-tables.ts";
import type { AccountTables } from "./account-tables.ts";
import type { Actor } from "./actor.ts";
import { isAtLeast } from "./actor.ts";
import { lockAudit, recordAuditEvent } from "./audit-log.ts";

/** Selects the users whose current address is the one that was confirmed. */
export const selectConfirmedUsers = (db: Kysely<AccountTables>) =>
  db
    .selectFrom("user")
    .innerJoin("confirmed_address", (join) =>
      join.onRef("confirmed_address.user_id", "=", "user.id").onRef("confirmed_address.email", "=", "user.email"),
    )
    .select(["user.id", "user.email", "user.shutOut"]);

export const isAddressConfirmed = async (db: Kysely<AccountTables>, userId: string): Promise<boolean> =>
  (await selectConfirmedUsers(db).where("user.id", "=", userId).executeTakeFirst()) !== undefined;

interface Confirmation {
  readonly userId: string;
  readonly email: string;
  /** The owner, or the user themselves if their SSO provider verified the address. */
  readonly actorId: string;
  readonly source: "by an owner" | "by single sign-on";
}

/** Confirms an address, under the audit log's lock. Returns false if it isn't the user's current address. */
export async function recordConfirmation(
  store: Store,
  tx: Transaction<AccountTables>,
  { userId, email, actorId, source }: Confirmation,
): Promise<boolean> {
  await lockAudit(store, tx);
  const user = await tx.selectFrom("user").select("email").where("id", "=", userId).executeTakeFirst();
  if (user?.email !== email) return false;
  if (await isAddressConfirmed(tx, userId)) return true;
  await tx.deleteFrom("confirmed_address").where("user_id", "=", userId).execute();
  await tx.insertInto("confirmed_address").values({ user_id: userId, email, confirmed_at: store.now() }).execute();
  await recordAuditEvent(store, tx, { actorId, action: "person.address-confirmed", subject: userId, detail: source });
  return true;
}

/**
 * Records an owner's word that an account belongs to the person with this address.
 *
 * @throws AccountError if the actor isn't an owner, or the account has another address by now.
 */
export async function confirmAddress(store: Store, actor: Actor, userId: string, email: string): Promise<void> {
  if (!isAtLeast(actor, "owner")) throw new AccountError("Only an owner can confirm an address.", "not-allowed");
  const confirmation = { userId, email, actorId: actor.id, source: "by an owner" } as const;
  const isConfirmed = await getAccountDatabase(store)
    .transaction()
    .execute((tx) => recordConfirmation(store, tx, confirmation));
  if (!isConfirmed) throw new AccountError("This account's address has changed. Check it, and confirm it again.");
}
