import type { Store } from "../data/store.ts";
import { getAccountDatabase, oidcProvider } from "./account-tables.ts";
import type { UserTable } from "./account-tables.ts";
import { recordAuditEvent } from "./audit-log.ts";
import { isIdentityBlocked } from "./blocked-identities.ts";
import { hasGroupOverage, isEmailVerified, isPersonalGoogleAccount, readClaim, readEmail } from "./provider-profile.ts";
import type { Profile } from "./provider-profile.ts";
import { revokeAccess } from "./revoke-access.ts";
import type { SignInSettings } from "./sign-in.ts";
import type { Denial } from "./sso-failures.ts";
import { isInvited } from "./sso-invitations.ts";
import { getIdentity } from "./sso-links.ts";
import { mapGroupsToRole } from "./sync-profile.ts";
import type { RoleRules } from "./sync-profile.ts";

/* The rules for who can sign in. Owners are exempt, so that a wrong setting can't lock everyone out. */

export const canUsePassword = ({ passwords }: SignInSettings, role: string | undefined): boolean =>
  passwords !== "owners" || role === "owner";

type LinkedUser = Pick<UserTable, "id" | "email" | "role">;

export function findLinkedUser(store: Store, profile: Profile): Promise<LinkedUser | undefined> {
  return getAccountDatabase(store)
    .selectFrom("account")
    .innerJoin("user", "user.id", "account.userId")
    .select(["user.id", "user.email", "user.role"])
    .where("account.providerId", "=", oidcProvider)
    .where("account.accountId", "=", getIdentity(profile))
    .executeTakeFirst();
}

const lacksGroup = (rules: RoleRules, profile: Profile): boolean =>
  rules.defaultRole === "none" && rules.roles.size > 0 && mapGroupsToRole(profile, rules) === undefined;

const isOutsideDomains = ({ domains }: RoleRules, email: string): boolean =>
  domains !== undefined && !domains.some((domain) => email.endsWith(`@${domain}`));

/** Whether an owner invited this user or approved their link, so that their access doesn't rest on their domain. */
async function isChosenByOwner(store: Store, email: string, user: LinkedUser | undefined): Promise<boolean> {
  if (user === undefined) return isInvited(store, email);
  const entry = await getAccountDatabase(store)
    .selectFrom("audit_entry")
    .select("sequence")
    .where((eb) =>
      eb.or([
        eb.and({ action: "invitation.used", actor_id: user.id }),
        eb.and({ action: "single-sign-on.linked", subject: user.id }),
      ]),
    )
    .executeTakeFirst();
  return entry !== undefined;
}

/**
 * Returns the reason an SSO user can't sign in, if any. Runs before an account or session is created.
 *
 * Domains, and groups with the default role "none", are requirements for everyone but owners. Someone who meets them
 * gets in with an account, an invitation, or a setting that admits them. Keep docs/hosting/single-sign-on.md in sync.
 *
 * @param user The account that the identity is linked to.
 */
export async function findDenial(
  store: Store,
  rules: RoleRules,
  profile: Profile,
  user: LinkedUser | undefined,
): Promise<Denial | undefined> {
  if (readClaim(profile, "email").trim() === "") return "no_email";
  const email = readEmail(profile);
  // An existing account keeps working, even if its address is malformed.
  if (email === "" && user === undefined) return "malformed_email";
  if (user?.role === "owner") return undefined;
  if (isOutsideDomains(rules, email)) return "wrong_domain";
  if (rules.domains !== undefined) {
    if (!isEmailVerified(profile)) return "unverified_email";
    if (isPersonalGoogleAccount(profile) && !(await isChosenByOwner(store, email, user))) return "personal_account";
  }
  if (lacksGroup(rules, profile)) return hasGroupOverage(profile, rules.claim) ? "groups_not_listed" : "no_group";
  return user === undefined ? findNewUserDenial(store, rules, profile) : undefined;
}

/** Whether the settings admit a new user without an invitation. The caller has checked their domain. */
function isAdmittedBySettings(rules: RoleRules, profile: Profile): boolean {
  if (mapGroupsToRole(profile, rules) !== undefined) return true;
  if (rules.defaultRole === "none") return false;
  return rules.defaultRole !== undefined || rules.domains !== undefined;
}

async function findNewUserDenial(store: Store, rules: RoleRules, profile: Profile): Promise<Denial | undefined> {
  const db = getAccountDatabase(store);
  const email = readEmail(profile);
  if (isEmailVerified(profile) && (await isInvited(store, email))) return undefined;
  if (await isIdentityBlocked(db, profile)) return "blocked_identity";
  if (isAdmittedBySettings(rules, profile)) return undefined;
  if (rules.roles.size > 0 && hasGroupOverage(profile, rules.claim)) return "groups_not_listed";
  if (!isEmailVerified(profile)) return rules.roles.size > 0 ? "no_group" : "unverified_email";
  const account = await db.selectFrom("user").select("id").where("email", "=", email).executeTakeFirst();
  if (account !== undefined) return "account_not_linked";
  return rules.roles.size > 0 ? "no_group" : "not_invited";
}

/** Ends the sessions and tokens of a user who has left the allowed groups or domains. */
export async function revokeIfLeft(store: Store, rules: RoleRules, profile: Profile, user: LinkedUser): Promise<void> {
  const email = readEmail(profile);
  const hasLeft = lacksGroup(rules, profile) || (email !== "" && isOutsideDomains(rules, email));
  if (!hasLeft || user.role === "owner") return;
  await getAccountDatabase(store)
    .transaction()
    .execute(async (tx) => {
      const event = { actorId: user.id, action: "access.revoked", subject: user.id, detail: "by single sign-on" };
      await recordAuditEvent(store, tx, event);
      await revokeAccess(tx, user.id);
    });
}
