import { join } from "node:path";
import { expect, it } from "vitest";
import type { Actor } from "../accounts/actor.ts";
import { restore } from "../data/backup.ts";
import { writeDump } from "../data/dump.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { deletePost } from "./delete-content.ts";
import { restoreTitles } from "./restore-titles.ts";
import { loadPost, reply, startThread, syncThread } from "./write-threads.ts";

const ada: Actor = { id: "p-ada", name: "Ada", role: "editor" };

describeEachStore(({ open, migratedSettings }) => {
  it("restores derived titles, keeps typed ones, and still clears a deleted post's", async () => {
    const store = await open();
    const cases = [
      ["Run `pg_ctl` promote", "Run pgctl promote", "Run pg_ctl promote"],
      ["```suggestion\nrm /tmp/*.lock\n```", "Suggested edit: rm /tmp/.lock", "Suggested edit: rm /tmp/*.lock"],
      ["```suggestion\nWait.\n```", "suggestion", "Suggested edit: Wait."],
      ["```text\n5*2\n```", "52", "5*2"],
      ["Run pg_ctl promote", "About pgctl", "About pgctl"],
    ] as const;
    const posts: string[] = [];
    for (const [body, title] of cases) {
      const { threadId, postId } = await startThread(store, ada, { kind: "question", chapter: "", body, title });
      await reply(store, ada, threadId, "About pg_ctl");
      posts.push(postId);
    }
    await restoreTitles(store.db);
    const list = () => store.db.selectFrom("thread").select(["title", "search_text"]).orderBy("id").execute();
    expect(await list()).toEqual(cases.map(([, , title]) => ({ title, search_text: title.toLowerCase() })));
    await deletePost(store, ada, posts[0]!, 1);
    expect((await list())[0]!.title).toBeNull();
  });

  it("restores an old dump's titles before the restore erases posts again", async () => {
    const store = await open();
    const start = (body: string, title: string) =>
      startThread(store, ada, { kind: "question", chapter: "", body, title });
    const { postId } = await start("The key is a_b", "The key is ab");
    await start("Run pg_ctl", "Run pgctl");
    const settings = await migratedSettings();
    const file = join(settings.dataDir, "old.dump");
    await writeDump(store, file);
    await restore(file, settings, openFieldbookStore, async (_, tx) =>
      syncThread(tx, await loadPost(tx, postId), postId, ""),
    );
    const restored = await openFieldbookStore(settings);
    const threads = await restored.db.selectFrom("thread").select("title").orderBy("id").execute();
    await restored.close();
    expect(threads).toEqual([{ title: null }, { title: "Run pg_ctl" }]);
  });
});
