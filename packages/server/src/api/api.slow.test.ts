import * as v from "valibot";
import type { Hono } from "hono";
import { describe, expect, it } from "vitest";
import type { Actor, Role } from "../accounts/actor.ts";
import { AnchorResolver } from "../anchors/anchor-resolver.ts";
import { buildPublishedText } from "../anchors/published-text.fixture.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { submitThread } from "../threads/submit-thread.ts";
import { PostRenderer } from "../threads/render-post.ts";
import { startThread } from "../threads/write-threads.ts";
import { createApi } from "./create-api.ts";
import { createApiRoutes } from "./routes.ts";

const routes = createApiRoutes(new PostRenderer(), { resolver: undefined, counterexamples: undefined });
const roles: readonly Role[] = ["reader", "contributor", "editor", "owner"];

/** Reads the role from a header. For example, "owner" is the user "p-owner". */
async function identify(request: Request): Promise<Actor | undefined> {
  const role = roles.find((candidate) => candidate === request.headers.get("X-Role"));
  return role === undefined ? undefined : { id: `p-${role}`, name: role, role };
}

const currentText = buildPublishedText({ "operate/queues": "A queue grows fast with the load." });

interface Reply {
  readonly status: number;
  readonly challenge: string | null;
  readonly etag: string;
  readonly location: string | null;
  readonly body: Record<string, never> & Readonly<Record<string, unknown>>;
}

/** Sends requests and validates each response against the route's schema. */
function createTestClient(store: Store, role: Role | "anonymous" = "contributor") {
  const subjects = { resolver: new AnchorResolver(store, currentText), counterexamples: undefined };
  const api = createApi({ store, routes: createApiRoutes(new PostRenderer(), subjects, undefined, true), identify });
  return async (name: string, path: string, body?: unknown, headers: Record<string, string> = {}): Promise<Reply> => {
    const route = routes.find((candidate) => candidate.name === name)!;
    const init = {
      method: route.method,
      headers: { "X-Role": role, ...(body === undefined ? {} : { "Content-Type": "application/json" }), ...headers },
      body: typeof body === "string" ? body : JSON.stringify(body),
    };
    const response = await api.request(path, init);
    const content = (await response.json()) as Reply["body"];
    if (response.ok) {
      expect(response.status).toBe(route.status);
      expect(v.safeParse(route.response, content).issues).toBeUndefined();
    } else {
      expect(response.headers.get("Content-Type")).toBe("application/problem+json");
      expect(content).toMatchObject({ type: "about:blank", status: response.status });
    }
    const etag = response.headers.get("ETag") ?? "";
    const challenge = response.headers.get("WWW-Authenticate");
    return { status: response.status, challenge, etag, location: response.headers.get("Location"), body: content };
  };
}

/** Creates a thread whose sentence has since been edited. */
async function startThreadOnEditedText(store: Store): Promise<string> {
  const resolver = new AnchorResolver(store, buildPublishedText({ "operate/queues": "A queue grows with the load." }));
  await resolver.publish();
  const block = resolver.text.chapters[0]!.blocks[0]!.id;
  const submission = { kind: "question", chapter: "operate/queues", body: "How fast?" } as const;
  const subjects = { resolver, counterexamples: undefined };
  const actor = await identify(new Request("http://localhost", { headers: { "X-Role": "contributor" } }));
  const created = await submitThread(store, subjects, actor!, { ...submission, selection: { kind: "block", block } });
  return created.threadId;
}

