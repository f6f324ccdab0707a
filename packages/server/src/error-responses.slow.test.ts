import { Hono } from "hono";
import { sql } from "kysely";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createUser } from "./accounts/users.fixture.ts";
import { createTestSettings } from "./accounts/team-settings.fixture.ts";
import { createTeam } from "./accounts/team.ts";
import type { Store } from "./data/store.ts";
import { createDiscussion } from "./discussion.ts";
import { classifyError } from "./error-responses.ts";
import { openFieldbookStore } from "./open-fieldbook-store.ts";
import { startPostgres } from "@fieldbook/test-servers";
import type { TestPostgres } from "@fieldbook/test-servers";

const origin = "http://localhost:4321";

/** Starts a TCP relay to the database that the test can disconnect. */
async function startRelay(port: number) {
  const sockets = new Set<Socket>();
  let isSilent = false;
  const relay = createServer((from) => {
    const to = connect(port, "127.0.0.1");
    for (const [socket, other] of [[from, to] as const, [to, from] as const]) {
      sockets.add(socket);
      socket.on("error", () => other.destroy());
      socket.on("close", () => other.destroy());
      socket.on("data", (data) => void (isSilent || other.write(data)));
    }
  });
  const listen = async (listenPort: number): Promise<void> => {
    relay.listen(listenPort, "127.0.0.1");
    await once(relay, "listening");
  };
  await listen(0);
  const relayPort = (relay.address() as AddressInfo).port;
  const cut = async (): Promise<void> => {
    const closed = once(relay, "close");
    relay.close();
    for (const socket of sockets) socket.destroy();
    await closed;
  };
  const silence = (silent: boolean): void => void (isSilent = silent);
  return { port: relayPort, cut, silence, restore: () => listen(relayPort) };
}

it("explains each kind of database error", async () => {
  const getErrorTitle = async (error: object): Promise<string> =>
    (await classifyError({ ping: async () => {} }, error)).title;
  expect(await getErrorTitle({ errcode: 5 })).toBe("The database is locked");
  expect(await getErrorTitle({ errcode: 13 })).toBe("The disk is full");
  expect(await getErrorTitle({ code: "53100" })).toBe("The disk is full");
  for (const timeout of [
    new Error("Query read timeout"),
    { code: "57014" },
    { body: { code: "FAILED_TO_GET_SESSION" } },
  ]) {
    expect((await classifyError({ ping: async () => {} }, timeout)).status).toBe(503);
  }
  expect(await getErrorTitle(new Error("?"))).toBe("Server error");
});

