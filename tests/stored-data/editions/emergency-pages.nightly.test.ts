/** Editions replace an emergency page one block at a time, so a correction must leave each entry where it was. */
import { listAnswerPages } from "@fieldbook/content";
import type { Block } from "@fieldbook/content";
import { describe, expect, it } from "vitest";
import { book as stock } from "../../../packages/site/src/build/data/site-book.fixture.ts";
import { shareResults } from "../../../packages/site/src/build/result-store/stored-results.fixture.ts";
import { build, readChapters } from "./released-edition.ts";

shareResults();

const earlierVersions = ["0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"];
/** The releases whose blocks are all still on their pages. */
const recentVersions = ["0.9.0", "0.10.0", "0.11.0"];
const stockPages = listAnswerPages(stock).filter(
  ({ id, topic }) => topic.isEmergency || id.endsWith("a-manual-failover"),
);

/** The current ID of each block that we've edited on those pages, by its released ID. */
const edits = new Map(
  stockPages.flatMap(({ chapter, body }) =>
    [...chapter.formerIds].filter(([, current]) => body.some(({ id }) => id === current)),
  ),
);
const getCurrentId = (id: string): string => edits.get(id) ?? id;

/** Lists a release's blocks on those pages, each with an edition's text for it. */
function listEntries(version: string) {
  const chapters = readChapters(version);
  return stockPages
    .flatMap(({ url, chapter, heading }) => {
      const blocks = chapters.find(({ id }) => id === chapter.id)?.blocks ?? [];
      const start = blocks.findIndex(({ id }) => id === heading.id);
      const end = blocks.findIndex(({ kind }, index) => index > start && kind === "heading");
      const body = start < 0 ? [] : blocks.slice(start + 1, end);
      return body.map((block) => ({ url, block, target: `${chapter.id}#${block.id}` }));
    })
    .map((entry, index) => ({ ...entry, text: `Ours${index}x` }));
}

const replaceAll = async (entries: ReturnType<typeof listEntries>, isPinned: boolean) =>
  build(
    "blocks",
    entries.map(({ target, block, text }) => ({ action: "replace", target, text, base: isPinned ? block : undefined })),
  );

/** A recipe's description goes away with its file. */
const isDescription = (block: Block): boolean =>
  block.kind === "paragraph" && block.content.data?.recipe === "description";

/** Identifies our block by its hash, and an edition's by its text. */
const describeBlock = ({ hash, text, override }: Block): string => (override === undefined ? hash : text);

it("only forwards IDs that were released", () => {
  const chapters = [...earlierVersions, ...recentVersions].flatMap(readChapters);
  const released = new Set(chapters.flatMap(({ blocks }) => blocks.map(({ id }) => id)));
  expect([...edits.keys()].filter((id) => id.startsWith("b-") && !released.has(id))).toEqual([]);
});

// The tests below trust `formerly`, so this one catches an ID that's mapped to the wrong block.
it.each(recentVersions)("keeps every block of %s on its page, in order", (version) => {
  const entries = listEntries(version);
  for (const { url, body } of stockPages) {
    const released = entries.filter((entry) => entry.url === url).map(({ block }) => getCurrentId(block.id));
    const kept = body.map(({ id }) => id).filter((id) => released.includes(id));
    expect.soft(kept, url).toEqual(released);
  }
});

const halves = ["0.9.0", "0.10.0"].flatMap((version) => [0, 1].map((first) => ({ version, first })));

describe.each([true, false])("an edition (pinned: %s)", { timeout: 300_000 }, (isPinned) => {
  // It replaces every second block, so the ones in between show whether an entry removed too much.
  it.for(halves)(
    "replaces exactly its own blocks of $version, starting with block $first",
    async ({ version, first }) => {
      const entries = listEntries(version).filter((_, index) => index % 2 === first);
      expect(new Set(entries.map(({ url }) => url)).size).toBe(stockPages.length);
      const { book, pages, findUrls } = await replaceAll(entries, isPinned);
      // To fix this, map the block's released ID to its current one in the chapter's `formerly`.
      expect(book.edition!.overrides.filter(({ state }) => state === "base gone").map(({ id }) => id)).toEqual([]);
      for (const { url, body } of stockPages) {
        const own = entries.filter((entry) => entry.url === url);
        const findText = (id?: string) => own.find(({ block }) => getCurrentId(block.id) === id)?.text;
        const expected = body
          .filter((block, index) => !isDescription(block) || findText(body[index + 1]?.id) === undefined)
          .map(({ id, hash }) => findText(id) ?? hash);
        expect.soft(pages.get(url)!.body.map(describeBlock), url).toEqual(expected);
        for (const { text } of own) expect.soft(findUrls(text), text).toEqual([url]);
      }
    },
  );

  it.each(earlierVersions)(
    "for %s shows all its text, and replaces no block that's newer than 0.9.0",
    async (version) => {
      const entries = listEntries(version);
      expect(entries).not.toEqual([]);
      const { book, pages } = await replaceAll(entries, isPinned);
      // Some of these blocks have since moved to another page.
      const blocks = book.parts.flatMap(({ chapters }) => chapters).flatMap((chapter) => chapter.blocks);
      const missing = entries.filter(({ text }) => !blocks.some((block) => block.text.includes(text)));
      expect(missing.map(({ target }) => target)).toEqual([]);
      const replaced = new Set(entries.flatMap(({ block }) => edits.get(block.id) ?? []));
      expect(blocks.filter(({ id }) => replaced.has(id)).map(({ text }) => text)).toEqual([]);
      const released = new Set(listEntries("0.9.0").map(({ block }) => getCurrentId(block.id)));
      for (const { url, body } of stockPages) {
        const shown = new Set(pages.get(url)!.body.map(({ id }) => id));
        const lost = body.filter(({ id }) => !released.has(id) && !shown.has(id));
        expect
          .soft(
            lost.map(({ text }) => text),
            url,
          )
          .toEqual([]);
      }
    },
  );
});
