/** Decides whether a rename that Git reports is one page moving. Only the commit's own files count. */
import { createHash } from "node:crypto";
import type { Heading } from "mdast";
import { posix } from "node:path";
import type { EditionDir } from "../editions/edition-dir.ts";
import { ContentError } from "../content-error.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import { translateDialects } from "./dialects.ts";
import { sanitizeHtml, toBlocks } from "./embedded-html.ts";
import { readBlobs } from "./git-log.ts";
import type { FileChange } from "./git-log.ts";
import { sizeLimits } from "./page-files.ts";
import { splitPage } from "./page-front-matter.ts";
import { readWithinLimits } from "./page-limits.ts";
import { readPageMarkdown } from "./page-markdown.ts";
import { PageSource } from "./page-source.ts";

/** Hashes of a page's title and of the rest, so that a long history's texts don't stay in memory. Absent if empty. */
interface Fingerprint {
  readonly title: string | undefined;
  readonly body: string | undefined;
}

const hashUnlessEmpty = (text = ""): string | undefined =>
  text === "" ? undefined : createHash("sha256").update(text).digest("base64");

/** Parses only as much of a page as it takes, since one rename reads every page in its commit. */
function findFirstHeading(lines: readonly string[], source: PageSource): Heading | undefined {
  for (let count = 16; ; count *= 4) {
    const tree = readPageMarkdown(lines.slice(0, count).join("\n"));
    sanitizeHtml(tree, source);
    const heading = toBlocks(tree.children).find((node) => node.type === "heading");
    if (heading !== undefined || count >= lines.length) return heading;
  }
}

function parseFingerprint(text: string): Fingerprint {
  // A page's warnings are reported when it's built.
  const source = new PageSource("", "", []);
  const { frontMatter, body } = splitPage(text, source);
  const translated = translateDialects(body, source);
  const first = findFirstHeading(translated.text.split("\n"), source);
  const heading = first?.depth === 1 ? first : undefined;
  const titleLine = heading?.position && translated.lines[heading.position.start.line - 1];
  const rest = body.split("\n").filter((_, index) => index + 1 !== titleLine);
  return {
    title: hashUnlessEmpty(frontMatter.title || (heading && toCanonicalText(heading))),
    body: hashUnlessEmpty(rest.join(" ").replaceAll(/\s+/g, " ").trim()),
  };
}

const noFingerprint: Fingerprint = { title: undefined, body: undefined };

/** A page that's too large or too deeply nested can't be built, and nobody can fix it in an old commit. */
function toFingerprint(text: string): Fingerprint {
  if (text.length > sizeLimits.page) return noFingerprint;
  try {
    return readWithinLimits(text, "", () => parseFingerprint(text));
  } catch (error) {
    if (error instanceof ContentError) return noFingerprint;
    throw error;
  }
}

const isUncommitted = (blob: string): boolean => /^0+$/.test(blob);

/** Groups a commit's changes by each blob that they add or remove. */
function groupByBlob(changes: readonly FileChange[]): ReadonlyMap<string, readonly FileChange[]> {
  const pairs = changes.flatMap((change) =>
    [...new Set([change.oldBlob, change.newBlob])].map((blob) => ({ blob, change })),
  );
  const groups = [...Map.groupBy(pairs, ({ blob }) => blob)];
  return new Map(groups.map(([blob, group]) => [blob, group.map(({ change }) => change)]));
}

/** A commit's pages, by the hash of their title and by that of their body. */
type PageIndex = Record<keyof Fingerprint, ReadonlyMap<string | undefined, readonly Fingerprint[]>>;

export class RenameDetector {
  readonly #dir: EditionDir;
  /** By blob. */
  readonly #fingerprints = new Map<string, Fingerprint>();
  // Moving a directory renames thousands of pages in one commit, so each commit is only indexed once.
  readonly #changesByBlob = new WeakMap<readonly FileChange[], ReadonlyMap<string, readonly FileChange[]>>();
  readonly #pageIndexes = new WeakMap<readonly FileChange[], PageIndex>();

  constructor(dir: EditionDir) {
    this.#dir = dir;
  }

  /**
   * Git pairs any two files that are half alike, as two runbooks from one template are. A rename also has to keep a
   * title or a text that no other page in that commit has.
   *
   * @param tree The blob of each page in the commit, by file.
   */
  isRename(change: FileChange, changes: readonly FileChange[], tree: ReadonlyMap<string, string>): boolean {
    const { from, to, oldBlob, newBlob } = change;
    if (from === undefined || to === undefined || from === to) return false;
    if (oldBlob === newBlob) {
      if (!this.#changesByBlob.has(changes)) this.#changesByBlob.set(changes, groupByBlob(changes));
      const copies = this.#changesByBlob.get(changes)!.get(oldBlob)!;
      const name = posix.basename(from);
      const namesakes = copies.filter((other) => posix.basename(other.from ?? other.to ?? "") === name);
      return copies.length === 1 || (namesakes.length === 1 && posix.basename(to) === name);
    }
    if (!this.#pageIndexes.has(changes)) this.#pageIndexes.set(changes, this.#indexPages(changes, tree));
    const pages = this.#pageIndexes.get(changes)!;
    const [before, after] = [this.#read(from, oldBlob), this.#read(to, newBlob)];
    return (["title", "body"] as const).some(
      (part) =>
        after[part] !== undefined && before[part] === after[part] && (pages[part].get(after[part])?.length ?? 0) <= 1,
    );
  }

  #indexPages(changes: readonly FileChange[], tree: ReadonlyMap<string, string>): PageIndex {
    const renames = changes.filter(({ from, to }) => from !== undefined && to !== undefined && from !== to);
    this.#load([...renames.map(({ oldBlob }) => oldBlob), ...tree.values()]);
    const pages = [...tree].map(([file, blob]) => this.#read(file, blob));
    return { title: Map.groupBy(pages, ({ title }) => title), body: Map.groupBy(pages, ({ body }) => body) };
  }

  #load(blobs: readonly string[]): void {
    const missing = blobs.filter((blob) => !this.#fingerprints.has(blob) && !isUncommitted(blob));
    for (const [index, text] of readBlobs(this.#dir.path, missing).entries())
      this.#fingerprints.set(missing[index]!, toFingerprint(text));
  }

  #read(file: string, blob: string): Fingerprint {
    if (!isUncommitted(blob)) return this.#fingerprints.get(blob)!;
    return toFingerprint(this.#dir.has(file) && this.#dir.getSize(file) <= sizeLimits.page ? this.#dir.scan(file) : "");
  }
}
