/** The pages in an edition's `pages/` that `edition.yaml` doesn't list. They aren't part of the course. */
import { posix } from "node:path";
import type { Chapter } from "../chapter.ts";
import { ContentError, throwTogether } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import type { EditionOutline } from "../editions/edition-outline.ts";
import { getCurrentRing, getLatestReview } from "../lifecycle/ledger-status.ts";
import type { Ledger } from "../lifecycle/ledger.ts";
import type { Vocabulary } from "../parse/inline.ts";
import { buildChapter } from "../parse/parse-chapter.ts";
import type { PageReader } from "./draft-page.ts";
import { assertEditionFits } from "./edition-limits.ts";
import { findOwningIncident } from "./incident-dirs.ts";
import { describeLimit, sizeLimits } from "./page-files.ts";
import { PageSource } from "./page-source.ts";
import { buildPageTree, flattenTree, isSummary, readSummary } from "./page-tree.ts";
import type { PageTreeNode } from "./page-tree.ts";
import { isPlaceholder, removeReplacedFrontPage } from "./placeholders.ts";
import { PageHistory } from "./page-history.ts";
import { PageIdentities } from "./page-identity.ts";
import type { PageRecord } from "./page-identity.ts";
import { assignPageIds, toPageId } from "./page-ids.ts";
import type { PublishedIds } from "./page-ids.ts";

/** An entry in the table of contents. A group has neither a page nor a URL. */
export interface PageEntry {
  readonly title: string;
  /** The page's ID. */
  readonly page?: string | undefined;
  readonly url?: string | undefined;
  readonly anchor?: string | undefined;
  readonly children: readonly PageEntry[];
}

export interface OrdinaryPages {
  readonly pages: readonly Chapter[];
  readonly contents: readonly PageEntry[];
  /** By ID, for these pages and the edition's own chapters. */
  readonly records?: ReadonlyMap<string, PageRecord>;
}

/** An edition's directory, and the files that its `edition.yaml` makes chapters. */
export interface PageLayer {
  readonly dir: EditionDir;
  readonly listed: ReadonlySet<string>;
}

/** Gives each file an ID. Git's history says which file is older. */
function assignIds(
  files: ReadonlyMap<string, EditionDir>,
  histories: ReadonlyMap<EditionDir, PageHistory>,
  { reader, chapters, published }: Context,
): ReadonlyMap<string, string> {
  const committed = [...histories.values()].flatMap((history) => [...history.files.keys()]);
  // A name is hashed as Git spells it, or else composed, so that macOS and Linux give it the same URL.
  const spell = (file: string): string =>
    files.has(file.normalize()) ? file : (histories.get(files.get(file)!)?.find(file)?.file ?? file.normalize());
  const ages = new Map([...new Set(committed)].map((file, index) => [file, index]));
  const getAge = (file: string): number => ages.get(spell(file)) ?? ages.size;
  const oldestFirst = [...files.keys()]
    .filter((file) => !isSummary(file))
    .toSorted()
    .toSorted((a, b) => getAge(a) - getAge(b));
  const reserved = oldestFirst.flatMap((file) => {
    const id = toPageId(file);
    const isPublishedThere = (history: PageHistory): boolean =>
      published?.get(id) === file && !history.hasLeft(id, published.origins?.get(id));
    return [...histories.values()].some((history) => !isPublishedThere(history) && history.isReserved(id)) ? [id] : [];
  });
  const ids = assignPageIds(oldestFirst, [...chapters.map(({ id }) => id), ...reserved], published, spell);
  const holders = new Map([...ids].map(([file, id]) => [id, file]));
  for (const [file, id] of ids) {
    const plain = toPageId(file);
    if (id === plain || id === toPageId(spell(file))) continue;
    const holder = reserved.includes(plain) ? "a renamed page still" : (holders.get(plain) ?? "a chapter");
    const problem = `This page is at /${id}/, because ${holder} has /${plain}/.`;
    const hint = "Rename the newer file, so that neither URL depends on the other.";
    reader.warnings.push(new ContentError({ path: files.get(file)!.resolvePath(file), line: 1 }, problem, hint));
  }
  return ids;
}

/** GitBook and mdBook only publish the pages in a `SUMMARY.md`. */
function reportUnlisted(
  source: PageSource,
  listed: ReadonlySet<string | undefined>,
  files: ReadonlyMap<string, EditionDir>,
): void {
  const prefix = `${posix.dirname(source.file)}/`;
  const unlisted = [...files.keys()]
    .filter((file) => file.startsWith(prefix) && !isSummary(file) && !listed.has(file) && file !== `${prefix}README.md`)
    .filter((file) => !isPlaceholder(files.get(file)!, file))
    .toSorted();
  if (unlisted.length === 0) return;
  const problem = `These pages aren't listed, so GitBook and mdBook would hide them, but they're published here: ${unlisted.join(", ")}.`;
  source.warn(1, problem, "List them, or add draft: true to their front matter.");
}

