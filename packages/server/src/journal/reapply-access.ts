import type { Transaction } from "kysely";
import { oidcProvider } from "../accounts/account-tables.ts";
import type { AccountTables } from "../accounts/account-tables.ts";
import { isAtLeast } from "../accounts/actor.ts";
import type { Role } from "../accounts/actor.ts";
import { recordAuditEvent, serverCommandActor } from "../accounts/audit-log.ts";
import { blockHashes, hashIdentity } from "../accounts/blocked-identities.ts";
import { hasIssuer } from "../accounts/sso-links.ts";
import type { Store } from "../data/store.ts";
import { isUserBlocked, listBlockedHashes, listHashes } from "./journal.ts";
import type { Journal, UserAccess } from "./journal.ts";
import { byRestore, readAccess } from "./read-access.ts";

type Tx = Transaction<AccountTables>;

/** The access that a user had in the backup, and lost in the restore. */
export interface UserChanges {
  /** The address that the account has now. */
  readonly email: string;
  readonly demotedTo?: Role;
  readonly isBlocked: boolean;
  readonly lostPassword: boolean;
  readonly lostLink: boolean;
  readonly lostAddress: boolean;
}

export interface ReappliedAccess {
  readonly users: readonly UserChanges[];
  /** The IDs of users from `blocked.txt` who aren't in the backup, and have no saved SSO identity. */
  readonly unmatchedBlocks: readonly string[];
}

/** A restored user's access in the backup and in the journal. */
interface Comparison {
  readonly id: string;
  readonly restored: UserAccess;
  readonly latest: UserAccess;
}

/** The journal can be behind a backup that has no stamp, or one that's restored without its own journal. */
const isUpToDate = ({ restored, latest }: Comparison, field: Exclude<keyof UserAccess, "team">): boolean =>
  latest[field].version >= restored[field].version;

function findDemotion(comparison: Comparison): Role | undefined {
  const { id, restored, latest } = comparison;
  const isLower = !isAtLeast({ id, name: "", role: latest.role.value }, restored.role.value);
  return isLower && isUpToDate(comparison, "role") ? latest.role.value : undefined;
}

async function removeOldPassword(tx: Tx, comparison: Comparison): Promise<boolean> {
  const { id, restored, latest } = comparison;
  const isUnchanged = latest.hasPassword.value && latest.hasPassword.version === restored.hasPassword.version;
  if (!restored.hasPassword.value || isUnchanged || !isUpToDate(comparison, "hasPassword")) return false;
  await tx.deleteFrom("account").where("userId", "=", id).where("providerId", "=", "credential").execute();
  return true;
}

async function removeOldLinks(tx: Tx, comparison: Comparison): Promise<boolean> {
  const { id, restored, latest } = comparison;
  if (!isUpToDate(comparison, "identityHashes")) return false;
  const links = tx.selectFrom("account").select(["id", "accountId"]).where("providerId", "=", oidcProvider);
  const wasRelinked = latest.identityHashes.version > restored.identityHashes.version;
  // A link without an issuer gets a new hash when one is added, so only the version counts for it.
  const oldLinks = (await links.where("userId", "=", id).execute()).filter(
    ({ accountId }) =>
      !latest.identityHashes.value.includes(hashIdentity(accountId)) && (wasRelinked || hasIssuer(accountId)),
  );
  for (const link of oldLinks) await tx.deleteFrom("account").where("id", "=", link.id).execute();
  return oldLinks.length > 0;
}

/**
 * Keeps reset links and notifications from going to an address that the user gave up. The new one isn't in the journal,
 * because a restore must not grant access to it. No mail is delivered under `.invalid` (RFC 2606).
 */
async function disableAddress(tx: Tx, id: string, email: string): Promise<string> {
  const disabled = `${email}.invalid`;
  const isTaken = await tx.selectFrom("user").select("id").where("email", "=", disabled).executeTakeFirst();
  if (isTaken !== undefined) return disableAddress(tx, id, disabled);
  await tx.updateTable("user").set({ email: disabled }).where("id", "=", id).execute();
  return disabled;
}

async function restrictUser(store: Store, tx: Tx, comparison: Comparison, isBlocked: boolean): Promise<UserChanges> {
  const { id, restored, latest } = comparison;
  const audit = (action: string, change: string): Promise<void> =>
    recordAuditEvent(store, tx, { actorId: serverCommandActor, action, subject: id, detail: `${change} ${byRestore}` });
  const user = tx.updateTable("user").where("id", "=", id);
  const demotedTo = findDemotion(comparison);
  if (demotedTo !== undefined) {
    await user.set({ role: demotedTo }).execute();
    await audit("person.changed", demotedTo);
  }
  if (isBlocked) {
    await user.set({ shutOut: store.kind === "postgres" ? true : 1 }).execute();
    await audit("person.changed", "shut-out");
  }
  const lostPassword = await removeOldPassword(tx, comparison);
  if (lostPassword) await audit("access.revoked", "password");
  const lostLink = await removeOldLinks(tx, comparison);
  if (lostLink) await audit("access.revoked", "single sign-on link");
  const { email } = await tx.selectFrom("user").select("email").where("id", "=", id).executeTakeFirstOrThrow();
  const hasMoved = latest.addressHash.value !== restored.addressHash.value && isUpToDate(comparison, "addressHash");
  const lostAddress = hasMoved && !email.endsWith(".invalid");
  if (lostAddress) await audit("person.details-changed", "address");
  const currentEmail = lostAddress ? await disableAddress(tx, id, email) : email;
  return { email: currentEmail, demotedTo, isBlocked, lostPassword, lostLink, lostAddress };
}

/** Leaves each user with only the access that both the backup and the journal give them, even the last owner. */
export async function reapplyAccess(store: Store, tx: Tx, journal: Journal, team: string): Promise<ReappliedAccess> {
  const lifted = new Set(journal.teams[team]?.liftedHashes);
  const blockedHashes = new Set(listBlockedHashes(journal, team)).difference(lifted);
  const accessById = await readAccess(tx, team);
  const users: UserChanges[] = [];
  const withoutAccount = new Set(blockedHashes);
  for (const [id, restored] of accessById) {
    const saved = journal.users[id];
    const comparison = { id, restored, latest: saved ?? restored };
    // After an earlier restore, the same person can have joined again under another ID.
    const isIdentityBlocked = restored.identityHashes.value.some((hash) => blockedHashes.has(hash));
    const wasUnblockedSince = saved !== undefined && !isUpToDate(comparison, "isBlocked");
    const mustBlock = !wasUnblockedSince && (isUserBlocked(journal, id) || isIdentityBlocked);
    const changes = await restrictUser(store, tx, comparison, mustBlock && !restored.isBlocked.value);
    users.push(changes);
    // A blocked account enforces its own block, which an owner can then lift at /people/.
    if (mustBlock || wasUnblockedSince) for (const hash of listHashes(restored)) withoutAccount.delete(hash);
  }
  await blockHashes(tx, withoutAccount);
  const isKnown = (id: string): boolean => accessById.has(id) || id in journal.users || id in journal.erasedPeople;
  const unmatched = Object.entries(journal.earlierBlocks).filter(([id, hashes]) => hashes.length === 0 && !isKnown(id));
  return { users, unmatchedBlocks: unmatched.map(([id]) => id) };
}
