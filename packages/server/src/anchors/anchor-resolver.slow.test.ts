import { expect, it } from "vitest";
import type { Actor } from "../accounts/actor.ts";
import { createApp } from "../app.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { snapshotRows } from "../data/snapshot.fixture.ts";
import { createDiscussion } from "../discussion.ts";
import type { Store } from "../data/store.ts";
import { submitThread } from "../threads/submit-thread.ts";
import type { Subjects } from "../threads/submit-thread.ts";
import { readThread } from "../threads/read-threads.ts";
import { AnchorResolver } from "./anchor-resolver.ts";
import type { UserSelection } from "./anchor-resolver.ts";
import { buildPublishedText } from "./published-text.fixture.ts";
import { readLocatedThreads } from "./read-locations.ts";

const ada: Actor = { id: "ada", name: "Ada", role: "contributor" };
const bob: Actor = { id: "bob", name: "Bob", role: "contributor" };

const knee = "Near full load every request waits behind many others, and the queue grows without bound.";
const law = "Little's law ties the number in a system to the rate and the time that each one spends there.";
const last = "Plan for the busiest hour of the year with one zone of three taken away.";
const original = { "operate/queues": `${knee} ${law}\n\n## What to do\n\n${last}\n` };

const createSubjects = (resolver: AnchorResolver): Subjects => ({ resolver, counterexamples: undefined });

function select(resolver: AnchorResolver, sentence: string, chapter = "operate/queues"): UserSelection {
  const { blocks } = resolver.text.chapters.find(({ id }) => id === chapter)!;
  const block = blocks.find(({ text }) => text.includes(sentence))!;
  const start = block.text.indexOf(sentence);
  return {
    kind: "text",
    block: block.id,
    start: start + 3,
    end: start + 9,
    exact: block.text.slice(start + 3, start + 9),
  };
}

async function publish(store: Store, chapters: Readonly<Record<string, string>>): Promise<AnchorResolver> {
  const resolver = new AnchorResolver(store, buildPublishedText(chapters));
  await resolver.publish();
  return resolver;
}

const question = { kind: "question", chapter: "operate/queues", body: "Is that so?" } as const;

/** Posts a question as Ada, anchored to a sentence. */
const startQuestionAt = (store: Store, resolver: AnchorResolver, sentence: string) =>
  submitThread(store, createSubjects(resolver), ada, { ...question, selection: select(resolver, sentence) });

