import { describe, expect, it } from "vitest";
import type { Actor } from "../accounts/actor.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { IdGenerator } from "../data/id-generator.ts";
import { openStore } from "../data/store.ts";
import { allMigrations } from "../open-fieldbook-store.ts";
import { submitThread } from "./submit-thread.ts";
import { toHandle, findMentions } from "./mentions.ts";
import { readNotifications } from "./notifications.ts";
import {
  countThreads,
  listThreads,
  readEvents,
  readPost,
  readPosts,
  readPostVersions,
  readThread,
} from "./read-threads.ts";
import { updateThread } from "./update-thread.ts";
import type { ThreadUpdate } from "./update-thread.ts";
import { deletePost } from "./delete-content.ts";
import { editPost, reply, setSubscription, startThread, unsubscribeByToken } from "./write-threads.ts";

const ada: Actor = { id: "p-ada", name: "Ada Lovelace", role: "contributor" };
const ben: Actor = { id: "p-ben", name: "Ben", role: "contributor" };
const eve: Actor = { id: "p-eve", name: "Eve", role: "editor" };
const guest: Actor = { id: "p-guest", name: "Guest", role: "reader" };
const queues = "operate/queues";
const question = { kind: "question", chapter: queues, body: "Why does it *collapse*?" } as const;

