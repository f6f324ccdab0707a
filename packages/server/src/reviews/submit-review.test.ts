import { expect, it } from "vitest";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import type { Actor } from "../accounts/actor.ts";
import { AnchorResolver } from "../anchors/anchor-resolver.ts";
import { buildPublishedText } from "../anchors/published-text.fixture.ts";
import { createApi } from "../api/create-api.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { sendReminders } from "../edition/review-reminders.ts";
import { followChapter } from "../threads/chapter-followers.ts";
import { countUnread } from "../threads/notifications.ts";
import { listThreads, readPosts } from "../threads/read-threads.ts";
import { reviewRoutes } from "./review-routes.ts";
import { listAllReviews } from "./reviews.ts";
import { submitReview } from "./submit-review.ts";

const ada: Actor = { id: "ada", name: "Ada", role: "editor" };
const ben: Actor = { id: "ben", name: "Ben", role: "contributor" };
const cy: Actor = { id: "cy", name: "Cy", role: "contributor" };
const dee: Actor = { id: "dee", name: "Dee", role: "contributor" };
const team = [ada, ben, cy, dee];
const warning = { chapter: "pages/ben", checked: "Not safe to use." };

async function addTeam(store: Store): Promise<void> {
  const now = new Date(store.now()).toISOString();
  for (const person of team) {
    const fields = { email: `${person.id}@example.org`, emailVerified: 0, shutOut: 0 } as const;
    const user = { ...person, ...fields, createdAt: now, updatedAt: now };
    await getAccountDatabase(store).insertInto("user").values(user).execute();
  }
}

const countNews = (store: Store) => Promise.all(team.map(({ id }) => countUnread(store.db, id)));

describeEachStore(({ open }) => {
  it.each([ben, ada])("stays overdue until $name signs, and another owner's page stays overdue", async (signer) => {
    const store = await open(() => Date.parse("2026-06-01"));
    await addTeam(store);
    const pages = [ben, cy].map(({ id, name }) => ({
      id: `pages/${id}`,
      file: `pages/${id}.md`,
      title: name,
      hash: id,
      formerIds: [],
      owner: name,
      reviewed: "2026-01-01",
      reviewEveryDays: 30,
    }));
    const text = buildPublishedText({ "pages/ben": "Fail over.", "pages/cy": "Roll back." });
    await new AnchorResolver(store, { ...text, pages }).publish();
    const listOverdue = async () => {
      await sendReminders(store, pages);
      const { threads } = await listThreads(store.db, { state: "open", text: "overdue" });
      return threads.map(({ chapter }) => chapter).toSorted();
    };
    expect(await submitReview(store, cy, warning, "Ben")).toMatchObject({ resetsClock: false });
    expect(await listOverdue()).toEqual(["pages/ben", "pages/cy"]);
    await submitReview(store, dee, warning, "Ben");
    await getAccountDatabase(store).updateTable("user").set({ role: "editor" }).where("id", "=", dee.id).execute();
    expect(await listOverdue()).toEqual(["pages/ben", "pages/cy"]);
    await submitReview(store, signer, { ...warning, checked: "Fixed." }, "Ben");
    expect(await listOverdue()).toEqual(["pages/cy"]);
    expect((await listAllReviews(store)).map(({ resetsClock }) => resetsClock)).toEqual([false, false, true]);
  });

  it("reminds the owner of a first review, counting from publication, and tells nobody else", async () => {
    let today = "2026-06-01";
    const store = await open(() => Date.parse(today));
    await addTeam(store);
    const pages = Object.entries({
      "pages/ben": { owner: "Ben", published: "2026-01-01" },
      "pages/new": { owner: "Cy", published: "2026-05-15" },
      "pages/reviewed": { owner: "Cy", published: "2026-01-01", reviewed: "2026-05-15" },
      "pages/undated": { owner: "Cy" },
    }).map(([id, dates]) => ({
      id,
      file: `${id}.md`,
      title: id,
      hash: id,
      formerIds: [],
      reviewEveryDays: 30,
      ...dates,
    }));
    const text = buildPublishedText(Object.fromEntries(pages.map(({ id }) => [id, "Fail over."])));
    await new AnchorResolver(store, { ...text, pages }).publish();
    const listOverdue = async () => {
      await sendReminders(store, pages);
      return (await listThreads(store.db, { state: "open" })).threads.map(({ chapter }) => chapter);
    };
    expect(await listOverdue()).toEqual(["pages/ben"]);
    expect(await countNews(store)).toEqual([0, 1, 0, 0]);
    await submitReview(store, ben, warning, "Ben");
    expect(await listOverdue()).toEqual([]);
    today = "2026-07-05";
    expect(await listOverdue()).toContain("pages/ben");
  });

  it("looks up the page's owner in the API", async () => {
    const store = await open();
    await addTeam(store);
    const page = { id: warning.chapter, file: "pages/ben.md", title: "Ben", hash: "1", formerIds: [] };
    const pages = [{ ...page, owner: "Ben", reviewEveryDays: 30 }];
    const resolver = new AnchorResolver(store, { ...buildPublishedText({ [page.id]: "Fail over." }), pages });
    const routes = reviewRoutes({ resolver, counterexamples: undefined });
    for (const actor of [ben, cy]) {
      const api = createApi({ store, routes, identify: async () => actor });
      const listed = await api.request(`/reviews?chapter=${page.id}`);
      expect(await listed.json()).toMatchObject({ mayResetClock: actor === ben });
      const headers = { "Content-Type": "application/json" };
      const signed = await api.request("/reviews", { method: "POST", headers, body: JSON.stringify(warning) });
      expect(await signed.json()).toMatchObject({ resetsClock: actor === ben });
    }
  });

  it("sends anyone else's review to the owner once, even if they unfollowed the page", async () => {
    const store = await open();
    await addTeam(store);
    await followChapter(store, ben, warning.chapter, false);
    const first = await submitReview(store, cy, warning, "Ben", "key");
    expect(await submitReview(store, { ...cy, role: "editor" }, warning, "Ben", "key")).toEqual(first);
    expect(await countNews(store)).toEqual([0, 1, 0, 0]);
    const { threads } = await listThreads(store.db);
    expect(await readPosts(store.db, threads[0]!.id)).toMatchObject([
      { author: { name: "Cy" }, body: expect.stringContaining(warning.checked) as string },
    ]);
  });

  it.each([undefined, "Checkout team"])("sends it to the editors if the owner is %s", async (owner) => {
    const store = await open();
    await addTeam(store);
    expect(await submitReview(store, cy, warning, owner)).toMatchObject({ resetsClock: false });
    expect(await countNews(store)).toEqual([1, 0, 0, 0]);
  });
});
