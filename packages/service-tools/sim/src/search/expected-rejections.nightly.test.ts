// Correct tests whose requests are meant to be rejected or redirected.
import { createServer } from "node:http";
import type { RequestListener } from "node:http";
import { describe, expect, it } from "vitest";
import { check, createProject } from "../hosts.fixture.ts";
import type { SimTest } from "../index.ts";

const linkShortener = `import { createServer } from "node:http";
const store = (key, init) => fetch("http://store/" + key, { ...init, signal: AbortSignal.timeout(2000) });
async function handle({ method, url }) {
  const [, area, key] = url.split("/");
  if (area === "logout") return store("session", { method: "DELETE" }).then(() => [303, { location: "/login" }]);
  if (method === "POST") return [(await store(key, { method: "PUT", body: "/new" })).status];
  const found = await store(key);
  return found.ok ? [302, { location: await found.text() }] : [404];
}
createServer(async (req, res) => res.writeHead(...(await handle(req).catch(() => [503]))).end()).listen(3000);`;

const serveStore =
  (data: Map<string, string>): RequestListener =>
  ({ method, url = "" }, response) => {
    if (method === "GET") return response.writeHead(data.has(url) ? 200 : 404).end(data.get(url));
    if (method === "PUT" && data.has(url)) return response.writeHead(409).end();
    if (method === "PUT") data.set(url, "/new");
    else data.delete(url);
    return response.writeHead(method === "PUT" ? 201 : 204).end();
  };

const send = async (method: string, path: string): Promise<number> =>
  (await fetch(`http://app:3000${path}`, { method, redirect: "manual" })).status;

describe.each(["the same request", "another request"])("a test that checks recovery with %s", (recovery) => {
  it.each([
    ["GET", "/links/none", 404],
    ["POST", "/links/docs", 409],
    ["GET", "/links/docs", 302],
    ["GET", "/links/help", 302],
    ["POST", "/logout", 303],
  ])("needs expectErrors if %s %s gets a %i", async (method, path, status) => {
    const { start } = createProject({ "app.mjs": linkShortener });
    const test: SimTest = async (sim) => {
      const data = new Map(Object.entries({ "/docs": "/manual", "/help": "/manual/error-codes", "/session": "ann" }));
      await sim.host("store", () => createServer(serveStore(data)).listen(80));
      await start(sim);
      const got = await send(method, path);
      await sim.settle();
      expect([status, 503]).toContain(got);
      expect(data.get("/docs")).toBe("/manual");
      if (got === 303) expect(data.has("/session")).toBe(false);
      if (recovery === "the same request") expect(await send(method, path)).toBe(status);
      else expect(await send("GET", "/links/docs")).toBe(302);
    };
    await expect(check(test, { seeds: 3 })).rejects.toThrow(/^No verdict: every request.*"expectErrors: true"/);
    expect((await check(test, { seeds: 3, expectErrors: true })).warnings).toEqual([]);
  });
});
