/** Builds editions that are pinned as an earlier release pinned them. */
import { listAnswerPages } from "@fieldbook/content";
import { readSiteBook } from "@fieldbook/site/static";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { onTestFinished } from "vitest";
import { stringify } from "yaml";
import { hashContent } from "../../../packages/content/src/parse/canonical-text.ts";
import { buildAnswerPage } from "../../../packages/site/src/build/pages/answer-page.ts";
import { buildAnswerRedirects } from "../../../packages/site/src/build/pages/redirect-page.ts";
import type { ReleasedBook } from "./record.ts";

export function readChapters(version: string): ReleasedBook["chapters"] {
  const file = readFileSync(join(import.meta.dirname, `${version}.json.br`));
  return (JSON.parse(brotliDecompressSync(file).toString()) as ReleasedBook).chapters;
}

interface Entry {
  readonly action: string;
  readonly target: string;
  /** The kind and the text of what it pins. Absent if it's unpinned. */
  readonly base?: { readonly kind: string; readonly text: string } | undefined;
  readonly text?: string | undefined;
}

export async function build(
  list: "blocks" | "pages",
  entries: readonly Entry[],
  files: readonly (readonly [file: string, text: string])[] = [],
) {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-answers-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const write = (file: string, text: string): void => {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text);
  };
  for (const [file, text] of files) write(file, text);
  const items = entries.map(({ action, target, base, text }) => {
    const pin = base && hashContent(base.kind, base.text);
    if (base !== undefined) write(`base/${pin}.txt`, base.text);
    if (list === "pages" && text !== undefined) write(`pages/${target}.md`, text);
    return { [action]: target, pin, why: "Ours.", ...(list === "blocks" && { text }) };
  });
  write("edition.yaml", stringify({ title: "Acme", owner: "Us", base: "fieldbook", [list]: items }));
  const book = await readSiteBook(dir);
  const pages = new Map(
    listAnswerPages(book).map((page) => [page.url, { ...page, html: buildAnswerPage(page, book).html }]),
  );
  const findUrls = (text: string) => [...pages.values()].flatMap(({ url, html }) => (html.includes(text) ? url : []));
  return { book, pages, findUrls, redirects: buildAnswerRedirects(book) };
}