describe("threads", () => {
  describeEachStore(({ open, newSettings }) => {
    it("start with a post and read back as written", async () => {
      const store = await open();
      const anchor = { source: "/operate/queues/", selector: [{ type: "TextQuoteSelector", exact: "a queue" }] };
      const { threadId } = await startThread(store, ada, { ...question, lens: "engineer", title: "Collapse", anchor });
      const thread = await readThread(store.db, threadId);
      expect(thread).toMatchObject({
        kind: "question",
        state: "open",
        title: "Collapse",
        postCount: 1,
        anchor,
        run: null,
      });
      expect(thread.author).toEqual({ id: "p-ada", name: "Ada Lovelace", handle: "ada-lovelace" });
      expect((await readPosts(store.db, threadId)).map(({ body }) => body)).toEqual(["Why does it *collapse*?"]);
    });

    it("keep posts in order regardless of the clock", async () => {
      const hour = 3_600_000;
      let now = 1_800_000_000_000;
      const store = await open(() => now);
      const { threadId } = await startThread(store, ada, question);
      // Another process, whose clock is an hour behind, doesn't know this one's IDs.
      const other = { ...store, newId: () => new IdGenerator(() => now - hour).next(), now: () => now - hour };
      for (const [index, writer] of [other, store, other, other].entries()) {
        now += 1_000;
        await reply(writer, ben, threadId, String(index));
      }
      const bodies = (await readPosts(store.db, threadId)).map(({ body }) => body);
      expect(bodies).toEqual([question.body, "0", "1", "2", "3"]);
    });

    it("can't be started, replied to, or edited by readers", async () => {
      const store = await open();
      await expect(startThread(store, guest, question)).rejects.toThrow("Readers can't post");
      const { threadId } = await startThread(store, ada, question);
      await expect(reply(store, guest, threadId, "Me too")).rejects.toThrow("Readers can't post");
      await expect(reply(store, ben, "none", "Hello")).rejects.toThrow("Thread not found.");
    });

    it("keep edit history and reject stale edits", async () => {
      const store = await open();
      const { postId } = await startThread(store, ada, question);
      expect(await editPost(store, ada, postId, 1, "Second")).toBe(2);
      await expect(editPost(store, ada, postId, 1, "From another window")).rejects.toThrow(
        "changed since you loaded it",
      );
      await expect(editPost(store, eve, postId, 2, "Your words")).rejects.toThrow("Only the author can edit");
      expect((await readPost(store.db, postId)).body).toBe("Second");
      expect(await readPostVersions(store.db, postId)).toMatchObject([{ version: 1, body: "Why does it *collapse*?" }]);
    });

    it("accept exactly one of several concurrent edits", async () => {
      const store = await open();
      const { postId } = await startThread(store, ada, question);
      const edits = await Promise.allSettled(
        Array.from({ length: 8 }, (_, index) => editPost(store, ada, postId, 1, `Edit ${index}`)),
      );
      expect(edits.filter(({ status }) => status === "fulfilled")).toHaveLength(1);
      expect(await readPostVersions(store.db, postId)).toHaveLength(1);
    });

    it("keep a deleted post's tombstone but none of its text", async () => {
      const store = await open();
      const { threadId, postId } = await startThread(store, ada, question);
      await editPost(store, ada, postId, 1, "A secret");
      await expect(deletePost(store, ben, postId, 2)).rejects.toThrow("author or an editor");
      await deletePost(store, eve, postId, 2);
      const post = await readPost(store.db, postId);
      expect(post.body).toBe("");
      expect(post.deletedAt).not.toBeNull();
      expect(await readPostVersions(store.db, postId)).toEqual([]);
      expect((await listThreads(store.db, { text: "secret" })).threads).toEqual([]);
      expect((await readThread(store.db, threadId)).postCount).toBe(1);
      await expect(editPost(store, ada, postId, 3, "Back again")).rejects.toThrow();
    });

    it("are resolved and reopened with a reason", async () => {
      const store = await open();
      const { threadId } = await startThread(store, ada, question);
      await expect(updateThread(store, ben, threadId, 1, { state: "resolved" })).rejects.toThrow("author or an editor");
      const second = await updateThread(store, ada, threadId, 1, { state: "resolved", reason: "Answered in §2" });
      await updateThread(store, eve, threadId, second, { state: "open", reason: "Not quite" });
      const events = await readEvents(store.db, threadId);
      expect(events.map(({ state, reason, person }) => [state, reason, person.name])).toEqual([
        ["resolved", "Answered in §2", "Ada Lovelace"],
        ["open", "Not quite", "Eve"],
      ]);
      await expect(updateThread(store, eve, threadId, 1, { title: "Late" })).rejects.toThrow(
        "changed since you loaded it",
      );
    });

    it("let only an editor resolve a decision", async () => {
      const store = await open();
      const { threadId } = await startThread(store, ada, { ...question, kind: "decision" });
      await expect(updateThread(store, ada, threadId, 1, { state: "resolved" })).rejects.toThrow("only an editor");
      expect(await updateThread(store, eve, threadId, 1, { state: "resolved" })).toBe(2);
    });

    it("record who each post mentioned, excluding its author and ambiguous names", async () => {
      const store = await open();
      const people = ["Ada Lovelace", "Ben", "Eve One", "Eve Two"].map((name) => ({ ...ada, id: `p-${name}`, name }));
      for (const person of people) await startThread(store, person, question);
      const { threadId, postId } = await startThread(store, people[0]!, { ...question, body: "I, @ada, ask @ben." });
      const replyId = await reply(store, people[1]!, threadId, "Hm, @eve and @zoe?");
      const readMentions = async () => (await readPosts(store.db, threadId)).map((post) => post.reached);
      expect(await readMentions()).toEqual([["ben"], []]);
      await editPost(store, people[1]!, replyId, 1, "Hm, @eve-two, @ada?");
      expect(await readMentions()).toEqual([["ben"], ["ada-lovelace", "eve-two"]]);
      expect((await readPost(store.db, postId)).reached).toEqual(["ben"]);
    });

    it("notify subscribers and mentioned users, but never the author", async () => {
      const store = await open();
      await startThread(store, ben, { ...question, body: "This registers Ben" });
      const { threadId } = await startThread(store, ada, { ...question, body: "@ben what do you think? `@eve`" });
      await reply(store, ben, threadId, "Sounds good, @ada-lovelace");
      const rows = await store.db.selectFrom("notification").select(["person_id", "reason"]).orderBy("id").execute();
      expect(rows).toEqual([
        { person_id: "p-ben", reason: "mention" },
        { person_id: "p-ada", reason: "mention" },
      ]);
    });

    it("resolve an unambiguous name prefix", async () => {
      const store = await open();
      for (const [id, name] of [
        ["p-ben", "Ben"],
        ["p-two", "Ben Two"],
        ["p-dee", "Dee One"],
        ["p-dum", "Dee Two"],
      ]) {
        await startThread(store, { id: id!, name: name!, role: "contributor" }, question);
      }
      const { threadId } = await startThread(store, ada, question);
      await reply(store, eve, threadId, "@ben, @dee and @ada, see this; @lovelace is nobody");
      const rows = await store.db.selectFrom("mention").select("person_id").orderBy("person_id").execute();
      expect(rows.map(({ person_id }) => person_id)).toEqual(["p-ada", "p-ben"]);
    });

    it("don't notify users who unsubscribed, even if they post again", async () => {
      const store = await open();
      const { threadId } = await startThread(store, ada, question);
      const countNotifications = async (): Promise<number> =>
        (await store.db.selectFrom("notification").select("id").execute()).length;
      await reply(store, ben, threadId, "One");
      expect(await countNotifications()).toBe(1);
      const { token } = await store.db
        .selectFrom("subscription")
        .select("token")
        .where("person_id", "=", "p-ada")
        .executeTakeFirstOrThrow();
      expect(await unsubscribeByToken(store, token)).toBe(threadId);
      expect(await unsubscribeByToken(store, "guessed")).toBeUndefined();
      await reply(store, ben, threadId, "Two");
      await reply(store, ada, threadId, "Three");
      await setSubscription(store, ben, threadId, false);
      await reply(store, eve, threadId, "Four");
      expect(await countNotifications()).toBe(2);
      await setSubscription(store, ada, threadId, true);
      await reply(store, eve, threadId, "Five");
      expect(await countNotifications()).toBe(3);
    });

    it("are filtered and listed by recent activity", async () => {
      let now = 1_764_000_000_000;
      const store = await open(() => (now += 1_000));
      const first = await startThread(store, ada, { ...question, title: "Ärger at 100%" });
      const second = await startThread(store, ben, {
        ...question,
        kind: "correction",
        lens: "manager",
        chapter: "physics/light",
      });
      const list = async (filter: object): Promise<readonly string[]> =>
        (await listThreads(store.db, filter)).threads.map(({ id }) => id);
      expect(await list({})).toEqual([second.threadId, first.threadId]);
      await reply(store, ben, first.threadId, "A metastable failure");
      expect(await list({})).toEqual([first.threadId, second.threadId]);
      expect(await list({ kind: "correction" })).toEqual([second.threadId]);
      expect(await list({ lens: "manager", state: "open" })).toEqual([second.threadId]);
      expect(await list({ chapter: queues })).toEqual([first.threadId]);
      expect(await list({ text: "ärger METASTABLE" })).toEqual([first.threadId]);
      expect(await list({ text: "100%" })).toEqual([first.threadId]);
      expect(await list({ text: "1_0%" })).toEqual([]);
      await updateThread(store, ada, first.threadId, 1, { state: "resolved" });
      expect(await countThreads(store.db)).toEqual({ open: 1, resolved: 1 });
      expect(await countThreads(store.db, { chapter: queues, state: "open" })).toEqual({ open: 0, resolved: 1 });
    });

    it("stay in order, as do notifications, after a clock was a day ahead", async () => {
      const day = 86_400_000;
      const now = 1_764_000_000_000;
      const settings = await newSettings();
      const fast = await openStore(settings, allMigrations, () => now + day);
      const first = await startThread(fast, ada, question);
      await startThread(fast, ada, { ...question, title: "Tomorrow" });
      await reply(fast, ben, first.threadId, "One");
      await fast.close();
      const store = await openStore(settings, allMigrations, () => now);
      const today = await startThread(store, ada, { ...question, title: "Today" });
      expect((await listThreads(store.db)).threads[0]).toMatchObject({ id: today.threadId, activeAt: now });
      await reply(store, ben, today.threadId, "Two");
      expect((await readNotifications(store.db, ada.id)).map(({ threadId }) => threadId)).toEqual([
        today.threadId,
        first.threadId,
      ]);
      await store.close();
    });

    it("paginate without duplicates or gaps, despite equal timestamps and concurrent inserts", async () => {
      const store = await open(() => 1_764_000_000_000);
      const created = [];
      for (let index = 0; index < 7; index += 1) created.push((await startThread(store, ada, question)).threadId);
      const seen: string[] = [];
      let after: string | undefined;
      do {
        const page = await listThreads(store.db, {}, { after, size: 3 });
        seen.push(...page.threads.map(({ id }) => id));
        after = page.next;
        if (seen.length === 3) await startThread(store, ada, question);
      } while (after !== undefined);
      expect(seen).toEqual(created.toReversed());
      await expect(listThreads(store.db, {}, { after: "x" })).rejects.toThrow("Use the `next`");
    });

    it("count concurrent posts correctly", async () => {
      const store = await open();
      const { threadId } = await startThread(store, ada, question);
      await Promise.all(
        Array.from({ length: 20 }, (_, index) => reply(store, index % 2 === 0 ? ben : eve, threadId, `Post ${index}`)),
      );
      expect((await readThread(store.db, threadId)).postCount).toBe(21);
      expect(await readPosts(store.db, threadId)).toHaveLength(21);
    });

    it("distinguish two users with the same name", async () => {
      const store = await open();
      await startThread(store, ben, question);
      await startThread(store, { ...ben, id: "p-ben-2" }, question);
      const people = await store.db.selectFrom("person").select("handle").orderBy("handle").execute();
      expect(people.map(({ handle }) => handle)).toEqual(["ben", "ben-2"]);
    });
  });
});

