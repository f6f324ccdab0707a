/** Takes PostgreSQL away during each thing that the server does in the background. */
import { TcpProxy } from "@fieldbook/processes";
import type { Direction } from "@fieldbook/processes";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import { Accounts } from "../accounts/accounts.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { createUser } from "../accounts/users.fixture.ts";
import { buildPublishedText } from "../anchors/published-text.fixture.ts";
import { getCounterexampleDatabase } from "../counterexamples/counterexample-tables.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { StoreSettings } from "../data/store.ts";
import { toNoticeDatabase } from "../edition/notice-tables.ts";
import { startSmtp } from "../mail/smtp.fixture.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { createLog } from "../operations/log.ts";
import { readSettings } from "../settings.ts";
import { startReloadable } from "../start-reloadable.ts";
import { start } from "../start.ts";
import { disputeWithRun, startThread } from "../testing/index.ts";

const publicUrl = "http://127.0.0.1:4321";
const teamSettings = createTestSettings(publicUrl);
const eventually = (check: () => Promise<void> | void) => vi.waitFor(check, { timeout: 60_000, interval: 100 });

/** Puts a proxy in front of the database that crashes on a chosen packet. */
async function startDatabaseProxy(databaseUrl: string) {
  const url = new URL(databaseUrl);
  let shouldCrash = (_packet: string, _direction: Direction): boolean => false;
  let crashed: Promise<void> | undefined;
  const proxy: TcpProxy = await TcpProxy.start({
    target: { port: Number(url.port) },
    onData: (_, direction, chunk) => {
      if (crashed === undefined && shouldCrash(String(chunk), direction)) crashed = proxy.close();
    },
  });
  onTestFinished(() => proxy.close());
  url.port = String(proxy.port);
  return {
    url: url.href,
    crashWhen: (condition: typeof shouldCrash) => void (shouldCrash = condition),
    crash: () => (crashed = proxy.close()),
    hasCrashed: () => crashed !== undefined,
    async recover() {
      shouldCrash = () => false;
      await crashed;
      crashed = undefined;
      await proxy.listen();
    },
  };
}

/** Writes a site with two runbooks. Their order decides which has the ID `pages/0`. */
function writeSite(dir: string, titles: readonly string[], extra: object = {}) {
  const pages = titles.map((title, index) => {
    const id = `pages/${index}`;
    return { id, file: `${id}.md`, title, hash: title, origin: title, formerIds: [], reviewEveryDays: 30, ...extra };
  });
  const text = buildPublishedText(Object.fromEntries(pages.map(({ id, title }) => [id, `Restart ${title} now.`])));
  const { revision, chapters } = text;
  const outdatedAnswers = "owner" in extra ? [{ file: "answers/a.md", baseHash: "1", url: "/a/" }] : [];
  const published = { revision, chapters, pages, outdatedAnswers, titles: Object.fromEntries(text.titles), claims: {} };
  mkdirSync(join(dir, "published"), { recursive: true });
  writeFileSync(join(dir, "published/text.json"), JSON.stringify(published));
  writeFileSync(join(dir, "index.html"), titles.join());
  return chapters;
}

/** Creates a team with an owner. `store` bypasses the proxy. */
async function createTeam(storeSettings: StoreSettings) {
  const smtp = await startSmtp();
  const store = await openFieldbookStore({ ...storeSettings, mail: {} });
  onTestFinished(async () => void (await Promise.all([store.close(), smtp.stop()])));
  const { person: owner, cookie } = await createUser(new Accounts(store, teamSettings), "Ada");
  const database = await startDatabaseProxy(storeSettings.databaseUrl!);
  const folder = join(storeSettings.dataDir, "site");
  const chapters = writeSite(folder, ["Kafka", "Redis"]);
  const mail = { url: smtp.url, from: "fieldbook@example.org" };
  const settings = { ...readSettings({}), ...storeSettings, databaseUrl: database.url, publicUrl, mail };
  const logged: string[] = [];
  const log = createLog("off", (line) => void logged.push(line));
  const serve = async () => {
    const options = { folder, port: 0 };
    const server = await startReloadable(options, (listen) => start(options, settings, teamSettings, log, listen));
    let stopped: Promise<void> | undefined;
    const stop = () => (stopped ??= server.stop());
    onTestFinished(stop);
    const send = (path: string, body?: object) =>
      fetch(server.server.url + path, {
        headers: { Cookie: cookie, Origin: publicUrl, "Content-Type": "application/json" },
        ...(body && { method: "POST", body: JSON.stringify(body) }),
      });
    const submit = (path: string, form: Record<string, string>) =>
      fetch(server.server.url + path, {
        method: "POST",
        body: new URLSearchParams(form),
        headers: { Origin: publicUrl },
        redirect: "manual",
      });
    return { ...server, stop, send, submit };
  };
  return { store, smtp, owner, database, folder, chapters, logged, serve };
}

