import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { getAccountDatabase } from "../accounts/account-tables.ts";
import { Accounts } from "../accounts/accounts.ts";
import type { Actor } from "../accounts/actor.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";
import { createUser } from "../accounts/users.fixture.ts";
import { AnchorResolver } from "../anchors/anchor-resolver.ts";
import { buildPublishedText } from "../anchors/published-text.fixture.ts";
import type { PublishedPage } from "../anchors/published-text.ts";
import { backUp, restore } from "../data/backup.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import type { Mail } from "../mail/mail-server.ts";
import { sendNotifications } from "../mail/send-notifications.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { listReviews, signReview } from "../reviews/reviews.ts";
import { announceOutdatedAnswers } from "./outdated-answers.ts";
import { followChapter, readNotificationLevel } from "../threads/chapter-followers.ts";
import { submitThread } from "../threads/submit-thread.ts";
import { createPageRedirects } from "./moved-pages.ts";
import { findOwners } from "./page-owners.ts";
import { toPageDatabase } from "./page-tables.ts";
import { closeReminders, sendReminders } from "./review-reminders.ts";

const shared = "Page the secondary on-call if the errors continue for ten minutes.";

const page = (name: string, title: string, rest: Partial<PublishedPage> = {}): PublishedPage => ({
  id: `pages/${name}`,
  file: `pages/${name}.md`,
  title,
  hash: title,
  formerIds: [],
  reviewEveryDays: 30,
  ...rest,
});

async function publish(store: Store, pages: readonly PublishedPage[], bodies: Readonly<Record<string, string>> = {}) {
  const text = buildPublishedText({
    ...Object.fromEntries(pages.map(({ id, hash }) => [id, `${shared}\n\n${hash}`])),
    ...bodies,
  });
  const resolver = new AnchorResolver(store, { ...text, pages });
  await resolver.publish();
  return resolver;
}

const toReader = (name: string): Actor => ({ id: name, name, role: "contributor" });

/** A user who's named after the page starts both kinds of thread on it, reviews it, and follows it. */
async function discuss(store: Store, resolver: AnchorResolver): Promise<void> {
  for (const [index, { id: chapter, title }] of resolver.text.pages!.entries()) {
    const block = resolver.text.chapters[index]!.blocks[0]!.id;
    for (const selection of [undefined, { kind: "text", block, start: 0, end: 4 } as const])
      await submitThread(store, { resolver, counterexamples: undefined }, toReader(title), {
        kind: "question",
        chapter,
        body: "Why?",
        selection,
      });
    await signReview(store, toReader(title), { chapter, checked: "All" });
    await followChapter(store, toReader(title), chapter, true);
  }
}

/** Lists the pages that have any of that user's threads, reviews, or subscriptions. */
async function locate(store: Store, name: string): Promise<string> {
  const rows = [
    ...(await store.db.selectFrom("thread").select("chapter").where("author_id", "=", name).execute()),
    ...(await store.db.selectFrom("chapter_follower").select("chapter").where("person_id", "=", name).execute()),
    ...(await listReviews(store)).filter((review) => review.name === name),
  ];
  expect(rows).toHaveLength(4);
  return [...new Set(rows.map(({ chapter }) => chapter.replaceAll(/^pages\/|(?<=deleted).*/g, "")))].toSorted().join();
}

const [kafka, redis] = [page("a", "Kafka", { origin: "1" }), page("b", "Redis", { origin: "2" })];