describeEachStore(({ open }) => {
  const listLocatedThreads = async (
    store: Store,
    { text }: AnchorResolver,
    actor: Actor = ada,
    chapter = "operate/queues",
  ) => readLocatedThreads(store, text, chapter, actor);

  it("moves a merged answer's threads to the answer that absorbed it, even if their text is gone", async () => {
    const store = await open();
    const before = await publish(store, original);
    for (const sentence of ["What to do", last, law]) await startQuestionAt(store, before, sentence);
    const resolver = await publish(store, {
      "operate/queues": knee,
      "operate/fleet": "## Sizing {operate/fleet#sizing operate/queues#what-to-do}\n\nBuy servers.",
    });
    const listPlaces = async (chapter: string) =>
      (await listLocatedThreads(store, resolver, ada, chapter))
        .map(({ place }) => `${place.state}: ${place.block ?? place.likest?.block}`)
        .toSorted();
    expect(await listPlaces("operate/fleet")).toEqual(["earlier text: sizing", "edited: sizing"]);
    expect(await listPlaces("operate/queues")).toHaveLength(1);
  });

  it("notifies authors about their open threads until they confirm the anchor", async () => {
    const store = await open();
    const before = await publish(store, original);
    const created: string[] = [];
    for (const [person, sentence] of [
      [ada, knee],
      [bob, law],
      [ada, last],
    ] as const) {
      const selection = select(before, sentence);
      created.push((await submitThread(store, createSubjects(before), person, { ...question, selection })).threadId);
    }
    const text = `${knee.replace("grows", "rises")} ${law.replace("ties", "binds")}\n\n## What to do\n\n${last}\n`;
    const resolver = await publish(store, { "operate/queues": text });
    const app = createApp(
      "/nowhere",
      createDiscussion({
        store,
        identify: async () => ada,
        localOnly: true,
        subjects: createSubjects(resolver),
      }),
    );
    const readNotificationsPage = async (): Promise<string> =>
      (await app.request("http://localhost:4321/threads/news/")).text();
    const listUnconfirmedIds = async () =>
      [...(await readNotificationsPage()).matchAll(/action="\/threads\/([^/]+)\/place"/g)].map(([, id]) => id);
    expect(await listUnconfirmedIds()).toEqual([created[0]]);
    expect(await readNotificationsPage()).toContain(`value="0">It doesn't belong here<`);
    await resolver.confirmOrReject(ada, created[0]!, 1, true);
    expect(await listUnconfirmedIds()).toEqual([]);
  });

  it("expands a selection to the sentence and finds it in later revisions", async () => {
    const store = await open();
    const resolver = await publish(store, original);
    const selection = select(resolver, law);
    const { threadId } = await submitThread(store, createSubjects(resolver), ada, { ...question, selection });
    const [located] = await listLocatedThreads(store, resolver);
    const block = resolver.text.chapters[0]!.blocks.find(({ id }) => id === located?.place.block);
    expect(located?.place.state).toBe("exact");
    expect(block?.text.slice(located!.place.start!, located!.place.end!)).toBe(law);

    const moved = await publish(store, {
      "operate/queues": `${knee}\n\n## What to do\n\n${last}\n\n## Laws\n\n${law}\n`,
    });
    expect((await listLocatedThreads(store, moved)).map(({ place }) => place.state)).toEqual(["moved"]);

    const removed = await publish(store, { "operate/queues": `${knee}\n\n## What to do\n\n${last}\n` });
    const [orphaned] = await listLocatedThreads(store, removed);
    expect(orphaned?.place).toMatchObject({ state: "earlier text", oldText: law, block: null });

    const restored = await publish(store, { "operate/queues": `${knee}\n\n## Laws\n\n${law}\n\n${last}\n` });
    expect((await listLocatedThreads(store, restored)).map(({ place }) => place.state)).toEqual(["exact"]);
    expect((await readThread(store.db, threadId)).anchor).toMatchObject({ source: "/operate/queues/" });
  });

  const edited = {
    "operate/queues": `${knee} ${law.replace("spends there", "stays in it")}\n\n## What to do\n\n${last}\n`,
  };

  it("asks only the author about an edited sentence", async () => {
    const store = await open();
    const resolver = await publish(store, original);
    const { threadId } = await startQuestionAt(store, resolver, law);
    const current = await publish(store, edited);
    const [unconfirmed] = await listLocatedThreads(store, current);
    expect(unconfirmed?.place).toMatchObject({ state: "edited", oldText: law, confirmed: false, mayConfirm: true });
    expect((await listLocatedThreads(store, current, bob))[0]?.place.mayConfirm).toBe(false);
    await expect(current.confirmOrReject(bob, threadId, 1, true)).rejects.toMatchObject({ problem: "not-allowed" });
    await expect(current.confirmOrReject(ada, threadId, 7, true)).rejects.toMatchObject({ problem: "changed" });
    expect(await current.confirmOrReject(ada, threadId, 1, true)).toBe(2);
    await expect(current.confirmOrReject(ada, threadId, 2, true)).rejects.toMatchObject({ problem: "invalid" });
    expect((await listLocatedThreads(store, current))[0]?.place).toMatchObject({ confirmed: true, mayConfirm: false });

    const later = await publish(store, { ...edited, "operate/other": "Another chapter was written meanwhile." });
    expect((await listLocatedThreads(store, later))[0]?.place.state).toBe("exact");
  });

  it("remembers a rejected match until the original text returns", async () => {
    const store = await open();
    const resolver = await publish(store, original);
    const { threadId } = await startQuestionAt(store, resolver, law);
    const current = await publish(store, edited);
    await current.confirmOrReject(ada, threadId, 1, false);
    expect((await listLocatedThreads(store, current))[0]?.place).toMatchObject({
      state: "earlier text",
      oldText: law,
      block: null,
    });
    const later = await publish(store, { ...edited, "operate/other": "Another chapter was written meanwhile." });
    expect((await listLocatedThreads(store, later))[0]?.place.state).toBe("earlier text");
    const restored = await publish(store, { ...original, "operate/other": "Another chapter was written meanwhile." });
    expect((await listLocatedThreads(store, restored))[0]?.place.state).toBe("exact");
  });

  it("suggests the closest sentence and moves there when the author confirms", async () => {
    const store = await open();
    const resolver = await publish(store, original);
    const { threadId } = await startQuestionAt(store, resolver, law);
    const sentence = "How many are inside follows from how fast they come and how long each one stays.";
    const current = await publish(store, { "operate/queues": `${sentence}\n\n## What to do\n\n${last}\n` });
    const [orphaned] = await listLocatedThreads(store, current);
    const block = current.text.chapters[0]!.blocks.find(({ text }) => text === sentence)!.id;
    const closest = { chapter: "operate/queues", block };
    expect(orphaned?.place).toMatchObject({ state: "earlier text", block: null, likest: closest, mayConfirm: true });
    await current.confirmOrReject(ada, threadId, 1, true);
    const [reattached] = await listLocatedThreads(store, current);
    expect(reattached?.place).toMatchObject({
      state: "edited",
      block,
      start: 0,
      end: sentence.length,
      confirmed: true,
    });

    const later = await publish(store, { "operate/queues": `${last} ${sentence}` });
    expect((await listLocatedThreads(store, later))[0]?.place.state).toBe("exact");
    await publish(store, { "operate/queues": last });
    const other = await publish(store, { "operate/queues": `${last}\n\n${law}` });
    await other.confirmOrReject(ada, threadId, 2, false);
    const [rejected] = await listLocatedThreads(store, other);
    expect(rejected?.place).toMatchObject({ state: "earlier text", likest: null, mayConfirm: false });
  });

  it("accepts offsets counted in letters and digits, ignoring punctuation and spaces", async () => {
    const store = await open();
    const resolver = await publish(store, original);
    const { blocks } = resolver.text.chapters[0]!;
    const block = blocks.find(({ text }) => text.includes(law))!;
    const start = block.text.slice(0, block.text.indexOf(law)).replaceAll(/[^\p{L}\p{N}]/gu, "").length;
    const selection = { kind: "letters", block: block.id, start, end: start + 10, exact: " Little’s law t" } as const;
    const mismatched = { ...selection, exact: "Little’s law i" };
    await expect(
      submitThread(store, createSubjects(resolver), ada, { ...question, selection: mismatched }),
    ).rejects.toThrow(/Reload it/);
    const outOfRange = { ...selection, end: 10_000 };
    await expect(
      submitThread(store, createSubjects(resolver), ada, { ...question, selection: outOfRange }),
    ).rejects.toThrow();
    const exact = { ...selection, exact: "Little’s law" };
    await submitThread(store, createSubjects(resolver), ada, { ...question, selection: { ...exact, end: start + 10 } });
    const [{ place }] = (await listLocatedThreads(store, resolver)) as [
      Awaited<ReturnType<typeof listLocatedThreads>>[number],
    ];
    expect(block.text.slice(place.start!, place.end!)).toBe(law);
    expect(place.letters?.start).toBe(start);
  });

  it("rejects a missing location and mismatched text", async () => {
    const store = await open();
    const resolver = await publish(store, original);
    const start = async (selection: UserSelection, chapter = "operate/queues") =>
      submitThread(store, createSubjects(resolver), ada, { ...question, chapter, selection });
    const selected = select(resolver, law);
    await expect(start({ ...selected, exact: "other" })).rejects.toThrow(/Reload it/);
    await expect(start({ kind: "block", block: "b-none" })).rejects.toMatchObject({ field: "selection" });
    await expect(start({ kind: "claim", claim: "none" })).rejects.toMatchObject({ field: "selection" });
    await expect(start(selected, "operate/none")).rejects.toMatchObject({ field: "chapter" });
    const anchor = { source: "/operate/queues/", selector: [{ type: "TextQuoteSelector" }] };
    await expect(submitThread(store, createSubjects(resolver), ada, { ...question, anchor })).rejects.toMatchObject({
      field: "anchor",
    });
    expect(await listLocatedThreads(store, resolver)).toEqual([]);
  });

  it("locates threads that another process created in another revision", async () => {
    const store = await open();
    const old = await publish(store, original);
    const current = await publish(store, { "operate/queues": `${last}\n\n## Laws\n\n${law} ${knee}\n` });
    await startQuestionAt(store, old, knee);
    expect(await listLocatedThreads(store, current)).toEqual([]);
    expect(await current.resolveMissing()).toBe(1);
    expect((await listLocatedThreads(store, current))[0]?.place.block).not.toBeNull();
    expect((await listLocatedThreads(store, old))[0]?.place.state).toBe("exact");
  });

  it("moves all threads of a renamed chapter, including edited, orphaned, and chapter-level ones", async () => {
    const store = await open();
    const resolver = await publish(store, original);
    const send = async (sentence?: string): Promise<string> => {
      const selection = sentence === undefined ? {} : { selection: select(resolver, sentence) };
      return (await submitThread(store, createSubjects(resolver), ada, { ...question, ...selection })).threadId;
    };
    const threads = [await send(knee), await send(knee), await send(law), await send(last), await send()];
    const changed = `${knee} ${law.replace("spends there", "stays in it")}\n\n## What to do\n\nNothing at all.\n`;
    const check = async (current: AnchorResolver, chapter: string): Promise<void> => {
      const located = await listLocatedThreads(store, current, ada, chapter);
      const states = located.map(({ place }) => place.state).toSorted();
      expect(states).toEqual(["earlier text", "edited", "moved", "moved", "none"]);
      for (const { place } of located) expect(place.chapter).toBe(chapter);
      for (const id of threads) expect((await readThread(store.db, id)).chapter).toBe(chapter);
    };
    await check(await publish(store, { "robust/waiting": changed }), "robust/waiting");
    // Rename it again, now that the orphaned threads have no location.
    await check(await publish(store, { "robust/lines": `${changed}\nAnd more.` }), "robust/lines");
  });

  it.each([true, false])(
    "leaves another chapter's thread alone in a rename and a confirmation (%s)",
    async (isConfirmed) => {
      const store = await open();
      const before = await publish(store, { "operate/queues": `${knee} ${law}`, "operate/other": last });
      const selection = select(before, last, "operate/other");
      const bystander = await submitThread(store, createSubjects(before), bob, {
        ...question,
        chapter: "operate/other",
        selection,
      });
      await startQuestionAt(store, before, knee);
      const { threadId } = await startQuestionAt(store, before, law);
      const stored = await snapshotRows(store, bystander.threadId);
      const resolver = await publish(store, {
        "robust/waiting": `${knee} ${law.replace("ties", "binds")}`,
        "operate/other": last.replace("year", "month"),
      });
      const located = await snapshotRows(store, bystander.threadId);
      expect(located).toEqual(expect.arrayContaining([...stored]));
      await resolver.confirmOrReject(ada, threadId, 1, isConfirmed);
      expect(await snapshotRows(store, bystander.threadId)).toEqual(located);
    },
  );

  it("leaves a deleted chapter's threads alone even if one sentence moved elsewhere", async () => {
    const store = await open();
    const resolver = await publish(store, { ...original, "operate/other": "Another chapter." });
    for (const sentence of [knee, law, last]) {
      await startQuestionAt(store, resolver, sentence);
    }
    const { threadId } = await submitThread(store, createSubjects(resolver), ada, question);
    const current = await publish(store, { "operate/other": `Another chapter.\n\n${knee}\n` });
    expect(
      (await listLocatedThreads(store, current, ada, "operate/other")).map(({ thread }) => thread.chapter),
    ).toEqual(["operate/other"]);
    expect((await readThread(store.db, threadId)).chapter).toBe("operate/queues");
    const subjects = createSubjects(current);
    const app = createApp(
      "/nowhere",
      createDiscussion({ store, subjects, identify: async () => ada, localOnly: true }),
    );
    const list = await (await app.request("http://localhost:4321/threads/")).text();
    expect(list).toContain("“queues”, a chapter that no longer exists</a>");
    expect(list).not.toContain(">operate/queues<");
  });

  it("lists chapter-level threads along with anchored ones", async () => {
    const store = await open();
    const resolver = await publish(store, { ...original, "operate/other": "Another chapter." });
    await submitThread(store, createSubjects(resolver), ada, question);
    await startQuestionAt(store, resolver, knee);
    const inUnknownChapter = { ...question, chapter: "operate/nowhere" };
    await expect(submitThread(store, createSubjects(resolver), ada, inUnknownChapter)).rejects.toMatchObject({
      field: "chapter",
    });
    await submitThread(store, createSubjects(resolver), ada, { ...question, chapter: "operate/other" });
    const states = (await listLocatedThreads(store, resolver)).map(({ place }) => place.state);
    expect(states.toSorted()).toEqual(["exact", "none"]);
  });

  it("shows the claim on a thread's page and the chapter title in its feed", async () => {
    const store = await open();
    const subjects = createSubjects(await publish(store, { "operate/queues": `${knee}\n\n::claim the-law\n` }));
    const selection = { kind: "claim", claim: "the-law" } as const;
    const { threadId } = await submitThread(store, subjects, ada, { ...question, selection });
    const app = createApp(
      "/nowhere",
      createDiscussion({ store, subjects, identify: async () => ada, localOnly: true }),
    );
    const page = await app.request(`http://localhost:4321/threads/${threadId}/`);
    expect(await page.text()).toContain("<blockquote>Statement of the-law.</blockquote>");
    const feed = await app.request("http://localhost:4321/feeds/in/operate/queues.atom");
    expect(await feed.text()).toContain("<title>Fieldbook: The chapter operate/queues</title>");
  });
});
