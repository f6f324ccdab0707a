import type { Store } from "../data/store.ts";
import { getAccountDatabase } from "./account-tables.ts";
import { AccountError } from "./account-error.ts";
import type { Role } from "./actor.ts";
import { lockAudit, recordAuditEvent } from "./audit-log.ts";
import { recordConfirmation } from "./confirmed-addresses.ts";
import { redeemInvitations } from "./sso-invitations.ts";
import { updateProfile } from "./update-profile.ts";
import type { Profile } from "./provider-profile.ts";
import {
  findClaim,
  hasGroupOverage,
  readEmail,
  isEmailUnverified,
  isEmailVerified,
  isPersonalGoogleAccount,
  readName,
} from "./provider-profile.ts";

/** The roles a provider can assign. Only owners can appoint owners. */
export type SsoRole = Exclude<Role, "owner">;

/** The rules for who can use SSO, and with which role. `findDenial` has the combinations. */
export interface RoleRules {
  /**
   * A role admits everyone, and is given to users with no matching group. With "none", a domain isn't enough, and with
   * `roles`, everyone needs a group.
   */
  readonly defaultRole?: SsoRole | "none";
  /** The allowed email domains, in lowercase. */
  readonly domains?: readonly string[];
  /** The claim that lists groups. */
  readonly claim: string;
  readonly roles: ReadonlyMap<string, SsoRole>;
}

export const defaultRoleRules: RoleRules = { claim: "groups", roles: new Map() };

const order: readonly SsoRole[] = ["reader", "contributor", "editor"];

/** Returns the highest role among the user's groups, if any. */
export function mapGroupsToRole(profile: Profile, { claim, roles }: RoleRules): SsoRole | undefined {
  const claimValue = findClaim(profile, claim);
  const groups = Array.isArray(claimValue) ? claimValue : typeof claimValue === "string" ? [claimValue] : [];
  const mapped = new Set(groups.map((group) => roles.get(String(group))));
  return order.findLast((role) => mapped.has(role));
}

/** Returns the role of an admitted user with no matching group. */
const getFallbackRole = ({ defaultRole = "none" }: RoleRules): SsoRole =>
  defaultRole === "none" ? "reader" : defaultRole;

/** Returns the lowest role that any set of groups could map to. */
const findLowestRole = (rules: RoleRules): SsoRole | undefined =>
  order.find((role) => role === getFallbackRole(rules) || [...rules.roles.values()].includes(role));

const limitToSsoRole = (role: Role | undefined): SsoRole | undefined => (role === "owner" ? "editor" : role);

/**
 * Copies a user's name, email address, and role from the provider after sign-in. Owners keep their role.
 *
 * @param isNew Whether this sign-in created the account.
 */
export async function syncProfile(
  store: Store,
  rules: RoleRules,
  profile: Profile,
  { userId, isNew }: { readonly userId: string; readonly isNew: boolean },
): Promise<void> {
  await getAccountDatabase(store)
    .transaction()
    .execute(async (tx) => {
      // Read under the lock, so that a user who has just become an owner isn't demoted.
      await lockAudit(store, tx);
      const user = await tx
        .selectFrom("user")
        .select(["name", "email", "role"])
        .where("id", "=", userId)
        .executeTakeFirst();
      if (user === undefined) return;
      const email = (isEmailUnverified(profile) ? "" : readEmail(profile)) || user.email;
      const name = readName(profile, "") || user.name || readName({}, email);
      // Without FIELDBOOK_OIDC_ROLES, owners assign the roles of existing users.
      const isManaged = user.role !== "owner" && (isNew || rules.roles.size > 0);
      // A user whose groups are unknown may have left the one that gave them their role.
      const groupRole = hasGroupOverage(profile, rules.claim) ? findLowestRole(rules) : mapGroupsToRole(profile, rules);
      const invitedRole = isNew ? await redeemInvitations(store, tx, userId, profile) : undefined;
      // With FIELDBOOK_OIDC_ROLES, the next sign-in would undo the invitation's role.
      const assignedRole = rules.roles.size > 0 ? groupRole : limitToSsoRole(invitedRole);
      const role = isManaged ? (assignedRole ?? getFallbackRole(rules)) : user.role;
      try {
        await updateProfile(store, tx, userId, { id: userId, name, email });
      } catch (error) {
        // If another account has the address, keep the old one.
        if (!(error instanceof AccountError)) throw error;
        await updateProfile(store, tx, userId, { id: userId, name, email: user.email });
      }
      // A personal Google account stays verified after its address has gone to someone else.
      if (isEmailVerified(profile) && !isPersonalGoogleAccount(profile)) {
        await recordConfirmation(store, tx, {
          userId,
          email: readEmail(profile),
          actorId: userId,
          source: "by single sign-on",
        });
      }
      if (role === user.role) return;
      await tx.updateTable("user").set({ role }).where("id", "=", userId).execute();
      const event = { actorId: userId, action: "person.changed", subject: userId, detail: `${role} by single sign-on` };
      await recordAuditEvent(store, tx, event);
    });
}
