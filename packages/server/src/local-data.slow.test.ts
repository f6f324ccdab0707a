import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { localUser } from "./accounts/actor.ts";
import { writeTables } from "./data/copy-tables.ts";
import { readDump } from "./data/dump.ts";
import { describeEachStore } from "./data/each-store.fixture.ts";
import { openStore } from "./data/store.ts";
import type { StoreSettings } from "./data/store.ts";
import { allMigrations, openFieldbookStore } from "./open-fieldbook-store.ts";
import { chooseData, startServer } from "./run-server.ts";
import { startThread } from "./threads/write-threads.ts";

const firstMigrations = allMigrations.filter(({ name }) => /^0[123]00-/.test(name));
/** The title of the only thread in the team's data. */
const teamThread = "Why \u{1F600}?";

async function addTeam(location: StoreSettings, migrations = firstMigrations): Promise<void> {
  const store = await openStore(location, migrations);
  await writeTables(store, readDump(join(import.meta.dirname, "data/released.dump")));
  await store.close();
}

async function addThreads(location: StoreSettings, ...titles: string[]): Promise<void> {
  const store = await openFieldbookStore(location);
  for (const title of titles) await startThread(store, localUser, { kind: "question", chapter: "", title, body: "?" });
  await store.close();
}

function markUsedByServe({ dataDir }: StoreSettings): void {
  mkdirSync(join(dataDir, "serve"));
  writeFileSync(join(dataDir, "serve", "url"), "http://127.0.0.1:4321\n");
}

const locatePersonal = ({ dataDir }: StoreSettings): StoreSettings => ({ dataDir: join(dataDir, "personal") });

/** Starts a server the way `fieldbook open` does. */
async function openLocally({ dataDir, databaseUrl }: StoreSettings, accounts?: string) {
  const given = { FIELDBOOK_DATA: dataDir, FIELDBOOK_DATABASE_URL: databaseUrl, FIELDBOOK_ACCOUNTS: accounts };
  const notices: string[] = [];
  const environment = await chooseData(given, (line) => notices.push(line));
  writeFileSync(join(dataDir, "index.html"), "");
  const started = await startServer({ folder: dataDir, port: 0 }, environment);
  onTestFinished(() => started.stop());
  const request = (path: string) => fetch(new URL(path, started.server.url));
  const { threads } = (await (await request("/api/v1/threads")).json()) as { threads: { title: string }[] };
  return { notices, request, titles: threads.map(({ title }) => title) };
}

describeEachStore(({ kind, newSettings }) => {
  it("stops at a team's data, without migrating it or opening a second database", async () => {
    const location = await newSettings();
    await addTeam(location);
    await expect(openLocally(location)).rejects.toThrow("set FIELDBOOK_ACCOUNTS=off");
    expect(existsSync(locatePersonal(location).dataDir)).toBe(false);
    // The team's server would refuse to restart on a newer schema.
    await (await openStore(location, firstMigrations)).close();
    expect((await openLocally(location, "off")).titles).toEqual([teamThread]);
  });

  it("stops at the data of `serve`, even with accounts set to off", async () => {
    const location = await newSettings();
    await addTeam(location);
    markUsedByServe(location);
    await addThreads(locatePersonal(location));
    await expect(openLocally(location, "off")).rejects.toThrow("run fieldbook serve with FIELDBOOK_ACCOUNTS=off");
  });

  it.each([undefined, "off"])("opens serve's empty database until a team joins (accounts: %s)", async (accounts) => {
    const location = await newSettings();
    await addThreads(location);
    markUsedByServe(location);
    const { request, notices } = await openLocally(location, accounts);
    expect(notices).toEqual([]);
    await addTeam(location, allMigrations);
    await expect.poll(async () => (await request("/api/v1/threads")).status, { timeout: 30_000 }).toBe(401);
    for (const path of ["/threads/", "/feeds/threads.atom"]) {
      expect(await (await request(path)).text()).not.toContain(teamThread);
    }
  });

  it("keeps the comments in an existing personal database reachable", async () => {
    const location = await newSettings();
    const personal = locatePersonal(location);
    await addTeam(location);
    await addThreads(personal, "Mine");
    const outcome = await openLocally(location).then(({ titles }) => titles, String);
    // FIELDBOOK_DATABASE_URL is never replaced by another database.
    expect(outcome).toEqual(kind === "sqlite" ? ["Mine"] : expect.stringContaining(`are in ${personal.dataDir}`));
    expect(await openLocally(location, "off")).toMatchObject({
      titles: [teamThread],
      notices: [expect.stringContaining(personal.dataDir)],
    });
    expect((await openLocally(personal)).titles).toEqual(["Mine"]);
  });
});
