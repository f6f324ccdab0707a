import { bookDir } from "@fieldbook/book/dir";
import { findAnswerUrl, listAnswerPages } from "@fieldbook/content";
import { splitMarkdown, toSearchEntry } from "@fieldbook/content/browser";
import { buildMarkdownPages } from "@fieldbook/site/book-text";
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, it } from "vitest";
import { book as stock } from "../../../packages/site/src/build/data/site-book.fixture.ts";
import { shareResults } from "../../../packages/site/src/build/result-store/stored-results.fixture.ts";
import { buildAnswersPage } from "../../../packages/site/src/build/pages/answers-page.ts";
import { buildChapterPage } from "../../../packages/site/src/build/pages/chapter-page.ts";
import type { ReleasedBook } from "./record.ts";
import { build, readChapters } from "./released-edition.ts";

/* Pins editions as earlier releases did, when answers had no pages, and checks what today's pages show. */

shareResults();

const stockPages = listAnswerPages(stock);

/** A link to one of these may lead to an answer's page, but an edition's entry for it doesn't follow. */
const cutHeadings = new Set(
  stock.parts
    .flatMap(({ chapters }) => chapters)
    .flatMap((chapter) => (chapter.cutHeadings ?? []).map((id) => `${chapter.id}#${id}`)),
);

/** Lists a release's blocks that are on an answer's page today. */
const listMovedBlocks = (version: string) =>
  readChapters(version).flatMap(({ id, blocks }) =>
    blocks.flatMap((base, index) => {
      const target = `${id}#${base.id}`;
      const url = findAnswerUrl(stock, target)?.split("#")[0];
      return url === undefined || cutHeadings.has(target) ? [] : { target, base, url, below: blocks.slice(index + 1) };
    }),
  );