const question = { kind: "question", chapter: "pages/0", body: "Why?" } as const;

describeEachStore(
  ({ migratedSettings }) => {
    it("finishes a publish that's interrupted at any packet, and keeps each thread on its page", async () => {
      const { store, database, folder, chapters, serve } = await createTeam(await migratedSettings());
      const server = await serve();
      for (const [index, title] of ["Kafka", "Redis"].entries()) {
        const { id: chapter, blocks } = chapters[index]!;
        for (const selection of [undefined, { kind: "text", block: blocks[0]!.id, start: 0, end: 4 }])
          expect((await server.send("api/v1/threads", { ...question, chapter, title, selection })).status).toBe(201);
      }
      const previous = `${folder}-previous`;
      // On a fast machine, the loop posts often enough to reach the user's rate limit.
      const postQuestion = () =>
        vi.waitUntil(
          async () => {
            const response = await server.send("api/v1/threads", question);
            return response.status !== 429 && response;
          },
          { timeout: 60_000, interval: 500 },
        );
      let titles = ["Kafka", "Redis"];
      let failures = 0;
      for (let crashAt = 1, hasCrashed = true; hasCrashed; crashAt += 1) {
        writeSite(previous, titles);
        titles = titles.toReversed();
        writeSite(folder, titles);
        let packets = 0;
        database.crashWhen(() => (packets += 1) === crashAt);
        const [{ status }] = await Promise.allSettled([server.reload(previous)]);
        hasCrashed = database.hasCrashed();
        await database.recover();
        if (status === "rejected") {
          failures += 1;
          expect(await (await server.send("")).text()).toContain(titles.toReversed().join());
          // The pages may have swapped IDs already, so this could land on the wrong one.
          const rejected = await postQuestion();
          expect([rejected.status, rejected.headers.has("Retry-After")]).toEqual([503, true]);
          await server.reload(previous);
        }
        const threads = await store.db.selectFrom("thread").select(["chapter", "title"]).orderBy("chapter").execute();
        expect(threads.map(({ title }) => title)).toEqual(titles.flatMap((title) => [title, title]));
        expect(await (await server.send("")).text()).toContain(titles.join());
      }
      expect(failures).toBeGreaterThan(40);
      expect((await postQuestion()).status).toBe(201);
    }, 300_000);

    it.each([
      ["a review reminder", 'update "published_page" set "reminded"'],
      ["a notice about a changed answer", 'insert into "answer_notice"'],
      ["the cleanup of expired data", 'delete from "session"'],
      ["the replay of a dispute", 'update "counterexample"'],
    ])("finishes %s after an outage", async (_, statement) => {
      const { store, owner, database, folder, logged, serve } = await createTeam(await migratedSettings());
      writeSite(folder, ["Kafka"], { owner: "ada@example.org", reviewed: "2020-01-01" });
      await disputeWithRun(store, { claim: "no-such-claim", side: "claim", values: {}, seed: 1 });
      await new Accounts(store, teamSettings).invite(owner, "reader");
      const invitations = getAccountDatabase(store);
      await invitations.updateTable("invitation").set({ expires_at: 1 }).execute();
      database.crashWhen((packet) => packet.includes(statement));
      const server = await serve();
      await eventually(() => expect([database.hasCrashed(), logged.length > 0]).toEqual([true, true]));
      expect((await server.send("healthz")).status).toBe(200);
      await database.recover();
      await eventually(async () => {
        const reminders = store.db.selectFrom("thread").select("title").where("kind", "=", "question").orderBy("title");
        expect((await reminders.execute()).map(({ title }) => title)).toEqual([
          "Review overdue",
          "The handbook's advice changed: answers/a.md",
        ]);
        expect(await invitations.selectFrom("invitation").select("id").where("used_at", "is", null).execute()).toEqual(
          [],
        );
        const disputes = getCounterexampleDatabase(store).selectFrom("counterexample").select("reproduced");
        expect(await disputes.execute()).toEqual([{ reproduced: 0 }]);
      });
    });

    it("records a build's failure, and the next success, after an outage", async () => {
      const { store, database, serve } = await createTeam(await migratedSettings());
      const server = await serve();
      const listNotices = () => toNoticeDatabase(store.db).selectFrom("build_notice").select("id").execute();
      const reportDuringOutage = async (...failures: readonly (string | undefined)[]) => {
        await database.crash();
        for (const failure of failures) await server.reportBuild(failure);
        await database.recover();
      };
      await reportDuringOutage("a.md:1: Broken.");
      await eventually(async () => expect(await listNotices()).toHaveLength(1));
      const [first] = await listNotices();
      await reportDuringOutage(undefined, "b.md:1: Broken.");
      await eventually(async () =>
        expect(await listNotices()).toEqual([{ id: expect.not.stringMatching(first!.id) as string }]),
      );
      await reportDuringOutage(undefined);
      await eventually(async () => expect(await listNotices()).toEqual([]));
    });

    it("sends a notification and a password reset whose queries were interrupted", async () => {
      const { store, smtp, database, serve } = await createTeam(await migratedSettings());
      const server = await serve();
      const bob = { id: "bob", name: "Bob", role: "contributor" } as const;
      await startThread(store, bob, { ...question, title: "Is it safe?", owner: "ada@example.org" });
      database.crashWhen((packet) => packet.includes('insert into "invitation"'));
      await server.submit("forgotten-password/", { email: "ada@example.org" });
      await eventually(() => expect(database.hasCrashed()).toBe(true));
      await database.recover();
      database.crashWhen((packet) => packet.includes('update "notification" set "mail_after"'));
      await eventually(() => expect(database.hasCrashed()).toBe(true));
      await database.recover();
      await eventually(() => expect(smtp.emails).toHaveLength(2));
      for (const text of ["Is it safe?", "/new-password/"]) expect(smtp.emails.join()).toContain(text);
    });

    it("sends an interrupted password reset after a publish", async () => {
      const { smtp, database, folder, logged, serve } = await createTeam(await migratedSettings());
      const server = await serve();
      database.crashWhen((packet) => packet.includes('insert into "invitation"'));
      await server.submit("forgotten-password/", { email: "ada@example.org" });
      await eventually(() => expect([database.hasCrashed(), logged.length > 0]).toEqual([true, true]));
      await database.recover();
      await server.reload(folder);
      await eventually(() => expect(smtp.emails).toEqual([expect.stringContaining("/new-password/")]));
    });

    it("keeps account routes working while a publish is unfinished", async () => {
      const { database, folder, serve } = await createTeam(await migratedSettings());
      const server = await serve();
      await database.crash();
      await expect(server.reload(folder)).rejects.toThrow();
      await database.recover();
      const responses = [
        await server.submit("sign-in/", { email: "ada@example.org", password: "correct horse battery" }),
        await server.send("api/v1/invitations", { role: "reader" }),
        await server.send("api/v1/people/nobody/no-such-action", {}),
        await server.send("api/v1/threads", question),
        await server.send("sign-out/", {}),
      ];
      expect(responses.map(({ status }) => status)).toEqual([303, 201, 404, 503, 200]);
    });

    it("stops during an outage, with a publish unfinished", async () => {
      const { database, folder, serve } = await createTeam(await migratedSettings());
      const server = await serve();
      await database.crash();
      await expect(server.reload(folder)).rejects.toThrow();
      await server.reportBuild(undefined);
      await expect(server.stop()).resolves.toBeUndefined();
    });

    it("names the database if it fails during a start", async () => {
      const { database, serve } = await createTeam(await migratedSettings());
      database.crashWhen((packet) => packet.includes("lock table published_page"));
      await expect(serve()).rejects.toMatchObject({
        name: "StoreError",
        message: expect.stringContaining("check FIELDBOOK_DATABASE_URL") as string,
      });
    });
  },
  ["postgres"],
);