describe("a team server", { timeout: 60_000 }, () => {
  let postgres: TestPostgres;
  let relay: Awaited<ReturnType<typeof startRelay>>;
  let store: Store;
  let cookie = "";
  const errors: unknown[] = [];
  const app = new Hono();

  beforeAll(async () => {
    postgres = await startPostgres();
    const url = new URL(await postgres.newDatabase());
    relay = await startRelay(Number(url.port));
    url.port = String(relay.port);
    store = await openFieldbookStore({ dataDir: "", databaseUrl: url.href, queryTimeoutMs: 1_000 });
    const onError = (error: unknown): void => void errors.push(error);
    const team = createTeam({ store, settings: createTestSettings(origin), onError });
    const { accounts, identify } = team;
    app.route("/", team.createRoutes());
    app.route("/", createDiscussion({ store, identify, team, localOnly: false, publicUrl: origin, onError }));
    app.get("*", (context) => context.html("<p>a chapter"));
    ({ cookie } = await createUser(accounts, "Ada"));
  }, 60_000);

  afterAll(async () => {
    await store.close();
    await relay.cut();
    await postgres.stop();
  });

  const send = async (path: string, init: RequestInit = {}): Promise<Response> => {
    const defaults = { Cookie: cookie, Accept: "text/html", "Sec-Fetch-Site": "same-origin" };
    return app.request(origin + path, {
      ...init,
      headers: { ...defaults, ...(init.headers as Record<string, string>) },
    });
  };

  it("has PostgreSQL release the locks of a stalled transaction, and recovers", async () => {
    const tryLock = sql<{ locked: boolean }>`select pg_try_advisory_xact_lock(1) as locked`;
    let released = false;
    const stalled = store.db.transaction().execute(async (tx) => {
      expect((await sql`show statement_timeout`.execute(tx)).rows).toEqual([{ statement_timeout: "1s" }]);
      expect((await tryLock.execute(tx)).rows).toEqual([{ locked: true }]);
      await expect
        .poll(async () => (await tryLock.execute(store.db)).rows, { timeout: 30_000 })
        .toEqual([{ locked: true }]);
      released = true;
    });
    await expect(stalled).rejects.toThrow(/connection|terminat/i);
    expect(released).toBe(true);
    await store.ping();
  });

  it("reports a database outage on pages and in the API, and recovers", async () => {
    expect((await send("/operate/queues/")).status).toBe(200);
    await relay.cut();
    for (const path of ["/operate/queues/", "/threads/", "/account/", "/people/", "/operations/"]) {
      const page = await send(path);
      expect([page.status, page.headers.get("Retry-After")], path).toEqual([503, "30"]);
      expect(page.headers.get("Cache-Control"), path).toBe("no-store");
      const text = await page.text();
      expect(text, path).toMatch(/<h1>The database isn&#39;t responding<\/h1>.*ZIP archive.*no restart is needed/s);
      expect(text, path).not.toContain("a chapter");
    }
    const problem = await send("/api/v1/threads");
    expect([problem.status, problem.headers.get("Retry-After")]).toEqual([503, "30"]);
    expect(problem.headers.get("Content-Type")).toBe("application/problem+json");
    expect(await problem.json()).toMatchObject({ status: 503, title: "Temporarily unavailable" });
    const file = await send("/search-index.json", { headers: { Accept: "*/*" } });
    expect([file.status, await file.text()]).toEqual([
      503,
      expect.stringMatching(/^The database isn't responding\. .*\n$/),
    ]);
    const form = new URLSearchParams({ email: "ada@example.org", password: "correct horse battery" });
    const signIn = () => send("/sign-in/", { method: "POST", body: form, headers: { Cookie: "" } });
    // Exceed the limit on failed sign-ins.
    for (let attempt = 0; attempt < 12; attempt += 1) expect((await signIn()).status).toBe(503);
    expect(errors.length).toBeGreaterThanOrEqual(19);
    await relay.restore();
    expect((await signIn()).status).toBe(303);
    expect((await send("/operate/queues/")).status).toBe(200);
    expect((await send("/api/v1/threads")).status).toBe(200);
  });

  it("times out if the database hangs", async () => {
    relay.silence(true);
    const page = await send("/threads/");
    relay.silence(false);
    expect([page.status, page.headers.get("Retry-After")]).toEqual([503, "30"]);
    expect((await send("/threads/")).status).toBe(200);
  });

  it("explains an oversized request on a themed page", async () => {
    const body = new URLSearchParams({ body: "x".repeat(300_000) });
    for (const path of ["/threads/", "/sign-in/"]) {
      const page = await send(path, {
        method: "POST",
        body,
        headers: { "Content-Length": String(body.toString().length) },
      });
      expect(page.status, path).toBe(413);
      expect(await page.text(), path).toMatch(/<h1>Too large<\/h1>[\s\S]*in several parts/);
    }
  });

  it("tells a rate-limited client when to retry, on a themed page", async () => {
    const guess = async (): Promise<Response> =>
      send("/sign-in/", { method: "POST", body: new URLSearchParams({ email: "ada@example.org", password: "no" }) });
    let response = await guess();
    while (response.status === 401) response = await guess();
    const seconds = Number(response.headers.get("Retry-After"));
    expect([response.status, seconds]).toEqual([429, expect.any(Number)]);
    expect(await response.text()).toMatch(
      /<h1>Too many attempts<\/h1>[\s\S]*Wait (?:1 second|\d+ seconds), then reload the page/,
    );
    const jsonRequest = { method: "POST", headers: { "Content-Type": "application/json" }, body: "{}" };
    let problem = await send("/api/v1/threads", jsonRequest);
    while (problem.status === 400) problem = await send("/api/v1/threads", jsonRequest);
    expect(problem.status).toBe(429);
    const detail = expect.stringContaining("then reload the page") as string;
    expect(await problem.json()).toMatchObject({ status: 429, title: "Too many requests", detail });
  });
});
