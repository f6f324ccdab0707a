import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Configuration } from "oidc-provider";
import { describe, expect, it, onTestFinished } from "vitest";
import { writeMigratedSqlite } from "../data/migrated.fixture.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { toCookieHeader } from "../testing/cookies.ts";
import { getAccountDatabase } from "./account-tables.ts";
import type { OidcSettings } from "./oidc-client.ts";
import { origin, signInWithSso, startProvider } from "./oidc.fixture.ts";
import type { RoleRules } from "./sync-profile.ts";
import { createUser } from "./users.fixture.ts";
import { createTestSettings } from "./team-settings.fixture.ts";
import { createTeam } from "./team.ts";

/** Starts a provider and a team in which the group "leads" maps to editor. Ada is in that group. */
async function setUp(
  configuration: Configuration = {},
  oidc: Partial<OidcSettings> = {},
  groups = ["leads"],
  rules: Partial<RoleRules> = {},
) {
  const dataDir = mkdtempSync(join(tmpdir(), "fieldbook-oidc-"));
  await writeMigratedSqlite(dataDir);
  const store = await openFieldbookStore({ dataDir });
  const provider = await startProvider(configuration);
  onTestFinished(async () => {
    provider.stop();
    await store.close();
    rmSync(dataDir, { recursive: true });
  });
  provider.claims.set("ada", { groups: ["leads"] });
  const roles = new Map(groups.map((group) => [group, "editor" as const]));
  const roleRules = { defaultRole: "reader", claim: "groups", roles, ...rules } as const;
  const settings = { ...createTestSettings(origin), roleRules, oidc: { ...provider.oidc, ...oidc } };
  const log: unknown[] = [];
  const team = createTeam({ store, settings, onError: (error) => log.push(error) });
  return { settings, store, provider, team, log, signIn: async () => (await signInWithSso(team, "ada")).actor };
}

const standardClaims = { openid: ["sub"], email: ["email"], profile: ["name"] };

describe("roles from groups", () => {
  it.for([[[]], [["sales"]], [undefined]])("fall back to the default when the groups become %j", async ([groups]) => {
    const { provider, signIn, log } = await setUp();
    expect((await signIn())?.role).toBe("editor");
    provider.claims.set("ada", { groups });
    expect((await signIn())?.role).toBe("reader");
    expect(log).toEqual(groups === undefined ? [expect.stringContaining('no "groups" claim')] : []);
  });

  it.for([
    ["realm_access.roles", "realm_access", { roles: ["leads"] }],
    ["https://example.org/roles", "https://example.org/roles", ["leads"]],
  ] as const)("can come from the claim %s", async ([claim, key, value]) => {
    const claims = { ...standardClaims, profile: [key] };
    const { provider, signIn, log } = await setUp({ claims }, {}, ["leads"], { claim });
    provider.claims.set("ada", { [key]: value });
    expect((await signIn())?.role).toBe("editor");
    expect(log).toEqual([]);
  });

  it("never demote an owner", async () => {
    const { provider, team, signIn } = await setUp();
    const { person: owner } = await createUser(team.accounts, "Ada");
    await team.accounts.allowSingleSignOn(owner, owner.id);
    provider.claims.set("ada", { groups: [] });
    expect(await signIn()).toMatchObject({ id: owner.id, role: "owner" });
  });

  it("leave an assigned role alone without FIELDBOOK_OIDC_ROLES", async () => {
    const { team, signIn } = await setUp({}, {}, []);
    const { person: owner } = await createUser(team.accounts, "Root");
    await team.accounts.updateUser(owner, (await signIn())!.id, "editor");
    expect((await signIn())?.role).toBe("editor");
  });
});