describe("the API", () => {
  describeEachStore(({ open }) => {
    it("resends a thread only if it has changed", async () => {
      const store = await open();
      const send = createTestClient(store);
      const created = await send("startThread", "/threads", { kind: "question", body: "Why?" });
      const path = `/threads/${created.body["id"]}`;
      const { etag } = await send("readThread", path);
      const api = createApi({ store, routes, identify });
      const readAgain = async (): Promise<number> =>
        (await api.request(path, { headers: { "X-Role": "contributor", "If-None-Match": `W/${etag}` } })).status;
      expect(await readAgain()).toBe(304);
      await send("reply", `${path}/posts`, { body: "Because." });
      expect(await readAgain()).toBe(200);
      expect((await send("changeThread", path, { title: "One" }, { "If-Match": etag })).status).toBe(200);
    });

    it("matches its OpenAPI description on every route", async () => {
      const store = await open();
      const send = createTestClient(store);
      const used = new Set<string>();
      const call: typeof send = async (name, ...rest) => {
        used.add(name);
        const reply = await send(name, ...rest);
        expect(reply.status, name).toBeLessThan(300);
        return reply;
      };
      const created = await call("startThread", "/threads", {
        kind: "question",
        chapter: "operate/queues",
        body: "Why?",
      });
      const thread = String(created.body["id"]);
      expect(created.location).toBe(`/api/v1/threads/${thread}`);
      const posted = await call("reply", `/threads/${thread}/posts`, { body: "Because *so*" });
      expect(posted.body["html"]).toBe("<p>Because <em>so</em></p>");
      const post = `/posts/${posted.body["id"]}`;
      const edited = await call("editPost", post, { body: "Therefore" }, { "If-Match": posted.etag });
      expect((await call("readPost", post)).etag).toBe(edited.etag);
      expect((await call("readPostVersions", `${post}/versions`)).body["versions"]).toMatchObject([
        { body: "Because *so*" },
      ]);
      await call("deletePost", post, undefined, { "If-Match": edited.etag });
      await call(
        "changeThread",
        `/threads/${thread}`,
        { state: "resolved", reason: "done" },
        { "If-Match": created.etag },
      );
      const fullThread = await call("readThread", `/threads/${thread}`);
      expect(fullThread.body).toMatchObject({ thread: { state: "resolved" }, posts: [{ body: "Why?" }, { body: "" }] });
      const list = await call("listThreads", "/threads?chapter=operate/queues&state=resolved&size=1");
      expect(list.body).toMatchObject({ threads: [{ id: thread }], counts: { open: 0, resolved: 1 } });
      await call("setSubscription", `/threads/${thread}/subscription`, { active: false });
      expect((await call("readSubscription", `/threads/${thread}/subscription`)).body).toEqual({ active: false });
      await call("listNotifications", "/notifications");
      await call("markNotificationsRead", "/notifications/read", { upTo: thread });
      const { etag } = await call("readThread", `/threads/${await startThreadOnEditedText(store)}`);
      const names = await call("listNames", "/names", undefined, { "X-Role": "owner" });
      expect(names.body["people"]).toMatchObject([{ handle: "contributor" }]);
      expect((await call("listAskedThreads", "/asked-threads")).body["threads"]).toMatchObject([
        { place: { state: "edited", mayConfirm: true } },
      ]);
      const located = await call("listPlacedThreads", "/placed-threads?chapter=operate/queues");
      expect(located.body["news"]).toBe(1);
      const [{ place }] = located.body["threads"] as unknown as [{ place: object }];
      expect(place).toMatchObject({ state: "edited", mayConfirm: true, oldText: "A queue grows with the load." });
      const [{ thread: pending }] = located.body["threads"] as unknown as [{ thread: { id: string } }];
      const confirmed = await call(
        "confirmPlace",
        `/threads/${pending.id}/place`,
        { confirm: true },
        { "If-Match": etag },
      );
      expect(confirmed.body["place"]).toMatchObject({ confirmed: true, mayConfirm: false });
      const selection = { kind: "text", block: (place as { block: string }).block, start: 2, end: 7 };
      const checked = await call("checkSuggestion", "/suggestion-check", { chapter: "operate/queues", selection });
      expect(checked.body).toMatchObject({ verdict: "unknown", problem: null });
      const quoted = await call("quoteSelection", "/quote", { chapter: "operate/queues", selection });
      expect(quoted.body["quote"]).toMatch(/^A queue [^.]+\.$/);
      const signed = await call("signReview", "/reviews", { chapter: "operate/queues", checked: "The formulas." });
      // A contributor's review starts a thread, which the counts below include.
      expect(signed.body).toMatchObject({ resetsClock: false });
      expect((await call("listReviews", "/reviews?chapter=operate/queues")).body["reviews"]).toEqual([signed.body]);
      expect((await call("listDisputes", "/disputes")).body["disputes"]).toEqual([]);
      expect((await call("readState", "/operations", undefined, { "X-Role": "owner" })).body).toMatchObject({
        data: { people: 1, threads: 3, openThreads: 2, posts: 4 },
        mail: { waiting: 0, oldestWaiting: null, givenUp: 0 },
        anchors: { states: { exact: 0, edited: 1 }, toConfirm: 0 },
        audit: { whole: true, head: { sequence: 0 } },
      });
      expect((await call("readAudit", "/audit?size=5", undefined, { "X-Role": "owner" })).body).toMatchObject({
        verdict: { whole: true },
        entries: [],
      });
      const failed = await call("listFailedSignIns", "/failed-sign-ins", undefined, { "X-Role": "owner" });
      expect(failed.body).toEqual({ failedSignIns: [] });
      const fetched = await send("readThread", `/threads/${pending.id}`);
      const asEditor = { "X-Role": "editor", "If-Match": fetched.etag };
      const deleted = await call("deleteThread", `/threads/${pending.id}`, undefined, asEditor);
      expect(deleted.body).toEqual({ deleted: pending.id });
      expect([...used].sort()).toEqual(routes.map(({ name }) => name).sort());
    });

    it("reports who can settle a thread: its author, or only an editor for decisions and counterexamples", async () => {
      const store = await open();
      const actor = { id: "p-contributor", name: "contributor", role: "contributor" } as const;
      const canSettle: Record<string, unknown> = {};
      for (const kind of ["question", "decision", "counterexample"] as const) {
        const { threadId } = await startThread(store, actor, { kind, chapter: "", body: "Why?" });
        for (const role of ["contributor", "editor"] as const) {
          const { body } = await createTestClient(store, role)("readThread", `/threads/${threadId}`);
          canSettle[`${role} ${kind}`] = body["maySettle"];
        }
      }
      expect(canSettle).toEqual({
        "contributor question": true,
        "editor question": true,
        "contributor decision": false,
        "editor decision": true,
        "contributor counterexample": false,
        "editor counterexample": true,
      });
    });

    it("prevents lost updates by rejecting an edit to a stale version", async () => {
      const send = createTestClient(await open());
      const { body, etag } = await send("startThread", "/threads", { kind: "question", body: "Why?" });
      const path = `/threads/${body["id"]}`;
      expect((await send("changeThread", path, { title: "One" })).status).toBe(428);
      expect((await send("changeThread", path, { title: "One" }, { "If-Match": etag })).etag).toBe('"2"');
      const stale = await send("changeThread", path, { title: "Two" }, { "If-Match": etag });
      expect(stale).toMatchObject({ status: 412, body: { title: "Version conflict" } });
      // These are the forms that compressing proxies produce.
      for (const [tag, next] of [
        ['W/"2"', 3],
        ['"3-gzip"', 4],
      ] as const) {
        const change = { title: String(next) };
        expect((await send("changeThread", path, change, { "If-Match": tag })).etag).toBe(`"${next}"`);
      }
    });

    it("deduplicates retries by idempotency key and explains invalid keys", async () => {
      const send = createTestClient(await open());
      const question = { kind: "question", body: "Why?" };
      const key = { "Idempotency-Key": '"8e03978e-40d5-43e8-bc93-6894a57f9324"' };
      const created = await send("startThread", "/threads", question, key);
      expect((await send("startThread", "/threads", question, key)).body).toEqual(created.body);
      const other = await send("startThread", "/threads", { ...question, body: "How?" }, key);
      expect([other.status, other.body["detail"]]).toEqual([422, expect.stringContaining("Use a new key")]);
      const unquoted = await send("startThread", "/threads", question, { "Idempotency-Key": "1" });
      expect([unquoted.status, unquoted.body["detail"]]).toEqual([400, expect.stringContaining("in quotes")]);
      expect((await send("listThreads", "/threads")).body["threads"]).toHaveLength(1);
    });

    it("names the invalid field and changes nothing", async () => {
      const send = createTestClient(await open());
      const valid = { kind: "question", body: "Why?" };
      for (const [body, field] of [
        [{ ...valid, kind: "rant" }, "kind"],
        [{ kind: "question" }, "body"],
        [{ ...valid, body: "  \n" }, "body"],
        [{ ...valid, body: "a\0b" }, "body"],
        [{ ...valid, body: "x".repeat(20_001) }, "body"],
        [{ ...valid, chapter: "../etc" }, "chapter"],
        [{ ...valid, color: "red" }, "color"],
        [
          {
            ...valid,
            anchor: { source: "/a/b/", selector: [{ type: "TextQuoteSelector", exact: "x".repeat(50_000) }] },
          },
          "anchor",
        ],
        [{ ...valid, anchor: { source: "/a/b/", selector: [] } }, "anchor"],
        [{ ...valid, anchor: { selector: [{}] } }, "anchor"],
        [{ ...valid, selection: { kind: "line" } }, "selection.kind"],
        [{ ...valid, chapter: "operate/queues", selection: { kind: "block", block: "none" } }, "selection"],
        [{ ...valid, kind: "counterexample" }, "kind"],
        [{ ...valid, run: "x".repeat(100_001) }, "run"],
        [[], "kind"],
        ["not json", "body"],
      ] as const) {
        const reply = await send("startThread", "/threads", body);
        expect(reply.status).toBe(400);
        expect((reply.body["errors"] as { field: string }[] | undefined)?.[0]?.field).toBe(field);
        expect(reply.body["detail"], field).not.toMatch(/Invalid|received/);
      }
      expect((await send("listThreads", "/threads?size=0")).status).toBe(400);
      expect((await send("listThreads", "/threads?after=x")).status).toBe(400);
      expect((await send("listThreads", "/threads")).body["threads"]).toEqual([]);
    });

    it("rejects NUL anywhere, because PostgreSQL can't store it", async () => {
      const send = createTestClient(await open());
      const thread = { kind: "question", body: "Why?" };
      for (const change of [{ title: "a\0b" }, { body: "a\0b" }, { anchor: { source: "\0" } }]) {
        expect((await send("startThread", "/threads", { ...thread, ...change })).status).toBe(400);
      }
      expect((await send("listThreads", "/threads?text=%00")).status).toBe(400);
      const { body, etag } = await send("startThread", "/threads", thread);
      const change = { state: "resolved", reason: "a\0b" };
      expect((await send("changeThread", `/threads/${body["id"]}`, change, { "If-Match": etag })).status).toBe(400);
    });

    it("rejects oversized and non-JSON bodies", async () => {
      const send = createTestClient(await open());
      expect((await send("startThread", "/threads", { body: "x".repeat(600_000) })).status).toBe(413);
      const form = await send("startThread", "/threads", "kind=question", { "Content-Type": "text/plain" });
      expect(form.status).toBe(415);
    });

    it("denies anonymous users and limits readers to reading", async () => {
      const store = await open();
      const { body } = await createTestClient(store)("startThread", "/threads", { kind: "question", body: "Why?" });
      const id = String(body["id"]);
      for (const route of routes) {
        const path = route.path.replace(":thread", id).replace(":post", id);
        const anonymous = await createTestClient(store, "anonymous")(
          route.name,
          path,
          route.body === undefined ? undefined : {},
        );
        expect([anonymous.status, anonymous.challenge], route.name).toEqual([401, 'Bearer realm="Fieldbook"']);
        if (route.needs === "reader") continue;
        const reader = await createTestClient(store, "reader")(
          route.name,
          path,
          route.body === undefined ? undefined : {},
        );
        expect(reader.status, route.name).toBe(403);
      }
    });
  });
});

