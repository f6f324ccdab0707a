import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { sql } from "kysely";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { Accounts } from "../accounts/accounts.ts";
import { createApiToken } from "../accounts/api-tokens.ts";
import { verifyAudit } from "../accounts/audit-log.ts";
import { recordFailedSignIn } from "../accounts/failed-sign-ins.ts";
import { createUser as addUser } from "../accounts/users.fixture.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { readTables } from "../data/copy-tables.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { setMailChoice } from "../mail/mail-tables.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { signReview } from "../reviews/reviews.ts";
import { saveWork, setKeepsNumbers } from "../saved-work/saved-work.ts";
import { signServiceReview } from "../services/service-reviews.ts";
import { toCookieHeader } from "../testing/cookies.ts";
import { updateThread } from "../threads/update-thread.ts";
import { readPosts } from "../threads/read-threads.ts";
import { editPost, reply, startThread } from "../threads/write-threads.ts";
import { exportPerson, findByEmail, personalTables } from "./personal-rows.ts";
import { removePerson } from "./remove-person.ts";
import { startSweeping, sweep } from "./sweep.ts";

/** Creates two users. Zora's data ends up in every table. */
async function populate(store: Store) {
  const accounts = new Accounts(store, createTestSettings("https://handbook.example.org"));
  const password = "correct horse battery";
  const joinAs = async (secret: string, name: string, email: string) => {
    const browser = new Headers({ "User-Agent": `${name}'s browser` });
    const cookie = toCookieHeader(await accounts.accept(secret, { name, email, password }, browser));
    return (await accounts.identify(new Headers({ Cookie: cookie })))!;
  };
  const ada = await joinAs((await accounts.setUp())!, "Ada", "ada@example.org");
  const invitation = await accounts.invite(ada, "editor", "zora@example.org");
  const zora = await joinAs(invitation, "Zora Quill", "zora@example.org");
  await accounts.issuePasswordReset(ada, zora.id);
  // Earlier releases stored the address as it was typed.
  await accounts.invite(ada, "editor", "zora@example.org");
  await sql`update invitation set email = 'Zora@Example.org' where email is not null`.execute(store.db);
  await createApiToken(store, zora, { name: "Zora's script", scope: "read" });
  await setMailChoice(store, zora, "mentions");
  await setKeepsNumbers(store, zora.id, true);
  await saveWork(store, zora.id, [
    { key: "code", value: "// Zora's code", changedAt: 1, replaces: 0, lineage: "a:1", replacesLineage: "" },
  ]);
  const zorasThread = await startThread(store, zora, {
    kind: "question",
    chapter: "",
    title: "Why so?",
    body: "I wonder",
  });
  await editPost(store, zora, zorasThread.postId, 1, "I wonder why");
  const title = "What does @zora say?";
  const mentionThread = await startThread(store, ada, {
    kind: "question",
    chapter: "",
    title,
    body: "Ask @zora-quill, @zora.",
  });
  await reply(store, ada, zorasThread.threadId, "Because.");
  await updateThread(store, ada, mentionThread.threadId, 1, { state: "resolved", reason: "Thanks, @Zora-Quill" });
  const edited = await startThread(store, ada, { kind: "question", chapter: "", title: "For @zora", body: "Hi @zora" });
  await editPost(store, ada, edited.postId, 1, "Hi");
  await signReview(store, ada, { chapter: "operate/queues", checked: "With @zora" });
  await signServiceReview(store, ada, {
    service: "shop",
    items: [{ item: "backups", result: "passed", note: "By @zora" }],
  });
  await signReview(store, zora, { chapter: "operate/queues", checked: "All of it" });
  await signServiceReview(store, zora, { service: "shop", items: [{ item: "backups", result: "passed" }] });
  return { accounts, ada, zora, zorasThread, mentionThread };
}

async function dumpTables(store: Store): Promise<string> {
  const all: unknown[] = [];
  for await (const { table, rows } of readTables(store)) all.push(table, rows);
  return JSON.stringify(all);
}

