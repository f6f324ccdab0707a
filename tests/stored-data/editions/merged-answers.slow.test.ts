import {
  anchorChapter,
  findAnswerUrl,
  indexRevision,
  listAnswerPages,
  resolveAnchors,
  selectorsFor,
} from "@fieldbook/content";
import { buildMarkdownPages } from "@fieldbook/site/book-text";
import { describe, expect, it } from "vitest";
import { readSource } from "../../../packages/cli/src/commands/docs/answer-source.ts";
import { parseId, readSection } from "../../../packages/cli/src/commands/docs/look-up.ts";
import { book as stock } from "../../../packages/site/src/build/data/site-book.fixture.ts";
import { shareResults } from "../../../packages/site/src/build/result-store/stored-results.fixture.ts";
import { buildAnswerRedirects } from "../../../packages/site/src/build/pages/redirect-page.ts";
import { build, readChapters } from "./released-edition.ts";

shareResults();

const stockPages = listAnswerPages(stock);
const halves = stockPages.flatMap((page) =>
  (page.merged === undefined ? [] : [{ chapter: page.chapter.id, fragment: page.heading.id }, ...page.merged]).map(
    ({ chapter, fragment }, index) => ({
      page,
      chapter,
      fragment,
      target: `${chapter}#${fragment}`,
      isKept: index === 0,
    }),
  ),
);

/** Returns the halves that a release had, with their blocks and what `edition pin` recorded for their headings. */
function listReleasedHalves(version: string) {
  const chapters = readChapters(version);
  return halves.flatMap((half) => {
    const blocks = chapters.find(({ id }) => id === half.chapter)?.blocks ?? [];
    const start = blocks.findIndex(({ id }) => id === half.fragment);
    if (start < 0) return [];
    const section = blocks.slice(
      start,
      blocks.findIndex(({ kind }, index) => index > start && kind === "heading"),
    );
    const whole = { kind: "answer", text: section.map(({ text }) => text).join("\n\n") };
    return { ...half, section, base: section[0]!.text.endsWith("?") ? whole : section[0]! };
  });
}

function expectBystandersUnchanged({ pages }: Awaited<ReturnType<typeof build>>): void {
  for (const { url, body } of stockPages.filter(({ merged }) => merged === undefined))
    expect
      .soft(
        pages.get(url)?.body.map(({ text }) => text),
        url,
      )
      .toEqual(body.map(({ text }) => text));
}

/** Checks that each merged page ends with all of our text, and that `fieldbook docs` prints it for the old IDs. */
function expectOurStepsKept({ book, pages }: Awaited<ReturnType<typeof build>>): void {
  const docs = { title: "Acme", pages: buildMarkdownPages(book, []) };
  for (const { page, fragment } of halves) {
    const hashes = pages.get(page.url)?.body.map(({ hash }) => hash);
    expect.soft(hashes?.slice(-page.body.length), fragment).toEqual(page.body.map(({ hash }) => hash));
    const text = readSection(docs, parseId(docs, `answers/${fragment}`)!);
    expect.soft(text, fragment).toContain(`### ${page.heading.text}`);
    expect.soft(text.replaceAll(/Edition passage:.*?End of edition passage/gs, ""), fragment).toContain("**Check:**");
  }
  expect(book.edition!.warnings).toEqual([]);
}

it("forwards a merged page's URL and docs IDs", { timeout: 300_000 }, async () => {
  const redirects = buildAnswerRedirects(stock);
  const docs = { title: "Fieldbook", pages: buildMarkdownPages(stock, []) };
  const read = (id: string) => readSection(docs, parseId(docs, id)!);
  expect(halves.length).toBeGreaterThan(10);
  for (const { page, fragment, target } of halves.filter(({ isKept }) => !isKept)) {
    expect(redirects[`answers/${fragment}/index.html`]).toContain(`url=../..${page.url}"`);
    for (const id of [`answers/${fragment}`, `answers/${fragment}.md`, target]) expect(read(id)).toBe(read(page.id));
    const source = await readSource(fragment);
    expect(source).toBe(await readSource(page.id));
    expect(source).not.toContain("\nmerged:");
  }
});

it("keeps every answer page that 0.7.0 had", () => {
  const ids = new Set(halves.map(({ target }) => target));
  const lost = readChapters("0.7.0").flatMap(({ id, blocks }) =>
    blocks.flatMap(({ text }, index) => {
      if (!text.startsWith("Basis:")) return [];
      const heading = blocks.slice(0, index).findLast(({ kind }) => kind === "heading")!;
      const chapter = stock.parts.flatMap(({ chapters }) => chapters).find((item) => item.id === id)!;
      return chapter.blocks.some((block) => block.id === heading.id) ? [] : `${id}#${heading.id}`;
    }),
  );
  // To fix this, list the page under `merged`.
  expect(lost.filter((id) => !ids.has(id))).toEqual([]);
});

