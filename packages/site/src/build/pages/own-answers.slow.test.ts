import { listAnswerPages } from "@fieldbook/content";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { findAnswerEditUrl } from "../data/edit-links.ts";
import { repositoryRoot } from "../data/manuals.ts";
import { buildMarkdownPages } from "../data/markdown-files.ts";
import { readSiteBook } from "../data/site-book.ts";
import { buildAnswerPage } from "./answer-page.ts";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-own-answers-"));
mkdirSync(join(dir, "answers"));
writeFileSync(join(dir, "edition.yaml"), "title: Ours\ncompany: Acme\nowner: Us\nbase: fieldbook\n");
const stock = await readSiteBook(dir);
const answers = listAnswerPages(stock);

afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(dir, { recursive: true });
});

it("replaces every answer with the file that its editor link starts", { timeout: 180_000 }, async () => {
  const editor = "https://git.example/acme/docs/edit/main";
  vi.stubEnv("FIELDBOOK_EDIT_URL", editor);
  for (const [index, page] of answers.entries()) {
    const query = new URL(findAnswerEditUrl(page, stock)!).searchParams;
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
  }
  const markdown = buildMarkdownPages(book, []).get(answers[0]!.chapter.id);
  expect(markdown).toContain("Who pays");
  expect(markdown).toContain("ledger is sealed");
});

it("accepts a copy of every answer's source, with its links and recipes", { timeout: 180_000 }, async () => {
  for (const { id } of answers)
    writeFileSync(join(dir, `${id}.md`), readFileSync(join(repositoryRoot, "book", `${id}.md`)));
  const book = await readSiteBook(dir);
  expect(book.edition!.warnings.map(({ message }) => message)).toEqual([]);
  const listTexts = (pages: typeof answers) => pages.map(({ body }) => body.map(({ text }) => text));
  expect(listTexts(listAnswerPages(book))).toEqual(listTexts(answers));
});