describe("the OIDC client", () => {
  const groupsOnlyInUserInfo: Configuration = {
    findAccount: (_context, sub) => ({
      accountId: sub,
      claims: (use) => ({ sub, email: "ada@example.org", ...(use === "userinfo" && { groups: ["leads"] }) }),
    }),
  };

  it.for<[string, Configuration, Partial<OidcSettings>?]>([
    ["sends groups only for the groups scope", { claims: { ...standardClaims, groups: ["groups"] } }],
    [
      "needs a custom scope",
      { claims: { ...standardClaims, teams: ["groups"] } },
      { scopes: ["openid", "email", "teams"] },
    ],
    ["sends groups only in UserInfo", groupsOnlyInUserInfo],
    ["sends every claim only in UserInfo", { conformIdTokenClaims: true }],
    ["supports only client_secret_basic", { clientAuthMethods: ["client_secret_basic"] }],
    [
      "supports only client_secret_post",
      {
        clientAuthMethods: ["client_secret_post"],
        clientDefaults: { token_endpoint_auth_method: "client_secret_post" },
      },
    ],
  ])("works with a provider that %s", async ([, configuration, oidc]) => {
    const { signIn, log } = await setUp(configuration, oidc);
    expect(await signIn()).toMatchObject({ role: "editor" });
    expect(log).toEqual([]);
  });

  it.for([
    ["/token", "Token endpoint"],
    ["/me", "UserInfo endpoint"],
  ] as const)("times out on %s, logs it, and keeps the user's role", async ([path, label]) => {
    const { provider, team, signIn, log } = await setUp(groupsOnlyInUserInfo, { timeoutMs: 3_000 });
    await signIn();
    provider.hanging.add(path);
    expect(await signIn()).toBeUndefined();
    expect(log).toEqual([expect.stringMatching(`${label}: .*no response within 3 s`)]);
    expect(await team.accounts.listUsers()).toMatchObject([{ role: "editor" }]);
  });

  it("rejects another issuer, even one that has users, unless it's configured", async () => {
    const other = await startProvider();
    onTestFinished(other.stop);
    const alias = createServer((_request, response) => {
      response.writeHead(302, { Location: other.oidc.discoveryUrl }).end();
    });
    await once(alias.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => alias.close().closeAllConnections());
    const discoveryUrl = `http://127.0.0.1:${(alias.address() as AddressInfo).port}/.well-known/openid-configuration`;
    other.claims.set("ada", { groups: ["leads"] });
    const { store, settings, log } = await setUp({}, { discoveryUrl });
    const restart = (issuer?: string) =>
      createTeam({
        store,
        settings: { ...settings, oidc: { ...settings.oidc, issuer } },
        onError: (error) => log.push(error),
      });
    const start = async (issuer?: string) =>
      (await restart(issuer).createRoutes().request(`${origin}/sign-in/oidc/`)).headers.get("Location");
    expect(await start()).toContain("error=provider_away");
    expect(log.splice(0)).toEqual([
      expect.stringContaining(`"${other.issuer}". If that's your provider, set FIELDBOOK_OIDC_ISSUER`),
    ]);
    expect((await signInWithSso(restart(other.issuer), "ada")).actor?.role).toBe("editor");
    expect(log).toEqual([]);
    expect(await start()).toContain("error=provider_away");
    expect(log).toEqual([expect.stringMatching(/FIELDBOOK_OIDC_DISCOVERY_URL doesn't match/)]);
    expect(await start(`${other.issuer}/other`)).toContain("error=provider_away");
  });

  it("truncates a long name without splitting a character", async () => {
    const { provider, signIn } = await setUp();
    provider.claims.set("ada", { name: `a${"\u{1F600}".repeat(2_500)}` });
    expect((await signIn())?.name).toBe(`a${"\u{1F600}".repeat(39)}`);
  });
});

describe("a failed sign-in", () => {
  it.for([
    ["access_denied", "assigned to the application", "denied the sign-in"],
    ["invalid_scope", "FIELDBOOK_OIDC_SCOPES", "contact your administrator"],
    ["unheard_of", "settings at the provider", "contact your administrator"],
  ] as const)("explains the provider's %s", async ([error, advice, message]) => {
    const { provider, team, log } = await setUp();
    const started = await team.createRoutes().request(`${origin}/sign-in/oidc/`);
    const state = new URL(started.headers.get("Location") ?? "").searchParams.get("state") ?? "";
    const query = new URLSearchParams({ error, error_description: "two\nlines", state, iss: provider.issuer });
    const response = await team.createRoutes().request(`${origin}/api/auth/callback/oidc?${query.toString()}`, {
      headers: { Cookie: toCookieHeader(started.headers) },
    });
    const page = await team.createRoutes().request(new URL(response.headers.get("Location") ?? "", origin));
    expect(await page.text()).toContain(message);
    expect(log).toEqual([expect.stringContaining(`"${error}: two\\nlines"`)]);
    expect(log[0]).toContain(advice);
  });

  it("explains a missing email address", async () => {
    const { provider, team, log } = await setUp();
    provider.claims.set("ada", { email: undefined });
    const { to, actor } = await signInWithSso(team, "ada");
    expect(actor).toBeUndefined();
    expect(await (await team.createRoutes().request(origin + to)).text()).toContain("send your email address");
    expect(log).toEqual([expect.stringContaining("sent no email address")]);
  });
});

describe("an invitee who uses SSO", () => {
  it.for([
    { invited: "contributor", verified: true, groups: [], role: "contributor", open: 0 },
    { invited: "owner", verified: true, groups: [], role: "editor", open: 0 },
    { invited: "editor", verified: true, groups: ["leads"], role: "reader", open: 0 },
    { invited: "editor", verified: false, groups: [], role: "reader", open: 1 },
    { invited: "editor", verified: undefined, groups: [], role: "reader", open: 1 },
  ] as const)("gets the right role: %j", async ({ invited, verified, groups, role, open }) => {
    const { store, provider, team, signIn } = await setUp({}, {}, [...groups]);
    const { person: owner } = await createUser(team.accounts, "Root");
    await team.invitations.invite(owner, invited, ["ada@example.org"]);
    provider.claims.set("ada", { email_verified: verified, groups: [] });
    expect((await signIn())?.role).toBe(role);
    expect(await team.accounts.listInvitations()).toHaveLength(open);
    const stored = getAccountDatabase(store).selectFrom("invitation").select("id");
    expect(await stored.where("email", "=", "ada@example.org").execute()).toHaveLength(open);
  });
});

describe("with FIELDBOOK_OIDC_DEFAULT_ROLE=none", () => {
  it("only group members get an account or a session", async () => {
    const { provider, team, signIn, log } = await setUp({}, {}, ["leads"], { defaultRole: "none" });
    const { to } = await signInWithSso(team, "grace");
    expect(await (await team.createRoutes().request(origin + to)).text()).toContain("in a group that has access");
    expect(await team.accounts.listUsers()).toEqual([]);
    expect(log).toEqual([expect.stringContaining("no group in FIELDBOOK_OIDC_ROLES")]);
    expect((await signIn())?.role).toBe("editor");
    provider.claims.set("ada", { groups: ["sales"] });
    expect(await signIn()).toBeUndefined();
  });

  it("and no FIELDBOOK_OIDC_ROLES, new users need an invitation for a verified address", async () => {
    const { provider, team, signIn } = await setUp({}, {}, [], { defaultRole: "none" });
    const { person: owner } = await createUser(team.accounts, "Root");
    await team.invitations.invite(owner, "contributor", ["ada@example.org"]);
    expect((await signInWithSso(team, "ada")).to).toContain("unverified_email");
    for (const login of ["ada", "grace"]) provider.claims.set(login, { email_verified: true });
    expect((await signInWithSso(team, "grace")).to).toContain("not_invited");
    expect([(await signIn())?.role, (await signIn())?.role]).toEqual(["contributor", "contributor"]);
  });

  it("owners need no group", async () => {
    const { provider, team, signIn } = await setUp({}, {}, ["leads"], { defaultRole: "none" });
    const { person: owner } = await createUser(team.accounts, "Ada");
    await team.accounts.allowSingleSignOn(owner, owner.id);
    provider.claims.set("ada", { groups: [] });
    expect((await signIn())?.role).toBe("owner");
  });
});

it("FIELDBOOK_OIDC_DOMAINS admits only verified addresses in exactly those domains", async () => {
  const { provider, team } = await setUp({}, {}, [], { domains: ["example.org"] });
  for (const [email, verified, error] of [
    ["ada@notexample.org", true, "wrong_domain"],
    ["ada@sub.example.org", true, "wrong_domain"],
    ["ada@example.org", undefined, "unverified_email"],
    ["Ada@Example.org", true, null],
  ] as const) {
    provider.claims.set("ada", { email, email_verified: verified });
    const { to, actor } = await signInWithSso(team, "ada");
    expect([new URL(to, origin).searchParams.get("error"), actor !== undefined]).toEqual([error, error === null]);
  }
});

it("FIELDBOOK_PASSWORDS=owners denies other users' passwords, invitation links, and resets", async () => {
  const { store, settings, team } = await setUp();
  const { person: owner } = await createUser(team.accounts, "Root");
  const { person: bob } = await createUser(team.accounts, "Bob", await team.accounts.invite(owner, "editor"));
  const { accounts } = createTeam({ store, settings: { ...settings, passwords: "owners" }, onError: () => undefined });
  const [email, password] = ["bob@example.org", "correct horse battery"];
  expect(await accounts.signIn("root@example.org", password, new Headers())).toBeDefined();
  expect(await accounts.signIn(email, password, new Headers())).toBeUndefined();
  expect(await team.accounts.listSessions(bob)).toHaveLength(1);
  await expect(createUser(accounts, "Eve", await accounts.invite(owner, "reader"))).rejects.toThrow("Only owners");
  expect(await accounts.listInvitations()).toHaveLength(1);
  const reset = await accounts.issuePasswordReset(owner, bob.id);
  await expect(accounts.accept(reset, { name: "", email, password }, new Headers())).rejects.toThrow("Only owners");
});