/** Lists the Markdown files by path. An edition's file replaces its base's. */
function listFiles(layers: readonly PageLayer[], reader: PageReader): Map<string, EditionDir> {
  const { warnings, unpublished, notices } = reader;
  const files = new Map<string, EditionDir>();
  for (const { dir, listed } of layers) {
    const skip = (file: string, problem: string, hint: string): void =>
      void warnings.push(
        new ContentError({ path: dir.resolvePath(file), line: 1 }, `${problem}, so it isn't published.`, hint),
      );
    const { pages, symlinks } = dir.listPages();
    for (const file of symlinks) skip(file, "This is a symlink", "Copy the files here.");
    for (const file of pages.filter((page) => !listed.has(page))) {
      const incident = findOwningIncident(dir, file);
      if (incident !== undefined) {
        notices.push(`${dir.resolvePath(file)}: This file isn't published, because files= in ${incident} has it.`);
        continue;
      }
      const fits = dir.getSize(file) <= sizeLimits.page;
      if (fits && unpublished.leaveOut(dir, file)) continue;
      if (/\.mdx$/i.test(file)) skip(file, "An MDX page is code", "Rename it to .md, and remove its components.");
      else if (fits) files.set(file, dir);
      else skip(file, `This page is larger than ${describeLimit(sizeLimits.page)}`, "Split it.");
    }
  }
  removeReplacedFrontPage(files, notices);
  return files;
}

/** Removes entries from a table of contents. The entries under them move up. */
const omitFiles = (nodes: readonly PageTreeNode[], files: ReadonlySet<string>): PageTreeNode[] =>
  nodes.flatMap((node) => {
    const children = omitFiles(node.children, files);
    return files.has(node.file ?? "") ? children : [{ ...node, children }];
  });

interface Context {
  readonly reader: PageReader;
  readonly vocabulary: Vocabulary;
  readonly ledger: Ledger;
  readonly chapters: readonly Chapter[];
  readonly published: PublishedIds | undefined;
  readonly onlyPages?: ReadonlySet<string> | undefined;
}

/** A tested chapter or answer shows its incident's title, so that page is read too. */
function skipOtherBodies(paths: ReadonlyMap<string, string>, { reader, onlyPages }: Context): void {
  if (onlyPages === undefined) return;
  const incidents = new Set(
    [...reader.tests.values()].map((test) => (test.state === "passed" ? test.incident.pagePath : undefined)),
  );
  for (const [id, path] of paths) if (!onlyPages.has(id) && !incidents.has(path)) reader.skippedBodies.add(path);
}

/** @throws ContentError with the problems of every page that can't be built */
export function readOrdinaryPages(
  layers: readonly PageLayer[],
  context: Context,
): Required<OrdinaryPages> & Pick<EditionOutline, "labels"> & { readonly ledger: Ledger } {
  const { reader, vocabulary, chapters } = context;
  const files = listFiles(layers, reader);
  const pageFiles = [...files.keys()].filter((file) => !isSummary(file)).toSorted();
  assertEditionFits(pageFiles.map((file) => [file, files.get(file)!]));
  const known = new Set([...pageFiles, ...layers.flatMap(({ listed }) => [...listed])]);
  const published = new Set([...pageFiles, ...chapters.map(({ id }) => `pages/${id}.md`)]);
  const drafts = new Set([...reader.unpublished.files].filter((file) => !published.has(file)));
  const summaries = new Map<string, PageTreeNode[]>();
  for (const [file, dir] of files) {
    if (!isSummary(file)) continue;
    summaries.set(
      posix.dirname(file),
      omitFiles(
        readSummary(new PageSource(file, dir.resolvePath(file), reader.warnings), dir, new Set([...known, ...drafts])),
        drafts,
      ),
    );
  }
  const inSummary = new Set(flattenTree([...summaries.values()].flat()).map(({ file }) => file));
  for (const [file, dir] of files)
    if (isSummary(file)) reportUnlisted(new PageSource(file, dir.resolvePath(file), reader.warnings), inSummary, files);
  const tree = buildPageTree(pageFiles, summaries);
  const labels = new Map(flattenTree(tree).map(({ file, label }) => [file, label]));
  const byFile = new Map(chapters.map((chapter) => [`pages/${chapter.id}.md`, chapter]));
  const histories = new Map(layers.map(({ dir }) => [dir, new PageHistory(dir, reader.warnings)]));
  const ids = assignIds(files, histories, context);
  // A later edition can hide a chapter that its base added.
  for (const id of reader.pages.keys()) if (!byFile.has(`pages/${id}.md`)) reader.pages.delete(id);
  skipOtherBodies(new Map([...ids].map(([file, id]) => [id, files.get(file)!.resolvePath(file)])), context);
  const errors: ContentError[] = [];
  const pages = pageFiles.flatMap((file) => {
    const [dir, id] = [files.get(file)!, ids.get(file)!];
    try {
      const draft = reader.draft(dir, file, id, vocabulary, labels.get(file));
      byFile.set(file, buildChapter(draft, vocabulary));
      return [byFile.get(file)!];
    } catch (error) {
      const location = { path: dir.resolvePath(file), line: 1 };
      if (error instanceof ContentError) errors.push(error);
      else if (error instanceof RangeError)
        errors.push(
          new ContentError(location, "The page is nested too deeply.", "Flatten its lists, quotes, and HTML."),
        );
      else throw error;
      return [];
    }
  });
  throwTogether(errors, reader.warnings);
  const toEntry = ({ label, file, url, anchor, children }: PageTreeNode): PageEntry => {
    const page = file === undefined ? undefined : byFile.get(file);
    return { title: label ?? page?.title ?? "", page: page?.id, url, anchor, children: children.map(toEntry) };
  };
  const identities = new PageIdentities(reader.pages, histories);
  const ledger = identities.followLedger(context.ledger, reader.warnings);
  const reviewed = pages.map((page) => ({
    ...page,
    ring: getCurrentRing(ledger, page.id),
    ...getLatestReview(ledger, page.id),
  }));
  return { pages: reviewed, contents: tree.map(toEntry), records: identities.listRecords(), labels, ledger };
}
