import { TcpProxy } from "@fieldbook/processes";
import { mkdirSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { Accounts } from "../accounts/accounts.ts";
import { createApiToken } from "../accounts/api-tokens.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import type { TeamSettings } from "../accounts/team-settings.ts";
import { createUser } from "../accounts/users.fixture.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store, StoreSettings } from "../data/store.ts";
import { toPageDatabase } from "../edition/page-tables.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { createLog } from "../operations/log.ts";
import { readSettings } from "../settings.ts";
import { start } from "../start.ts";
import { toCookieHeader } from "../testing/cookies.ts";

const publicUrl = "https://handbook.example.org";
const teamSettings = createTestSettings(publicUrl);
const runbook = "Restart Kafka";
const notice = "database is unavailable";
const eventually = (check: () => Promise<void>) => vi.waitFor(check, { timeout: 60_000, interval: 100 });

function writeSite(folder: string): void {
  mkdirSync(join(folder, "kafka"), { recursive: true });
  const page = `<html lang="en"><head></head><header class="site-header"></header><main>${runbook}</main></html>`;
  for (const file of ["index.html", "kafka/index.html"]) writeFileSync(join(folder, file), page);
  writeFileSync(join(folder, "llms.txt"), "# Ours\n");
  writeFileSync(join(folder, "search-index.json"), JSON.stringify({ handbook: [runbook] }));
}

/** Publishes a site whose only page, `pages/kafka`, used to be `pages/brokers`. */
async function publishRenamedPage(store: Store, folder: string): Promise<void> {
  const page = { id: "pages/kafka", file: "pages/kafka.md", title: "Kafka", hash: "1" };
  const pages = [{ ...page, formerIds: [], reviewEveryDays: 30 }];
  const text = { revision: "0".repeat(12), chapters: [], titles: { [page.id]: page.title }, claims: {}, pages };
  mkdirSync(join(folder, "published"));
  writeFileSync(join(folder, "published/text.json"), JSON.stringify(text));
  const { file, title, hash } = page;
  await toPageDatabase(store.db)
    .insertInto("published_page")
    .values({ id: "pages/brokers", file, title, hash, origin: null, reminded: "", moved_to: page.id })
    .execute();
}

/** `fetch` can't set the Host header. */
const getStatusAsHost = (url: string, Host: string): Promise<number | undefined> =>
  new Promise((resolve, reject) => {
    get(url, { headers: { Host } }, (response) => resolve(response.resume().statusCode)).on("error", reject);
  });

/** Creates a team with an owner and a reader. Its servers reach the database through a proxy. */
async function createTeam(storeSettings: StoreSettings) {
  const store = await openFieldbookStore(storeSettings);
  onTestFinished(() => store.close());
  const accounts = new Accounts(store, teamSettings);
  const owner = await createUser(accounts, "Ada");
  const reader = await createUser(accounts, "Bob", await accounts.invite(owner.person, "reader"));
  const url = new URL(storeSettings.databaseUrl!);
  const database = await TcpProxy.start({ target: { port: Number(url.port) } });
  url.port = String(database.port);
  const folder = join(storeSettings.dataDir, "site");
  writeSite(folder);
  const settings = { ...readSettings({}), dataDir: storeSettings.dataDir, databaseUrl: url.href, publicUrl };
  const serve = async (team: TeamSettings | undefined) => {
    const log = createLog("off", () => {});
    const started = await start({ folder, port: 0 }, { ...settings, showsTeamData: true }, team, log);
    onTestFinished(async () => {
      await database.close();
      await started.stop();
    });
    return (path: string, headers: Record<string, string> = {}, form?: Record<string, string>) =>
      fetch(started.server.url + path, {
        headers: { Origin: publicUrl, ...headers },
        redirect: "manual",
        ...(form && { method: "POST", body: new URLSearchParams(form) }),
      });
  };
  return { store, accounts, owner, reader, database, folder, serve };
}

describeEachStore(
  ({ migratedSettings }) => {
    it("serves the site from every replica, to a reader that none has seen, and recovers", async () => {
      const { reader, database, serve } = await createTeam(await migratedSettings());
      const replicas = [await serve(teamSettings), await serve(teamSettings)];
      const headers = { Cookie: reader.cookie, Accept: "text/html" };
      await database.close();
      for (const send of replicas) {
        const page = await send("kafka/", headers);
        expect(await page.text()).toMatch(new RegExp(`data-account.*${notice}.*${runbook}`, "s"));
        expect(Object.fromEntries(page.headers)).toMatchObject({
          "cache-control": "private, no-cache",
          "content-security-policy": expect.stringContaining("default-src 'none'") as string,
          "strict-transport-security": expect.stringContaining("max-age") as string,
          "set-cookie": expect.stringContaining(`fieldbook-account=${reader.person.id}`) as string,
        });
        expect(await (await send("search-index.json", headers)).text()).toContain(runbook);
        expect((await send("readyz")).status).toBe(200);
      }
      await database.listen();
      await eventually(async () =>
        expect(await (await replicas[0]!("kafka/", headers)).text()).toContain("Account menu"),
      );
    });

    it("serves nothing else, and nobody else", async () => {
      const { store, owner, database, serve } = await createTeam(await migratedSettings());
      const token = await createApiToken(store, owner.person, { name: "script", scope: "read" });
      const send = await serve(teamSettings);
      await database.close();
      for (const path of ["threads/", "api/v1/threads", "people/", "account/", "operations/", "metrics"])
        expect((await send(path, { Cookie: owner.cookie })).status, path).toBe(503);
      expect((await send("kafka/", { Cookie: owner.cookie }, {})).status).toBe(503);
      const outsiders: Record<string, string>[] = [
        {},
        { Cookie: owner.cookie.replace(/\.[^.]+$/, "") },
        { Authorization: `Bearer ${token}` },
        { Authorization: "Bearer wrong", Cookie: owner.cookie },
      ];
      for (const headers of outsiders) expect(await (await send("kafka/", headers)).text()).not.toContain(runbook);
      expect(await (await send("kafka/", { Cookie: owner.cookie })).text()).toContain(runbook);
    });

    it("applies a sign-in and a sign-out from just before the outage", async () => {
      const { owner, reader, database, serve } = await createTeam(await migratedSettings());
      const send = await serve(teamSettings);
      const signedIn = await send("sign-in/", {}, { email: "bob@example.org", password: "correct horse battery" });
      await send("sign-out/", { Cookie: reader.cookie }, {});
      await database.close();
      const cookies = [toCookieHeader(signedIn.headers), reader.cookie, owner.cookie];
      const responses = await Promise.all(cookies.map((Cookie) => send("kafka/", { Cookie })));
      expect(responses.map(({ status }) => status)).toEqual([200, 503, 200]);
    });

    it("learns of a block that another process made", async () => {
      const { accounts, owner, reader, database, serve } = await createTeam(await migratedSettings());
      const send = await serve(teamSettings);
      await accounts.updateUser(owner.person, reader.person.id, "shut-out");
      await eventually(async () => {
        await database.close();
        const responses = await Promise.all([reader, owner].map(({ cookie }) => send("kafka/", { Cookie: cookie })));
        await database.listen();
        expect(responses.map(({ status }) => status)).toEqual([503, 200]);
      });
    });

    it("serves the site while the database is frozen", async () => {
      const { reader, database, serve } = await createTeam(await migratedSettings());
      const send = await serve(teamSettings);
      // These servers have no query timeout, so a request that waited for the database would never finish.
      database.hold();
      for (const path of ["kafka/", "search-index.json"])
        expect(await (await send(path, { Cookie: reader.cookie })).text()).toContain(runbook);
      expect((await send("readyz")).status).toBe(200);
    });

    it("reports the database in its metrics, to an owner's token only", async () => {
      const { store, owner, reader, database, serve } = await createTeam(await migratedSettings());
      const [ownerToken, readerToken] = await Promise.all(
        [owner, reader].map(({ person }) => createApiToken(store, person, { name: "Prometheus", scope: "read" })),
      );
      const send = await serve(teamSettings);
      const scrape = async (token = "") => (await send("metrics", { Authorization: `Bearer ${token}` })).text();
      expect(await scrape(ownerToken)).toContain("\nfieldbook_database_up 1\n");
      await database.close();
      expect(await scrape(ownerToken)).toContain("\nfieldbook_database_up 0\n");
      for (const token of [readerToken, "wrong"]) expect(await scrape(token)).not.toContain("fieldbook_database_up");
    });

    it("redirects a renamed page, but only for a reader", async () => {
      const { store, reader, database, folder, serve } = await createTeam(await migratedSettings());
      await publishRenamedPage(store, folder);
      const send = await serve(teamSettings);
      await database.close();
      const responses = [await send("pages/brokers/", { Cookie: reader.cookie }), await send("pages/brokers/")];
      expect(responses.map(({ headers }) => headers.get("Location"))).toEqual(["/pages/kafka/", null]);
    });

    it("keeps search working without accounts, and only sends metrics to localhost", async () => {
      const { database, serve } = await createTeam(await migratedSettings());
      const send = await serve(undefined);
      await database.close();
      await eventually(async () => expect(await (await send("search-index.json")).text()).toContain(runbook));
      const { url } = await send("metrics");
      await eventually(async () => expect(await getStatusAsHost(url, "localhost")).toBe(200));
      expect(await getStatusAsHost(url, "other.example.org")).not.toBe(200);
    });
  },
  ["postgres"],
);
