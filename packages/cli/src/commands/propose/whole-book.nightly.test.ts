import { bookDir } from "@fieldbook/book/dir";
import { anchorChapter } from "@fieldbook/content";
import type { EditionBook } from "@fieldbook/content";
import { applyEdit, EditError, listBlockSources, planEdit } from "@fieldbook/content/edits";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { loadEdition } from "./propose-edition.ts";

const { dir, writeTempFile } = useTempDir();
const head = "title: Ours\nowner: Ops\nbase: fieldbook\n";
const listChapters = ({ parts }: EditionBook) => parts.flatMap(({ chapters }) => chapters);

/** Each override makes the build search the book, so this takes one block in eight, by its hash. */
const isSampled = ({ hash }: { readonly hash: string }): boolean => /^[01]/.test(hash);

it("turns a one-word suggestion for a sample of the handbook's blocks into an override that shows it", async () => {
  writeTempFile("edition.yaml", head);
  mkdirSync(join(dir, "base"), { recursive: true });
  const entries = new Map<string, unknown>();
  const expected: { chapter: string; text: string }[] = [];
  const problems: string[] = [];
  for (const chapter of listChapters(await loadEdition(dir))) {
    const sources = listBlockSources(chapter);
    for (const block of anchorChapter(chapter).blocks.filter(isSampled)) {
      const source = sources.get(block.id);
      // A figure's text ends with the labels in its SVG file, which only that file can change.
      const isFigure = block.kind === "paragraph" && block.text.includes("\n");
      const word = [...block.text.matchAll(/\b[a-z]{3,}\b/gi)].at(isFigure || block.text.length % 2 === 0 ? 0 : -1);
      const id = `${chapter.id}#${source?.box?.id ?? block.id}`;
      if (source === undefined || word === undefined || entries.has(id)) continue;
      const text = `${block.text.slice(0, word.index)}${word[0]}x${block.text.slice(word.index + word[0].length)}`;
      const fileText = readFileSync(join(bookDir, source.file), "utf8");
      const target = { chapter: chapter.id, block, quote: { start: 0, end: block.text.length }, source, fileText };
      try {
        for (const [file, contents] of applyEdit(planEdit(target, text.trim()).edit, head)) {
          if (file === "edition.yaml") entries.set(id, (parse(contents) as { blocks: unknown[] }).blocks[0]);
          else writeFileSync(join(dir, file), contents);
        }
        expected.push({ chapter: chapter.id, text });
      } catch (error) {
        if (!(error instanceof EditError)) throw error;
        if (!/^Every chapter|^A "Basis"|fixed form/.test(error.message))
          problems.push(`${source.file}:${source.line}: ${word[0]}: ${error.message}`);
      }
    }
  }
  writeTempFile(
    "edition.yaml",
    head + stringify({ blocks: [...entries.values()] }, { blockQuote: "literal", lineWidth: 0 }),
  );
  const book = await loadEdition(dir);
  const texts = new Map(
    listChapters(book).map((item) => [item.id, anchorChapter(item).blocks.map(({ text }) => text)]),
  );
  const missing = expected.filter(({ chapter, text }) => !texts.get(chapter)!.includes(text));
  const warnings = book.warnings.map(({ message }) => message);
  expect({ problems, missing, warnings }).toEqual({ problems: [], missing: [], warnings: [] });
  expect(expected.length).toBeGreaterThan(400);
}, 900_000);
