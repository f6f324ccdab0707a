import { open as openFile } from "node:fs/promises";
import type { FileHandle } from "node:fs/promises";
import { describe, expect, it, vi } from "vitest";
import type { Actor } from "../accounts/actor.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { submitThread } from "./submit-thread.ts";
import { listThreads, readPosts } from "./read-threads.ts";
import { reply } from "./write-threads.ts";

const ada: Actor = { id: "p-ada", name: "Ada", role: "contributor" };
const ben: Actor = { id: "p-ben", name: "Ben", role: "contributor" };
const subjects = { resolver: undefined, counterexamples: undefined };
const question = { kind: "question", chapter: "", body: "Why?" } as const;
const day = 24 * 60 * 60 * 1_000;

const readBodies = async (store: Store, threadId: string): Promise<readonly string[]> =>
  (await readPosts(store.db, threadId)).map(({ body }) => body);

describe("a request retried with its idempotency key", () => {
  describeEachStore(({ kind, open, migratedSettings }) => {
    it("runs once and returns the original response", async () => {
      const store = await open();
      const first = await submitThread(store, subjects, ada, question, "a");
      expect(await submitThread(store, subjects, ada, question, "a")).toEqual(first);
      const post = await reply(store, ada, first.threadId, "So", "b");
      expect(await reply(store, ada, first.threadId, "So", "b")).toBe(post);
      expect((await listThreads(store.db)).threads).toHaveLength(1);
      expect(await readBodies(store, first.threadId)).toEqual(["Why?", "So"]);
    });

    it("runs once across concurrent servers", async () => {
      const settings = await migratedSettings();
      const stores = await Promise.all([0, 1].map(() => openFieldbookStore(settings)));
      const { threadId } = await submitThread(stores[0]!, subjects, ada, question);
      const posts = await Promise.all(
        Array.from({ length: 12 }, (_, index) => reply(stores[index % 2]!, ada, threadId, "So", "a")),
      );
      expect(new Set(posts).size).toBe(1);
      expect(await readBodies(stores[0]!, threadId)).toEqual(["Why?", "So"]);
      for (const store of stores) await store.close();
    });

    if (kind === "sqlite")
      it("returns only after the original write is durable", async () => {
        const store = await open();
        const file = await openFile(process.execPath);
        const { promise: disk, resolve: finishSync } = Promise.withResolvers<void>();
        let synced = false;
        const sync = vi.spyOn(Object.getPrototypeOf(file) as FileHandle, "datasync").mockImplementation(async () => {
          await disk;
          synced = true;
        });
        const first = submitThread(store, subjects, ada, question, "a");
        await vi.waitFor(() => expect(sync).toHaveBeenCalled());
        const retry = submitThread(store, subjects, ada, question, "a").then((response) => ({ response, synced }));
        setTimeout(finishSync, 50);
        expect(await retry).toEqual({ response: await first, synced: true });
        sync.mockRestore();
        await file.close();
      });

    it("is rejected with different text or another thread and is scoped to the user", async () => {
      const store = await open();
      const { threadId } = await submitThread(store, subjects, ada, question, "a");
      const keyConflict = { problem: "key-taken", message: expect.stringContaining("Use a new key") as string };
      await expect(submitThread(store, subjects, ada, { ...question, body: "How?" }, "a")).rejects.toMatchObject(
        keyConflict,
      );
      await expect(reply(store, ada, threadId, "So", "a")).rejects.toMatchObject(keyConflict);
      await reply(store, ben, threadId, "So", "a");
      expect(await readBodies(store, threadId)).toEqual(["Why?", "So"]);
    });

    it("frees the key if it fails", async () => {
      const store = await open();
      const { threadId } = await submitThread(store, subjects, ada, question);
      await expect(reply(store, ada, "none", "So", "a")).rejects.toThrow("Thread not found.");
      await reply(store, ada, threadId, "So", "a");
      expect(await readBodies(store, threadId)).toEqual(["Why?", "So"]);
    });

    it("runs again after seven days", async () => {
      let now = 1_764_000_000_000;
      const store = await open(() => now);
      const { threadId } = await submitThread(store, subjects, ada, question);
      await reply(store, ada, threadId, "So", "a");
      now += 7 * day - 1;
      await reply(store, ada, threadId, "So", "a");
      expect(await readBodies(store, threadId)).toHaveLength(2);
      now += 1;
      await reply(store, ben, threadId, "Yes", "b");
      expect(await store.db.selectFrom("sending").select("person_id").execute()).toEqual([{ person_id: "p-ben" }]);
      await reply(store, ada, threadId, "So", "a");
      expect(await readBodies(store, threadId)).toHaveLength(4);
    });
  });
});
