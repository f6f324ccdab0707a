import { describe, expect, it } from "vitest";
import { Accounts } from "../accounts/accounts.ts";
import type { Actor } from "../accounts/actor.ts";
import { createUser } from "../accounts/users.fixture.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { followChapter, readNotificationLevel } from "./chapter-followers.ts";
import { readNotifications } from "./notifications.ts";
import { startThread } from "./write-threads.ts";

const ben: Actor = { id: "p-ben", name: "Ben", role: "contributor" };
const cy: Actor = { id: "p-cy", name: "Cy", role: "reader" };
const chapter = "operate/queues";

describe("a chapter", () => {
  describeEachStore(({ open }) => {
    it("notifies editors of corrections and followers of every thread, until they unfollow it", async () => {
      const store = await open();
      const accounts = new Accounts(store, createTestSettings("https://handbook.example.org"));
      const { person: ada } = await createUser(accounts, "Ada");
      const start = (kind: "question" | "correction" | "field-report") =>
        startThread(store, ben, { kind, chapter, body: "See here" });
      const countNotifications = async ({ id }: Actor) => (await readNotifications(store.db, id)).length;
      await followChapter(store, cy, chapter, true);
      expect([
        await readNotificationLevel(store, ada, chapter),
        await readNotificationLevel(store, cy, chapter),
      ]).toEqual(["to-settle", "all"]);
      await start("field-report");
      expect([await countNotifications(ada), await countNotifications(cy), await countNotifications(ben)]).toEqual([
        0, 1, 0,
      ]);
      await start("correction");
      expect([await countNotifications(ada), await countNotifications(cy)]).toEqual([1, 2]);
      for (const user of [ada, cy]) await followChapter(store, user, chapter, false);
      await start("correction");
      expect([await countNotifications(ada), await countNotifications(cy)]).toEqual([1, 2]);
    });

    it.each([
      [undefined, 1],
      ["A team", 1],
      ["bob@example.org", 0],
    ])("with the owner %j sends the editors %i notifications of a question", async (owner, count) => {
      const store = await open();
      const accounts = new Accounts(store, createTestSettings("https://handbook.example.org"));
      const { person: ada } = await createUser(accounts, "Ada");
      const { person: bob } = await createUser(accounts, "Bob", await accounts.invite(ada, "reader"));
      await startThread(store, ben, { kind: "question", chapter, body: "Why?", owner });
      expect(await readNotifications(store.db, ada.id)).toHaveLength(count);
      expect(await readNotifications(store.db, bob.id)).toHaveLength(1 - count);
    });
  });
});
