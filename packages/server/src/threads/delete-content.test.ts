import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import type { Actor, Role } from "../accounts/actor.ts";
import { readTables } from "../data/copy-tables.ts";
import { listTables } from "../data/list-tables.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { createBackupDir } from "../journal/journal.fixture.ts";
import { backUp, restore } from "../journal/journaled-backups.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { updateThread } from "./update-thread.ts";
import { deletePost, deleteThread, threadTables } from "./delete-content.ts";
import { readPosts } from "./read-threads.ts";
import { editPost, reply, startThread } from "./write-threads.ts";

const createActor = (role: Role): Actor => ({ id: `p-${role}`, name: role, role });
const ben = createActor("contributor");
const editor = createActor("editor");

async function populate(store: Store) {
  const spam = await startThread(store, ben, { kind: "question", chapter: "", title: "Spam", body: "Buy @editor" });
  await editPost(store, ben, spam.postId, 1, "Buy now");
  await reply(store, editor, spam.threadId, "Please stop");
  const version = await updateThread(store, ben, spam.threadId, 1, { state: "resolved", reason: "Sold out" });
  const privateThread = await startThread(store, ben, { kind: "question", chapter: "", body: "Something private" });
  return { spam, version, privateThread };
}

async function dumpTables(store: Store): Promise<string> {
  const all: unknown[] = [];
  for await (const { table, rows } of readTables(store)) if (table !== "sending") all.push(table, rows);
  return JSON.stringify(all);
}

describe("a thread", () => {
  describeEachStore(({ kind, open, migratedSettings }) => {
    it("can be deleted entirely, only by editors, with an audit entry", async () => {
      const store = await open();
      const { spam, version } = await populate(store);
      for (const actor of [ben, createActor("reader")]) {
        await expect(deleteThread(store, actor, spam.threadId, version)).rejects.toThrow("Only an editor");
      }
      await expect(deleteThread(store, editor, spam.threadId, version - 1)).rejects.toThrow("has changed");
      await deleteThread(store, editor, spam.threadId, version);
      await expect(deleteThread(store, editor, spam.threadId, version)).rejects.toThrow("not found");
      await expect(reply(store, ben, spam.threadId, "Again")).rejects.toThrow("not found");
      expect(await dumpTables(store)).not.toMatch(/Spam|Buy|Please stop|Sold/);
      const entries = await getAccountDatabase(store).selectFrom("audit_entry").selectAll().execute();
      expect(entries).toMatchObject([{ actor_id: "p-editor", action: "thread.deleted", subject: spam.threadId }]);
      // Any table that refers to threads must be covered, including future ones.
      const tables = [...(await listTables(store.db, kind))];
      const referencing = tables.filter(([, columns]) => columns.some(({ name }) => name === "thread_id"));
      expect(referencing.map(([name]) => name).sort()).toEqual([...threadTables].sort());
    });

    it("is deleted again after a restore, as is a single post", async () => {
      const [store, dir] = [await open(), createBackupDir()];
      const { spam, version, privateThread } = await populate(store);
      await backUp(store, join(dir, "before"));
      await deleteThread(store, editor, spam.threadId, version);
      await deletePost(store, ben, privateThread.postId, 1);
      await backUp(store, join(dir, "after"));

      const restoreBackup = async (name: string) => {
        const settings = await migratedSettings();
        return { settings, ...(await restore(join(dir, name), settings, openFieldbookStore)) };
      };
      expect((await restoreBackup("after")).erasures).toEqual({ posts: 0, threads: 0, people: 0 });
      const { settings, erasures } = await restoreBackup("before");
      expect(erasures).toEqual({ posts: 1, threads: 1, people: 0 });
      const restored = await openFieldbookStore(settings);
      onTestFinished(() => restored.close());
      expect(await dumpTables(restored)).not.toMatch(/Spam|Buy|private/);
      expect(await readPosts(restored.db, privateThread.threadId)).toMatchObject([{ body: "" }]);
    });
  });
});
