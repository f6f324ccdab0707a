/** Publishes an edit by rendering only the edited pages, and patching the few files that list them. */
import { bookDir } from "@fieldbook/book/dir";
import { formatWarning, PageRereader } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { listSearchEntries } from "@fieldbook/content/browser";
import { editBook } from "../data/edit-book.ts";
import { formatChapter } from "../data/markdown-files.ts";
import type { SiteBook } from "../data/site-book.ts";
import { formatListedPage } from "../files/data-files.ts";
import { updateOfflineFiles } from "../files/offline-worker.ts";
import { textIndexFile, updatePublishedText } from "../files/published-text.ts";
import { renderChanges } from "../pages/company-home-page.ts";
import { listOrdinaryPageGroups } from "../pages/ordinary-pages.ts";
import { updateSearchFiles } from "../search/search-files.ts";
import type { Edit } from "./find-edits.ts";
import type { SiteUpdate } from "./protocol.ts";
import { createPageRenderer } from "./site-jobs.ts";
import type { PageAssets } from "./site-jobs.ts";
import type { SiteOutline } from "./site-outline.ts";
import { SitePatch } from "./site-patch.ts";

export class SiteEditor {
  #book: SiteBook;
  readonly #rereader: PageRereader;
  readonly #renderPage: ReturnType<typeof createPageRenderer>["render"];

  /** @param outline An edition's. Its book may be whole. */
  constructor({ book, navigation }: SiteOutline, assets: PageAssets) {
    this.#book = book;
    this.#rereader = new PageRereader(book.edition!.edition.chain, bookDir);
    this.#renderPage = createPageRenderer(navigation, assets).render;
  }

  /** The book with every edit so far. */
  get book(): SiteBook {
    return this.#book;
  }

  /**
   * Gives the site in `dir` the files that a full build would. A preview builds on request, so a file that isn't there
   * yet is skipped.
   *
   * @returns `undefined`, having changed nothing, if the edits need a full build.
   */
  async apply(dir: string, edits: readonly Edit[]): Promise<SiteUpdate | undefined> {
    if (Date.now() >= this.#book.edition!.outline.validUntil) return undefined;
    const patch = new SitePatch(dir);
    const warnings: string[] = [];
    let book = this.#book;
    for (const edit of edits) {
      const edited = editBook(book, edit, this.#rereader);
      if (edited === undefined) return undefined;
      await this.#patchFiles(patch, edited.page, book, edited.book);
      warnings.push(...edited.warnings.map(formatWarning));
      book = edited.book;
    }
    const read = (path: string): string => patch.read(path);
    if (patch.has("offline.js")) patch.setAll(updateOfflineFiles(read, patch.written, patch.removed));
    const changed = patch.save();
    this.#book = book;
    return { ...changed, warnings };
  }

  async #patchFiles(patch: SitePatch, page: Chapter, before: SiteBook, after: SiteBook): Promise<void> {
    const { id } = page;
    const group = listOrdinaryPageGroups(after).find(({ ids }) => ids[0] === id)!;
    if (patch.has(`${id}/index.html`)) patch.setAll(await this.#renderPage(group, after));
    const markdown = formatChapter(page, after);
    if (patch.has(`${id}.md`)) patch.set(`${id}.md`, markdown);
    const old = before.pages.find((other) => other.id === id)!;
    patch.replace("llms.txt", formatListedPage(old, before), formatListedPage(page, after));
    if (after.edition!.edition.company !== undefined)
      patch.replace("index.html", renderChanges(before), renderChanges(after));
    if (patch.has(textIndexFile)) patch.setAll(updatePublishedText(patch.read(textIndexFile), page, after));
    if (!patch.has("search-index.json")) return;
    const entries = listSearchEntries(new Map([[id, markdown]]));
    const { files, removed } = updateSearchFiles((path) => patch.read(path), { id, entries });
    patch.setAll(files);
    for (const path of removed) patch.remove(path);
  }
}
