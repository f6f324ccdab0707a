import { Hono } from "hono";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { securityHeaders } from "../security-headers.ts";
import type { PendingSite } from "./pending-site.ts";
import { startOnRequest } from "./start-on-request.ts";

const pages = ["lab/index.html", "404.html", "published/text.json", "sources/index.html"];

/** Serves a site whose files each contain their own path. */
async function serveSite(overrides: Partial<PendingSite> = {}) {
  const folder = mkdtempSync(join(tmpdir(), "fieldbook-on-request-"));
  const events: string[] = [];
  const buildFile = async (path: string) => {
    if (!pages.includes(path)) return { exists: false };
    events.push(path);
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), path);
    return { exists: true };
  };
  const { server, stop } = await startOnRequest({
    folder,
    port: 0,
    noticeAfterMs: 1,
    site: { buildFile, close: async () => {}, ...overrides },
    async openDiscussion(listen) {
      events.push("discussion");
      const respondWith = (text: string) => ({
        folder,
        discussion: new Hono().post("/api/v1/threads", (context) => context.text(text)),
      });
      const reopenSite = async () => respondWith(`posted after ${events.push("reopened")} events`);
      const publishing = { reopenSite, reportBuild: async () => {} };
      return { server: await listen(respondWith("posted")), publishing, stop: async () => {} };
    },
    onError: (error) => events.push(String(error)),
  });
  onTestFinished(() => stop().then(() => rmSync(folder, { recursive: true })));
  return { events, request: (path: string, init?: RequestInit) => fetch(new URL(path, server.url), init) };
}

it("builds only the requested page, and sends it with the security headers", async () => {
  const { events, request } = await serveSite();
  const response = await request("/lab");
  expect([response.redirected, await response.text()]).toEqual([true, "lab/index.html"]);
  expect(response.headers.get("Content-Security-Policy")).toBe(securityHeaders["Content-Security-Policy"]);
  expect(events).toEqual(["lab/index.html"]);
  const missing = await request("/nowhere/");
  expect([missing.status, await missing.text()]).toEqual([404, "404.html"]);
});

it("opens the discussion once, after the files that it reads", async () => {
  const { events, request } = await serveSite();
  const post = async () => (await request("/api/v1/threads", { method: "POST" })).text();
  expect([await post(), await post()]).toEqual(["posted", "posted"]);
  expect(events).toEqual(["published/text.json", "sources/index.html", "discussion"]);
});

it("gives a preview's discussion the new text once after each edit, unless the edit is broken", async () => {
  let editedAt = performance.now();
  let isBroken = false;
  const { events, request } = await serveSite({
    buildFile: async (path) => (isBroken ? { error: "a.md:3" } : { exists: events.push(path) > 0 }),
    getMsSinceEdit: () => performance.now() - editedAt,
  });
  const post = async () => (await request("/api/v1/threads", { method: "POST" })).text();
  expect([await post(), await post()]).toEqual(["posted", "posted"]);
  [editedAt, isBroken] = [performance.now(), true];
  expect(await post()).toBe("posted");
  [editedAt, isBroken] = [performance.now(), false];
  expect(await Promise.all([post(), post()])).toEqual(["posted after 6 events", "posted after 6 events"]);
  expect(events.slice(3)).toEqual(["published/text.json", "sources/index.html", "reopened"]);
});

it("keeps a preview's page in the browser during a slow reload", async () => {
  const { request } = await serveSite({ buildFile: () => sleep(20, { exists: false }), getMsSinceEdit: () => 7 });
  await request("/lab/");
  expect((await request("/lab/", { headers: { "Sec-Fetch-Dest": "document" } })).status).toBe(404);
});

it.each([
  ["a site", {}],
  ["a preview", { getMsSinceEdit: () => 7 }],
])("tells a browser that the first page of %s is being built", async (_, overrides) => {
  const built = Promise.withResolvers<{ exists: boolean }>();
  const { request } = await serveSite({ buildFile: () => built.promise, ...overrides });
  const response = await request("/lab/", { headers: { "Sec-Fetch-Dest": "document" } });
  built.resolve({ exists: false });
  expect([response.status, response.headers.get("Refresh")]).toEqual([503, "1"]);
  expect(await response.text()).toContain("Building this page");
});

it("shows a preview's build error as text, in a page that reloads after an edit", async () => {
  const { request } = await serveSite({ buildFile: async () => ({ error: "a.md:3: <b>" }), getMsSinceEdit: () => 7 });
  const response = await request("/lab/");
  expect(response.status).toBe(500);
  expect(await response.text()).toMatch(/a\.md:3: &lt;b&gt;.*\/_preview\/reload\.js/);
  expect(await (await request("/_preview/ms-since-edit")).json()).toBe(7);
});
