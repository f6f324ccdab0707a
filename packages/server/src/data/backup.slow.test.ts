import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync, gunzipSync } from "node:zlib";
import { sql } from "kysely";
import { afterAll, describe, expect, it } from "vitest";
import type { Actor } from "../accounts/actor.ts";
import { openFieldbookStore as open } from "../open-fieldbook-store.ts";
import { readPosts, readThread } from "../threads/read-threads.ts";
import { updateThread } from "../threads/update-thread.ts";
import { editPost, reply, startThread } from "../threads/write-threads.ts";
import { backUp, move, readStamp, restore } from "./backup.ts";
import { describeEachStore } from "./each-store.fixture.ts";
import { exportThreads, threadAsMarkdown } from "./export-threads.ts";
import { ownTables } from "./list-tables.ts";
import { snapshotRows } from "./snapshot.fixture.ts";
import type { Store, StoreSettings } from "./store.ts";

const ada: Actor = { id: "p-ada", name: "Ada", role: "editor" };
const scratch = mkdtempSync(join(tmpdir(), "fieldbook-backup-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
let fileCount = 0;
const createBackupPath = (): string => join(scratch, `backup-${(fileCount += 1)}`);
const createDataDir = (): StoreSettings => ({ dataDir: mkdtempSync(join(scratch, "data-")) });

/** Creates a thread that uses every feature. */
async function populate(store: Store): Promise<string> {
  const anchor = { source: "/operate/queues/", selector: [{ type: "TextQuoteSelector", exact: "“œ ☃ 𝕏”" }] };
  const { threadId, postId } = await startThread(store, ada, {
    kind: "question",
    chapter: "operate/queues",
    title: "Why?",
    anchor,
    body: 'One: "a"\n---\n\\ \u2028 😀',
  });
  await editPost(store, ada, postId, 1, "Two 😀");
  await reply(store, { ...ada, id: "p-ben", name: "Ben" }, threadId, "Three @ada");
  await updateThread(store, ada, threadId, 1, { state: "resolved", reason: "Said: all" });
  return threadId;
}

/** Adds numbered copies of a reply and its notification, in one statement per table. */
async function repeatReply(store: Store, postId: string, count: number): Promise<void> {
  const { db } = store;
  const post = await db.selectFrom("post").selectAll().where("id", "=", postId).executeTakeFirstOrThrow();
  const notification = await db
    .selectFrom("notification")
    .selectAll()
    .where("post_id", "=", postId)
    .executeTakeFirstOrThrow();
  const posts = Array.from({ length: count }, (_, index) => ({
    ...post,
    id: store.newId(),
    body: `${index}${post.body}`,
  }));
  const notifications = posts.map(({ id }) => ({ ...notification, id: store.newId(), post_id: id }));
  await db.insertInto("post").values(posts).execute();
  await db.insertInto("notification").values(notifications).execute();
  await db
    .updateTable("thread")
    .set((eb) => ({ post_count: eb("post_count", "+", count) }))
    .where("id", "=", post.thread_id)
    .execute();
}

/** Returns every row of every table, in an order that's the same on both databases. */
async function readAllRows(store: Store): Promise<unknown> {
  const rows = { threads: await exportThreads(store) };
  const tables = ["person", "post_version", "mention", "subscription", "notification"] as const;
  const rest = await Promise.all(tables.map((table) => store.db.selectFrom(table).selectAll().execute()));
  return { ...rows, rest: rest.map((item) => item.map((row) => JSON.stringify(row, Object.keys(row).sort())).sort()) };
}

async function withStore<Value>(settings: StoreSettings, use: (store: Store) => Promise<Value>): Promise<Value> {
  const store = await open(settings);
  try {
    return await use(store);
  } finally {
    await store.close();
  }
}

describe("a backup", () => {
  describeEachStore(({ newSettings, migratedSettings }) => {
    it("is consistent under concurrent writes and restores on an empty machine", async () => {
      const settings = await migratedSettings();
      const file = createBackupPath();
      const before = await withStore(settings, async (store) => {
        const threadId = await populate(store);
        const snapshot = await readAllRows(store);
        const writing = Promise.all(
          Array.from({ length: 20 }, (_, index) => reply(store, ada, threadId, `More ${index}`)),
        );
        await backUp(store, file);
        await writing;
        return { snapshot, threadId };
      });
      for (const target of [await newSettings(), createDataDir()]) {
        const counts = await restore(file, target, open);
        expect(counts.get("thread")).toBe(1);
        await withStore(target, async (store) => {
          const thread = await readThread(store.db, before.threadId);
          // The count and the post are written in one transaction, so a snapshot has both or neither.
          expect(await readPosts(store.db, before.threadId)).toHaveLength(thread.postCount);
          await reply(store, ada, before.threadId, "The restored store is writable");
        });
      }
    });

    it("restores every row", async () => {
      const settings = await migratedSettings();
      const file = createBackupPath();
      const before = await withStore(settings, async (store) => {
        await populate(store);
        await backUp(store, file);
        return readAllRows(store);
      });
      const target = await newSettings();
      await restore(file, target, open);
      expect(await withStore(target, readAllRows)).toEqual(before);
    });

    it("restores multiple batches, and text with every kind of line break", async () => {
      const settings = await migratedSettings();
      const file = createBackupPath();
      const before = await withStore(settings, async (store) => {
        const threadId = await populate(store);
        const postId = await reply(store, ada, threadId, " \r\n a \u2028 b \u0085 c \v d");
        await repeatReply(store, postId, 1_000);
        await backUp(store, file);
        return readAllRows(store);
      });
      const target = await newSettings();
      expect((await restore(file, target, open)).get("post")).toBe(1_003);
      expect(await withStore(target, readAllRows)).toEqual(before);
    }, 60_000);

    it("is rejected if it's corrupt, and nothing is restored", async () => {
      const settings = await migratedSettings();
      const file = createBackupPath();
      await withStore(settings, async (store) => {
        await populate(store);
        await backUp(store, file);
      });
      const intact = readFileSync(file);
      // In a SQLite file, this changes one letter of a post, which leaves the file's structure intact.
      const changed = Buffer.from(intact);
      const position = intact.indexOf("Three @ada");
      changed[position === -1 ? 100 : position]! ^= 1;
      const truncated = intact.subarray(0, intact.length - 600);
      for (const corrupt of [changed, truncated, Buffer.from("no backup"), Buffer.alloc(0)]) {
        writeFileSync(file, corrupt);
        const target = createDataDir();
        await expect(restore(file, target, open)).rejects.toThrow(/corrupt|isn't a Fieldbook backup/);
        expect(await withStore(target, exportThreads)).toEqual([]);
      }
    });

    it("never overwrites existing content", async () => {
      const settings = await migratedSettings();
      const file = createBackupPath();
      const rows = await withStore(settings, async (store) => {
        await populate(store);
        await backUp(store, file);
        await startThread(store, ada, { kind: "question", chapter: "", body: "After the backup" });
        return snapshotRows(store);
      });
      await expect(restore(file, settings, open)).rejects.toThrow("never overwritten");
      expect(await withStore(settings, snapshotRows)).toEqual(rows);
    });
  });

  it("has a checksum that covers the end of a large SQLite file with a stamp", async () => {
    const file = createBackupPath();
    await withStore(createDataDir(), async (store) => {
      await repeatReply(store, await reply(store, ada, await populate(store), "Filler. ".repeat(300)), 1_000);
      await backUp(store, file, { stamp: { team: "ours", takenAt: 1 } });
    });
    expect(await readStamp(file)).toEqual({ team: "ours", takenAt: 1 });
    const bytes = readFileSync(file);
    const position = bytes.lastIndexOf("Filler.");
    expect(position).toBeGreaterThan(2 ** 21);
    bytes[position]! ^= 1;
    writeFileSync(file, bytes);
    await expect(restore(file, createDataDir(), open)).rejects.toThrow("its checksum doesn't match");
  });

  it("is named in the error if it's missing", async () => {
    await expect(restore("/none", createDataDir(), open)).rejects.toThrow("Backup not found: /none.");
  });
});

/** Replaces a dump's header and adds a batch, with a valid checksum. */
function rewriteDump(file: string, header: object, batch: object): void {
  const batches = gunzipSync(readFileSync(file)).toString().split("\n").slice(1, -2);
  const lines = [JSON.stringify({ fieldbook: "dump", version: 1, ...header }), JSON.stringify(batch), ...batches];
  const content = `${lines.join("\n")}\n`;
  const sha256 = createHash("sha256").update(content).digest("hex");
  writeFileSync(file, gzipSync(`${content}${JSON.stringify({ sha256 })}\n`));
}

describe("another program's tables", () => {
  describeEachStore(({ kind, migratedSettings }) => {
    const addOtherTables = async ({ db }: Store, id: number): Promise<void> => {
      await sql`create table heartbeat (id int)`.execute(db);
      await sql`insert into heartbeat values (${id})`.execute(db);
      if (kind !== "postgres") return;
      await sql`create schema monitoring; create table monitoring.checks (id int);
        create table monitoring.post (body boolean)`.execute(db);
    };

    async function backUpShared() {
      const file = createBackupPath();
      const before = await withStore(await migratedSettings(), async (store) => {
        await populate(store);
        await addOtherTables(store, 1);
        await backUp(store, file);
        return readAllRows(store);
      });
      return { file, before };
    }

    async function expectRestored(file: string, before: unknown): Promise<void> {
      const shared = await migratedSettings();
      await withStore(shared, (store) => addOtherTables(store, 2));
      for (const target of [shared, createDataDir()]) {
        expect(new Set((await restore(file, target, open)).keys())).toEqual(ownTables);
        expect(await withStore(target, readAllRows)).toEqual(before);
      }
      expect((await withStore(shared, ({ db }) => sql`select id from heartbeat`.execute(db))).rows).toEqual([
        { id: 2 },
      ]);
    }

    it("are the only ones left out", async () => {
      const tables = await withStore(await migratedSettings(), ({ db }) => db.introspection.getTables());
      expect(new Set(tables.map(({ name }) => name))).toEqual(new Set([...ownTables, "fieldbook_migration"]));
    });

    it("aren't restored or changed", async () => {
      const { file, before } = await backUpShared();
      await expectRestored(file, before);
    });

    if (kind === "postgres")
      it("are skipped in an older dump, but a newer release's tables aren't", async () => {
        const { file, before } = await backUpShared();
        rewriteDump(file, {}, { table: "heartbeat", rows: [{ id: 1, labels: { region: ["eu"] } }] });
        await expectRestored(file, before);
        const newer = await backUpShared();
        rewriteDump(newer.file, { ownTablesOnly: true }, { table: "poll", rows: [] });
        await expect(restore(newer.file, createDataDir(), open)).rejects.toThrow('The table "poll" is unknown');
      });
  });
});

describe("moving data", () => {
  describeEachStore(
    ({ newSettings }) => {
      it("from SQLite copies every row and compares counts", async () => {
        const from = createDataDir();
        const to = await newSettings();
        const before = await withStore(from, async (store) => {
          await populate(store);
          return readAllRows(store);
        });
        const counts = await move(from, to, open);
        expect(Object.fromEntries(counts)).toMatchObject({
          thread: 1,
          post: 2,
          post_version: 1,
          person: 2,
          mention: 1,
        });
        expect(await withStore(to, readAllRows)).toEqual(before);
        expect(await withStore(from, readAllRows)).toEqual(before);
        await expect(move(from, to, open)).rejects.toThrow("never overwritten");
      });
    },
    ["postgres"],
  );

  it("is rejected while a server is using the directory", async () => {
    const from = createDataDir();
    await withStore(from, async (store) => {
      await populate(store);
      await expect(move(from, createDataDir(), open)).rejects.toThrow(/A server is using .*Stop it first\.$/);
      await populate(store);
    });
    expect((await move(from, createDataDir(), open)).get("thread")).toBe(2);
  });

  it("is rejected for a directory without data and creates none", async () => {
    const from = createDataDir();
    await expect(move(from, createDataDir(), open)).rejects.toThrow("There's no data in");
  });
});

describe("an export", () => {
  it("writes a thread as Markdown with escaped front matter", async () => {
    const text = await withStore(createDataDir(), async (store) => {
      await populate(store);
      return (await exportThreads(store)).map(threadAsMarkdown).join("");
    });
    expect(text).toMatch(
      /^---\nid: "[0-9a-f-]{36}"\nkind: "question"\nstate: "resolved"\nchapter: "operate\/queues"\n/,
    );
    expect(text).toContain("\n# Why?\n");
    expect(text).toMatch(/\n## Ada, \S+, edited \S+\n\nTwo 😀\n/);
    expect(text).toMatch(/- Resolved by Ada, \S+: Said: all\n$/);
  });
});
