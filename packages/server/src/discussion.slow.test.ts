import type { Hono } from "hono";
import { sql } from "kysely";
import { describe, expect, it } from "vitest";
import { localUser } from "./accounts/actor.ts";
import type { Actor } from "./accounts/actor.ts";
import { createApp } from "./app.ts";
import { describeEachStore } from "./data/each-store.fixture.ts";
import type { Store } from "./data/store.ts";
import { readAuditEntries } from "./operations/audit-entries.ts";
import { createDiscussion } from "./discussion.ts";

const origin = "http://localhost:4321";

function serve(store: Store, actor: Actor | undefined = localUser): Hono {
  return createApp("/nowhere", createDiscussion({ store, identify: async () => actor, localOnly: true }));
}

const buildFormRequest = (fields: Record<string, string>, headers: Record<string, string> = {}): RequestInit => ({
  method: "POST",
  body: new URLSearchParams(fields).toString(),
  headers: {
    "Content-Type": "application/x-www-form-urlencoded",
    Origin: origin,
    "Sec-Fetch-Site": "same-origin",
    ...headers,
  },
});

const question = { kind: "question", chapter: "operate/queues", body: "Why does it *collapse*?\r\nTell me." };

describe("the discussion without JavaScript", () => {
  describeEachStore(({ kind, open }) => {
    it("returns the draft when the database is down", async () => {
      const store = await open();
      const errors: unknown[] = [];
      const identify = async () => localUser;
      const onError = (error: unknown) => void errors.push(error);
      const app = createApp("/nowhere", createDiscussion({ store, identify, localOnly: true, onError }));
      await store.close();
      const response = await app.request(`${origin}/threads/`, buildFormRequest(question));
      expect([response.status, errors.length]).toEqual([503, 1]);
      expect(await response.text()).toMatch(/Earlier changes are safe[\s\S]*Why does it \*collapse\*\?/);
    });

    if (kind === "sqlite")
      it("reports a full disk and returns the draft", async () => {
        const store = await open();
        const app = serve(store);
        await sql`pragma max_page_count = 1`.execute(store.db);
        const large = { ...question, body: "Why? ".repeat(4_000) };
        const page = await app.request(`${origin}/threads/`, buildFormRequest(large));
        expect([page.status, page.headers.get("Retry-After")]).toEqual([503, "30"]);
        expect(await page.text()).toMatch(/The disk is full\.[\s\S]*Why\? Why\?/);
        const headers = { "Content-Type": "application/json", "Sec-Fetch-Site": "same-origin" };
        const response = await app.request(`${origin}/api/v1/threads`, {
          method: "POST",
          headers,
          body: JSON.stringify(large),
        });
        expect([response.status, await response.json()]).toMatchObject([
          503,
          { detail: expect.stringContaining("Nothing new can be saved") as string },
        ]);
      });

    it("supports starting, replying, editing, resolving, and reading", async () => {
      const app = serve(await open());
      const started = await app.request(
        `${origin}/threads/`,
        buildFormRequest({ ...question, title: "<b>Collapse</b>" }),
      );
      expect(started.status).toBe(303);
      const url = `${origin}${started.headers.get("Location") ?? ""}`;
      await app.request(`${url}posts`, buildFormRequest({ body: "\nBecause <script>alert(1)</script>" }));
      const page = await (await app.request(url)).text();
      expect(page).toContain("<em>collapse</em>");
      expect(page).toContain('<h1 dir="auto">&lt;b&gt;Collapse&lt;/b&gt;</h1>');
      expect(page).not.toContain("<script");
      expect(page).not.toContain("<b>");
      const edit = new URL(/href="([^"]+\/edit)"/.exec(page)?.[1] ?? "", url).href;
      expect(await (await app.request(edit)).text()).toContain("Why does it *collapse*?\nTell me.</textarea>");
      expect((await app.request(edit, buildFormRequest({ version: "1", body: "Revised" }))).status).toBe(303);
      const stale = await app.request(edit, buildFormRequest({ version: "1", body: "My stale edit" }));
      expect(stale.status).toBe(412);
      const body = await stale.text();
      expect(body).toContain("My stale edit</textarea>");
      expect(body).toContain("This post changed while you were editing. It now says: Revised");
      expect(
        (await app.request(`${url}state`, buildFormRequest({ version: "1", state: "resolved", reason: "Clear" })))
          .status,
      ).toBe(303);
      const second = await app.request(
        `${url}state`,
        buildFormRequest({ version: "1", state: "resolved", reason: "Clear" }),
      );
      expect(await second.text()).toMatch(
        /changed since you loaded it[\s\S]*<a href="\/threads\/[^/]+\/">Open the thread/,
      );
      expect(await (await app.request(url)).text()).toContain("Resolved by <bdi>Local</bdi>: <bdi>Clear");
      const list = await (await app.request(`${origin}/threads/in/operate/queues/?state=resolved`)).text();
      expect(list).toContain("0 open, 1 resolved");
      expect(list).toContain("&lt;b&gt;Collapse");
      expect((await app.request(`${origin}/threads/?kind=decision`)).status).toBe(200);
    });

    it("lists and follows the threads on an edition's nested page", async () => {
      const app = serve(await open());
      const chapter = "pages/runbooks/db/failover";
      await app.request(`${origin}/threads/`, buildFormRequest({ ...question, chapter, title: "Fencing" }));
      for (const path of [`/threads/in/${chapter}/`, `/feeds/in/${chapter}.atom`]) {
        expect(await (await app.request(origin + path)).text()).toContain("Fencing");
      }
      const followed = await app.request(
        `${origin}/threads/in/${chapter}/following`,
        buildFormRequest({ active: "1" }),
      );
      expect(followed.headers.get("Location")).toBe(`/threads/in/${chapter}/`);
    });

    it("preserves the input after a validation error", async () => {
      const app = serve(await open());
      const invalid = await app.request(`${origin}/threads/`, buildFormRequest({ ...question, chapter: "No Chapter" }));
      expect(invalid.status).toBe(400);
      const page = await invalid.text();
      expect(page).toContain("Chapter: expected a chapter ID");
      expect(page).toContain("Why does it *collapse*?");
      const filtered = await app.request(`${origin}/threads/?state=lost`);
      expect([filtered.status, (await filtered.text()).includes("State: expected one of open, resolved")]).toEqual([
        400,
        true,
      ]);
      const started = await app.request(`${origin}/threads/`, buildFormRequest(question));
      const empty = await app.request(
        `${origin}${started.headers.get("Location") ?? ""}posts`,
        buildFormRequest({ body: " " }),
      );
      expect(await empty.text()).toContain("Your reply: must not be empty.");
      expect((await app.request(`${origin}/threads/00000000-0000-7000-8000-000000000000/`)).status).toBe(404);
    });

    it("redirects /services to /services/", async () => {
      const response = await serve(await open()).request(`${origin}/services`);
      expect([response.status, response.headers.get("Location")]).toEqual([308, "/services/"]);
    });

    it("returns the draft after a sign-out, or if forms can't start that kind of thread", async () => {
      const store = await open();
      const anonymous = createApp(
        "/nowhere",
        createDiscussion({ store, identify: async () => undefined, localOnly: true }),
      );
      const denied = await anonymous.request(
        `${origin}/threads/`,
        buildFormRequest({ ...question, body: "Long <b>thought</b>" }),
      );
      expect(denied.status).toBe(401);
      const body = await denied.text();
      expect(body).toContain("Long &lt;b&gt;thought&lt;/b&gt;</textarea>");
      expect(body).toContain('name="chapter" value="operate/queues"');
      expect(body).toContain('action="/threads/"');
      const rejected = await serve(store).request(
        `${origin}/threads/`,
        buildFormRequest({ ...question, kind: "counterexample" }),
      );
      expect(rejected.status).toBe(400);
      expect(await rejected.text()).toContain("Tell me.</textarea>");
    });

    it("deduplicates a resubmitted form and asks first if its text changed", async () => {
      const app = serve(await open());
      const extractKey = (page: string): string => /name="key" value="([^"]+)"/.exec(page)?.[1] ?? "";
      const send = async (path: string, fields: Record<string, string>): Promise<Response> =>
        app.request(origin + path, buildFormRequest(fields));
      const key = extractKey(await (await app.request(`${origin}/threads/new`)).text());
      const path = (await send("/threads/", { ...question, key })).headers.get("Location") ?? "";
      expect((await send("/threads/", { ...question, key })).headers.get("Location")).toBe(path);
      const reply = { body: "First", key: extractKey(await (await app.request(origin + path)).text()) };
      const post = (await send(`${path}posts`, reply)).headers.get("Location");
      expect((await send(`${path}posts`, reply)).headers.get("Location")).toBe(post);
      const other = await send(`${path}posts`, { ...reply, body: "Second" });
      expect(other.status).toBe(422);
      const prompt = await other.text();
      expect(prompt).toContain("Your first post was received");
      expect(prompt).toContain("Second</textarea>");
      expect((await send(`${path}posts`, { body: "Second", key: extractKey(prompt) })).status).toBe(303);
      expect((await (await app.request(origin + path)).text()).match(/<article/g)).toHaveLength(3);
    });

    it("doesn't post or show a failed form that the browser's next user sends again", async () => {
      const store = await open();
      const [ada, bob] = [serve(store), serve(store, { id: "bob", name: "Bob", role: "owner" })];
      const expired = createDiscussion({ store, identify: async () => undefined, localOnly: true });
      const read = async (path: string): Promise<string> => (await ada.request(origin + path)).text();
      const thread = (await ada.request(`${origin}/threads/`, buildFormRequest(question))).headers.get("Location")!;
      const edit = thread + /href="([^"]+\/edit)"/.exec(await read(thread))![1]!;
      for (const [path, action, fields] of [
        ["/threads/new", "/threads/", question],
        [thread, `${thread}posts`, {}],
        [edit, edit, { version: "1" }],
      ] as const) {
        const send = async (app: Hono, form: string): Promise<Response> => {
          const author = /name="author" value="([^"]+)"/.exec(form)![1]!;
          return app.request(origin + action, buildFormRequest({ ...fields, author, body: "Private" }));
        };
        const before = await read("/api/v1/threads");
        const failed = await (await send(expired, await read(path))).text();
        const denied = await send(bob, failed);
        expect([denied.status, await read("/api/v1/threads")]).toEqual([403, before]);
        expect(await denied.text()).not.toContain("Private");
        expect((await send(ada, failed)).status).toBe(303);
      }
    });

    it("shows edit history and audits deleting someone else's post", async () => {
      const store = await open();
      const app = serve(store);
      const started = await app.request(`${origin}/threads/`, buildFormRequest(question));
      const url = `${origin}${started.headers.get("Location") ?? ""}`;
      const post = /id="post-([0-9a-f-]+)"/.exec(await (await app.request(url)).text())?.[1] ?? "";
      await app.request(`${url}posts/${post}/edit`, buildFormRequest({ version: "1", body: "Revised" }));
      expect(await (await app.request(url)).text()).toContain(`posts/${post}/history"`);
      const history = await (await app.request(`${url}posts/${post}/history`)).text();
      expect(history).toContain(">Revised</pre>");
      expect(history).toContain("Version 1, until");
      expect(history).toContain("Why does it *collapse*?\nTell me.</pre>");
      const other = serve(store, { id: "bob", name: "Bob", role: "contributor" });
      expect((await other.request(`${url}posts/${post}/history`)).status).toBe(403);
      const editor = serve(store, { id: "eve", name: "Eve", role: "editor" });
      expect((await editor.request(`${url}posts/${post}/delete`, buildFormRequest({ version: "2" }))).status).toBe(303);
      expect(await readAuditEntries(store, 100, 10)).toMatchObject([
        { actorId: "eve", action: "post.taken-away", subject: post, detail: "by local" },
      ]);
    });

    it("rejects cross-site forms and requests", async () => {
      const store = await open();
      const app = serve(store);
      const crossSite: readonly Record<string, string>[] = [
        { Origin: "https://evil.example" },
        { Origin: "null", "Sec-Fetch-Site": "cross-site" },
        { "Sec-Fetch-Site": "cross-site" },
        { "Sec-Fetch-Site": "same-site" },
      ];
      for (const headers of crossSite) {
        expect((await app.request(`${origin}/threads/`, buildFormRequest(question, headers))).status).toBe(403);
      }
      const rebound = await app.request("http://evil.example:4321/threads/", {
        headers: { Host: "evil.example:4321" },
      });
      expect(rebound.status).toBe(403);
      expect(await store.db.selectFrom("thread").select("id").execute()).toEqual([]);
    });

    it("denies anonymous users, including for feeds", async () => {
      const store = await open();
      const app = createApp("/nowhere", createDiscussion({ store, identify: async () => undefined, localOnly: false }));
      for (const path of ["/threads/", "/threads/new", "/feeds/threads.atom", "/api/v1/threads"]) {
        expect((await app.request(`${origin}${path}`)).status, path).toBe(401);
      }
      expect((await app.request(`${origin}/threads/`, buildFormRequest(question))).status).toBe(401);
      expect((await app.request(`${origin}/api/v1/openapi.json`)).status).toBe(200);
    });

    it("has Atom feeds for all threads, a chapter, and a single thread", async () => {
      const app = serve(await open());
      const started = await app.request(`${origin}/threads/`, buildFormRequest({ ...question, title: "A & B \u0001" }));
      const id = /[0-9a-f-]{36}/.exec(started.headers.get("Location") ?? "")?.[0] ?? "";
      for (const path of ["/feeds/threads.atom", "/feeds/in/operate/queues.atom", `/feeds/threads/${id}.atom`]) {
        const response = await app.request(`${origin}${path}`);
        expect(response.headers.get("Content-Type")).toBe("application/atom+xml; charset=utf-8");
        const feed = await response.text();
        expect(feed.match(/<entry>/g)).toHaveLength(1);
        expect(feed).toContain("<title>A &amp; B </title>");
        expect(feed).toContain("&lt;em&gt;collapse&lt;/em&gt;");
        expect(feed).toContain(`href="${origin}/threads/${id}/#post-`);
      }
      expect(await (await app.request(`${origin}/feeds/in/physics/light.atom`)).text()).not.toContain("<entry>");
      expect((await app.request(`${origin}/feeds/threads/00000000-0000-7000-8000-000000000000.atom`)).status).toBe(404);
    });

    it("sends the site's security headers", async () => {
      const response = await serve(await open()).request(`${origin}/threads/`);
      expect(response.headers.get("Content-Security-Policy")).toContain("script-src 'self'");
      expect(response.headers.get("Cache-Control")).toBe("no-store");
    });
  });
});
