import { Hono } from "hono";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { writeMigratedSqlite } from "../data/migrated.fixture.ts";
import type { Store } from "../data/store.ts";
import { getAccountDatabase } from "./account-tables.ts";
import type { Mail } from "../mail/mail-server.ts";
import type { Role } from "./actor.ts";
import { toCookieHeader } from "../testing/cookies.ts";
import { createUserPerRole } from "./users.fixture.ts";
import { createTeam } from "./team.ts";
import type { Team } from "./team.ts";
import { buildSignInUrl } from "./return-url.ts";
import { createTestSettings } from "./team-settings.fixture.ts";

const emails: Mail[] = [];
const origin = "http://localhost:4321";
const settings = createTestSettings(origin, 1);
const roles: readonly Role[] = ["reader", "contributor", "editor", "owner"];

let dir = "";
let store: Store;
let team: Team;
let app: Hono;
const cookies = new Map<Role | "anonymous", string>();

/** Extracts the one-time link from a page. */
const extractLink = (page: string): string => /<code data-link>([^<]+)<\/code>/.exec(page)?.[1] ?? "";

beforeEach(async () => {
  emails.length = 0;
  dir = mkdtempSync(join(tmpdir(), "fieldbook-team-"));
  await writeMigratedSqlite(dir);
  store = await openFieldbookStore({ dataDir: dir });
  team = createTeam({ store, settings, deliver: async (mail) => void emails.push(mail) });
  app = new Hono();
  app.route("/", team.createRoutes());
  app.get("*", (context) => context.html("<p>a private chapter"));
  await createUserPerRole(team.accounts, roles.slice(0, 3), cookies);
}, 60_000);

afterEach(async () => {
  await store.close();
  rmSync(dir, { recursive: true });
});

interface SendOptions {
  readonly who?: Role | "anonymous";
  readonly form?: Record<string, string>;
  readonly headers?: Record<string, string>;
}

async function send(path: string, { who = "anonymous", form, headers = {} }: SendOptions = {}): Promise<Response> {
  const method = form === undefined ? "GET" : "POST";
  const allHeaders = {
    Accept: "text/html",
    "Sec-Fetch-Site": "same-origin",
    Cookie: cookies.get(who) ?? "",
    ...headers,
  };
  return app.request(origin + path, {
    method,
    headers: allHeaders,
    body: form && new URLSearchParams(form),
  });
}

