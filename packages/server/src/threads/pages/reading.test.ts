import { expect, it } from "vitest";
import type { Actor } from "../../accounts/actor.ts";
import { describeEachStore } from "../../data/each-store.fixture.ts";
import { createDiscussion } from "../../discussion.ts";
import { followChapter } from "../chapter-followers.ts";
import { findNewestUnread, markRead, readNotifications } from "../notifications.ts";
import { reply, startThread } from "../write-threads.ts";

const [ada, ben, cy] = ["ada", "ben", "cy"].map((id): Actor => ({ id, name: id, role: "contributor" }));
const chapter = "operate/queues";

describeEachStore(({ open }) => {
  it.each([
    ["its page", "", ada!, true],
    ["its card in a chapter", "part", ada!, true],
    ["a token", "", { ...ada!, scope: "read" } as const, false],
  ])("reading a thread through %s", async (_, suffix, reader, isCleared) => {
    const store = await open();
    for (const follower of [ada!, cy!]) await followChapter(store, follower, chapter, true);
    const start = async () => (await startThread(store, ben!, { kind: "question", chapter, body: "Why?" })).threadId;
    const [earlier, read] = [await start(), await start()];
    const app = createDiscussion({ store, identify: async () => reader, localOnly: true });
    expect((await app.request(`http://localhost/threads/${read}/${suffix}`)).status).toBe(200);
    const listUnread = async ({ id }: Actor) =>
      (await readNotifications(store.db, id)).filter(({ readAt }) => readAt === null).map(({ threadId }) => threadId);
    expect(await listUnread(ada!)).toEqual(isCleared ? [earlier] : [read, earlier]);
    expect(await listUnread(cy!)).toEqual([read, earlier]);
  });

  it("a mention that arrives while a thread is rendered stays unread", async () => {
    const store = await open();
    const { threadId } = await startThread(store, ada!, { kind: "question", chapter, body: "Why?" });
    await reply(store, ben!, threadId, "Ask @ada");
    const newest = await findNewestUnread(store.db, ada!.id, threadId);
    await reply(store, ben!, threadId, "Really, @ada");
    await markRead(store, ada!.id, newest!, threadId);
    expect((await readNotifications(store.db, ada!.id)).map(({ readAt }) => readAt === null)).toEqual([true, false]);
  });
});
