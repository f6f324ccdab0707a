import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import type { Store } from "../data/store.ts";
import { toCookieHeader } from "../testing/cookies.ts";
import { getAccountDatabase } from "./account-tables.ts";
import { client, origin, signInAtProvider, signInWithSso, startProvider } from "./oidc.fixture.ts";
import type { TestProvider } from "./oidc.fixture.ts";
import { createTeam } from "./team.ts";
import type { Team } from "./team.ts";
import { createTestSettings } from "./team-settings.fixture.ts";

let dir = "";
let store: Store;
let provider: TestProvider;
let issuer = "";

beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), "fieldbook-oidc-"));
  store = await openFieldbookStore({ dataDir: dir });
  provider = await startProvider();
  ({ issuer } = provider);
  provider.claims.set("grace", { name: "Grace", email_verified: true });
}, 30_000);

afterAll(async () => {
  provider.stop();
  await store.close();
  rmSync(dir, { recursive: true });
});

it("creates a reader on first SSO sign-in and rejects an unsolicited callback", async () => {
  const discoveryUrl = `${issuer}/.well-known/openid-configuration`;
  const settings = createTestSettings(origin);
  const team = createTeam({ store, settings: { ...settings, oidc: { ...client, discoveryUrl } } });
  const started = await team.createRoutes().request(`${origin}/sign-in/oidc/`);
  expect(started.status).toBe(303);
  const location = started.headers.get("Location") ?? "";
  expect(new URL(location).searchParams.get("code_challenge_method")).toBe("S256");
  const callbackUrl = await signInAtProvider(location);
  const stolen = await team.createRoutes().request(callbackUrl);
  expect(await team.accounts.identify(new Headers({ Cookie: toCookieHeader(stolen.headers) }))).toBeUndefined();
  const second = await team
    .createRoutes()
    .request(`${origin}/sign-in/oidc/?to=${encodeURIComponent("/threads/1/?a=b&c=d")}`);
  const response = await signInAtProvider(second.headers.get("Location") ?? "");
  const signedIn = await team.createRoutes().request(response, { headers: { Cookie: toCookieHeader(second.headers) } });
  expect([signedIn.status, signedIn.headers.get("Location")]).toEqual([302, "/threads/1/?a=b&c=d"]);
  const malicious = await team.createRoutes().request(`${origin}/sign-in/oidc/?to=//evil.example`);
  const maliciousCallback = await signInAtProvider(malicious.headers.get("Location") ?? "");
  const redirect = await team.createRoutes().request(maliciousCallback, {
    headers: { Cookie: toCookieHeader(malicious.headers) },
  });
  expect(redirect.headers.get("Location")).toBe("/");
  const actor = await team.accounts.identify(new Headers({ Cookie: toCookieHeader(signedIn.headers) }));
  expect(actor).toMatchObject({ name: "Grace", role: "reader" });
}, 30_000);

const withOidc = (oidc: object, onError?: (error: unknown) => void): Team => {
  const discoveryUrl = `${issuer}/.well-known/openid-configuration`;
  const settings = { ...createTestSettings(origin), oidc: { ...client, discoveryUrl, ...oidc } };
  return createTeam({ store, settings, onError });
};

it("derives a name if the provider sends none", async () => {
  expect((await signInWithSso(withOidc({}), "nameless")).actor).toMatchObject({ name: "nameless" });
}, 30_000);

it("links a password account to SSO once an owner approves", async () => {
  const team = withOidc({});
  const ada = { name: "Ada", email: "ada@example.org", password: "correct horse battery" };
  const signedIn = await team.accounts.accept((await team.accounts.setUp()) ?? "", ada, new Headers());
  const owner = (await team.accounts.identify(new Headers({ Cookie: toCookieHeader(signedIn) })))!;
  const rejected = await signInWithSso(team, "ada");
  expect([rejected.to, rejected.actor]).toEqual([expect.stringContaining("error=account_not_linked"), undefined]);
  await team.accounts.allowSingleSignOn(owner, owner.id);
  expect((await signInWithSso(team, "ada")).actor).toEqual(owner);
  expect(await team.accounts.signIn(ada.email, ada.password, new Headers())).toBeDefined();
}, 30_000);

it("logs which setting the provider rejected", async () => {
  const errors: unknown[] = [];
  const record = (error: unknown): void => void errors.push(error);
  const { to } = await signInWithSso(withOidc({ clientSecret: "wrong" }, record), "grace");
  expect(to).toContain("error=invalid_code");
  const brokenServer = createServer((request) => request.socket.destroy());
  await new Promise<void>((resolve) => brokenServer.listen(0, "127.0.0.1", resolve));
  const host = `127.0.0.1:${(brokenServer.address() as AddressInfo).port}`;
  for (const discoveryUrl of [`${issuer}/nowhere`, `http://${host}/`]) {
    const unreachable = await withOidc({ discoveryUrl }, record).createRoutes().request(`${origin}/sign-in/oidc/`);
    expect(unreachable.headers.get("Location")).toContain("error=provider_away");
  }
  brokenServer.close();
  expect(errors).toEqual([
    expect.stringContaining("FIELDBOOK_OIDC_CLIENT_SECRET"),
    expect.stringContaining("FIELDBOOK_OIDC_DISCOVERY_URL: the provider returned 404"),
    expect.stringContaining(`FIELDBOOK_OIDC_DISCOVERY_URL: ${host} is unreachable`),
  ]);
}, 30_000);

it("syncs the role, name, and address, and stores no provider tokens", async () => {
  const roleRules = {
    defaultRole: "contributor",
    claim: "groups",
    roles: new Map([["leads", "editor" as const]]),
  } as const;
  const discoveryUrl = `${issuer}/.well-known/openid-configuration`;
  const settings = { ...createTestSettings(origin), oidc: { ...client, discoveryUrl }, roleRules };
  const team = createTeam({ store, settings });
  expect((await signInWithSso(team, "linus")).actor).toMatchObject({ role: "contributor" });
  provider.claims.set("linus", { groups: ["staff", "leads"], name: "Linus II", email: "second@example.org" });
  const { actor } = await signInWithSso(team, "linus");
  expect(actor).toMatchObject({ name: "Linus II", role: "editor" });
  const user = (await team.accounts.listUsers()).find(({ id }) => id === actor?.id);
  expect(user?.email).toBe("second@example.org");
  const rows = await getAccountDatabase(store)
    .selectFrom("account")
    .selectAll()
    .where("providerId", "=", "oidc")
    .execute();
  expect(rows.length).toBeGreaterThan(0);
  for (const account of rows) expect(account).toMatchObject({ accessToken: null, refreshToken: null, idToken: null });
}, 30_000);

it("ends an SSO session after a day, even if it's active", async () => {
  const team = withOidc({});
  const started = await team.createRoutes().request(`${origin}/sign-in/oidc/`);
  const callbackUrl = await signInAtProvider(started.headers.get("Location") ?? "", "leaver");
  const signedIn = await team
    .createRoutes()
    .request(callbackUrl, { headers: { Cookie: toCookieHeader(started.headers) } });
  const headers = new Headers({ Cookie: toCookieHeader(signedIn.headers) });
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  vi.advanceTimersByTime(23 * 3_600_000);
  expect(await team.accounts.identify(headers)).toBeDefined();
  vi.advanceTimersByTime(2 * 3_600_000);
  expect(await team.accounts.identify(headers)).toBeUndefined();
}, 30_000);