describe.each(["0.5.0", "0.6.0"])("an edition written for %s", { timeout: 300_000 }, (version) => {
  it("shows its notes and replacements on the right page, and not the passages that it removed", async () => {
    const entries = listMovedBlocks(version).map((block, index) => {
      const actions = block.base.kind === "heading" ? ["before", "after"] : ["replace", "hide", "after"];
      const action = actions[index % actions.length]!;
      return { ...block, action, text: action === "hide" ? undefined : `Ours${index}x` };
    });
    expect(new Set(entries.map(({ action }) => action)).size).toBe(4);
    const { pages, findUrls } = await build("blocks", entries);
    expect([...pages.keys()]).toEqual(stockPages.map(({ url }) => url));
    for (const { action, target, base, text, url } of entries) {
      if (text !== undefined) expect.soft(findUrls(text), target).toEqual([url]);
      if (action === "replace" || action === "hide")
        expect
          .soft(
            pages.get(url)!.body.map(({ hash }) => hash),
            target,
          )
          .not.toContain(base.hash);
    }
  });

  it("shows only its own text for a copied chapter, and nothing for a hidden one", async () => {
    const [copied, hidden] = ["physics/replication", "robust/caching"] as const;
    const getMarkdown = (id: string) => readChapters(version).find((chapter) => chapter.id === id)!.markdown;
    const text = getMarkdown(copied).replaceAll(/^### .*\n/gm, "$&\nAsk Ann first.\n");
    const { pages, redirects } = await build("pages", [
      { action: "replace", target: copied, base: { kind: "page", text: getMarkdown(copied) }, text },
      { action: "hide", target: hidden, base: { kind: "page", text: getMarkdown(hidden) } },
    ]);
    expect(pages.get("/answers/a-manual-failover/")?.html).toContain("Ask Ann first.");
    for (const { id, url, chapter } of stockPages) {
      const shown = pages.get(url)?.html ?? redirects[`${id}/index.html`];
      if (chapter.id === hidden) expect(shown, id).toBeUndefined();
      if (chapter.id === copied)
        expect(shown, id).toContain(pages.has(url) ? "Ask Ann first." : `url=../../${copied}/#`);
    }
  });
});

it("never brings back a whole answer that a 0.6.0 edition replaced or hid", { timeout: 300_000 }, async () => {
  const entries = listMovedBlocks("0.6.0")
    .filter(({ base, url }) => base.text.endsWith("?") && url === `/answers/${base.id}/`)
    .map(({ target, url, base, below }, index) => {
      const section = [
        base,
        ...below.slice(
          0,
          below.findIndex(({ kind }) => kind === "heading"),
        ),
      ];
      const text = [`Ours${index}x`, `### Question ${index}?\n\nOurs${index}x`, undefined][index % 3];
      const pinned = { kind: "answer", text: section.map((block) => block.text).join("\n\n") };
      return { action: text === undefined ? "hide" : "replace", target, url, base: pinned, text };
    });
  expect(entries.length).toBeGreaterThan(100);
  const { book, pages, findUrls, redirects } = await build("blocks", entries);
  const list = buildAnswersPage(book).html;
  const chapters = new Map(
    book.parts.flatMap((part) => part.chapters).map((chapter) => [chapter.id, buildChapterPage(chapter, book).html]),
  );
  for (const [index, { action, url }] of entries.entries()) {
    const { id, chapter, topic, body } = stockPages.find((page) => page.url === url)!;
    const lead = `id="${body[0]!.id}"`;
    expect([findUrls(lead), chapters.get(chapter.id)!.includes(lead)], id).toEqual([[], false]);
    expect(list.includes(`href="${url}"`), id).toBe(action === "replace");
    if (action === "hide")
      expect(redirects[`${id}/index.html`], id).toContain(`url=../../${chapter.id}/#in-production`);
    else {
      const page = pages.get(url)!;
      expect([page.topic, ...page.body.map(({ text }) => text)]).toEqual([topic, `Ours${index}x`]);
      expect(page.html).toMatch(new RegExp(`No automated test.*Acme’s default.*Ours${index}x`, "s"));
    }
  }
});

/** Returns every run of consecutive words that has this length. */
function listPhrases(text: string, length: number): readonly string[] {
  const words = text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.slice(length - 1).map((_, index) => words.slice(index, index + length).join(" "));
}

/** Returns the fraction of phrases that an older text has, for a warning's newest sentence. */
function measureRepetition(warning: string, oldText: string, length: number): number {
  const oldPhrases = new Set(listPhrases(oldText, length));
  const sentences = warning
    .slice("Warning: ".length)
    .split(/(?<=[.?]) (?=[A-Z])/)
    .map((text) => listPhrases(text, length));
  return Math.min(
    ...sentences.map((phrases) => phrases.filter((item) => oldPhrases.has(item)).length / phrases.length),
  );
}

/** These paragraphs became a recipe's description and a list of steps, and their entries rightly follow them. */
const relocated = new Set(["b-53be85700518", "b-d9e67e18e2d0"]);

const versions = globSync("*.json.br", { cwd: import.meta.dirname }).map((file) => basename(file, ".json.br"));

describe.each(versions)("an edition that replaced every first paragraph of %s", { timeout: 300_000 }, (version) => {
  it("leads with its own text, and shows a warning only if it says something new", async () => {
    const entries = listMovedBlocks(version)
      .filter(
        ({ target, base, below: [lead] }) =>
          base.kind === "heading" &&
          lead?.kind === "paragraph" &&
          !relocated.has(lead.id) &&
          !findAnswerUrl(stock, target)!.includes("#"),
      )
      .map(({ target, url, below: [lead] }, index) => ({
        action: "replace",
        target: target.replace(/#.*/, `#${lead!.id}`),
        url,
        base: lead!,
        text: `Ours${index}x`,
      }));
    expect(entries.length).toBeGreaterThan(0);
    const { book, pages, findUrls } = await build("blocks", entries);
    const sections = [...buildMarkdownPages(book, [])].flatMap(([id, markdown]) => splitMarkdown(id, markdown));
    const released = new Set(readChapters(version).flatMap(({ blocks }) => blocks.map(({ hash }) => hash)));
    for (const [url, group] of Map.groupBy(entries, (entry) => entry.url)) {
      const { body, chapter, heading } = pages.get(url)!;
      const texts = group.map(({ text }) => text);
      // Sections that were merged have one entry each, which follows its old title.
      const first = body[0]!.override?.keepsOriginal ? body[0]!.text.split(" ").at(-1) : body[0]!.text;
      expect.soft(texts, url).toContain(first);
      expect.soft(texts.map(findUrls), url).toEqual(texts.map(() => [url]));
      const section = sections.find(({ id }) => id === `${chapter.id}#${heading.id}`)!;
      expect.soft(toSearchEntry(section).lead, url).toContain(body[0]!.text);
      // A block that was released next to the replaced one is never half of it.
      const shown = body.map(({ hash }) => hash);
      for (const { hash, text } of stockPages.find((page) => page.url === url)!.body)
        if (released.has(hash) && !group.some(({ base }) => base.hash === hash))
          expect.soft(shown, text).toContain(hash);
      const replaced = group.map(({ base }) => base.text).join(" ");
      const warnings = stockPages
        .find((page) => page.url === url)!
        .body.filter(({ text }) => text.startsWith("Warning:"));
      for (const { hash, text } of warnings) {
        const isShown = body.some((block) => block.hash === hash);
        // In between, a sentence was reworded, and either result can be right.
        // A warning that joins two merged answers' sentences says something new to each of their entries.
        if (group.some(({ base }) => measureRepetition(text, base.text, 2) > 0.85))
          expect.soft(isShown, text).toBe(false);
        if (measureRepetition(text, replaced, 1) < 0.65) expect.soft(isShown, text).toBe(true);
      }
    }
  });
});

it("lists only splits of a released paragraph into one that the book has today", () => {
  const file = readFileSync(join(bookDir, "split-paragraphs.json"), "utf8");
  const listHashes = (chapters: ReleasedBook["chapters"]) =>
    chapters.flatMap(({ blocks }) => blocks.map(({ hash }) => hash));
  const current = new Set(
    stock.parts.flatMap(({ chapters }) => chapters).flatMap(({ blocks }) => blocks.map(({ hash }) => hash)),
  );
  const releases = versions.map((version) => new Set(listHashes(readChapters(version))));
  for (const [pin, hashes] of Object.entries(JSON.parse(file) as Record<string, string[]>)) {
    const withPin = releases.filter((release) => release.has(pin));
    expect.soft(withPin.length, `No release has ${pin}.`).toBeGreaterThan(0);
    for (const hash of hashes) {
      expect.soft(current.has(hash), `${hash} has changed. Update or remove it in split-paragraphs.json.`).toBe(true);
      expect
        .soft(
          withPin.some((release) => release.has(hash)),
          `${hash} was released with ${pin}.`,
        )
        .toBe(false);
    }
  }
});
