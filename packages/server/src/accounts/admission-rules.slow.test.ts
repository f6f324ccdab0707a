import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { snapshotRows } from "../data/snapshot.fixture.ts";
import type { Store } from "../data/store.ts";
import { removePerson } from "../personal-data/remove-person.ts";
import { getAccountDatabase } from "./account-tables.ts";
import { origin, startFakeProvider } from "./fake-provider.fixture.ts";
import type { FakeProvider } from "./fake-provider.fixture.ts";
import { signInProblems } from "./pages/account-templates.ts";
import { denials } from "./sso-failures.ts";
import { readTeamSettings } from "./team-settings.ts";
import { createTeam } from "./team.ts";
import { createUser } from "./users.fixture.ts";

let provider: FakeProvider;
beforeAll(async () => void (provider = await startFakeProvider()));
afterAll(() => provider.stop());

function startTeam(store: Store, { role = "", groups = "", domains = "" } = {}) {
  const environment = {
    FIELDBOOK_ACCOUNTS: "on",
    FIELDBOOK_SECRET: "s".repeat(32),
    FIELDBOOK_OIDC_DISCOVERY_URL: provider.oidc.discoveryUrl,
    FIELDBOOK_OIDC_CLIENT_ID: provider.oidc.clientId,
    FIELDBOOK_OIDC_CLIENT_SECRET: provider.oidc.clientSecret,
    FIELDBOOK_OIDC_DEFAULT_ROLE: role,
    FIELDBOOK_OIDC_ROLES: groups,
    FIELDBOOK_OIDC_DOMAINS: domains,
  };
  const log: unknown[] = [];
  const settings = readTeamSettings(environment, origin)!;
  const team = createTeam({ store, settings, onError: (error) => log.push(error) });
  const signIn = (sub: string, claims: object = {}) =>
    provider.signIn(team, {
      claims: { sub, email: `${sub}@example.org`, email_verified: true, groups: [], ...claims },
    });
  return { accounts: team.accounts, signIn, log };
}

const everyone = ["existing", "invited", "member", "stranger"];
const chosen = ["existing", "invited"];
const groups = "eng=editor";
const domains = "example.org";

it("explains every denial to the user", () => {
  expect(Object.keys(denials).filter((denial) => signInProblems[denial] === undefined)).toEqual([]);
});

describeEachStore(
  ({ open }) => {
    it.for([
      [{}, chosen],
      [{ groups }, [...chosen, "member"]],
      [{ role: "none" }, chosen],
      [{ role: "none", groups }, ["member"]],
      [{ role: "reader" }, everyone],
      [{ role: "reader", groups }, everyone],
      [{ domains }, everyone],
      [{ domains, groups }, everyone],
      [{ domains, role: "none" }, chosen],
      [{ domains, role: "none", groups }, ["member"]],
      [{ domains, role: "reader" }, everyone],
      [{ domains, role: "reader", groups }, everyone],
    ] as const)("with %j, admits %j", async ([rules, expected]) => {
      const store = await open();
      const before = startTeam(store, { role: "reader" });
      const { person: owner } = await createUser(before.accounts, "Root");
      const { signIn, log } = startTeam(store, rules);
      for (const domain of [domains, "other.example"]) {
        await before.signIn(`existing@${domain}`, { email: `existing@${domain}` });
        await before.accounts.invite(owner, "reader", `invited@${domain}`);
        const admitted: string[] = [];
        for (const name of everyone) {
          const email = `${name}@${domain}`;
          log.length = 0;
          const { actor } = await signIn(email, { email, groups: name === "member" ? ["eng"] : ["sales"] });
          if (actor === undefined) expect(log).toEqual([expect.stringContaining("If they should have access")]);
          else admitted.push(name);
        }
        expect(admitted, domain).toEqual("domains" in rules && domain !== domains ? [] : expected);
      }
    });

    it.for([{}, { groups }, { domains }])("with %j, doesn't trust an unverified address", async (rules) => {
      const { accounts, signIn } = startTeam(await open(), rules);
      await accounts.invite((await createUser(accounts, "Root")).person, "editor", "ada@example.org");
      for (const verified of [false, "false", undefined]) {
        expect((await signIn("ada", { email_verified: verified })).actor).toBeUndefined();
      }
      expect([(await accounts.listUsers()).length, (await accounts.listInvitations()).length]).toEqual([1, 1]);
    });

    it("asks for an approval if the address already has an account", async () => {
      const { accounts, signIn, log } = startTeam(await open());
      const { person: owner } = await createUser(accounts, "Root");
      expect((await signIn("root")).error).toBe("account_not_linked");
      expect(log).toEqual([expect.stringContaining("approve single sign-on")]);
      await accounts.allowSingleSignOn(owner, owner.id);
      expect((await signIn("root")).actor).toEqual(owner);
    });

    it("recovers after the provider drops its second discovery request", async () => {
      const flaky = await startFakeProvider();
      onTestFinished(flaky.stop);
      flaky.dropped.add(2);
      const log: unknown[] = [];
      const settings = { publicUrl: origin, secret: "s".repeat(32), trustedProxies: 0 };
      const oidc = { ...flaky.oidc, timeoutMs: 1_000 };
      const team = createTeam({
        store: await open(),
        settings: { ...settings, oidc },
        onError: (error) => log.push(error),
      });
      const start = async () => (await team.createRoutes().request(`${origin}/sign-in/oidc/`)).headers.get("Location");
      expect(await start()).toContain("error=provider_away");
      expect(log).toEqual([expect.stringContaining("no response within 1 s")]);
      const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 60_000);
      onTestFinished(() => clock.mockRestore());
      expect(await start()).toContain("/authorize");
    });
  },
  ["sqlite"],
);

describeEachStore(({ open }) => {
  it("keeps an erased user blocked until an owner invites them again", async () => {
    const store = await open();
    const { accounts, signIn } = startTeam(store, { role: "reader" });
    const { person: owner } = await createUser(accounts, "Root");
    const { person: pat } = await createUser(accounts, "Pat", await accounts.invite(owner, "reader"));
    const [mallory, leaver] = [(await signIn("mallory")).actor!, (await signIn("leaver")).actor!];
    for (const { id } of [mallory, pat]) await accounts.updateUser(owner, id, "shut-out");
    for (const { id } of [mallory, pat, leaver])
      await removePerson(store, { personId: id, by: owner.id, texts: "kept" });

    expect((await signIn("mallory", { email: "new@example.org" })).error).toBe("blocked_identity");
    expect((await signIn("recreated", { email: "Mallory@example.org" })).error).toBe("blocked_identity");
    expect((await signIn("pat")).error).toBe("blocked_identity");
    expect((await snapshotRows(store)).join("\n")).not.toMatch(/mallory|pat@/i);
    const rows = await getAccountDatabase(store).selectFrom("blocked_identity").select("user_id").distinct().execute();
    expect(rows).toEqual([{ user_id: "" }]);
    expect((await signIn("leaver")).actor?.role).toBe("reader");

    await accounts.invite(owner, "editor", "mallory@example.org");
    expect((await signIn("mallory", { email_verified: false })).error).toBe("blocked_identity");
    const rejoined = (await signIn("mallory")).actor!;
    expect(rejoined.role).toBe("editor");
    await removePerson(store, { personId: rejoined.id, by: owner.id, texts: "kept" });
    expect((await signIn("mallory")).actor?.role).toBe("reader");
    expect((await signIn("pat")).error).toBe("blocked_identity");
  });
});
