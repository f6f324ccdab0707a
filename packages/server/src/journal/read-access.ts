import type { Kysely } from "kysely";
import { oidcProvider } from "../accounts/account-tables.ts";
import type { AccountTables, AuditTable } from "../accounts/account-tables.ts";
import { hashAddress, hashIdentity } from "../accounts/blocked-identities.ts";
import type { UserAccess } from "./journal.ts";

type Db = Kysely<AccountTables>;
type Versions = Record<Exclude<keyof UserAccess, "team">, number>;
type Entry = Pick<AuditTable, "at" | "action" | "detail">;

/** Ends the detail of an audit entry that repeats a change from the journal. It isn't a new change, so it has no version. */
export const byRestore = "by restore";

/**
 * Identifies a team by the hash of its first audit entry. Unlike the store's ID, that's also in backups from earlier
 * releases. It's empty until there's an entry, which is before there's an account.
 */
export async function readTeamKey(db: Db): Promise<string> {
  return (await db.selectFrom("audit_entry").select("hash").where("sequence", "=", 1).executeTakeFirst())?.hash ?? "";
}

/** @param entries One user's audit entries, in order. */
function computeVersions(entries: readonly Entry[]): Versions {
  const versions = { role: 0, isBlocked: 0, hasPassword: 0, addressHash: 0, identityHashes: 0 };
  let wasBlocked = false;
  for (const { at, action, detail } of entries) {
    const advance = (field: keyof Versions): void => {
      // A later entry has a higher version even if the clock went backward.
      if (!detail.endsWith(byRestore)) versions[field] = Math.max(at, versions[field] + 1);
    };
    if (action.startsWith("password.")) advance("hasPassword");
    if (action.startsWith("single-sign-on.")) advance("identityHashes");
    if (action === "person.details-changed" && detail.includes("address")) advance("addressHash");
    if (action !== "person.changed") continue;
    // Assigning a role also unblocks a user.
    const blocks = detail.startsWith("shut-out");
    if (!blocks) advance("role");
    if (blocks || wasBlocked) advance("isBlocked");
    if (blocks || !detail.endsWith(byRestore)) wasBlocked = blocks;
  }
  return versions;
}

const accessActions = [
  "password.changed",
  "password.renewed",
  "person.changed",
  "person.details-changed",
  "single-sign-on.allowed",
  "single-sign-on.linked",
];

/** Returns each user's access as the journal records it, by user ID. */
export async function readAccess(db: Db, team: string): Promise<ReadonlyMap<string, UserAccess>> {
  // Read the log first, so that a concurrent change can't pair an old value with its successor's version.
  const log = db.selectFrom("audit_entry").select(["subject", "at", "action", "detail"]).orderBy("sequence");
  const entries = Map.groupBy(await log.where("action", "in", accessActions).execute(), ({ subject }) => subject);
  const users = await db.selectFrom("user").select(["id", "email", "role", "shutOut"]).orderBy("email").execute();
  const allMethods = await db.selectFrom("account").select(["userId", "providerId", "accountId"]).execute();
  const methodsByUser = Map.groupBy(allMethods, ({ userId }) => userId);
  return new Map(
    users.map(({ id, email, role, shutOut }) => {
      const versions = computeVersions(entries.get(id) ?? []);
      const methods = methodsByUser.get(id) ?? [];
      const links = methods.filter(({ providerId }) => providerId === oidcProvider);
      const hasPassword = methods.some(({ providerId }) => providerId === "credential");
      const identityHashes = links.map(({ accountId }) => hashIdentity(accountId));
      const access: UserAccess = {
        team,
        role: { value: role, version: versions.role },
        isBlocked: { value: Boolean(shutOut), version: versions.isBlocked },
        hasPassword: { value: hasPassword, version: versions.hasPassword },
        addressHash: { value: hashAddress(email), version: versions.addressHash },
        identityHashes: { value: identityHashes, version: versions.identityHashes },
      };
      return [id, access];
    }),
  );
}
