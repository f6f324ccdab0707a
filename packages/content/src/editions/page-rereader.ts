/** Reads edited pages again, without reading the rest of the edition. */
import type { Claim } from "@fieldbook/lab";
import { join } from "node:path";
import { createHandbookReader } from "../assemble/assemble-book.ts";
import type { Book } from "../assemble/assemble-book.ts";
import type { Chapter } from "../chapter.ts";
import type { ContentError } from "../content-error.ts";
import { PageReader } from "../pages/draft-page.ts";
import { sizeLimits } from "../pages/page-files.ts";
import type { PageRecord } from "../pages/page-identity.ts";
import { collectTraits, formatOutline } from "../pages/page-outline.ts";
import { PageSource } from "../pages/page-source.ts";
import { resolveLinks } from "../pages/resolve-links.ts";
import type { SiteLink } from "../pages/resolve-links.ts";
import { isUnpublished } from "../pages/unpublished.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { buildChapter } from "../parse/parse-chapter.ts";
import { createTestMatcher } from "../runbook-tests/published-tests.ts";
import { repairReferences } from "./cross-references.ts";
import { EditionDir } from "./edition-dir.ts";
import { createFileReader } from "./edition-files.ts";
import type { EditionOutline } from "./edition-outline.ts";

/** An edition as it was last published. Its pages may have lost their prose to `outlinePage`. */
export interface OutlinedEdition extends Pick<Book, "parts" | "sources" | "glossary"> {
  readonly pages: readonly Chapter[];
  readonly records: ReadonlyMap<string, PageRecord>;
  readonly claims: ReadonlyMap<string, Claim>;
  readonly outline: EditionOutline;
}

export interface RereadPage {
  readonly page: Chapter;
  /** A hash of its file. */
  readonly hash: string;
  readonly siteLinks: readonly SiteLink[];
  readonly warnings: readonly ContentError[];
}

export class PageRereader {
  readonly #bookDir: string;
  /** By local path, bases first. Each remembers which of its files are private, which takes reading all of them. */
  readonly #dirs: ReadonlyMap<string, EditionDir>;

  /** @param chain The local paths of the base editions, lowest first, and then the edition's. */
  constructor(chain: readonly string[], bookDir: string) {
    this.#bookDir = bookDir;
    this.#dirs = new Map(chain.map((path) => [path, new EditionDir(path)]));
    for (const dir of this.#dirs.values()) isUnpublished(dir, "pages/README.md");
  }

  /**
   * Returns a file's page as `assembleEdition` would read it now.
   *
   * @param path The file's local path.
   * @returns `undefined` if the file isn't an ordinary page, or if the edit may affect another page.
   * @throws ContentError if the page can't be built
   */
  reread(path: string, edition: OutlinedEdition): RereadPage | undefined {
    const { records, outline } = edition;
    const [id] = [...records].find(([, { dir, file }]) => path.endsWith(file) && join(dir, file) === path) ?? [];
    const old = edition.pages.find((page) => page.id === id);
    if (old === undefined || outline.included.has(old.path)) return undefined;
    const record = records.get(old.id)!;
    const dir = this.#dirs.get(record.dir)!;
    if (dir.getSize(record.file) > sizeLimits.page || isUnpublished(dir, record.file)) return undefined;

    const reader = this.#restoreReader(edition);
    const vocabulary = this.#restoreVocabulary(edition, reader);
    const draft = reader.draft(dir, record.file, old.id, vocabulary, outline.labels.get(record.file));
    // These come from the ledger and from Git, which haven't changed.
    const { ring, review, published } = old;
    const read: Chapter = { ...buildChapter(draft, vocabulary), ring, review, published };
    const chapters = edition.parts.flatMap((part) => part.chapters);
    const allPages = [...chapters, ...edition.pages.map((other) => (other === old ? read : other))];
    reader.warnings.push(...repairReferences(allPages, [read]));
    const { siteLinks, citations } = resolveLinks(reader, allPages, outline.hidden, records);
    const page = createTestMatcher(reader.tests, chapters, allPages, reader.notices)(read);

    const before = formatOutline(old, outline.traits.get(old.id)!, outline.namedBlocks);
    const after = formatOutline(page, collectTraits([page], reader, citations).get(old.id)!, outline.namedBlocks);
    // The outline only says that a file was included, so a page that starts to include one changes it.
    const includesMore = [...reader.included].some((file) => !outline.included.has(file));
    if (before !== after || includesMore) return undefined;
    return { page, hash: reader.pages.get(old.id)!.hash, siteLinks, warnings: reader.warnings };
  }

  /** Returns a reader that knows every file's anchors, but has none of their links to resolve. */
  #restoreReader({ records, outline }: OutlinedEdition): PageReader {
    const reader = new PageReader(outline.companies, this.#bookDir);
    reader.owners = outline.owners;
    const restore = (dir: EditionDir, file: string) => ({ dir, source: new PageSource(file, file, []), links: [] });
    for (const [id, traits] of outline.traits) {
      const { dir, file, hash } = records.get(id)!;
      reader.pages.set(id, { ...traits, id, hash, ...restore(this.#dirs.get(dir)!, file) });
    }
    const [anyDir] = this.#dirs.values();
    for (const answer of outline.answers) reader.answers.push({ ...answer, namedBlocks: [], ...restore(anyDir!, "") });
    return reader;
  }

  #restoreVocabulary({ claims, sources, glossary, outline }: OutlinedEdition, reader: PageReader): Vocabulary {
    const readHandbookFile = createHandbookReader(this.#bookDir);
    let readFile = readHandbookFile;
    for (const dir of this.#dirs.values()) readFile = createFileReader(dir, readFile, reader.included);
    return { ...outline.vocabulary, claims, sources, glossary, readFile, readHandbookFile };
  }
}
