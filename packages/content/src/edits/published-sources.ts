/** The blocks' sources, as a site build publishes them for the server. It has no Markdown, which may have private comments. */
import { decodeForEditing, EncodingError } from "@fieldbook/input/decode-text";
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
  /** By `PAGE#BLOCK`. */
  readonly blocks: Readonly<Record<string, BlockSource>>;
  /** A hash of each file, by `getFileKey`. The line numbers only hold while the file is unchanged. */
  readonly hashes: Readonly<Record<string, string>>;
}

const getFileKey = ({ edition = "", file }: BlockSource): string => `${edition}/${file}`;

const readIfExists = (path: string): Buffer | undefined => (existsSync(path) ? readFileSync(path) : undefined);

const hashFile = (bytes: Buffer | undefined): string =>
  bytes === undefined ? "" : hashContent("file", normalizeFile(bytes.toString()));

/** Returns the directory that a block's file is in. */
export const findSourceDir = (
  source: BlockSource,
  book: Pick<EditionBook, "edition"> | undefined,
  bookDir: string,
): string => book?.edition.chain.findLast((dir) => basename(dir) === source.edition) ?? bookDir;

/** Only a chapter's blocks can be overridden, so an ordinary page can't change an answer that it includes. */
export function listPageSources(page: Chapter, ordinaryPages: readonly Chapter[]): ReadonlyMap<string, BlockSource> {
  const sources = listBlockSources(page);
  return ordinaryPages.includes(page)
    ? new Map([...sources].filter(([, { edition }]) => edition !== undefined))
    : sources;
}

/** @param pages The pages to cover. Default: the chapters and the ordinary pages. */
export function publishSources(
  book: Pick<EditionBook, "edition" | "outline" | "parts" | "pages">,
  bookDir: string,
  pages: readonly Chapter[] = [...book.parts.flatMap(({ chapters }) => chapters), ...book.pages],
): PublishedSources {
  const blocks = pages.flatMap((page) =>
    [...listPageSources(page, book.pages)].map(([id, source]): readonly [string, BlockSource] => {
      const key = `${page.id}#${id}`;
      return [key, book.outline.linkTargets.has(key) ? { ...source, isLinked: true } : source];
    }),
  );
  const paths = new Map(
    blocks.map(([, source]) => [getFileKey(source), join(findSourceDir(source, book, bookDir), source.file)]),
  );
  const hashes = Object.fromEntries([...paths].map(([key, path]) => [key, hashFile(readIfExists(path))]));
  return { edition: book.edition.name, blocks: Object.fromEntries(blocks), hashes };
}

/**
 * Reads the file that a published block came from.
 *
 * @throws EditError if it has changed since, or isn't UTF-8
 */
export function readPublishedFile({ hashes }: PublishedSources, source: BlockSource, dir: string): string {
  const bytes = readIfExists(join(dir, source.file));
  if (bytes === undefined || hashFile(bytes) !== hashes[getFileKey(source)])
    throw new EditError("This page has an edit that hasn't been published yet. Try again once it has.");
  try {
    return decodeForEditing(bytes, source.file);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    throw new EditError(`Accept only edits UTF-8, and ${source.file} has another encoding. Save it as UTF-8.`);
  }
}
