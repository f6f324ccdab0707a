import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { exportPerson } from "../personal-data/personal-rows.ts";
import { readWholeAnchor } from "../threads/read-threads.ts";
import { submitThread } from "../threads/submit-thread.ts";
import { AnchorResolver } from "./anchor-resolver.ts";
import { buildPublishedText } from "./published-text.fixture.ts";
import { readPublishedText } from "./published-text.ts";
import type { PublishedText } from "./published-text.ts";
import { readLocatedThreads } from "./read-locations.ts";

const ada = { id: "ada", name: "Ada", role: "contributor" } as const;
const sentence = "Page the secondary on-call if the errors continue.";
const question = { kind: "question", chapter: "pages/b", body: "Why?" } as const;

/** Reads two runbooks from one template, as a server that has just started does. */
function readRunbooks() {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-site-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const { revision, chapters } = buildPublishedText({
    "pages/a": `${sentence} Then wait.`,
    "pages/b": `${sentence} ${sentence}`,
  });
  mkdirSync(join(dir, "published"));
  writeFileSync(join(dir, "published/text.json"), JSON.stringify({ revision, chapters, titles: {}, claims: {} }));
  const start = sentence.length + 1;
  const selection = { kind: "text", block: chapters[1]!.blocks[0]!.id, start, end: start + sentence.length } as const;
  return { text: readPublishedText(dir)!, selection };
}

const toSubjects = (resolver: AnchorResolver) => ({ resolver, counterexamples: undefined });

describeEachStore(({ open }) => {
  it("locates a selection without reading any other page", async () => {
    const store = await open();
    const { text, selection } = readRunbooks();
    const resolver = new AnchorResolver(store, text);
    await resolver.publish();
    const readOtherPage = vi.spyOn(text.chapters[0]!, "blocks", "get");
    await submitThread(store, toSubjects(resolver), ada, { ...question, selection });
    expect(readOtherPage).not.toHaveBeenCalled();
    expect(JSON.stringify(await readLocatedThreads(store, text, "pages/b", ada))).toContain(
      `"start":${selection.start}`,
    );
  });

  it("searches the whole text for an older anchor before its transaction starts", async () => {
    const store = await open();
    const { text, selection } = readRunbooks();
    const transaction = vi.spyOn(store.db, "transaction");
    const transactionsBefore: number[] = [];
    const loadIndex: PublishedText["loadIndex"] = () => {
      transactionsBefore.push(transaction.mock.calls.length);
      return text.loadIndex();
    };
    const resolver = new AnchorResolver(store, { ...text, loadIndex });
    await resolver.publish();
    transaction.mockClear();
    const anchor = { ...resolver.createAnchor("pages/b", selection), state: undefined };
    await submitThread(store, toSubjects(resolver), ada, { ...question, anchor });
    expect([transactionsBefore, transaction.mock.calls.length]).toEqual([[0], 1]);
    expect(await readLocatedThreads(store, text, "pages/b", ada)).toHaveLength(1);
  });

  it("doesn't return removed text that was only next to a thread's quote", async () => {
    const store = await open();
    const text = buildPublishedText({ "pages/b": `The key is swordfish. ${sentence} Use swordfish.` });
    const resolver = new AnchorResolver(store, text);
    await resolver.publish();
    const selection = { kind: "text", block: text.chapters[0]!.blocks[0]!.id, start: 22, end: 26 } as const;
    await submitThread(store, toSubjects(resolver), ada, { ...question, selection });
    const edited = buildPublishedText({ "pages/b": sentence });
    await new AnchorResolver(store, edited).publish(text);
    const threads = await readLocatedThreads(store, edited, "pages/b", ada);
    for (const response of [threads, await exportPerson(store, ada.id)]) {
      expect(JSON.stringify(response)).toContain(sentence);
      expect(JSON.stringify(response)).not.toContain("swordfish");
    }
    expect(JSON.stringify(await readWholeAnchor(store.db, threads[0]!.thread.id))).toContain("swordfish");
  });

  it("searches other pages if an anchor's quote isn't on its own page", async () => {
    const text = buildPublishedText({
      "pages/a": sentence,
      "pages/b": sentence.replace("secondary", "primary"),
    });
    const resolver = new AnchorResolver(await open(), text);
    const block = text.chapters[0]!.blocks[0]!.id;
    const anchor = resolver.createAnchor("pages/a", { kind: "text", block, start: 0, end: sentence.length });
    // An API client can pair any quote with the current revision.
    expect(await resolver.locate({ ...anchor, source: anchor.source.replace("pages/a", "pages/b") })).toMatchObject({
      state: "moved",
      place: { chapter: "pages/a", block },
    });
  });

  it("lets requests run while it aligns an edit's sentences", async () => {
    const store = await open();
    const copies = Array.from({ length: 12 }, () => sentence).join(" ");
    const text = buildPublishedText({ "pages/b": copies });
    const resolver = new AnchorResolver(store, text);
    await resolver.publish();
    const selection = { kind: "text", block: text.chapters[0]!.blocks[0]!.id, start: 0, end: 4 } as const;
    await submitThread(store, toSubjects(resolver), ada, { ...question, selection });
    const edited = buildPublishedText({ "pages/b": `Wait first. ${copies}` });
    let turn = 0;
    let timer = setImmediate(function countTurn() {
      turn += 1;
      timer = setImmediate(countTurn);
    });
    // Every step seems slow, so each gets its own turn of the event loop.
    let now = 0;
    const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += 100));
    onTestFinished(() => (clock.mockRestore(), clearImmediate(timer)));
    // Aligning reads the block's hash for each pair of copies. The other steps only read it a few times.
    const block = edited.chapters[0]!.blocks[0]!;
    const { hash } = block;
    const turns = new Set<number>();
    vi.spyOn(block, "hash", "get").mockImplementation(() => (turns.add(turn), hash));
    await new AnchorResolver(store, edited).publish(text);
    expect(turns.size).toBeGreaterThan(12);
  });
});