describe("a team's handbook", { timeout: 60_000 }, () => {
  it("is readable only by members", async () => {
    for (const path of [
      "/",
      "/operate/queues/",
      "/book.html",
      "/search-index/company-0.1a.json",
      "/llms.txt",
      "/pages/a/b.md",
      "/_astro/page.js",
    ]) {
      const rejected = await send(path);
      expect([rejected.status, rejected.headers.get("Location")], path).toEqual([303, buildSignInUrl(path)]);
      expect((await send(path, { headers: { Accept: "*/*" } })).status, path).toBe(401);
      for (const who of roles) {
        const allowed = await send(path, { who });
        expect([allowed.status, allowed.headers.get("Cache-Control")], path).toEqual([200, "private, no-cache"]);
      }
    }
  });

  it("serves the sign-in page and health checks without a session", async () => {
    for (const path of ["/sign-in/", "/invitation/", "/healthz", "/readyz"])
      expect((await send(path)).status).toBe(200);
    await store.close();
    expect((await send("/readyz")).status).toBe(503);
    store = await openFieldbookStore({ dataDir: dir });
  });

  it("responds identically to a wrong password and an unknown address", async () => {
    const responses = [];
    for (const email of ["owner@example.org", "nobody@example.org"]) {
      const response = await send("/sign-in/", { form: { email, password: "wrong horse battery" } });
      // The form redisplays the address whether or not the account exists.
      const page = (await response.text()).replace(`value="${email}"`, "");
      expect(page).not.toContain(email);
      responses.push([response.status, page, response.headers.getSetCookie()]);
    }
    expect(responses[0]).toEqual(responses[1]);
  });

  it("signs a user in and out", async () => {
    const signedIn = await send("/sign-in/", {
      form: { email: "Reader@example.org", password: "correct horse battery" },
    });
    expect([signedIn.status, signedIn.headers.get("Location")]).toEqual([303, "/"]);
    cookies.set("anonymous", toCookieHeader(signedIn.headers));
    expect((await send("/")).status).toBe(200);
    await send("/sign-out/", { form: {} });
    expect((await send("/")).status).toBe(303);
    cookies.delete("anonymous");
  });

  it("redirects to the requested page after sign-in, but never to another site", async () => {
    const form = { email: "reader@example.org", password: "correct horse battery" };
    const signInAt = async (signInPath: string): Promise<string | null> =>
      (await send(signInPath, { form })).headers.get("Location");
    const signInPath = (await send("/threads/1/?a=b&c=d")).headers.get("Location") ?? "";
    expect((await send(signInPath, { form: { ...form, password: "wrong horse battery" } })).status).toBe(401);
    expect(await signInAt(signInPath)).toBe("/threads/1/?a=b&c=d");
    for (const to of ["//evil.example", "/%5Cevil.example", "https:%2F%2Fevil.example", "%2F%2Fevil.example"]) {
      expect(await signInAt(`/sign-in/?to=${to}`), to).toBe("/");
    }
  });

  it("marks the current session and shows the usual navigation on account pages", async () => {
    const headers = { "User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:145.0) Gecko/20100101 Firefox/145.0" };
    const form = { email: "owner@example.org", password: "correct horse battery" };
    const signedIn = await send("/sign-in/", { form, headers });
    const page = await (await send("/account/", { headers: { Cookie: toCookieHeader(signedIn.headers) } })).text();
    expect(page.match(/Firefox on Linux, since <time[^>]+>[^<]+<\/time> <strong>\(this one\)/g)).toHaveLength(1);
    expect(page.match(/\(this one\)/g)).toHaveLength(1);
    for (const path of ["/account/", "/people/"]) {
      const text = await (await send(path, { who: "owner" })).text();
      expect(text, path).toContain('<a href="/threads/news/">Notifications</a> <a href="/account/">owner</a>');
    }
  });

  it("never reports a full disk as a wrong password", async () => {
    const form = { email: "reader@example.org", password: "correct horse battery" };
    const { handle } = store;
    if (handle.kind !== "sqlite") throw new Error("Expected SQLite.");
    handle.database.exec("pragma max_page_count = 1");
    const statuses: number[] = [];
    while (statuses.filter((status) => status !== 303).length < 12 && statuses.length < 500) {
      statuses.push((await send("/sign-in/", { form })).status);
    }
    handle.database.exec("pragma max_page_count = 1000000");
    expect(new Set(statuses.slice(-12))).toEqual(new Set([503]));
    expect((await send("/sign-in/", { form })).status).toBe(303);
  });

  it("limits failed sign-ins per account and writes per user behind a shared IP address", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    app = createTeam({ store, settings }).createRoutes();
    const invalid = { email: "owner@example.org", password: "wrong" };
    for (let attempt = 0; attempt < 10; attempt += 1) await send("/sign-in/", { form: invalid });
    expect((await send("/sign-in/", { form: invalid })).status).toBe(429);
    const valid = { email: "reader@example.org", password: "correct horse battery" };
    expect((await send("/sign-in/", { form: valid })).status).toBe(303);
    const write = async (who: Role) => (await send("/account/mail", { who, form: { choice: "mentions" } })).status;
    for (let count = 0; count < 60; count += 1) expect(await write("reader")).toBe(303);
    expect(await write("reader")).toBe(429);
    expect(await write("editor")).toBe(303);
  });

  it("warns about an unconfigured proxy", async () => {
    const errors: unknown[] = [];
    const onError = (error: unknown): void => void errors.push(error);
    const { createRoutes, warnings } = createTeam({ store, settings: { ...settings, trustedProxies: 0 }, onError });
    const routes = createRoutes();
    await routes.request(`${origin}/sign-in/`);
    expect(warnings()).toEqual([]);
    for (let count = 0; count < 2; count += 1) {
      await routes.request(`${origin}/sign-in/`, { headers: { "X-Forwarded-For": "203.0.113.9" } });
    }
    expect(warnings()).toEqual([expect.stringContaining("FIELDBOOK_TRUSTED_PROXIES")]);
    expect(errors).toEqual(warnings());
  });

  it("redisplays a rejected form without the password", async () => {
    const form = { invitation: "none", name: 'Cy "C"', email: "cy@example.org", password: "correct horse battery" };
    for (const path of ["/invitation/", "/sign-in/"]) {
      const page = await (await send(path, { form })).text();
      expect(page, path).toContain('value="cy@example.org"');
      expect(page.includes('value="none"') && page.includes('value="Cy &quot;C&quot;"'), path).toBe(
        path === "/invitation/",
      );
      expect(page, path).not.toContain(form.password);
    }
  });

  it("handles reset links on a separate page from invitations", async () => {
    const owner = await team.accounts.identify(new Headers({ Cookie: cookies.get("owner") ?? "" }));
    const reader = (await team.accounts.listUsers()).find(({ role }) => role === "reader")!;
    const form = { change: "new-password" };
    const people = await (await send(`/people/${reader.id}`, { who: "owner", form })).text();
    const secret = extractLink(people).replace(`${origin}/new-password/#`, "");
    expect(people).toContain(
      "reader can set a new password with this link within seven days. It was emailed to reader@",
    );
    expect(people).toMatch(/<h2>Pending password reset links<\/h2>[\s\S]*<span>reader, until/);
    expect(people).not.toContain("One person can join");
    expect(people).not.toContain("Pending invitations");
    const redeem = (resetSecret: string) =>
      send("/new-password/", { form: { secret: resetSecret, email: reader.email, password: "another long password" } });
    const invitation = await team.accounts.invite(owner!, "reader");
    for (const invalid of ["none", invitation]) {
      const rejected = await redeem(invalid);
      expect([rejected.status, (await rejected.text()).includes("secret")]).toEqual([400, true]);
    }
    const redeemed = await redeem(secret);
    expect([redeemed.status, redeemed.headers.get("Location")]).toEqual([303, "/"]);
    const old = { email: reader.email, password: "correct horse battery" };
    expect((await send("/sign-in/", { form: old })).status).toBe(401);
    expect((await send("/sign-in/", { form: { ...old, password: "another long password" } })).status).toBe(303);
  });

  it("shows an invitation link and whether it was emailed", async () => {
    const invite = async (email: string): Promise<string> =>
      (await send("/people/invitations", { who: "owner", form: { role: "reader", email } })).text();
    const withoutEmail = await invite("");
    expect(extractLink(withoutEmail)).toMatch(new RegExp(`^${origin}/invitation/#[\\w-]{43}$`));
    expect([withoutEmail.includes("Send it only to that person."), emails]).toEqual([true, []]);
    const mailed = await invite("Cy@example.org");
    expect(mailed).toContain("It was emailed to cy@example.org.");
    expect(emails.map(({ to, text }) => [to, text.includes(extractLink(mailed))])).toEqual([["cy@example.org", true]]);
    expect(await invite("no address")).toContain("invalid email addresses: no, address");
  });

  it("responds identically to every forgotten-password request, and rate limits them", async () => {
    // Freeze the clock so that a slow machine doesn't refill the token bucket.
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const responses = [];
    for (const email of ["reader@example.org", "nobody@example.org"]) {
      const response = await send("/forgotten-password/", { form: { email } });
      responses.push([response.status, (await response.text()).replaceAll(email, "")]);
    }
    expect(responses[0]).toEqual(responses[1]);
    await team.mailer.idle();
    expect(emails.map(({ to }) => to)).toEqual(["reader@example.org"]);
    const statuses = [];
    for (let index = 0; index < 9; index += 1) {
      statuses.push((await send("/forgotten-password/", { form: { email: `${index}@example.org` } })).status);
    }
    expect(statuses).toEqual([...Array.from({ length: 8 }, () => 200), 429]);
  });

  it("tells users to ask an owner for a reset link if email isn't configured", async () => {
    const routes = createTeam({ store, settings }).createRoutes();
    expect((await routes.request(`${origin}/forgotten-password/`)).status).toBe(404);
    expect(await (await routes.request(`${origin}/sign-in/`)).text()).toContain("Ask an owner for a reset link");
  });

  it("asks for confirmation before blocking a user", async () => {
    const people = await (await send("/people/", { who: "owner" })).text();
    const roleMenus = people.match(/<select name="change"[\s\S]*?<\/select>/g) ?? [];
    expect(roleMenus).toHaveLength(roles.length);
    for (const menu of roleMenus)
      expect([...menu.matchAll(/>(\w[\w-]*)<\/option>/g)].map(([, role]) => role)).toEqual(roles);
    for (const change of ["shut-out", "new-password"]) {
      const collapsed = new RegExp(
        `<details><summary>[^<]+</summary>\\s*<form[^>]+><button name="change" value="${change}"`,
        "g",
      );
      expect(people.match(collapsed), change).toHaveLength(roles.length);
    }
  });

  it("changes a password if the current one is correct, and revokes other sessions", async () => {
    const next = "another long password";
    const other = await send("/sign-in/", { form: { email: "reader@example.org", password: "correct horse battery" } });
    const change = (form: Record<string, string>) => send("/account/password", { who: "reader", form });
    expect((await change({ current: "wrong horse battery", next })).status).toBe(400);
    expect(await (await change({ current: "correct horse battery", next: "Password1234!" })).text()).toContain(
      "too common",
    );
    const changed = await change({ current: "correct horse battery", next });
    expect([changed.status, changed.headers.get("Location")]).toEqual([303, "/account/"]);
    cookies.set("anonymous", toCookieHeader(other.headers));
    expect((await send("/")).status).toBe(303);
    cookies.delete("anonymous");
    expect((await send("/sign-in/", { form: { email: "reader@example.org", password: next } })).status).toBe(303);
  });

  it("clears browser data on sign-out and sets HSTS for an HTTPS URL", async () => {
    expect((await send("/sign-out/", { who: "editor", form: {} })).headers.get("Clear-Site-Data")).toContain("storage");
    expect((await send("/sign-in/")).headers.get("Strict-Transport-Security")).toBeNull();
    const secure = createTeam({ store, settings: { ...settings, publicUrl: "https://handbook.example.org" } });
    const response = await secure.createRoutes().request("https://handbook.example.org/sign-in/");
    expect(response.headers.get("Strict-Transport-Security")).toBe("max-age=63072000; includeSubDomains");
    expect(response.status).toBe(200);
  });

  it("rejects cross-site forms", async () => {
    for (const path of ["/sign-in/", "/sign-out/", "/account/tokens", "/people/invitations", "/people/none"]) {
      const headers = { "Sec-Fetch-Site": "cross-site", Origin: "https://evil.example" };
      expect((await send(path, { who: "owner", form: {}, headers })).status, path).toBe(403);
    }
  });

  it("renews an active session and its cookie", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const signedIn = await send("/sign-in/", {
      form: { email: "reader@example.org", password: "correct horse battery" },
    });
    let cookie = toCookieHeader(signedIn.headers);
    for (let day = 0; day < 10; day += 1) {
      vi.advanceTimersByTime(25 * 60 * 60 * 1_000);
      const page = await send("/operate/queues/", { headers: { Cookie: cookie } });
      expect([page.status, page.headers.get("Set-Cookie")]).toEqual([200, expect.stringContaining("Max-Age=604800;")]);
      cookie = toCookieHeader(page.headers);
    }
    const { headers } = await send("/operate/queues/", { headers: { Cookie: cookie } });
    expect(headers.getSetCookie().join()).not.toContain("session");
  });

  it("ends a session after 30 days, even if it's active", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const form = { email: "reader@example.org", password: "correct horse battery" };
    let cookie = toCookieHeader((await send("/sign-in/", { form })).headers);
    const statuses: number[] = [];
    for (let visit = 0; visit < 7; visit += 1) {
      vi.advanceTimersByTime(5 * 24 * 60 * 60 * 1_000);
      const page = await send("/operate/queues/", { headers: { Cookie: cookie } });
      statuses.push(page.status);
      cookie = toCookieHeader(page.headers) || cookie;
    }
    expect(statuses).toEqual([200, 200, 200, 200, 200, 200, 303]);
  });

  it("allows many concurrent sign-ins from one IP address", async () => {
    const form = { email: "reader@example.org", password: "correct horse battery" };
    const responses = await Promise.all(Array.from({ length: 40 }, () => send("/sign-in/", { form })));
    expect(responses.map(({ status }) => status)).toEqual(responses.map(() => 303));
  });

  it("shows who a pending invitation is for, and strips bidi controls from names", async () => {
    await send("/people/invitations", { who: "owner", form: { role: "editor", email: "cy@example.org" } });
    const people = await (await send("/people/", { who: "owner" })).text();
    expect(people).toContain("<span>cy@example.org: editor, until");
    const invited = extractLink(
      await (await send("/people/invitations", { who: "owner", form: { role: "reader" } })).text(),
    );
    const person = { name: "\u202EDana\u2066", email: "dana@example.org", password: "correct horse battery" };
    await send("/invitation/", { form: { ...person, invitation: invited.replace(/^.*#/, "") } });
    expect((await team.accounts.listUsers()).map(({ name }) => name)).toContain("Dana");
    await getAccountDatabase(store)
      .updateTable("user")
      .set({ name: person.name })
      .where("email", "=", person.email)
      .execute();
    expect(await (await send("/people/", { who: "owner" })).text()).not.toMatch(/[\u202E\u2066]/);
  });

  it("throttles password guessing by IP address, trusting only its own proxy", async () => {
    const form = { email: "owner@example.org", password: "" };
    const guess = (from: string) => send("/sign-in/", { form, headers: { "X-Forwarded-For": from } });
    // Freeze the clock so that a slow machine doesn't refill the token bucket.
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    app = createTeam({ store, settings }).createRoutes();
    const statuses = [];
    for (let index = 0; index < 11; index += 1) statuses.push((await guess(`198.51.100.${index}, 203.0.113.9`)).status);
    expect(statuses).toEqual([...Array.from({ length: 10 }, () => 401), 429]);
    expect((await guess("203.0.113.10")).status).toBe(401);
  });

  it("passes anonymous posts through only to the form handlers", async () => {
    // The thread routes would handle this, but they aren't mounted here.
    expect((await send("/threads/", { form: { body: "a thought" } })).status).toBe(404);
    expect((await send("/threads/", {})).status).toBe(303);
    expect((await send("/operations/", { form: {} })).status).toBe(401);
  });

  it("accepts a token for the API but not for account pages", async () => {
    const page = await (await send("/account/tokens", { who: "owner", form: { name: "x", scope: "read" } })).text();
    const token = /fieldbook_[\w-]{43}/.exec(page)?.[0] ?? "";
    const headers = { Authorization: `Bearer ${token}` };
    expect((await send("/operate/queues/", { headers })).status).toBe(200);
    expect((await send("/people/", { headers })).status).toBe(303);
    expect((await send("/operate/queues/", { who: "owner", headers: { Authorization: "Bearer no" } })).status).toBe(
      303,
    );
  });
});
