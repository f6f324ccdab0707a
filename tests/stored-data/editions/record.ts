/** Records everything in this release's book that an edition can refer to, as VERSION.json.br in this directory. */
import { claims } from "@fieldbook/book";
import { bookDir } from "@fieldbook/book/dir";
import { assembleBook } from "@fieldbook/content";
import { inlineAnswers } from "@fieldbook/content/answer-file";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync } from "node:zlib";
import manifest from "../../../package.json" with { type: "json" };
import { recordSections } from "./record-sections.ts";

const { parts, glossary, sources } = assembleBook(bookDir, claims);
const read = (file: string): string => readFileSync(join(bookDir, file), "utf8");
const course = read("course.yaml");
const book = {
  chapters: parts
    .flatMap((part) => part.chapters)
    .map((chapter) => ({
      id: chapter.id,
      markdown: inlineAnswers(chapter.id, read(`${chapter.id}.md`), read),
      blocks: chapter.blocks.map(({ id, kind, hash, text }) => ({ id, kind, hash, text })),
    })),
  terms: [...glossary.keys()],
  sources: [...sources.keys()],
  course,
  parameters: Object.fromEntries(claims.map(({ experiment }) => [experiment.id, experiment.parameters])),
};

export type ReleasedBook = typeof book;

writeFileSync(join(import.meta.dirname, `${manifest.version}.json.br`), brotliCompressSync(JSON.stringify(book)));
recordSections();
