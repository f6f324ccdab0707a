import { listAnswerPages } from "@fieldbook/content";
import type { AnswerPage } from "@fieldbook/content";
import { removeAnnotations, splitMarkdown, toSearchEntry } from "@fieldbook/content/browser";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { findAnswerSource } from "../data/answer-source.ts";
import { findAnswerEditUrl } from "../data/edit-links.ts";
import { repositoryRoot } from "../data/manuals.ts";
import { buildMarkdownPages } from "../data/markdown-files.ts";
import { readSiteBook } from "../data/site-book.ts";
import { shareResults } from "../result-store/stored-results.fixture.ts";
import { renderCitingPages } from "../sections/citing-pages.ts";
import { buildAnswerPage } from "./answer-page.ts";

shareResults();

const dir = mkdtempSync(join(tmpdir(), "fieldbook-own-answers-"));
mkdirSync(join(dir, "answers"));
writeFileSync(join(dir, "edition.yaml"), "title: Ours\ncompany: Acme\nowner: Us\nbase: fieldbook\n");
const stock = await readSiteBook(dir);
const answers = listAnswerPages(stock);

afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(dir, { recursive: true });
});

it("replaces every answer with the file that an empty editor link starts", { timeout: 180_000 }, async () => {
  const editor = "https://git.example/acme/docs/edit/main";
  vi.stubEnv("FIELDBOOK_EDIT_URL", editor);
  for (const [index, page] of answers.entries()) {
    const query = new URL(findAnswerEditUrl(page, stock, { prefillSource: false })!).searchParams;
    const searchKeys = index === 0 ? "questions: [Who pays]\nerrors: [ledger is sealed]\n" : "";
    const template = query.get("value")!.replace("basedOn", `${searchKeys}basedOn`);
    writeFileSync(join(dir, query.get("filename")!), `${template}Our rule ${index}.\n`);
  }
  const book = await readSiteBook(dir);
  expect(book.edition!.warnings).toEqual([]);
  expect(book.edition!.overrides.map(({ state }) => state)).toEqual(answers.map(() => "fits"));
  const replaced = listAnswerPages(book);
  expect(replaced.map(({ id, body }) => [id, body.map(({ text }) => text)])).toEqual(
    answers.map(({ id }, index) => [id, [`Our rule ${index}.`]]),
  );
  for (const page of replaced) {
    expect(findAnswerEditUrl(page, book)).toBe(`${editor}/${page.id}.md`);
    expect(buildAnswerPage(page, book).html).toContain("No automated test");
    expect(renderCitingPages(page.chapter, book)).toContain(`href="${page.url}"`);
  }
  const markdown = buildMarkdownPages(book, []).get(answers[0]!.chapter.id);
  expect(markdown).toContain("Who pays");
  expect(markdown).toContain("ledger is sealed");
});

const isBasis = (text: string): boolean => text.startsWith("Basis:");
const listTexts = (pages: readonly AnswerPage[]) =>
  pages.map(({ body }) => body.map(({ text }) => text).filter((text) => !isBasis(text)));

/** Splits each chapter's Markdown once, and returns a function that finds an answer's section. */
function indexSections(book: typeof stock) {
  const sections = [...buildMarkdownPages(book, [])].flatMap(([id, markdown]) => splitMarkdown(id, markdown));
  return ({ chapter, heading }: AnswerPage) => sections.find(({ id }) => id === `${chapter.id}#${heading.id}`)!;
}

/** Replaces every answer, and checks that neither its page nor its Markdown says that we ran it. */
async function publishCopies(copy: (page: AnswerPage) => string) {
  for (const page of answers) writeFileSync(join(dir, `${page.id}.md`), copy(page));
  const book = await readSiteBook(dir);
  const findSection = indexSections(book);
  for (const page of listAnswerPages(book)) {
    const bases = page.body.map(({ text }) => text).filter(isBasis);
    // Sentences such as "The rest is our judgment." claim no test, so they stay.
    for (const text of bases)
      expect.soft(text, page.id).not.toMatch(/\b(?:ran|(?:are|is) tested|we(?:'ve| also| only)? (?:saw|\w+ed))\b/i);
    const section = findSection(page);
    expect.soft(section.markdown, page.id).toMatch(/^\*\*Test status:\*\* No automated test/m);
    expect.soft(toSearchEntry(section).lead, page.id).not.toContain("Test status");
    expect
      .soft(section.markdown + buildAnswerPage(page, book).html, page.id)
      .not.toMatch(/Restored service in|Run on \d|Rehearsed with|Example output|checked by a model|General advice/);
  }
  return book;
}

it.each([
  [
    "its file in the book",
    ({ id }: AnswerPage) => readFileSync(join(repositoryRoot, "book", `${id}.md`), "utf8"),
    "not tracked",
  ],
  ["its source for editions", (page: AnswerPage) => findAnswerSource(page, stock)!, "fits"],
])(
  "accepts a copy of every answer from %s, with its links and recipes",
  { timeout: 180_000 },
  async (_, copy, state) => {
    const book = await publishCopies(copy);
    expect(book.edition!.warnings.map(({ message }) => message)).toEqual([]);
    expect(book.edition!.overrides.map((override) => override.state)).toEqual(answers.map(() => state));
    expect(listTexts(listAnswerPages(book))).toEqual(listTexts(answers));
  },
);

it("removes our evidence from every answer that was copied from `fieldbook docs`", { timeout: 180_000 }, async () => {
  const review = "**Review status:** Drafted and checked by a model; not yet reviewed by a person.";
  const findSection = indexSections(stock);
  const showsAttribution = true;
  const book = await publishCopies(
    (page) => `${removeAnnotations(findSection(page).markdown, showsAttribution)}\n${review}\n`,
  );
  expect(book.edition!.overrides).toHaveLength(answers.length);
});

it.each([
  ["https://github.com/acme/docs/edit/main", "value"],
  ["https://gitlab.com/acme/docs/-/edit/main", "content"],
])("opens %s with the answer's source, or the command that prints it", (editor, key) => {
  vi.stubEnv("FIELDBOOK_EDIT_URL", editor);
  const tooLong = answers.filter((page) => {
    const url = findAnswerEditUrl(page, stock)!;
    expect(url.length).toBeLessThanOrEqual(6000);
    const text = new URL(url).searchParams.get(key);
    if (text === findAnswerSource(page, stock)) return false;
    expect(text).toContain(`fieldbook docs --source ${page.id}`);
    return true;
  });
  expect(tooLong.map(({ id }) => id)).toContain("answers/a-manual-failover");
  expect(tooLong.length).toBeLessThan(answers.length / 5);
});