describeEachStore(({ open, newSettings }) => {
  it.each([
    ["a rename in Git", [page("c", "Brokers", { origin: "1" }), redis], "c b"],
    ["a declared rename", [page("c", "Brokers", { formerIds: ["pages/a"] }), redis], "c b"],
    ["a rename without Git", [page("c", "Kafka"), page("b", "Redis")], "c b"],
    ["a new file with the old name", [page("c", "Brokers", { origin: "1" }), page("a", "New"), redis], "c b"],
    ["a swap", [page("b", "Kafka"), page("a", "Redis")], "b a"],
    [
      "a new URL for the same file",
      [page("a", "New", { file: "pages/A.md" }), page("c", "Brokers", { file: kafka.file }), redis],
      "c b",
    ],
    ["a rename onto a deleted page", [page("b", "Kafka", { origin: "1" })], "b b-deleted"],
    [
      "a new page in a deleted one's file",
      [page("a", "Kafka", { hash: "New", predecessors: ["1"] }), redis],
      "a-deleted b",
    ],
    [
      "a reused name in a shallow clone",
      [page("c", "Kafka", { hash: "Edited", origin: "3" }), page("a", "New", { origin: "4" }), redis],
      "a-deleted b",
    ],
    [
      "a reused and renamed name in a shallow clone",
      [page("c", "Kafka", { hash: "Edited" }), page("d", "New", { formerIds: ["pages/a"] }), redis],
      "a-deleted b",
    ],
    ["a deletion", [redis], "a b"],
    ["a deletion and a similar new page", [page("c", "Rabbit"), redis], "a b"],
    ["two identical copies", [page("c", "Kafka"), page("d", "Kafka"), redis], "a b"],
    ["an archived copy", [page("a", "Kafka", { hash: "Edited" }), page("c", "Kafka"), redis], "a b"],
  ])("keeps each discussion with its page after %s, a restart, and a rollback", async (name, pages, expected) => {
    const store = await open();
    const locateBoth = async () => `${await locate(store, "Kafka")} ${await locate(store, "Redis")}`;
    await discuss(store, await publish(store, [kafka, redis]));
    for (const when of ["publish", "restart"]) {
      await publish(store, pages);
      expect(await locateBoth(), `${name}: ${when}`).toBe(expected);
    }
    await publish(store, [kafka, redis]);
    expect(await locateBoth()).toBe("a b");
  });

  it("gives a deleted page's discussion back to the same text, but not to a new page, without Git", async () => {
    const store = await open();
    await discuss(store, await publish(store, [page("a", "Kafka"), redis]));
    for (const pages of [[redis], [page("a", "Kafka", { hash: "New" }), redis]]) await publish(store, pages);
    expect([await locate(store, "Kafka"), await locate(store, "Redis")]).toEqual(["a-deleted", "b"]);
    for (const pages of [[redis], [page("a", "Kafka"), redis]]) await publish(store, pages);
    expect(await locate(store, "Kafka")).toBe("a");
  });

  it("applies a swap once when two processes start together", async () => {
    const store = await open();
    await discuss(store, await publish(store, [kafka, redis]));
    await Promise.all([1, 2].map(() => publish(store, [page("b", "Kafka"), page("a", "Redis")])));
    expect(await locate(store, "Kafka")).toBe("b");
  });

  it("moves only a sentence's own thread when the sentence moves to another page", async () => {
    const store = await open();
    await discuss(store, await publish(store, [kafka]));
    await publish(store, [kafka, redis], { "pages/a": "Nothing here." });
    expect(await locate(store, "Kafka")).toBe("a,b");
  });

  it("redirects every former URL, until another page has it", async () => {
    const store = await open();
    for (const name of ["a", "b", "c"]) await publish(store, [page(name, "Kafka")]);
    const { text } = await publish(store, [page("d", "Kafka"), redis]);
    const routes = await createPageRedirects(store, text);
    const paths = ["/pages/a/?x=1", "/pages/b/", "/threads/in/pages/c/", "/pages/d/"];
    const targets = await Promise.all(paths.map(async (path) => (await routes.request(path)).headers.get("Location")));
    expect(targets).toEqual(["/pages/d/?x=1", null, "/threads/in/pages/d/", null]);
  });

  it("follows a rename from before it recorded pages, and another one after a restore", async () => {
    const store = await open();
    await discuss(store, await publish(store, [kafka, redis]));
    await toPageDatabase(store.db).deleteFrom("published_page").execute();
    await publish(store, [page("c", "Kafka", { formerIds: [kafka.id] }), redis]);
    const dir = mkdtempSync(join(tmpdir(), "fieldbook-pages-"));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    await backUp(store, join(dir, "backup"));
    const settings = await newSettings();
    await restore(join(dir, "backup"), settings, openFieldbookStore);
    const restored = await openFieldbookStore(settings);
    try {
      await publish(restored, [page("d", "Kafka"), redis]);
      expect([await locate(restored, "Kafka"), await locate(restored, "Redis")]).toEqual(["d", "b"]);
    } finally {
      await restored.close();
    }
  });

  async function openTeam(now?: () => number) {
    const store = await open(now);
    const accounts = new Accounts(store, createTestSettings("https://handbook.example.org"));
    const { person: ada } = await createUser(accounts, "Ada");
    const { person: ben } = await createUser(accounts, "Ben", await accounts.invite(ada, "contributor"));
    const readMail = async (): Promise<readonly string[]> => {
      const sent: Mail[] = [];
      const lookUpEmail = async (id: string) => [ada, ben].find((user) => user.id === id)?.name;
      await sendNotifications(store, {
        site: "",
        lookUpEmail,
        text: { ...buildPublishedText({}), titles: new Map([["pages/a", "Kafka"]]) },
        deliver: async (mail) => void sent.push(mail),
      });
      return sent.map(({ to, subject }) => `${to}: ${subject}`);
    };
    return { store, ben, readMail };
  }

  it("announces each change to a replaced answer once, to the edition's owner or else the editors", async () => {
    const { store, readMail } = await openTeam();
    const announce = async (baseHash: string, owner: string) => {
      await announceOutdatedAnswers(store, [{ file: "answers/kafka.md", url: "/answers/kafka/", baseHash, owner }]);
      return readMail();
    };
    const subject = "[Fieldbook] The handbook's advice changed: answers/kafka.md";
    expect(await announce("a", "Ben")).toEqual([`Ben: ${subject}`]);
    expect(await announce("a", "Ben")).toEqual([]);
    expect(await announce("b", "Platform group")).toEqual([`Ada: ${subject}`]);
  });

  it("sends a question to the page's owner, or to the editors if it has none with an account", async () => {
    const { store, ben, readMail } = await openTeam();
    const ask = async (owner: string | undefined) => {
      const resolver = await publish(store, [
        { ...kafka, owner },
        { ...redis, owner: "Ada" },
      ]);
      await submitThread(store, { resolver, counterexamples: undefined }, toReader("Cy"), {
        kind: "question",
        chapter: kafka.id,
        body: "Why?",
      });
      return readMail();
    };
    for (const owner of ["ben", "Data team (Ben@example.org)", "Nobody, @ben"])
      expect(await ask(owner)).toEqual(["Ben: [Fieldbook] Kafka: Why?"]);
    expect(await readNotificationLevel(store, ben, kafka.id, "Ben")).toBe("all");
    expect(await ask("Ben's team")).toEqual(["Ada: [Fieldbook] Kafka: Why?"]);
    expect(await ask(undefined)).toEqual(["Ada: [Fieldbook] Kafka: Why?"]);
    await followChapter(store, ben, kafka.id, false);
    expect(await ask("Ben")).toEqual([]);
  });

  it("doesn't take a shared name, or a name that copies an address, for the owner", async () => {
    const { store, ben } = await openTeam();
    const findAs = async (name: string) => {
      await getAccountDatabase(store).updateTable("user").set({ name }).where("id", "=", ben.id).execute();
      return findOwners(store.db, name);
    };
    expect(await findAs("Ada")).toEqual([]);
    expect(await findAs("ada@example.org")).toMatchObject([{ name: "Ada" }]);
  });

  it("reminds an owner once for each missed review, even across a rename", async () => {
    let now = Date.parse("2026-03-31T23:00Z");
    const { store, ben, readMail } = await openTeam(() => now);
    const check = async (name: string) => {
      const pages = [page(name, "Kafka", { owner: "Ben", reviewed: "2026-03-01" }), { ...redis, owner: "Ada" }];
      await publish(store, pages);
      await Promise.all([sendReminders(store, pages), sendReminders(store, pages)]);
      const threads = store.db.selectFrom("thread").select("state").orderBy("id");
      return (await threads.execute()).map(({ state }) => state);
    };
    expect(await check("a")).toEqual([]);
    now = Date.parse("2026-04-01T01:00Z");
    expect(await check("a")).toEqual(["open"]);
    expect(await readMail()).toEqual(["Ben: [Fieldbook] Kafka: Review overdue"]);
    await closeReminders(store, redis.id);
    expect(await check("c")).toEqual(["open"]);
    await signReview(store, ben, { chapter: "pages/c", checked: "All" });
    expect(await check("c")).toEqual(["resolved"]);
    now = Date.parse("2026-05-02T01:00Z");
    expect(await check("c")).toEqual(["resolved", "open"]);
  });
});