describe("the OpenAPI description", () => {
  it("lists every route with its inputs and outputs", async () => {
    const api: Hono = createApi({ store: undefined as unknown as Store, routes, identify });
    const description = (await (await api.request("/openapi.json")).json()) as {
      paths: Record<string, Record<string, { operationId: string; parameters: { name: string }[] }>>;
    };
    const operations = Object.values(description.paths).flatMap((path) => Object.values(path));
    expect(operations.map(({ operationId }) => operationId).sort()).toEqual(routes.map(({ name }) => name).sort());
    expect(description.paths["/threads"]?.["get"]?.parameters.map(({ name }) => name)).toContain("after");
    expect(JSON.stringify(description)).toContain('"pattern":"^[0-9a-f-]{36}$"');
    for (const path of ["/threads", "/threads/{thread}/posts"]) {
      expect(description.paths[path]?.["post"]?.parameters.map(({ name }) => name)).toContain("Idempotency-Key");
    }
  });

  it("is accurate about empty posts, tokens without accounts, and allowed methods", async () => {
    const api = createApi({ store: undefined as unknown as Store, routes, identify, hasAccounts: false });
    const description = JSON.stringify(await (await api.request("/openapi.json")).json());
    expect(description).toContain(JSON.stringify({ pattern: "\\S", allOf: [{ pattern: "^[^\\0]*$" }] }).slice(1, -1));
    expect(description).not.toMatch(/"security|bearer/);
    for (const [path, method, allowed] of [
      ["/threads", "DELETE", "GET, HEAD, POST"],
      ["/openapi.json", "POST", "GET, HEAD"],
    ] as const) {
      const { status, headers } = await api.request(path, { method });
      expect([status, headers.get("Allow")]).toEqual([405, allowed]);
    }
    expect((await api.request("/nothing", { method: "DELETE" })).status).toBe(404);
  });

  it("has unique operation IDs and paths", () => {
    expect(new Set(routes.map(({ name }) => name)).size).toBe(routes.length);
    expect(new Set(routes.map(({ method, path }) => `${method} ${path}`)).size).toBe(routes.length);
  });
});
