import { sql } from "kysely";
import type { Transaction } from "kysely";
import type { Store } from "../data/store.ts";
import { AccountError } from "./account-error.ts";
import { getAccountDatabase, oidcProvider, ssoApprovalMs } from "./account-tables.ts";
import type { AccountTables } from "./account-tables.ts";
import { lockAudit, recordAuditEvent } from "./audit-log.ts";
import { findActor } from "./find-actor.ts";
import { readClaim, readEmail, isEmailUnverified } from "./provider-profile.ts";
import type { Profile } from "./provider-profile.ts";
import { revokeAccess } from "./revoke-access.ts";

/* An SSO user is identified by issuer and subject. Email addresses get reassigned, so they're never used as IDs. */

const formatIssuerPrefix = (issuer: string): string => `iss=${encodeURIComponent(issuer)} sub=`;

/** The `accountId` of the link to this identity. */
export const getIdentity = (profile: Profile): string =>
  formatIssuerPrefix(readClaim(profile, "iss")) + readClaim(profile, "sub");

/** A stored link may hold only the subject, until `bindLinksToIssuer` runs. */
export const hasIssuer = (accountId: string): boolean => /^iss=.* sub=/.test(accountId);

/**
 * Binds the links that hold only a subject to the configured issuer. This can't be a schema migration
 * because the issuer is known only after discovery.
 *
 * @returns The IDs of users with more than one such link, since nobody approved the additional ones.
 */
export function bindLinksToIssuer(store: Store, issuer: string): Promise<readonly string[]> {
  return getAccountDatabase(store)
    .transaction()
    .execute(async (tx) => {
      const bound = await tx
        .updateTable("account")
        .set({ accountId: sql`${formatIssuerPrefix(issuer)} || "accountId"` })
        .where("providerId", "=", oidcProvider)
        .where("accountId", "not like", "iss=% sub=%")
        .returning("userId")
        .execute();
      const byUser = Map.groupBy(bound, ({ userId }) => userId);
      return [...byUser].filter(([, links]) => links.length > 1).map(([userId]) => userId);
    });
}

/**
 * Removes a user's SSO links and approves one new link, for the next identity that signs in with their email address.
 *
 * @throws AccountError if the user doesn't exist.
 */
export async function approveLink(
  store: Store,
  tx: Transaction<AccountTables>,
  ownerId: string,
  userId: string,
): Promise<void> {
  await recordAuditEvent(store, tx, { actorId: ownerId, action: "single-sign-on.allowed", subject: userId });
  const user = await tx.selectFrom("user").select("id").where("id", "=", userId).executeTakeFirst();
  if (user === undefined) throw new AccountError("User not found.", "not-found");
  const links = tx.deleteFrom("account").where("userId", "=", userId).where("providerId", "=", oidcProvider);
  const { numDeletedRows } = await links.executeTakeFirstOrThrow();
  // The old identity may be a different person, who would otherwise keep access to the account.
  if (numDeletedRows > 0n) await revokeAccess(tx, userId);
  const approval = { approved_by: ownerId, expires_at: store.now() + ssoApprovalMs };
  await tx
    .insertInto("sso_approval")
    .values({ user_id: userId, ...approval })
    .onConflict((conflict) => conflict.column("user_id").doUpdateSet(approval))
    .execute();
}

/**
 * Links a new identity to the account with the same email address, if an owner approved it. Consumes the approval.
 *
 * @returns Whether it made a link.
 */
export async function linkIfApproved(store: Store, profile: Profile): Promise<boolean> {
  // Some providers never send `email_verified`. The owner's approval stands in for it.
  if (isEmailUnverified(profile)) return false;
  const accountId = getIdentity(profile);
  return getAccountDatabase(store)
    .transaction()
    .execute(async (tx) => {
      await lockAudit(store, tx);
      const links = tx.selectFrom("account").select("userId").where("providerId", "=", oidcProvider);
      if ((await links.where("accountId", "=", accountId).executeTakeFirst()) !== undefined) return false;
      const approval = await tx
        .deleteFrom("sso_approval")
        .where("user_id", "in", tx.selectFrom("user").select("id").where("email", "=", readEmail(profile)))
        .returningAll()
        .executeTakeFirst();
      if (approval === undefined || approval.expires_at <= store.now()) return false;
      const { user_id: userId, approved_by: ownerId } = approval;
      // Like an invitation, an approval is void once the approver is no longer an owner.
      if (ownerId !== null && (await findActor(tx, ownerId))?.role !== "owner") return false;
      const now = new Date(store.now()).toISOString();
      const link = { id: store.newId(), userId, providerId: oidcProvider, accountId, createdAt: now, updatedAt: now };
      await tx.insertInto("account").values(link).execute();
      // The subject stays out of the audit log, which can't be erased: some providers put the user's name in it.
      const event = { actorId: ownerId ?? userId, subject: userId, detail: readClaim(profile, "iss") };
      await recordAuditEvent(store, tx, { ...event, action: "single-sign-on.linked" });
      return true;
    });
}
