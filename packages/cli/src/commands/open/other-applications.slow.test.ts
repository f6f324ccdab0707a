import { connect, freePort, startPostgres } from "@fieldbook/trials";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { fieldbookScript, runFieldbookWith, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const site = dirname(writeTempFile("site/index.html", "<h1>Ours</h1>"));
const edition = dirname(writeTempFile("edition/edition.yaml", "title: Ours\nowner: Platform group\nbase: fieldbook\n"));
const repoFile = (path: string): string => join(import.meta.dirname, "../../../../..", path);
const postgres = await startPostgres();
afterAll(() => postgres.stop());

/** Creates another application's database, and returns the settings of a shell that's set up for it. */
async function createShop() {
  const url = await postgres.newDatabase();
  const client = await connect(url);
  onTestFinished(() => client.end());
  await client.query("create table orders as select 7 as id");
  const listTables = async () => (await client.query<object>("select relname from pg_stat_user_tables")).rows;
  const expectUnchanged = async (): Promise<void> => expect(await listTables()).toEqual([{ relname: "orders" }]);
  return {
    settings: { FIELDBOOK_DATABASE_URL: url, FIELDBOOK_DATA: mkdtempSync(join(dir, "data-")) },
    expectUnchanged,
  };
}

/** Starts a server, and waits until it's open or has exited. */
async function start(args: readonly string[], settings: NodeJS.ProcessEnv) {
  const port = await freePort();
  const child = spawn(process.execPath, [...args, "--port", String(port)], { env: { ...process.env, ...settings } });
  let output = "";
  let isClosed = false;
  const closed = once(child, "close").then(() => void (isClosed = true));
  onTestFinished(() => (child.kill(), closed));
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += String(chunk)));
  await vi.waitUntil(() => isClosed || output.includes("Fieldbook is open"), 80_000);
  return { output, exitCode: child.exitCode, threadsUrl: `http://127.0.0.1:${port}/api/v1/threads` };
}

const accountSettings = { FIELDBOOK_SMTP_URL: "smtp://127.0.0.1", FIELDBOOK_OIDC_CLIENT_ID: "shop" };

it.each([
  ["fieldbook open", [fieldbookScript, "open"]],
  ["npm start", [repoFile("tools/start.mjs")]],
  ["npm start with a built site", [repoFile("tools/serving/serve-built.ts"), "--folder", site]],
])("%s keeps comments in SQLite, and leaves the other database alone", async (_name, args) => {
  const { settings, expectUnchanged } = await createShop();
  const { output, threadsUrl } = await start(args, { ...settings, ...accountSettings });
  expect(output).toMatch(/^Using SQLite, .* another application's tables\.$/m);
  expect((await fetch(threadsUrl)).status).toBe(200);
  expect(existsSync(join(settings.FIELDBOOK_DATA, "fieldbook.sqlite"))).toBe(true);
  await expectUnchanged();
});

it("previews an edition with another application's settings", async () => {
  const { settings, expectUnchanged } = await createShop();
  const { threadsUrl } = await start([fieldbookScript, "open", edition], { ...settings, ...accountSettings });
  expect((await fetch(threadsUrl)).status).toBe(200);
  await expectUnchanged();
});

it("names HOME if there's no directory for the data", async () => {
  const settings = { HOME: "", XDG_DATA_HOME: "", FIELDBOOK_DATA: "" };
  const { output } = await start([repoFile("tools/serving/serve-built.ts"), "--folder", site], settings);
  expect(output).toMatch(/^HOME: expected an absolute path.* set FIELDBOOK_DATA/);
});

it.each([
  ["fieldbook serve", [fieldbookScript, "serve", site]],
  ["a clone's server", [repoFile("packages/server/src/main.ts"), "--folder", site]],
])("%s stops on a bad setting, and shares a database after a warning", async (_name, args) => {
  const settings = { ...(await createShop()).settings, FIELDBOOK_ACCOUNTS: "off" };
  for (const bad of [{ FIELDBOOK_DATABASE_URL: "mysql://127.0.0.1/shop" }, accountSettings]) {
    expect((await start(args, { ...settings, ...bad })).exitCode).toBeGreaterThan(0);
  }
  const { output, threadsUrl } = await start(args, settings);
  expect(output).toContain("Warning: adding Fieldbook's tables");
  expect((await fetch(threadsUrl)).status).toBe(200);
  expect(existsSync(join(settings.FIELDBOOK_DATA, "fieldbook.sqlite"))).toBe(false);
});

it("only marks the data as a team's once fieldbook serve has started", async () => {
  const { settings } = await createShop();
  const missingDatabase = { ...settings, FIELDBOOK_DATABASE_URL: `${settings.FIELDBOOK_DATABASE_URL}_missing` };
  const serve = (given: NodeJS.ProcessEnv) => start([fieldbookScript, "serve", site], given);
  const marker = join(settings.FIELDBOOK_DATA, "serve", "url");
  expect((await serve(missingDatabase)).exitCode).toBe(2);
  expect(existsSync(marker)).toBe(false);
  writeFileSync(marker, "http://127.0.0.1:4321\n");
  expect((await serve(missingDatabase)).exitCode).toBe(2);
  expect(existsSync(marker)).toBe(true);
});

it("verifies a claim without adding tables to any database", async () => {
  const { settings, expectUnchanged } = await createShop();
  const args = ["verify", "a-freeze-bounds-the-overrun", "--json", "--threads", "1"];
  const withShop = await runFieldbookWith({ ...settings, ...accountSettings }, ...args);
  expect(withShop).toMatchObject({
    code: 0,
    err: expect.stringMatching(/weren't replayed.*another application's/) as string,
  });
  await expectUnchanged();

  const emptyUrl = await postgres.newDatabase();
  const { out } = await runFieldbookWith({ FIELDBOOK_DATABASE_URL: emptyUrl }, ...args);
  expect(JSON.parse(out)).toMatchObject([{ disputes: [] }]);
  const client = await connect(emptyUrl);
  onTestFinished(() => client.end());
  expect((await client.query("select from pg_stat_user_tables")).rows).toEqual([]);
});

it("stops a data command that has nothing to read, and warns in one that sets up a database", async () => {
  const { settings, expectUnchanged } = await createShop();
  for (const args of [["audit"], ["backup", "-o", join(dir, "shop.backup")]]) {
    const result = await runFieldbookWith(settings, "data", ...args);
    expect(result).toMatchObject({ code: 2, err: expect.stringContaining("another application's tables") as string });
  }
  await expectUnchanged();

  const warned = { code: 0, err: expect.stringContaining("Warning: adding Fieldbook's tables") as string };
  const backup = repoFile("packages/server/src/data/released.dump");
  expect(await runFieldbookWith(settings, "data", "restore", backup)).toMatchObject(warned);
  const newServer = { ...(await createShop()).settings, FIELDBOOK_URL: "http://127.0.0.1:4321" };
  expect(await runFieldbookWith(newServer, "data", "owner-link")).toMatchObject(warned);

  const sqlite = { FIELDBOOK_DATA: join(dir, "to-move") };
  expect((await runFieldbookWith(sqlite, "data", "restore", backup)).code).toBe(0);
  const target = (await createShop()).settings.FIELDBOOK_DATABASE_URL;
  expect(await runFieldbookWith(sqlite, "data", "move", "--to", target)).toMatchObject(warned);
});
