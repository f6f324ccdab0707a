/**
 * The published text, which the server anchors discussions to. It's split into one part for the chapters and one for
 * each ordinary page, so that the server only reads what an edit changed.
 */
import { bookDir } from "@fieldbook/book/dir";
import { anchorChapter } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { publishSources } from "@fieldbook/content/edits";
import { createHash } from "node:crypto";
import { findEditUrl } from "../data/edit-links.ts";
import type { SiteBook } from "../data/site-book.ts";
import { listAnswerEditLinks, listOutdatedAnswers } from "./editing-data.ts";

export const textIndexFile = "published/text.json";

interface PartEntry {
  /** Relative to `published/`. */
  readonly file: string;
  /** A hash of the file. */
  readonly hash: string;
  /** A hash of only the text that threads are anchored to. */
  readonly text: string;
}

const hash = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 12);

function listRecords(pages: readonly Chapter[], { edition }: SiteBook) {
  return pages.flatMap(({ id, title, owner, review, published, reviewEveryDays }) => {
    const record = edition?.records?.get(id);
    if (record === undefined) return [];
    const { file, origin, otherOrigins, predecessors, formerIds } = record;
    const history = { hash: record.hash, origin, otherOrigins, predecessors, formerIds };
    return [{ id, title, file, ...history, owner, reviewed: review?.day, published, reviewEveryDays }];
  });
}

/** @param answerLinks These come first, because an answer's passages also belong to a chapter. */
function buildPart(name: string, pages: readonly Chapter[], book: SiteBook, answerLinks: readonly object[] = []) {
  const chapters = pages.map(anchorChapter);
  const pageLinks = pages.map(({ id, path }) => ({ chapter: id, url: findEditUrl(id, path, book) }));
  const content = JSON.stringify({
    chapters,
    titles: Object.fromEntries(pages.map(({ id, title }) => [id, title])),
    editLinks: [...answerLinks, ...pageLinks.filter(({ url }) => url !== undefined)],
    ...(book.edition && {
      pages: listRecords(pages, book),
      sources: publishSources(
        { ...book, edition: book.edition.edition, outline: book.edition.outline },
        bookDir,
        pages,
      ),
    }),
  });
  const entry: PartEntry = { file: `${name}.json`, hash: hash(content), text: hash(JSON.stringify(chapters)) };
  return { entry, content };
}

/** Identical text has the same revision. */
const formatIndex = (index: object, parts: readonly PartEntry[]): string =>
  JSON.stringify({ ...index, revision: hash(parts.map(({ text }) => text).join()), parts });

export function buildPublishedText(book: SiteBook): Readonly<Record<string, string>> {
  const chapters = book.parts.flatMap((part) => part.chapters);
  const parts = [
    buildPart("chapters", chapters, book, listAnswerEditLinks(book)),
    ...book.pages.map((page) => buildPart(page.id, [page], book)),
  ];
  const claims = Object.fromEntries([...book.claims.values()].map(({ id, description }) => [id, description]));
  const index = { claims, outdatedAnswers: book.edition && listOutdatedAnswers(book) };
  return {
    ...Object.fromEntries(parts.map(({ entry, content }) => [`published/${entry.file}`, content])),
    [textIndexFile]: formatIndex(
      index,
      parts.map(({ entry }) => entry),
    ),
  };
}

/** Returns the files that change when an ordinary page is edited. */
export function updatePublishedText(
  indexText: string,
  page: Chapter,
  book: SiteBook,
): Readonly<Record<string, string>> {
  const index = JSON.parse(indexText) as { readonly parts: readonly PartEntry[] };
  const { entry, content } = buildPart(page.id, [page], book);
  const parts = index.parts.map((other) => (other.file === entry.file ? entry : other));
  return { [`published/${entry.file}`]: content, [textIndexFile]: formatIndex(index, parts) };
}
