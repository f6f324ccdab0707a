import type { Kysely } from "kysely";
import { oidcProvider } from "./account-tables.ts";
import type { AccountTables } from "./account-tables.ts";
import { readClaim, readEmail } from "./provider-profile.ts";
import type { Profile } from "./provider-profile.ts";
import { hashSecret } from "./secrets.ts";
import { getIdentity } from "./sso-links.ts";

/* Blocks for people who have no account, because it was erased or is newer than a restored backup. */

type Db = Kysely<AccountTables>;

/** Hashes a link's `accountId`, because some providers put the user's name in the subject. */
export const hashIdentity = (accountId: string): string => hashSecret(accountId);

export const hashAddress = (email: string): string => hashSecret(`address=${email}`);

/** A link that isn't bound to an issuer holds only the subject. */
const hashProfile = (profile: Profile): readonly string[] => [
  hashIdentity(getIdentity(profile)),
  hashIdentity(readClaim(profile, "sub")),
  hashAddress(readEmail(profile)),
];

/** Stores hashes without a user ID, which would tie a guessed address to an erased user's posts. */
export async function blockHashes(db: Db, hashes: Iterable<string>): Promise<void> {
  for (const hash of hashes) {
    const insert = db.insertInto("blocked_identity").values({ identity_hash: hash, user_id: "" });
    await insert.onConflict((conflict) => conflict.column("identity_hash").doNothing()).execute();
  }
}

/** Keeps the block of a user who's about to be erased. Their address is covered too, in case they have no SSO link. */
export async function keepBlock(db: Db, userId: string): Promise<void> {
  await db.updateTable("blocked_identity").set({ user_id: "" }).where("user_id", "=", userId).execute();
  const user = await db.selectFrom("user").select(["email", "shutOut"]).where("id", "=", userId).executeTakeFirst();
  if (!user?.shutOut) return;
  const accounts = db.selectFrom("account").select("accountId").where("userId", "=", userId);
  const links = await accounts.where("providerId", "=", oidcProvider).execute();
  await blockHashes(db, [hashAddress(user.email), ...links.map(({ accountId }) => hashIdentity(accountId))]);
}

export async function isIdentityBlocked(db: Db, profile: Profile): Promise<boolean> {
  const blocks = db.selectFrom("blocked_identity").select("identity_hash");
  return (await blocks.where("identity_hash", "in", hashProfile(profile)).executeTakeFirst()) !== undefined;
}

/** Lifts the block of someone whom an owner let back in, with an invitation or an approved link. */
export async function liftIdentityBlock(db: Db, profile: Profile): Promise<void> {
  await db.deleteFrom("blocked_identity").where("identity_hash", "in", hashProfile(profile)).execute();
}
