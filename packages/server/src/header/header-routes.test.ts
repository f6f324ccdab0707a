import { expect, it } from "vitest";
import type { Actor } from "../accounts/actor.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { BuildStatus } from "../edition/build-status.ts";
import { followChapter } from "../threads/chapter-followers.ts";
import { startThread } from "../threads/write-threads.ts";
import { createHeaderRoutes } from "./header-routes.ts";
import { getUserAdditions } from "./user-additions.ts";

const [ada, ben] = ["ada", "ben"].map((id): Actor => ({ id, name: id, role: "contributor" }));
const chapter = "operate/queues";

describeEachStore(({ open }) => {
  it("leaves the thread that's being read out of the badge", async () => {
    const store = await open();
    await followChapter(store, ada!, chapter, true);
    const start = () => startThread(store, ben!, { kind: "question", chapter, body: "Why?" });
    const [, { threadId }] = [await start(), await start()];
    const app = createHeaderRoutes({
      store,
      identify: async () => ada,
      text: undefined,
      builds: new BuildStatus(store),
      onError: (error) => expect.unreachable(String(error)),
    }).get("*", (context) => context.text(getUserAdditions(context)!.key));
    expect(await (await app.request("/threads/news/")).json()).toMatchObject({ menu: { unread: 2 } });
    expect(await (await app.request(`/threads/${threadId}/`)).json()).toMatchObject({ menu: { unread: 1 } });
  });
});
