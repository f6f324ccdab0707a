import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import type { Role } from "../accounts/actor.ts";
import { origin } from "../accounts/fake-provider.fixture.ts";
import type { FakeProvider } from "../accounts/fake-provider.fixture.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { createTeam } from "../accounts/team.ts";
import { createUser } from "../accounts/users.fixture.ts";
import type { StoreTest } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { backUp, restore } from "./journaled-backups.ts";
import type { RestoreOptions } from "./journaled-backups.ts";

export const password = "correct horse battery";

export function createBackupDir(): string {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-journal-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  return dir;
}

/** Runs a team on a store. Its SSO admits everyone, and the group "leads" are editors. */
function runTeam(store: Store, dir: string, provider: FakeProvider | undefined) {
  const roleRules = { defaultRole: "reader", claim: "groups", roles: new Map([["leads", "editor"]] as const) } as const;
  const settings = { ...createTestSettings(origin), oidc: provider?.oidc, roleRules };
  const team = createTeam({ store, settings, onError: () => undefined });
  const { accounts } = team;
  return {
    store,
    accounts,
    backUp: (name: string) => backUp(store, join(dir, name)),
    canSignIn: async (email: string, text = password) =>
      (await accounts.signIn(email, text, new Headers())) !== undefined,
    signInWithSso: (sub: string, claims: object = {}) =>
      provider!.signIn(team, {
        claims: { sub, email: `${sub}@example.org`, email_verified: true, groups: [], ...claims },
      }),
    /** Returns each user's role, or "blocked", by name. */
    listRoles: async () =>
      Object.fromEntries((await accounts.listUsers()).map((user) => [user.name, user.shutOut ? "blocked" : user.role])),
  };
}

/** Starts a team whose owner is Root, and whose backups go in `dir`. */
export async function startTeam(stores: StoreTest, dir: string, provider?: FakeProvider, now?: () => number) {
  const live = runTeam(await stores.open(now), dir, provider);
  const root = await createUser(live.accounts, "Root");
  return {
    ...live,
    root,
    owner: root.person,
    addUser: async (name: string, role: Role) =>
      createUser(live.accounts, name, await live.accounts.invite(root.person, role)),
    restore: async (name: string, options?: RestoreOptions, from = dir) => {
      const settings = await stores.migratedSettings();
      const report = await restore(join(from, name), settings, openFieldbookStore, options);
      const store = await openFieldbookStore(settings);
      onTestFinished(() => store.close());
      return { ...runTeam(store, dir, provider), report };
    },
  };
}
