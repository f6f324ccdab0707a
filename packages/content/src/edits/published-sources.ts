/** The blocks' sources, as a site build publishes them for the server. It has no Markdown, which may have private comments. */
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Chapter } from "../chapter.ts";
import type { EditionBook } from "../editions/assemble-edition.ts";
import { hashContent } from "../parse/canonical-text.ts";
import { listBlockSources } from "./block-source.ts";
import type { BlockSource } from "./block-source.ts";
import { EditError } from "./edit-error.ts";
import { normalizeFile } from "./file-lines.ts";

export interface PublishedSources {
  /** The edition's directory name. */
  readonly edition: string;
  /** By page ID, and then by block ID. */
  readonly blocks: Readonly<Record<string, Readonly<Record<string, BlockSource>>>>;
  /** A hash of each file, by `getFileKey`. The line numbers only hold while the file is unchanged. */
  readonly hashes: Readonly<Record<string, string>>;
}

const getFileKey = ({ edition = "", file }: BlockSource): string => `${edition}/${file}`;

const hashFile = (path: string): { readonly text: string; readonly hash: string } | undefined => {
  if (!existsSync(path)) return undefined;
  const text = readFileSync(path, "utf8");
  return { text, hash: hashContent("file", normalizeFile(text)) };
};

/** Returns the directory that a block's file is in. */
export const findSourceDir = (
  source: BlockSource,
  book: Pick<EditionBook, "edition"> | undefined,
  bookDir: string,
): string => book?.edition.chain.findLast((dir) => basename(dir) === source.edition) ?? bookDir;

export function publishSources(
  book: Pick<EditionBook, "edition" | "parts" | "pages">,
  bookDir: string,
): PublishedSources {
  const hashes = new Map<string, string>();
  const listSources = (page: Chapter): readonly (readonly [string, BlockSource])[] =>
    // Only a chapter's blocks can be overridden, so an ordinary page can't change an answer that it includes.
    [...listBlockSources(page)].filter(([, source]) => source.edition !== undefined || !book.pages.includes(page));
  const pages = [...book.parts.flatMap(({ chapters }) => chapters), ...book.pages].map((page) => {
    const sources = listSources(page);
    for (const [, source] of sources) {
      if (hashes.has(getFileKey(source))) continue;
      hashes.set(getFileKey(source), hashFile(join(findSourceDir(source, book, bookDir), source.file))?.hash ?? "");
    }
    return [page.id, Object.fromEntries(sources)] as const;
  });
  return { edition: book.edition.name, blocks: Object.fromEntries(pages), hashes: Object.fromEntries(hashes) };
}

/**
 * Reads the file that a published block came from.
 *
 * @throws EditError if it has changed since
 */
export function readPublishedFile({ hashes }: PublishedSources, source: BlockSource, dir: string): string {
  const file = hashFile(join(dir, source.file));
  if (file !== undefined && file.hash === hashes[getFileKey(source)]) return file.text;
  throw new EditError("This page has an edit that hasn't been published yet. Try again once it has.");
}
