import { sql } from "kysely";
import { expect, it, onTestFinished, vi } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { StoreSettings } from "../data/store.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { AccessSnapshot } from "./access-snapshot.ts";
import { getAccountDatabase, oidcProvider } from "./account-tables.ts";
import { Accounts } from "./accounts.ts";
import { createApiToken } from "./api-tokens.ts";
import { createTestSettings } from "./team-settings.fixture.ts";
import type { TeamSettings } from "./team-settings.ts";
import { createUser } from "./users.fixture.ts";

const dayMs = 24 * 60 * 60 * 1_000;
const settings = createTestSettings("http://127.0.0.1:4321");

const createRequest = (headers: Record<string, string>): Request => new Request(settings.publicUrl, { headers });

async function createTeam(storeSettings: StoreSettings) {
  vi.useFakeTimers({ toFake: ["Date", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const store = await openFieldbookStore(storeSettings);
  onTestFinished(() => store.close());
  const accounts = new Accounts(store, settings);
  const ada = await createUser(accounts, "Ada");
  const bob = await createUser(accounts, "Bob", await accounts.invite(ada.person, "reader"));
  const takeSnapshot = async (changes: Partial<TeamSettings> = {}) => {
    const snapshot = new AccessSnapshot(store, { ...settings, ...changes });
    await snapshot.refresh();
    const canRead = async ({ cookie, person }: typeof ada) =>
      (await snapshot.findReader(createRequest({ Cookie: cookie }))) === person.id;
    return { snapshot, whoCanRead: async () => ({ ada: await canRead(ada), bob: await canRead(bob) }) };
  };
  return { store, db: getAccountDatabase(store), ada, bob, takeSnapshot };
}

describeEachStore(({ migratedSettings }) => {
  it("ends a session that's been idle for a week, without another read", async () => {
    const { whoCanRead } = await (await createTeam(await migratedSettings())).takeSnapshot();
    vi.advanceTimersByTime(7 * dayMs - 1_000);
    expect(await whoCanRead()).toEqual({ ada: true, bob: true });
    vi.advanceTimersByTime(2_000);
    expect(await whoCanRead()).toEqual({ ada: false, bob: false });
  });

  it("applies the shorter age limit to an SSO user", async () => {
    const { db, bob, takeSnapshot } = await createTeam(await migratedSettings());
    await db.updateTable("account").set({ providerId: oidcProvider }).where("userId", "=", bob.person.id).execute();
    const { whoCanRead } = await takeSnapshot();
    expect(await whoCanRead()).toEqual({ ada: true, bob: true });
    vi.advanceTimersByTime(dayMs + 1_000);
    expect(await whoCanRead()).toEqual({ ada: true, bob: false });
  });

  it("omits a password session that only owners may have", async () => {
    const { takeSnapshot } = await createTeam(await migratedSettings());
    expect(await (await takeSnapshot({ passwords: "owners" })).whoCanRead()).toEqual({ ada: true, bob: false });
  });

  it("rejects a cookie that was signed with another secret", async () => {
    const { takeSnapshot } = await createTeam(await migratedSettings());
    expect(await (await takeSnapshot({ secret: "x".repeat(32) })).whoCanRead()).toEqual({ ada: false, bob: false });
  });

  it("notices a change that isn't in the audit log within a minute", async () => {
    const { db, bob, takeSnapshot } = await createTeam(await migratedSettings());
    const { snapshot, whoCanRead } = await takeSnapshot();
    await sql`update "user" set "shutOut" = true where id = ${bob.person.id}`.execute(db);
    vi.advanceTimersByTime(50_000);
    await snapshot.refresh();
    expect(await whoCanRead()).toEqual({ ada: true, bob: false });
  });

  it("drops an owner's token when it expires", async () => {
    const { store, db, ada, takeSnapshot } = await createTeam(await migratedSettings());
    const [expired, valid] = [
      await createApiToken(store, ada.person, { name: "expired", scope: "read" }),
      await createApiToken(store, ada.person, { name: "valid", scope: "read" }),
    ];
    await db.updateTable("api_token").set({ expires_at: 1 }).where("name", "=", "expired").execute();
    const { snapshot } = await takeSnapshot();
    const isAccepted = (token: string) => snapshot.hasOwnerToken(createRequest({ Authorization: `Bearer ${token}` }));
    expect([isAccepted(expired), isAccepted(valid)]).toEqual([false, true]);
  });
});
