import { sql } from "kysely";
import type { Kysely } from "kysely";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { describeEachStore } from "./each-store.fixture.ts";
import { IdGenerator } from "./id-generator.ts";
import type { Tables } from "./schema.ts";
import { adviseOnTls, openStore } from "./store.ts";
import { StoreError } from "./store-error.ts";

describe("the store", () => {
  describeEachStore(({ kind, open, newSettings }) => {
    it("responds to a ping and creates its tables", async () => {
      const store = await open();
      await store.ping();
      expect(await store.db.selectFrom("thread").select("id").execute()).toEqual([]);
    });

    it("reads timestamps as numbers", async () => {
      const store = await open();
      const { rows } = await sql<{ n: number }>`select cast(1764000000000 as bigint) as n`.execute(store.db);
      expect(rows[0]?.n).toBe(1_764_000_000_000);
    });

    it("applies each migration once when opened concurrently", async () => {
      const settings = await newSettings();
      const stores = await Promise.all(Array.from({ length: 4 }, () => openStore(settings)));
      const { rows } = await sql<{ name: string }>`select name from fieldbook_migration`.execute(stores[0]!.db);
      expect(rows.map(({ name }) => name)).toEqual([
        "0001-threads",
        "0002-sendings",
        "0003-active-clock",
        "0600-decision-outcomes",
        "0700-memo-options",
      ]);
      for (const store of stores) await store.close();
    });

    it("applies all migrations or none", async () => {
      const settings = await newSettings();
      const failing = {
        name: "0002-breaks",
        up: async (db: Kysely<unknown>) => {
          await db.schema.createTable("half").addColumn("id", "text").execute();
          throw new Error("the disk is full");
        },
      };
      await expect(openStore(settings, [failing])).rejects.toThrow("the disk is full");
      const store = await openStore(settings);
      await expect(sql`select * from half`.execute(store.db)).rejects.toThrow(/half/);
      await store.close();
    });

    it("rejects data from a newer version without changing it", async () => {
      const settings = await newSettings();
      const newer = { name: "0900-newer", up: async () => {} };
      await (await openStore(settings, [newer])).close();
      await expect(openStore(settings)).rejects.toThrow(/newer version of Fieldbook \(with 0900-newer\)/);
      await (await openStore(settings, [newer])).close();
    });

    it("enforces foreign keys", async () => {
      const store = await open();
      const orphan = { post_id: "none", person_id: "nobody" };
      await expect(store.db.insertInto("mention").values(orphan).execute()).rejects.toThrow(/foreign key/i);
    });

    if (kind === "postgres")
      it("makes a transaction durable before returning, without holding its locks", async () => {
        const store = await open();
        const written = await store.db.transaction().execute(async (trx) => {
          await trx.insertInto("person").values({ id: "ada", name: "Ada", handle: "ada" }).execute();
          const { rows } = await sql<{ at: string; setting: string }>`select pg_current_wal_insert_lsn() as at,
            current_setting('synchronous_commit') as setting`.execute(trx);
          return rows[0]!;
        });
        const { rows } = await sql<{ flushed: boolean }>`select pg_current_wal_flush_lsn() > ${written.at}::pg_lsn
          as flushed`.execute(store.db);
        expect(rows[0]?.flushed).toBe(true);
        expect(written.setting).toBe("off");
      });

    if (kind === "sqlite")
      it("reports a full disk and recovers when there's space", async () => {
        const store = await open();
        const write = (name: string) =>
          store.db
            .transaction()
            .execute((trx) => trx.insertInto("person").values({ id: name, name, handle: name }).execute());
        const setPageLimit = async (pages: number): Promise<unknown> =>
          sql`pragma max_page_count = ${sql.lit(pages)}`.execute(store.db);
        await setPageLimit(1);
        await expect(write("a".repeat(100_000))).rejects.toThrow("database or disk is full");
        await setPageLimit(1_000_000);
        await write("ada");
        expect(await store.db.selectFrom("person").select("id").execute()).toEqual([{ id: "ada" }]);
      });

    if (kind === "postgres")
      it("discards a connection that couldn't be rolled back", async () => {
        const store = await open();
        const fail = (statement: string) =>
          store.db.transaction().execute(async (trx) => {
            await sql.raw(statement).execute(trx);
            throw new Error("Stop");
          });
        await expect(fail("select 1")).rejects.toThrow("Stop");
        // The prepared statement used for the first rollback no longer exists.
        await expect(fail("deallocate all")).rejects.toThrow("does not exist");
        await store.ping();
      });

    if (kind === "sqlite")
      it("serves reads while another process writes, even with writers waiting", async () => {
        const settings = await newSettings();
        const store = await openStore(settings);
        const other = await openStore(settings);
        const write = async (db: Kysely<Tables>, id: string, work = async () => {}) =>
          db.transaction().execute(async (trx) => {
            await trx.insertInto("person").values({ id, name: id, handle: id }).execute();
            await work();
          });
        const { promise: readDone, resolve: finishRead } = Promise.withResolvers<void>();
        const slow = write(other.db, "slow", async () => readDone);
        const waiting = Promise.all(["ada", "ben", "eve"].map(async (id) => write(store.db, id)));
        await sleep(20);
        expect(await store.db.selectFrom("person").select("id").execute()).toEqual([]);
        finishRead();
        await Promise.all([slow, waiting]);
        expect(await store.db.selectFrom("person").select("id").execute()).toHaveLength(4);
        for (const item of [store, other]) await item.close();
      });

    if (kind === "sqlite")
      it("doesn't wait for an fsync inside a transaction", async () => {
        const store = await open();
        const syncModes: unknown[] = [];
        await store.db.transaction().execute(async (trx) => {
          syncModes.push(Object.values((await sql<object>`pragma synchronous`.execute(trx)).rows[0] ?? {})[0]);
          await trx.insertInto("person").values({ id: "ada", name: "Ada", handle: "ada" }).execute();
        });
        expect(syncModes).toEqual([1]);
      });

    if (kind === "sqlite")
      it("syncs writes made outside a transaction", async () => {
        const store = await open();
        const readPragma = async (name: string): Promise<unknown> =>
          Object.values((await sql<object>`${sql.raw(`pragma ${name}`)}`.execute(store.db)).rows[0] ?? {})[0];
        expect(await readPragma("journal_mode")).toBe("wal");
        expect(await readPragma("synchronous")).toBe(2);
        expect(await readPragma("foreign_keys")).toBe(1);
      });
  });

  it("reports a failed open in one line, without the password", async () => {
    const scratch = mkdtempSync(join(tmpdir(), "fieldbook-data-"));
    writeFileSync(join(scratch, "file"), "");
    const notADirectory = openStore({ dataDir: join(scratch, "file") });
    await expect(notADirectory).rejects.toThrow(StoreError);
    await expect(notADirectory).rejects.toThrow(/FIELDBOOK_DATA/);
    const unreachable = openStore({ dataDir: scratch, databaseUrl: "postgres://me:secret@127.0.0.1:1/none" });
    await expect(unreachable).rejects.toThrow(/127\.0\.0\.1:1\/none can't be opened .*check FIELDBOOK_DATABASE_URL/);
    await expect(unreachable).rejects.not.toThrow(/secret/);
    rmSync(scratch, { recursive: true });
  });
});

describe("IDs", () => {
  it("sort by creation order even if the clock stops or goes backward", () => {
    let now = 1_764_000_000_000;
    const generator = new IdGenerator(() => now);
    const ids = Array.from({ length: 10_000 }, (_, index) => {
      if (index === 5_000) now -= 60_000;
      return generator.next();
    });
    expect([...ids].sort()).toEqual(ids);
    expect(new Set(ids).size).toBe(10_000);
  });

  it("are valid UUIDv7s", () => {
    expect(new IdGenerator().next()).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
  });
});

it.for([
  ['no pg_hba.conf entry for host "127.0.0.1", user "fieldbook", no encryption', "add sslmode=verify-full"],
  ["unable to verify the first certificate", "add sslrootcert=FILE"],
  ["Hostname/IP does not match certificate's altnames", "sslmode=verify-ca&uselibpqcompat=true"],
] as const)("names the fix for the TLS error %j", ([reason, advice]) => {
  expect(adviseOnTls(reason)).toContain(advice);
});
