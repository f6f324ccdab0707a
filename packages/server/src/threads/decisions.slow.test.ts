import { sql } from "kysely";
import { describe, expect, it, onTestFinished } from "vitest";
import { Accounts } from "../accounts/accounts.ts";
import type { Actor } from "../accounts/actor.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { createUser } from "../accounts/users.fixture.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { deletePost } from "./delete-content.ts";
import { describeStateChange, readNotificationDetails } from "./notifications.ts";
import { readEvents, readPosts, readPostVersions, readThread } from "./read-threads.ts";
import { updateThread } from "./update-thread.ts";
import { editPost, reply, startThread } from "./write-threads.ts";

const ben: Actor = { id: "p-ben", name: "Ben", role: "contributor" };
const eve: Actor = { id: "p-eve", name: "Eve", role: "editor" };
const memo = { kind: "decision", chapter: "physics/replication", body: "Two of three." } as const;
const denied = { problem: "not-allowed" };

describe("a proposed decision", () => {
  describeEachStore(({ open, migratedSettings }) => {
    it.each(["accepted", "rejected"] as const)("is %s only by an editor, and then can't change", async (outcome) => {
      const store = await open();
      const { threadId, postId } = await startThread(store, ben, memo);
      const bystander = await readThread(store.db, (await startThread(store, ben, memo)).threadId);
      await expect(updateThread(store, ben, threadId, 1, { outcome })).rejects.toMatchObject(denied);
      await updateThread(store, eve, threadId, 1, { outcome, reason: "Cost" });
      for (const change of [
        () => editPost(store, ben, postId, 1, "One of three."),
        () => deletePost(store, ben, postId, 1),
        () => updateThread(store, ben, threadId, 2, { title: "Something else" }),
        () => updateThread(store, ben, threadId, 2, { state: "open" }),
        () => updateThread(store, eve, threadId, 2, { kind: "question" }),
      ])
        await expect(change()).rejects.toMatchObject(denied);
      await editPost(store, ben, await reply(store, ben, threadId, "Thansk"), 1, "Thanks");
      await updateThread(store, ben, threadId, 2, { lens: "manager" });
      expect(await readThread(store.db, threadId)).toMatchObject({ state: "resolved", outcome });
      expect(await readEvents(store.db, threadId)).toMatchObject([{ person: { name: "Eve" }, outcome }]);
      const [notification] = await readNotificationDetails(store.db, ben.id);
      expect(describeStateChange(notification!, "it")).toBe(`Eve ${outcome} it: Cost`);

      await updateThread(store, eve, threadId, 3, { state: "open" });
      await editPost(store, ben, postId, 1, "One of three.");
      expect(await readThread(store.db, threadId)).not.toHaveProperty("outcome");
      expect(await readThread(store.db, bystander.id)).toEqual(bystander);
    });

    it("isn't accepted if its memo changed after the editor read it", async () => {
      const store = await open();
      const { threadId, postId } = await startThread(store, ben, memo);
      await editPost(store, ben, postId, 1, "One of three.");
      await expect(updateThread(store, eve, threadId, 1, { outcome: "accepted" })).rejects.toMatchObject({
        problem: "changed",
      });
    });

    it.each([{ kind: "question" }, { state: "open" }] as const)("can't be accepted along with %o", async (change) => {
      const store = await open();
      const { threadId } = await startThread(store, ben, memo);
      await expect(updateThread(store, eve, threadId, 1, { ...change, outcome: "accepted" })).rejects.toMatchObject({
        problem: "invalid",
      });
    });

    it("notifies owners and editors, even if it started as a question", async () => {
      const store = await open();
      const accounts = new Accounts(store, createTestSettings("http://localhost:4321"));
      const { person: owner } = await createUser(accounts, "Ada");
      const people = [owner];
      for (const role of ["editor", "contributor"] as const)
        people.push((await createUser(accounts, role, await accounts.invite(owner, role))).person);
      const count = () =>
        Promise.all(people.map(async ({ id }) => (await readNotificationDetails(store.db, id)).length));
      await startThread(store, ben, memo);
      const { threadId } = await startThread(store, ben, {
        ...memo,
        kind: "question",
        owner: "contributor@example.org",
      });
      expect(await count()).toEqual([1, 1, 1]);
      await updateThread(store, ben, threadId, 1, { kind: "decision" });
      expect(await count()).toEqual([2, 2, 2]);
    });

    it("from 0.5.0 keeps its text and history, and has no outcome until it's given one", async () => {
      const settings = await migratedSettings();
      let store = await openFieldbookStore(settings);
      onTestFinished(() => store.close());
      const { threadId, postId } = await startThread(store, ben, memo);
      await editPost(store, ben, postId, 1, "Decided: two of three.");
      await updateThread(store, eve, threadId, 2, { state: "resolved", reason: "Rejected." });
      const read = () =>
        Promise.all([
          readThread(store.db, threadId),
          readPosts(store.db, threadId),
          readPostVersions(store.db, postId),
          readEvents(store.db, threadId),
        ]);
      const before = await read();
      for (const table of ["thread", "thread_event"])
        await store.db.schema.alterTable(table).dropColumn("outcome").execute();
      await sql`delete from fieldbook_migration where name = '0600-decision-outcomes'`.execute(store.db);
      await store.close();
      store = await openFieldbookStore(settings);
      expect(await read()).toEqual(before);
      await updateThread(store, eve, threadId, 3, { outcome: "rejected" });
      expect((await readEvents(store.db, threadId)).map(({ outcome }) => outcome)).toEqual([undefined, "rejected"]);
    });
  });
});
