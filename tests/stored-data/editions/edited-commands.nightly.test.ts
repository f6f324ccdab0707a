/** The book's commands lost their `npx` after 0.9.0, which changed the IDs of their blocks. */
import { anchorChapter, indexRevision, selectorsFor, splitSentences } from "@fieldbook/content/anchors";
import type { AnchorChapter } from "@fieldbook/content/anchors";
import { describe, expect, it } from "vitest";
import { resolveAnchors } from "../../../packages/content/src/anchors/resolve-anchors.ts";
import { buildChapterPage } from "../../../packages/site/src/build/pages/chapter-page.ts";
import { shareResults } from "../../../packages/site/src/build/result-store/stored-results.fixture.ts";
import { build, readChapters } from "./released-edition.ts";

shareResults();

const released = readChapters("0.9.0");
const edited = released.flatMap(({ id: page, blocks }) =>
  blocks.filter(({ text }) => /\bnpx\b/.test(text)).map((block) => ({ page, ...block })),
);

async function buildChapters(entries: Parameters<typeof build>[1]) {
  const { book } = await build("blocks", entries);
  const chapters = book.parts.flatMap((part) => part.chapters);
  return { book, chapters, find: (page: string) => chapters.find(({ id }) => id === page)! };
}

describe("what was written for 0.9.0's commands", { timeout: 300_000 }, () => {
  it.each([
    ["replace", true],
    ["replace", false],
    ["hide", true],
    ["hide", false],
  ])("still applies: %s, pinned: %s", async (action, isPinned) => {
    const [stock, ours] = await Promise.all([
      buildChapters([]),
      buildChapters(
        edited.map(({ page, id, kind, text }) => ({
          action,
          target: `${page}#${id}`,
          base: isPinned ? { kind, text } : undefined,
          text: action === "replace" ? `Ours ${id}.` : undefined,
        })),
      ),
    ]);
    expect(edited).toHaveLength(18);
    for (const page of new Set(edited.map((block) => block.page))) {
      const { blocks, formerIds } = stock.find(page);
      const targets = new Map(edited.map(({ id }) => [formerIds.get(id), id]));
      const expected = blocks.flatMap(({ id, text }) => {
        if (!targets.has(id)) return [text];
        return action === "replace" ? [`Ours ${targets.get(id)}.`] : [];
      });
      expect(ours.find(page).blocks.map(({ text }) => text)).toEqual(expected);
    }
    expect(ours.book.edition!.overrides.filter(({ state }) => state === "base gone")).toEqual([]);
  });

  it("keeps its links and threads", async () => {
    const { book, chapters, find } = await buildChapters([]);
    const before = released.map(({ id, blocks }): AnchorChapter => ({
      id,
      blocks: blocks.flatMap(({ kind, ...block }) => (kind === "lens" ? [] : { ...block, kind, section: undefined })),
    }));
    const revisions = [indexRevision(chapters.map(anchorChapter)), indexRevision(before)] as const;
    for (const { page, id, kind, text } of edited) {
      expect(buildChapterPage(find(page), book).html).toContain(`id="${id}"`);
      // The sentence that only warned about npx is another sentence now.
      if (!text.includes("npx fieldbook")) continue;
      const span = splitSentences(text, kind).find(({ start, end }) => text.slice(start, end).includes("npx"))!;
      const anchor = selectorsFor(
        before.find((chapter) => chapter.id === page)!,
        { kind: "text", block: id, ...span },
      );
      const [resolved] = resolveAnchors([anchor], ...revisions);
      expect(resolved).toMatchObject({ state: "edited", place: { block: find(page).formerIds.get(id) } });
    }
  });
});
