import fc from "fast-check";
import { expect, it, vi } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { readThread } from "../threads/read-threads.ts";
import { submitThread } from "../threads/submit-thread.ts";
import { updateThread } from "../threads/update-thread.ts";
import { AnchorResolver } from "./anchor-resolver.ts";
import { getAnchorDatabase } from "./anchor-tables.ts";
import { buildPublishedText } from "./published-text.fixture.ts";
import { readLocation } from "./read-locations.ts";

const ada = { id: "ada", name: "Ada", role: "editor" } as const;
const drain = "Drain the node before you restart its agent.";
const page = "Page the secondary on-call if errors continue.";
const flush = "Flush every cache once replication has caught up.";
const other = "Quarterly budgets need approval from finance.";
const reword = (sentence: string): string => sentence.replace(/\.$/, " today.");

/** A server that publishes one revision after another. */
async function startServer(store: Store, pages: Readonly<Record<string, string>>) {
  let resolver = new AnchorResolver(store, buildPublishedText(pages));
  await resolver.publish();
  const publish = async (next: typeof pages, { restarts = false } = {}): Promise<void> => {
    const replaced = restarts ? undefined : resolver.text;
    resolver = new AnchorResolver(store, buildPublishedText(next));
    await resolver.publish(replaced);
  };
  const comment = async (chapter: string, sentence: string) => {
    const { blocks } = resolver.text.chapters.find(({ id }) => id === chapter)!;
    const { id: block, text, kind } = blocks.find((candidate) => candidate.text.includes(sentence))!;
    const start = text.indexOf(sentence);
    const selection =
      kind === "claim" ? ({ kind, claim: block } as const) : ({ kind: "text", block, start, end: start + 4 } as const);
    const input = { kind: "question", chapter, selection, body: "Why?" } as const;
    const { threadId } = await submitThread(store, { resolver, counterexamples: undefined }, ada, input);
    const read = () => readThread(store.db, threadId);
    return {
      setState: async (state: "open" | "resolved") =>
        updateThread(store, ada, threadId, (await read()).version, { state }),
      decide: async (isConfirmed: boolean) =>
        resolver.confirmOrReject(ada, threadId, (await read()).version, isConfirmed),
      canConfirm: async () => (await readLocation(store, resolver.text, await read(), ada)).mayConfirm,
      /** Returns its state, its page, and the text that it's on. */
      locate: async () => {
        const place = await readLocation(store, resolver.text, await read(), ada);
        const found = resolver.text.chapters
          .find(({ id }) => id === place.chapter)
          ?.blocks.find(({ id }) => id === place.block);
        expect((await read()).chapter).toBe(place.chapter);
        return [place.state, place.chapter, found?.text.slice(place.start ?? 0, place.end ?? undefined)];
      },
    };
  };
  return { publish, comment };
}

