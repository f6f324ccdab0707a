import type { Hono } from "hono";
import { describe, expect, it } from "vitest";
import type { Actor, Role } from "../../accounts/actor.ts";
import { createApp } from "../../app.ts";
import { describeEachStore } from "../../data/each-store.fixture.ts";
import type { Store } from "../../data/store.ts";
import { createDiscussion } from "../../discussion.ts";
import { openFieldbookStore } from "../../open-fieldbook-store.ts";
import { updateThread } from "../update-thread.ts";
import { deletePost } from "../delete-content.ts";
import { editPost, reply, setSubscription, startThread } from "../write-threads.ts";

const origin = "http://localhost:4321";
const ada: Actor = { id: "p-ada", name: "Ada", role: "editor" };
const ben: Actor = { id: "p-ben", name: "Ben", role: "contributor" };
const roles: readonly Role[] = ["reader", "contributor", "editor", "owner"];

/** Creates a server that reads the user from a header. */
function serve(store: Store): Hono {
  const identify = async ({ headers }: Request): Promise<Actor | undefined> => {
    const [id, role] = (headers.get("X-Reader") ?? "").split(" ");
    return id === undefined || id === "" ? undefined : { id, name: id, role: role as Role };
  };
  return createApp("/nowhere", createDiscussion({ store, identify, localOnly: true, allowAnonymousReads: true }));
}

const readers = [ada.id, ben.id, "p-cyd"].flatMap((id) => roles.map((role) => `${id} ${role}`));

async function fetchPage(app: Hono, threadId: string, reader: string): Promise<string> {
  const page = await app.request(`${origin}/threads/${threadId}/`, { headers: { "X-Reader": reader } });
  // Each page has a different idempotency key.
  return (await page.text()).replace(/(name="key" value=")[^"]+/, "$1");
}

describe("a thread's page", () => {
  describeEachStore(({ migratedSettings }) => {
    it("is current for every user after changes from another process", async () => {
      const settings = await migratedSettings();
      const local = await openFieldbookStore(settings);
      const remote = await openFieldbookStore(settings);
      try {
        const app = serve(local);
        const { threadId, postId } = await startThread(remote, ada, { kind: "question", chapter: "", body: "Why?" });
        const seen = new Set<string>();
        const expectCurrent = async (): Promise<string> => {
          const withEmptyCache = await openFieldbookStore(settings);
          const fresh = serve(withEmptyCache);
          for (const reader of [...readers, ""]) {
            expect(await fetchPage(app, threadId, reader), reader).toBe(await fetchPage(fresh, threadId, reader));
          }
          await withEmptyCache.close();
          const page = await fetchPage(app, threadId, "p-ada editor");
          expect(seen).not.toContain(page);
          seen.add(page);
          return page;
        };
        await expectCurrent();
        const replyId = await reply(remote, ben, threadId, "The *secret*.");
        expect(await expectCurrent()).toContain("<em>secret</em>");
        await editPost(remote, ada, postId, 1, "Why so?");
        expect(await expectCurrent()).toContain("Why so?");
        await deletePost(remote, ben, replyId, 1);
        expect(await expectCurrent()).not.toContain("secret");
        await updateThread(remote, ada, threadId, 1, { state: "resolved", reason: "Clear" });
        expect(await expectCurrent()).toContain("Reopen</button>");
        await setSubscription(remote, ada, threadId, false);
        expect(await expectCurrent()).toContain("Follow</button>");
      } finally {
        await local.close();
        await remote.close();
      }
    });

    it("renders the same in its chapter, supports ETags, and returns errors to scripts as JSON", async () => {
      const store = await openFieldbookStore(await migratedSettings());
      try {
        const { threadId } = await startThread(store, ben, { kind: "question", chapter: "", body: "Why?" });
        const app = serve(store);
        const send = (
          path: string,
          reader: string,
          init: Omit<RequestInit, "headers"> & { readonly headers?: Readonly<Record<string, string>> } = {},
        ) => {
          const headers = { "X-Reader": reader, Accept: "application/json", ...init.headers };
          return app.request(`${origin}/threads/${threadId}/${path}`, { ...init, headers });
        };
        const part = await send("part", "p-ada editor");
        const html = await part.text();
        const [post = ""] = /<article[^]*<\/article>/.exec(html) ?? [];
        expect(await fetchPage(app, threadId, "p-ada editor")).toContain(post);
        expect(html).toContain("Resolve</button>");
        expect(await (await send("part", "p-cyd contributor")).text()).not.toContain("<button>");
        const conditional = { "If-None-Match": part.headers.get("ETag") ?? "" };
        expect((await send("part", "p-ada editor", { headers: conditional })).status).toBe(304);
        const form = { method: "POST", body: new URLSearchParams({ state: "resolved", version: "1" }) };
        expect((await send("state", "p-ben contributor", form)).status).toBe(303);
        const stale = await send("state", "p-ben contributor", form);
        expect([stale.status, ((await stale.json()) as { detail: string }).detail]).toEqual([
          412,
          expect.stringContaining("changed since you loaded it"),
        ]);
      } finally {
        await store.close();
      }
    });

    it("shows each user the actions that their role and authorship allow", async () => {
      const store = await openFieldbookStore(await migratedSettings());
      try {
        const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body: "Why?" });
        await reply(store, ben, threadId, "Because.");
        const app = serve(store);
        const countControls = async (reader: string): Promise<readonly number[]> => {
          const page = await fetchPage(app, threadId, reader);
          return [/\/edit"/g, /\/delete"/g, /<textarea/g].map((item) => page.match(item)?.length ?? 0);
        };
        expect(await countControls("p-ada editor")).toEqual([1, 3, 1]);
        expect(await countControls("p-ben contributor")).toEqual([1, 1, 1]);
        expect(await countControls("p-cyd contributor")).toEqual([0, 0, 1]);
        expect(await countControls("p-ben reader")).toEqual([0, 0, 0]);
        expect(await countControls("p-ben editor")).toEqual([1, 3, 1]);
        expect(await countControls("")).toEqual([0, 0, 0]);
      } finally {
        await store.close();
      }
    });
  });
});
