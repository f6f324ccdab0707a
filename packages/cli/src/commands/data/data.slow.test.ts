import { createHash } from "node:crypto";
import {
  copyFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { describe, expect, it, vi } from "vitest";
import { openFieldbookStore } from "@fieldbook/server";
import { startThread } from "@fieldbook/server/testing";
import { startPostgres } from "@fieldbook/test-servers";
import { runFieldbookWith, useTempDir } from "../../fieldbook.fixture.ts";

const { dir: scratch } = useTempDir();

async function runCli(environment: Record<string, string>, ...args: string[]): Promise<string> {
  const { code, out, err } = await runFieldbookWith(environment, "data", ...args);
  if (code === 2) return `failed: ${err.replace(/^fieldbook: /, "").trimEnd()}`;
  return code === 0 ? out + err : `exits ${code}: ${out}${err}`;
}

async function createDataDir(): Promise<{ FIELDBOOK_DATA: string }> {
  const dataDir = mkdtempSync(join(scratch, "data-"));
  const store = await openFieldbookStore({ dataDir });
  await startThread(
    store,
    { id: "p-ada", name: "Ada", role: "owner" },
    { kind: "question", chapter: "", title: "Why?", body: "Tell me" },
  );
  await store.close();
  return { FIELDBOOK_DATA: dataDir };
}

describe("fieldbook data", () => {
  it("backs up and restores on an empty machine", async () => {
    const source = await createDataDir();
    const file = join(scratch, "backup.sqlite");
    expect(await runCli(source, "backup", "-o", file)).toContain(`Backed up 1 thread to ${file}.`);
    expect(await runCli(source, "backup", "-o", file)).toMatch(/^failed: .* already exists/);
    expect(await runCli(source, "restore", file)).toMatch(/^failed: .*never overwritten/);
    const empty = { FIELDBOOK_DATA: join(scratch, "empty", "machine") };
    expect(await runCli(empty, "restore", file)).toMatch(/thread +1\n/);
    expect(await runCli(empty, "export", "-f", "json", "-o", join(scratch, "restored.json"))).toContain(
      "Wrote 1 thread",
    );
  });

  it("exports a person, removes them, and removes them again after a restore", async () => {
    const source = await createDataDir();
    const settings = { ...source, FIELDBOOK_URL: "https://handbook.example.org" };
    const store = await openFieldbookStore({ dataDir: source.FIELDBOOK_DATA });
    const users = [
      { id: "p-ada", name: "Ada", email: "ada@example.org", role: "owner" },
      { id: "p-ben", name: "Ben", email: "ben@example.org", role: "owner" },
    ];
    const database = store.handle.kind === "sqlite" ? store.handle.database : undefined;
    for (const { id, name, email, role } of users) {
      database
        ?.prepare(`insert into "user" values (?, ?, ?, 0, null, '2026-01-01', '2026-01-01', ?, 0)`)
        .run(id, name, email, role);
      database?.prepare("insert into numbers_consent values (?, 1)").run(id);
    }
    await store.close();
    const dir = mkdtempSync(join(scratch, "backups-"));
    const before = join(dir, "before");
    await runCli(settings, "backup", "-o", before);
    expect(JSON.parse(await runCli(settings, "person", "Ada@example.org"))).toMatchObject({
      post: [{ body: "Tell me" }],
    });
    expect(await runCli(settings, "person", "ada@example.org", "--with-texts")).toMatch(/^failed: .*needs --remove/);
    expect(await runCli(settings, "person", "ada@example.org", "--remove")).toContain('attributed to "Former member"');
    expect(await runCli(settings, "person", "ada@example.org")).toMatch(/^failed: There's no account/);
    expect(await runCli(settings, "person", "ben@example.org", "--remove")).toMatch(/^failed: .*needs an owner/);
    await runCli(settings, "backup", "-o", join(dir, "after"));
    const restored = { ...settings, FIELDBOOK_DATA: join(dir, "restored") };
    const output = await runCli(restored, "restore", before);
    expect(output).toContain("deletions made since the backup: 1 person.");
    expect(output).toContain("Cleared consent to save numbers for 1 user,");
    expect(output).toMatch(/The journal was last updated on \d{4}-.*Owners: ben@example\.org\./s);
    const alone = join(mkdtempSync(join(scratch, "alone-")), "before");
    copyFileSync(before, alone);
    const elsewhere = { ...settings, FIELDBOOK_DATA: join(dir, "elsewhere") };
    expect(await runCli(elsewhere, "restore", alone)).toMatch(/^failed: Nothing was restored.*--without-journal/);
    expect(existsSync(elsewhere.FIELDBOOK_DATA)).toBe(false);
    expect(await runCli(elsewhere, "restore", alone, "--without-journal")).toContain("There's no journal");
    expect(await runCli(restored, "person", "ada@example.org")).toMatch(/^failed: There's no account/);
    expect(await runCli(restored, "audit")).toContain("intact up to entry 2");
    for (const sequence of [1, 2, 47]) {
      expect(await runCli(restored, "audit", "--kept", `${sequence}:${"a".repeat(64)}`)).toMatch(
        /^exits 1: .* A backup was restored at /,
      );
    }
  });

  it("won't restore over the write-ahead log of a database that was moved away", async () => {
    const data = await createDataDir();
    const file = join(data.FIELDBOOK_DATA, "fieldbook.sqlite");
    const backup = join(scratch, "before-move.sqlite");
    await runCli(data, "backup", "-o", backup);
    rmSync(file);
    writeFileSync(`${file}-wal`, "latest writes");
    expect(await runCli(data, "restore", backup)).toContain("is left over from a database that was moved");
    expect(readFileSync(`${file}-wal`, "utf8")).toBe("latest writes");
  });

  it("doesn't migrate data that an older server may be using", async () => {
    const old = await createDataDir();
    const database = new DatabaseSync(join(old.FIELDBOOK_DATA, "fieldbook.sqlite"));
    database.exec("drop table counterexample; delete from fieldbook_migration where name = '0300-counterexamples'");
    const backup = join(scratch, "old-version.sqlite");
    const failed =
      /^failed: The data is from an older version of Fieldbook \(without 0300-counterexamples\).* start this version's/;
    expect(await runCli(old, "backup", "-o", backup)).toMatch(failed);
    expect(await runCli(old, "audit")).toMatch(failed);
    const currentBackup = join(scratch, "current-version.sqlite");
    await runCli(await createDataDir(), "backup", "-o", currentBackup);
    expect(await runCli(old, "restore", currentBackup)).toMatch(failed);
    expect(database.prepare("select name from sqlite_master where name = 'counterexample'").all()).toEqual([]);
    database.close();
    await (await openFieldbookStore({ dataDir: old.FIELDBOOK_DATA })).close();
    expect(await runCli(old, "backup", "-o", backup)).toContain("Backed up 1 thread");
  });

  it("reports corrupt data and leaves no file behind", async () => {
    const source = await createDataDir();
    const file = join(source.FIELDBOOK_DATA, "fieldbook.sqlite");
    const store = await openFieldbookStore({ dataDir: source.FIELDBOOK_DATA });
    await store.ping();
    const database = new DatabaseSync(file);
    const { page } = database.prepare("select rootpage as page from sqlite_master where name = 'post'").get() as {
      page: number;
    };
    database.exec("pragma wal_checkpoint(truncate)");
    database.close();
    await store.close();
    const bytes = readFileSync(file);
    writeFileSync(file, bytes.fill(0xff, (page - 1) * 4_096, page * 4_096));
    const dir = mkdtempSync(join(scratch, "none-"));
    expect(await runCli(source, "backup", "-o", join(dir, "b"))).toMatch(/^failed: No backup.* data is corrupt/);
    expect(await runCli(source, "export", "-f", "json", "-o", join(dir, "e"))).toMatch(/^failed: SQLite can't/);
    expect(readdirSync(dir)).toEqual([]);
    const corrupt = await openFieldbookStore({ dataDir: source.FIELDBOOK_DATA });
    // The check runs in the background, and a ping only waits a second for it.
    await vi.waitFor(() => expect(corrupt.ping()).rejects.toThrow(/The data is corrupt/), 60_000);
    await corrupt.close();
  });

  it("prints an owner link", async () => {
    const source = { ...(await createDataDir()), FIELDBOOK_URL: "https://handbook.example.org" };
    const link = /joins as an owner:\nhttps:\/\/handbook\.example\.org\/invitation\/#[\w-]{43}\n$/;
    expect(await runCli(source, "owner-link", "--email", "ada@example.org")).toMatch(link);
    expect(await runCli(source, "audit")).toMatch(/^The log is intact up to entry 1\./);
    expect(await runCli(source, "owner-link", "--email", "ada")).toMatch(
      /^failed: --email takes an address such as ada@example\.org; got "ada"/,
    );
    expect(await runCli({ ...source, FIELDBOOK_URL: "" }, "owner-link")).toMatch(/^failed: FIELDBOOK_URL isn't set/);
  });

  it("exports JSON and Markdown", async () => {
    const source = await createDataDir();
    const json = join(scratch, "threads.json");
    const dir = join(scratch, "threads");
    await runCli(source, "export", "-f", "json", "-o", json);
    expect(statSync(json).mode & 0o777).toBe(0o600);
    expect(JSON.parse(readFileSync(json, "utf8"))).toMatchObject({
      threads: [{ thread: { title: "Why?" }, posts: [{ body: "Tell me" }] }],
    });
    await runCli(source, "export", "-f", "markdown", "-o", dir);
    const [file = ""] = readdirSync(dir);
    expect([statSync(dir).mode & 0o777, statSync(join(dir, file)).mode & 0o777]).toEqual([0o700, 0o600]);
    expect(readFileSync(join(dir, file), "utf8")).toContain("# Why?\n\n## Ada, ");
    expect(await runCli(source, "export", "-f", "markdown", "-o", dir)).toMatch(/^failed: .* isn't empty/);
    writeFileSync(join(dir, "notes.md"), "mine");
    expect(await runCli(source, "export", "-f", "markdown", "-o", dir, "--force")).toContain("Wrote 1 thread");
    expect(readFileSync(join(dir, "notes.md"), "utf8")).toBe("mine");
    expect(await runCli(source, "export", "-f", "pdf", "-o", dir)).toBe(
      'failed: Unknown format "pdf". Choose json or markdown.',
    );
  });

  it("moves from SQLite to PostgreSQL and backs up from there", async () => {
    const postgres = await startPostgres();
    try {
      const source = await createDataDir();
      const url = await postgres.newDatabase();
      expect(await runCli(source, "move", "--to", url)).toMatch(/thread +1\n[\s\S]*Row counts match/);
      const postgresEnv = { ...source, FIELDBOOK_DATABASE_URL: url };
      const file = join(scratch, "backup.dump");
      await runCli(postgresEnv, "backup", "-o", file);
      expect(
        await runCli({ ...source, FIELDBOOK_DATABASE_URL: await postgres.newDatabase() }, "restore", file),
      ).toMatch(/post +1\n/);
    } finally {
      await postgres.stop();
    }
  }, 120_000);

  it("verifies the audit log, with and without a stored head", async () => {
    const data = await createDataDir();
    const database = new DatabaseSync(join(data.FIELDBOOK_DATA, "fieldbook.sqlite"));
    const genesisHash = "0".repeat(64);
    const addEntry = (sequence: number, action: string, previous: string): string => {
      const fields = JSON.stringify([sequence, 7, "p-ada", action, "p-ben", "", previous]);
      const hash = createHash("sha256").update(fields).digest("hex");
      const insert = "insert into audit_entry (sequence, at, actor_id, action, subject, detail, previous, hash)";
      database.prepare(`${insert} values (?, 7, 'p-ada', ?, 'p-ben', '', ?, ?)`).run(sequence, action, previous, hash);
      return hash;
    };
    const second = addEntry(2, "role.changed", addEntry(1, "session.began", genesisHash));
    expect(await runCli(data, "audit")).toContain(
      `The log is intact up to entry 2. Store this head elsewhere and pass it to --kept: 2:${second}`,
    );
    expect(JSON.parse(await runCli(data, "audit", "--json"))).toEqual({
      whole: true,
      head: { sequence: 2, hash: second },
    });
    database.prepare("delete from audit_entry where sequence = 2").run();
    expect(await runCli(data, "audit")).toContain("The log is intact up to entry 1.");
    expect(await runCli(data, "audit", "--kept", `2:${second}`)).toMatch(/^exits 1: Verification failed at entry 2/);
    database.prepare("update audit_entry set action = 'nothing'").run();
    expect(await runCli(data, "audit")).toBe("exits 1: Verification failed at entry 1. The entry was changed.\n");
    expect(await runCli(data, "audit", "--kept", "yesterday")).toMatch(/^failed: "yesterday" isn't an audit log head/);
    database.close();
  });

  it("reports each error in one line", async () => {
    const noData = { FIELDBOOK_DATA: join(scratch, "none") };
    expect(await runCli(noData, "backup", "-o", join(scratch, "x"))).toMatch(
      /^failed: There's no data in .*FIELDBOOK_DATA/,
    );
    expect(await runCli(noData, "move", "--to", "postgres://u:p@127.0.0.1:1/x")).toMatch(/^failed: There's no data in/);
    expect(await runCli(noData, "move", "--to", "elsewhere")).toMatch(
      /^failed: --to: expected a URL that starts with postgres:/,
    );
    expect(await runCli({ FIELDBOOK_DATA: "x" }, "restore", "y")).toMatch(
      /^failed: FIELDBOOK_DATA: expected an absolute path/,
    );
    expect(await runCli(noData, "restore", "/none")).toBe("failed: Backup not found: /none.");
  });
});
