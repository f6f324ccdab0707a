import { describeMissingTool } from "@fieldbook/test-servers";
import { sql } from "kysely";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Accounts } from "../accounts/accounts.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { createUser } from "../accounts/users.fixture.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { readPosts } from "../threads/read-threads.ts";
import { reply, startThread } from "../threads/write-threads.ts";
import { backUp, restore } from "./backup.ts";
import { describeEachStore } from "./each-store.fixture.ts";
import { startPgBouncer } from "./pgbouncer.fixture.ts";

const teamSettings = createTestSettings("https://handbook.example.org");

describeEachStore(
  ({ newSettings, open }) => {
    /** The server's ten connections share two sessions. */
    async function newPooledSettings() {
      const settings = await newSettings();
      const pooler = await startPgBouncer(settings.databaseUrl!, 2);
      onTestFinished(() => pooler.stop());
      return { ...settings, databaseUrl: pooler.url, queryTimeoutMs: 60_000 };
    }

    it.skipIf(describeMissingTool(["pgbouncer"]) !== undefined)(
      "joins, posts, restarts, backs up, and restores in transaction mode (needs PgBouncer)",
      async () => {
        const settings = await newPooledSettings();
        const first = await openFieldbookStore(settings);
        const { person: owner, cookie } = await createUser(new Accounts(first, teamSettings), "Ada");
        const { threadId } = await startThread(first, owner, { kind: "question", chapter: "", body: "Why?" });
        await first.close();

        const store = await openFieldbookStore(settings);
        onTestFinished(() => store.close());
        const accounts = new Accounts(store, teamSettings);
        const post = async (_: unknown, index: number) =>
          reply(store, (await accounts.identify(new Headers({ Cookie: cookie })))!, threadId, `Reply ${index}`);
        await Promise.all(Array.from({ length: 20 }, post));
        expect(await readPosts(store.db, threadId)).toHaveLength(21);
        // The pooler gives these sessions to other clients, which rely on their commits being durable.
        expect((await sql`show synchronous_commit`.execute(store.db)).rows).toEqual([{ synchronous_commit: "on" }]);

        const file = join(settings.dataDir, "pooled.backup");
        await backUp(store, file);
        expect((await restore(file, await newPooledSettings(), openFieldbookStore)).get("post")).toBe(21);
      },
    );

    it("still prepares statements on a direct connection", async () => {
      const { rows } = await sql`select name from pg_prepared_statements`.execute((await open()).db);
      expect(rows).not.toEqual([]);
    });
  },
  ["postgres"],
);