describe("a user's records", () => {
  describeEachStore(({ kind, open, newSettings }) => {
    it("are exported completely, without secrets", async () => {
      const store = await open();
      const { zora } = await populate(store);
      const exported = await exportPerson(store, (await findByEmail(store, " Zora@Example.org"))!);
      expect(exported["user"]).toMatchObject([{ name: "Zora Quill", email: "zora@example.org" }]);
      expect(exported["post"]).toMatchObject([{ body: "I wonder why" }]);
      expect(exported["signed_review"]).toMatchObject([{ checked: "All of it" }]);
      expect(exported["saved_work"]).toMatchObject([{ value: "// Zora's code" }]);
      expect(exported["invitation"]).toHaveLength(3);
      expect(JSON.stringify(exported)).not.toMatch(/scrypt|"token"|secret_hash/);
      // Every table that refers to users must be listed.
      const listed = new Set(personalTables.map(({ table }) => table));
      for await (const { table, rows } of readTables(store)) {
        if (rows.some((row) => Object.values(row).includes(zora.id))) {
          expect(listed.has(table) || ["invitation", "verification"].includes(table), table).toBe(true);
        }
      }
    });

    it("are removed everywhere, but their posts remain", async () => {
      const store = await open();
      const { ada, zora, zorasThread, mentionThread } = await populate(store);
      await removePerson(store, { personId: zora.id, by: ada.id, texts: "kept" });
      expect(await dumpTables(store)).not.toMatch(/zora/i);
      const [post] = await readPosts(store.db, zorasThread.threadId);
      expect(post).toMatchObject({ body: "I wonder why", author: { name: "Former member" } });
      expect((await readPosts(store.db, mentionThread.threadId))[0]?.body).toMatch(
        /^Ask @former-member-\w+, @former-member-\w+\.$/,
      );
      expect(await verifyAudit(store)).toMatchObject({ whole: true });
    });

    it.for(["this release", "an earlier release"])(
      "include invitations to an address that was changed in %s",
      async (release) => {
        const store = await open();
        const { accounts, ada, zora } = await populate(store);
        if (release === "this release")
          await accounts.updateProfile(ada, zora.id, { name: "Z", email: "z@example.org" });
        else {
          await sql`update "user" set email = 'z@example.org' where id = ${zora.id}`.execute(store.db);
          await sql`update invitation set created_at = 0`.execute(store.db);
        }
        await removePerson(store, { personId: zora.id, by: ada.id, texts: "kept" });
        expect(await dumpTables(store)).not.toMatch(/zora/i);
      },
    );

    it("don't include code, or mentions of someone with a similar name", async () => {
      const store = await open();
      const { accounts, ada, zora } = await populate(store);
      await addUser(accounts, "Zora2", await accounts.invite(ada, "reader"));
      const body = "@zora2 wrote `@zora`";
      const { threadId } = await startThread(store, ada, { kind: "question", chapter: "", body });
      await removePerson(store, { personId: zora.id, by: ada.id, texts: "kept" });
      expect(await readPosts(store.db, threadId)).toMatchObject([{ body }]);
    });

    it("are swept once they expire", async () => {
      const store = await open(() => Date.now());
      const { accounts, zora } = await populate(store);
      await recordFailedSignIn(store, { email: "zora@example.org", ipAddress: "192.0.2.7", method: "password" });
      const expiring = /192\.0\.2\.7|Quill's browser|new-password:/g;
      await sweep(store);
      expect((await dumpTables(store)).match(expiring)).toHaveLength(3);
      vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 31 * 24 * 3_600_000 });
      onTestFinished(() => void vi.useRealTimers());
      expect(await accounts.listSessions(zora)).toEqual([]);
      await sweep(store);
      expect(await dumpTables(store)).not.toMatch(expiring);
    });

    if (kind === "sqlite") {
      it.for(["immediately", "at the next start"])("are purged from the data directory %s", async (when) => {
        const settings = await newSettings();
        const store = await openFieldbookStore(settings);
        const otherProcess = await openFieldbookStore(settings);
        onTestFinished(async () => void (await Promise.all([store.close(), otherProcess.close()])));
        const readDataFiles = (): string =>
          readdirSync(settings.dataDir)
            .map((name) => readFileSync(join(settings.dataDir, name), "latin1"))
            .join();
        // Leave text in free pages, as earlier releases did.
        const leaveTraces = async (): Promise<void> => {
          await sql`pragma secure_delete = off`.execute(store.db);
          await sql`create table old as select ${"Zora Quill ".repeat(5_000)} as text`.execute(store.db);
          await sql`drop table old`.execute(store.db);
        };
        const { ada, zora } = await populate(store);
        await leaveTraces();
        expect(await removePerson(store, { personId: zora.id, by: ada.id, texts: "deleted" })).toBe(true);
        if (when === "at the next start") {
          await leaveTraces();
          await sql`update removed_person set purged_at = null`.execute(store.db);
          expect(readDataFiles()).toContain("Zora Quill");
          await startSweeping(otherProcess, undefined, (error) => expect.fail(String(error)))();
        }
        expect(readDataFiles().match(/zora[ @'-]|quill|I wonder|Why so|All of it/gi)).toBeNull();
      });
    }

    it("are removed with their posts on request, but never for the last owner", async () => {
      const store = await open();
      const { ada, zora, zorasThread } = await populate(store);
      await removePerson(store, { personId: zora.id, by: ada.id, texts: "deleted" });
      expect(await dumpTables(store)).not.toMatch(/zora|wonder|Why so|All of it/i);
      expect((await readPosts(store.db, zorasThread.threadId)).map(({ body }) => body)).toEqual(["", "Because."]);
      await expect(removePerson(store, { personId: ada.id, by: ada.id, texts: "kept" })).rejects.toThrow(
        "needs an owner",
      );
    });
  });
});