it("moves the threads about each half to the merged page", { timeout: 300_000 }, () => {
  const current = indexRevision(stock.parts.flatMap(({ chapters }) => chapters).map(anchorChapter));
  for (const { page, chapter, fragment, section } of listReleasedHalves("0.7.0")) {
    const title = { ...section[0]!, kind: "heading", section: undefined } as const;
    const anchor = selectorsFor({ id: chapter, blocks: [title] }, { kind: "block", block: fragment });
    expect(resolveAnchors([anchor], current)[0]!.place).toMatchObject({
      chapter: page.chapter.id,
      block: page.heading.id,
    });
  }
});

describe.each(["0.6.0", "0.7.0"])("an edition written for %s", { timeout: 300_000 }, (version) => {
  const released = listReleasedHalves(version);

  it.each(["headings", "paragraphs"])("shows its replacements for the %s of every half", async (kind) => {
    const entries = released
      .flatMap(({ page, chapter, target, base, section }) =>
        kind === "headings"
          ? { page, target, base }
          : section.slice(1, 3).map((block) => ({ page, target: `${chapter}#${block.id}`, base: block })),
      )
      .map((entry, index) => ({ ...entry, action: "replace", text: `Ours${index}x` }));
    const edition = await build("blocks", entries);
    for (const { page, target, text } of entries) expect.soft(edition.findUrls(text), target).toEqual([page.url]);
    expectBystandersUnchanged(edition);
  });

  it.each(["hide", "replace"])("keeps our steps when it would %s each ID that was merged away", async (action) => {
    const entries = released
      .filter(({ isKept }) => !isKept)
      .map((half, index) => ({ ...half, action, text: action === "hide" ? undefined : `Ours${index}x` }));
    const edition = await build("blocks", entries);
    for (const { page, text } of entries) if (text !== undefined) expect(edition.findUrls(text)).toEqual([page.url]);
    expect(edition.book.edition!.notices!.filter((text) => text.includes("merged into"))).toHaveLength(entries.length);
    expectOurStepsKept(edition);
    expectBystandersUnchanged(edition);
  });
});

it(
  "keeps our steps when a 0.5.0 edition hides any section that leads to a merged page",
  { timeout: 300_000 },
  async () => {
    const entries = readChapters("0.5.0").flatMap(({ id, blocks }) =>
      blocks.flatMap((base) => {
        const target = `${id}#${base.id}`;
        const page = halves.find((half) => half.page.url === findAnswerUrl(stock, target))?.page;
        return page === undefined || page.heading.id === base.id ? [] : { action: "hide", target, base };
      }),
    );
    expect(entries.map(({ target }) => target)).toContain("robust/metastable-failure#during");
    expectOurStepsKept(await build("blocks", entries));
  },
);

it(
  "keeps a 0.7.0 edition's paragraphs in place of the ones that lesson 18 reworded",
  { timeout: 300_000 },
  async () => {
    const id = "secure/people-and-agents";
    const { blocks } = readChapters("0.7.0").find((chapter) => chapter.id === id)!;
    const entries = ["With single sign-on", "The usual protection", "A passkey can sync"].map((start, index) => {
      const base = blocks.find(({ text }) => text.startsWith(start))!;
      return { action: "replace", target: `${id}#${base.id}`, base, text: `Ours${index}x` };
    });
    const { book } = await build("blocks", entries);
    const { blocks: shown } = book.parts.flatMap(({ chapters }) => chapters).find((chapter) => chapter.id === id)!;
    const text = shown.flatMap((block) => (block.section === "phishing-and-passkeys" ? block.text : [])).join("|");
    expect(text).toMatch(/^Ours0x\|Ours1x\|A passkey gives.*Cloudflare[^|]*\|Ours2x\|Our attacker/s);
    expect(book.edition!.warnings).toEqual([]);
  },
);

it.each(["deleted", "all"])("shows a 0.7.0 edition's files for %s halves", { timeout: 300_000 }, async (which) => {
  const own = listReleasedHalves("0.7.0").filter(({ isKept }) => which === "all" || !isKept);
  const files = own.map(
    ({ fragment, section }, index) =>
      [
        `answers/${fragment}.md`,
        `---\ntitle: "${section[0]!.text}"\nerrors: [Error${index}x]\n---\n\nOurs${index}x [Link](/answers/${fragment}/)`,
      ] as const,
  );
  const edition = await build("blocks", [], files);
  const markdown = buildMarkdownPages(edition.book, []);
  for (const [index, { page }] of own.entries()) {
    expect(edition.findUrls(`Ours${index}x`)).toEqual([page.url]);
    expect(markdown.get(page.chapter.id)).toContain(`Error${index}x`);
    const { body } = edition.pages.get(page.url)!;
    expect(body.every(({ override }) => override !== undefined)).toBe(which === "all");
  }
  if (which === "deleted") expectOurStepsKept(edition);
  expect(edition.book.edition!.warnings).toEqual([]);
  expectBystandersUnchanged(edition);
});