describeEachStore(({ open }) => {
  it.each([false, true])("doesn't load an edited thread's old revision again (restart: %s)", async (restarts) => {
    const store = await open();
    const { publish, comment } = await startServer(store, { "pages/a": `${drain}\n\n${page}\n\n${flush}` });
    const edited = await comment("pages/a", drain);
    const removed = await comment("pages/a", page);
    const { id: oldest } = await getAnchorDatabase(store)
      .selectFrom("anchor_revision")
      .select("id")
      .executeTakeFirstOrThrow();
    for (const thread of [edited, removed]) await thread.setState("resolved");
    vi.spyOn(store, "now").mockReturnValue(store.now() + 1_000);
    await publish({ "pages/a": `${reword(drain)}\n\n${flush}` });
    // Reading this revision would now throw.
    await getAnchorDatabase(store)
      .updateTable("anchor_revision")
      .set({ chapters: "" })
      .where("id", "=", oldest)
      .execute();
    await publish({ "pages/a": `${reword(drain)}\n\n${flush}\n\n${other}` }, { restarts });
    await edited.setState("open");
    expect(await edited.locate()).toEqual(["edited", "pages/a", reword(drain)]);
    expect(await removed.locate()).toEqual(["earlier text", "pages/a", undefined]);
  });

  it.each([false, true])("follows text that's pasted into another page later (restart: %s)", async (restarts) => {
    const { publish, comment } = await startServer(await open(), {
      "pages/a": `${drain}\n\n${page}`,
      "pages/b": other,
    });
    const edited = await comment("pages/a", drain);
    const removed = await comment("pages/a", page);
    await publish({ "pages/a": reword(drain), "pages/b": other });
    await publish({ "pages/a": reword(drain), "pages/b": `${other}\n\n${flush}` }, { restarts });
    await publish({ "pages/a": reword(drain), "pages/b": `${other}\n\n${page}\n\n${drain}` }, { restarts });
    expect(await removed.locate()).toEqual(["moved", "pages/b", page]);
    expect(await edited.locate()).toEqual(["moved", "pages/b", drain]);
  });

  it("doesn't move a thread to a new copy of a template that hasn't changed", async () => {
    const template = { "pages/template": page };
    const { publish, comment } = await startServer(await open(), { ...template, "pages/a": `${drain}\n\n${page}` });
    const thread = await comment("pages/a", page);
    await publish({ ...template, "pages/a": drain, "pages/b": `${flush}\n\n${page}` });
    expect(await thread.locate()).toEqual(["earlier text", "pages/a", undefined]);
  });

  it("moves a claim's thread to an unchanged page that also shows it", async () => {
    const { publish, comment } = await startServer(await open(), {
      "x/a": `${drain}\n\n::claim knee`,
      "x/b": "::claim knee",
    });
    const thread = await comment("x/a", "knee");
    await publish({ "x/a": drain, "x/b": "::claim knee" });
    expect(await thread.locate()).toEqual(["moved", "x/b", "knee"]);
  });

  it("offers an open thread the closest sentence that's added to its page later", async () => {
    const { publish, comment } = await startServer(await open(), { "x/a": `${drain}\n\n${page}` });
    const thread = await comment("x/a", page);
    await publish({ "x/a": drain });
    expect(await thread.canConfirm()).toBe(false);
    await publish({ "x/a": `${drain}\n\nAsk a manager to approve any secondary database restore during holidays.` });
    expect([await thread.locate(), await thread.canConfirm()]).toEqual([["earlier text", "x/a", undefined], true]);
  });

  it("lists a thread under its first page again after a revert", async () => {
    const first = { "x/a": `${drain}\n\n${page}`, "x/b": other };
    const { publish, comment } = await startServer(await open(), first);
    const moved = await comment("x/a", page);
    const bystander = await comment("x/a", drain);
    await publish({ "x/a": drain, "x/b": `${other}\n\n${page}` });
    await publish(first);
    expect(await moved.locate()).toEqual(["moved", "x/a", page]);
    expect(await bystander.locate()).toEqual(["exact", "x/a", drain]);
  });

  it("keeps its author's decision about an edited sentence", async () => {
    const { publish, comment } = await startServer(await open(), { "pages/a": `${drain}\n\n${page}` });
    const confirmed = await comment("pages/a", drain);
    const rejected = await comment("pages/a", page);
    const edited = { "pages/a": `${reword(drain)}\n\n${reword(page)}` };
    await publish(edited);
    await confirmed.decide(true);
    await rejected.decide(false);
    await publish({ ...edited, "pages/b": other });
    expect(await confirmed.locate()).toEqual(["exact", "pages/a", reword(drain)]);
    expect(await rejected.locate()).toEqual(["earlier text", "pages/a", undefined]);
  });

  it("finds each sentence wherever a series of publishes leaves it", async () => {
    const sentences = [drain, page, flush];
    const names = ["x/a", "x/b", "x/c"];
    const outcome = fc.record({ name: fc.constantFrom(...names), form: fc.constantFrom("same", "reworded", "gone") });
    const step = fc.record({ index: fc.nat(2), outcome, restarts: fc.boolean() });
    const property = fc.asyncProperty(fc.array(step, { minLength: 8, maxLength: 8 }), async (steps) => {
      const outcomes = sentences.map(() => ({ name: "x/a", form: "same" }));
      const getText = (index: number) =>
        ({ same: sentences[index], reworded: reword(sentences[index]!) })[outcomes[index]!.form];
      const render = (name: string): string =>
        [other + name, ...outcomes.flatMap((place, index) => (place.name === name ? (getText(index) ?? []) : []))].join(
          "\n\n",
        );
      const renderAll = () => Object.fromEntries(names.map((name) => [name, render(name)]));
      const { publish, comment } = await startServer(await open(), renderAll());
      const threads = [];
      for (const sentence of sentences) threads.push(await comment("x/a", sentence));
      for (const { index, outcome: next, restarts } of steps) {
        outcomes[index] = next;
        await publish(renderAll(), { restarts });
        for (const [at, thread] of threads.entries()) {
          const [, chapter, text] = await thread.locate();
          expect(text).toBe(getText(at));
          if (text !== undefined) expect(chapter).toBe(outcomes[at]!.name);
        }
      }
    });
    await fc.assert(property, { numRuns: Number(process.env["FIELDBOOK_CASES"] ?? 4), seed: 1, endOnFailure: true });
  });
});
