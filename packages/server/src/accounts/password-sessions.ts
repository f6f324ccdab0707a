import type { Kysely } from "kysely";
import type { AccountTables } from "./account-tables.ts";

/** Selects the sessions that `FIELDBOOK_PASSWORDS=owners` forbids: a non-owner's, if a password could have started it. */
export const selectForbiddenSessions = (db: Kysely<AccountTables>) =>
  db
    .selectFrom("session")
    .innerJoin("user", "user.id", "session.userId")
    .innerJoin("account", "account.userId", "user.id")
    .select("session.id")
    .where("user.role", "!=", "owner")
    .where("account.providerId", "=", "credential")
    .where("session.provider", "is", null);

export async function isForbiddenPasswordSession(db: Kysely<AccountTables>, sessionId: string): Promise<boolean> {
  return (await selectForbiddenSessions(db).where("session.id", "=", sessionId).executeTakeFirst()) !== undefined;
}

/** Ends the password sessions of everyone but owners. */
export async function endPasswordSessions(db: Kysely<AccountTables>): Promise<void> {
  await db.deleteFrom("session").where("id", "in", selectForbiddenSessions(db)).execute();
}
