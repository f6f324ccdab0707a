import type { Kysely } from "kysely";
import { AccountError } from "./account-error.ts";
import type { AccountTables } from "./account-tables.ts";
import { foldAddress } from "./email-address.ts";
import { maxPasswordLength, minPasswordLength } from "./passwords.ts";

export const passwordLengthProblem = `Choose a password of ${minPasswordLength} to ${maxPasswordLength} characters.`;

/** @throws AccountError if the password is too short or too long. */
export function assertPasswordLength(password: string): void {
  if (password.length < minPasswordLength || password.length > maxPasswordLength)
    throw new AccountError(passwordLengthProblem);
}

/**
 * Call this only after the invitation has been checked, because it reveals that an address has an account.
 *
 * @throws AccountError if the address is in use.
 */
export async function assertAddressIsFree(db: Kysely<AccountTables>, email: string): Promise<void> {
  const user = await db.selectFrom("user").select("id").where("email", "=", foldAddress(email)).executeTakeFirst();
  if (user !== undefined)
    throw new AccountError("This email address already has an account. Sign in, or use another address.");
}
