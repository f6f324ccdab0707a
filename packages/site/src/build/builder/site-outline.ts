/** Stores a book without its prose, so that another process can publish an edit without reading everything again. */
import { outlineChapter, outlinePage } from "@fieldbook/content";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import type { Navigation } from "../../features/navigation/navigation-data.ts";
import type { SiteBook } from "../data/site-book.ts";
import { saveExpiry } from "./site-expiry.ts";

/** The server and `fieldbook publish` skip dotfiles. */
const outlineFile = ".outline";

export interface SiteOutline {
  readonly book: SiteBook;
  readonly navigation: Navigation;
}

/** Does nothing for the stock handbook. A claim is code, so it can't be stored. */
export function saveOutline(dir: string, { book, navigation }: SiteOutline): void {
  if (book.edition === undefined) return;
  const { edition, overrides, ringNames, contents, records, outline } = book.edition;
  const { sources, glossary, ledger, editionSources, evidence, staleFigures, engine, changedClaims } = book;
  const outlined: SiteBook = {
    sources,
    glossary,
    ledger,
    editionSources,
    evidence,
    staleFigures,
    engine,
    changedClaims,
    lookups: book.lookups,
    questions: book.questions,
    parts: book.parts.map((part) => ({
      ...part,
      chapters: part.chapters.map((chapter) => outlineChapter(chapter, outline.namedBlocks)),
    })),
    pages: book.pages.map((page) => outlinePage(page, outline.namedBlocks)),
    claims: new Map(),
    here: new Map(),
    course: { ...book.course, warnings: [] },
    edition: {
      edition,
      overrides,
      ringNames,
      contents,
      records,
      outline,
      // Only a full build uses these.
      files: new Map(),
      hasDiagrams: false,
      siteLinks: [],
      warnings: [],
    },
  };
  writeFileSync(join(dir, outlineFile), serialize({ book: outlined, navigation } satisfies SiteOutline));
  saveExpiry(dir, outline.validUntil);
}

/** The book only gets the claims that the edition hasn't changed. The file must come from this release. */
export async function loadOutline(dir: string): Promise<SiteOutline> {
  const { book, navigation } = deserialize(readFileSync(join(dir, outlineFile))) as SiteOutline;
  const { claims } = await import("@fieldbook/book");
  const unchanged = claims.filter(({ id }) => !book.changedClaims.includes(id));
  return { book: { ...book, claims: new Map(unchanged.map((claim) => [claim.id, claim])) }, navigation };
}
