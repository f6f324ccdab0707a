import type { Transaction } from "kysely";
import type { AccountTables } from "../accounts/account-tables.ts";
import { asUntypedDatabase } from "../personal-data/personal-rows.ts";
import { generateToken } from "../threads/people.ts";

/**
 * Revokes every bearer secret in restored data, because any of them may have been revoked since the backup.
 *
 * @returns The number of API tokens, which feed readers use too.
 */
export async function revokeSecrets(tx: Transaction<AccountTables>): Promise<number> {
  for (const table of ["session", "verification", "sso_approval"] as const) await tx.deleteFrom(table).execute();
  await tx.deleteFrom("invitation").where("used_at", "is", null).execute();
  const db = asUntypedDatabase(tx);
  // These are in unsubscribe links. The subscriptions stay, and the next email has a new link.
  for (const table of ["subscription", "ending_mail"]) {
    for (const { token } of await db.selectFrom(table).select("token").execute()) {
      await db.updateTable(table).set({ token: generateToken() }).where("token", "=", token).execute();
    }
  }
  return Number((await tx.deleteFrom("api_token").executeTakeFirstOrThrow()).numDeletedRows);
}