describe("a title derived from the first post", () => {
  describeEachStore(({ open }) => {
    it("follows edits to that post, and is cleared when it's deleted", async () => {
      const store = await open();
      const body = "SECRET hunter2 leaked here";
      const subjects = { resolver: undefined, counterexamples: undefined };
      const { threadId, postId } = await submitThread(store, subjects, ben, { kind: "question", chapter: "", body });
      const readTitle = async () => (await readThread(store.db, threadId)).title;
      const countMatches = async (text: string) => (await listThreads(store.db, { text }, {})).threads.length;
      expect([await readTitle(), await countMatches("hunter2")]).toEqual([body, 1]);
      await editPost(store, ben, postId, 1, "A better question");
      expect([await readTitle(), await countMatches("hunter2")]).toEqual(["A better question", 0]);
      await deletePost(store, ben, postId, 2);
      expect([await readTitle(), await countMatches("better")]).toEqual([null, 0]);
    });

    it("doesn't replace an explicit title", async () => {
      const store = await open();
      const { threadId, postId } = await startThread(store, ben, { ...question, title: "My title" });
      await editPost(store, ben, postId, 1, "Different text");
      expect((await readThread(store.db, threadId)).title).toBe("My title");
    });
  });
});

describe("a decision", () => {
  describeEachStore(({ open }) => {
    it("can be proposed by any contributor, initially or later, but resolved only by an editor", async () => {
      const store = await open();
      const rejected = { problem: "not-allowed" };
      const proposed = await startThread(store, ben, { ...question, kind: "decision" });
      const changed = await startThread(store, ben, question);
      expect(await updateThread(store, ben, changed.threadId, 1, { kind: "decision" })).toBe(2);
      for (const [id, version] of [
        [proposed.threadId, 1],
        [changed.threadId, 2],
      ] as const) {
        for (const change of [{ state: "resolved" }, { kind: "question" }, { kind: "question", state: "resolved" }]) {
          await expect(updateThread(store, ben, id, version, change as ThreadUpdate)).rejects.toMatchObject(rejected);
        }
        expect(await updateThread(store, eve, id, version, { state: "resolved" })).toBe(version + 1);
      }
    });

    it("can't be created from a thread that its author already resolved", async () => {
      const store = await open();
      const { threadId } = await startThread(store, ben, question);
      const both = updateThread(store, ben, threadId, 1, { kind: "decision", state: "resolved" });
      await expect(both).rejects.toMatchObject({ problem: "not-allowed" });
      await updateThread(store, ben, threadId, 1, { state: "resolved" });
      const later = updateThread(store, ben, threadId, 2, { kind: "decision" });
      await expect(later).rejects.toThrow("An open thread");
    });
  });
});

describe("mentions", () => {
  it.each([
    ["@ada, see this", ["ada"]],
    ["(@ben-two) and @Ada @ada", ["ben-two", "ada"]],
    ["me@example.org and https://x.org/@ada", []],
    ["`@ada` and\n```\n@ben\n```\nand @eve.", ["eve"]],
    ["```\n@ada, in an unclosed block", []],
    ["@Ärzte", ["ärzte"]],
  ])("in %j", (body, names) => {
    expect(findMentions(body)).toEqual(names);
  });

  it("have a handle for every name", () => {
    expect(["Ada Lovelace", "  O'Neill ", "!!!", "ﬁne"].map(toHandle)).toEqual([
      "ada-lovelace",
      "o-neill",
      "person",
      "fine",
    ]);
  });
});
