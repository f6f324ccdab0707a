/** Follows each page through an edition's Git history. */
import { posix } from "node:path";
import { parseDocument } from "yaml";
import { ContentError } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import { queryGit, readCommits } from "./git-log.ts";
import type { Commit, FileChange } from "./git-log.ts";
import { sizeLimits } from "./page-files.ts";
import { toPageId } from "./page-ids.ts";
import { parseLedger } from "../lifecycle/ledger.ts";
import type { Ledger, LedgerEntry } from "../lifecycle/ledger.ts";

/** One page, under all of its names. */
export interface Lineage {
  /** The commit and path that created it. */
  readonly origin: string | undefined;
  /** The ID that it got along with its latest name. */
  id: string;
  /** When it was first committed. */
  readonly created?: string | undefined;
  /** When its text last changed. */
  changed?: string | undefined;
  /** A similar file that its latest commit deleted, and that may be another page. */
  resembles?: string | undefined;
}

/** A page giving up a name, because it was renamed or deleted. */
export interface Departure {
  readonly lineage: Lineage;
  readonly id: string;
  /** Whether a ledger entry had already been committed. Its date doesn't say, because reviews are added later. */
  readonly isAfter: (entry: LedgerEntry) => boolean;
}

function splitTitle(text: string): { readonly title: string | undefined; readonly body: string } {
  const titleLine = /^\uFEFF?(?:title:|#) +(.+)$/m;
  const body = text.replace(/^\uFEFF?---[^]*?^---/my, "").replace(titleLine, "");
  return { title: titleLine.exec(text)?.[1]?.trim(), body: body.replaceAll(/\s+/g, " ").trim() };
}

export class PageHistory {
  /** By current file, in the order that the files got their names. */
  readonly files = new Map<string, Lineage>();
  /** Oldest first. */
  readonly departures: Departure[] = [];
  readonly #deleted = new Map<string, Lineage>();
  readonly #ids = new Set<string>();
  /** The former IDs of pages that still exist, with the commit that renamed them. */
  readonly #redirects = new Map<string, { readonly lineage: Lineage; readonly commit: string }>();
  readonly #dir: EditionDir;
  #currentTexts: readonly ReturnType<typeof splitTitle>[] | undefined;

  constructor(dir: EditionDir, warnings: ContentError[]) {
    this.#dir = dir;
    for (const commit of readCommits(dir, warnings)) this.#apply(commit);
  }

  /**
   * Whether a renamed page keeps this former ID. 0.5.0 gave it to the next file with that name, and those URLs have to
   * stay. It also rejected `company`, so a rename in a commit that has that key was never published that way.
   */
  isReserved(id: string): boolean {
    const commit = this.#redirects.get(id)?.commit;
    if (commit === undefined) return false;
    const plan = parseDocument(queryGit(this.#dir.path, "show", `${commit}:./edition.yaml`) ?? "");
    return plan.has("company");
  }

  #apply({ hash, time, changes }: Commit): void {
    let ledger: Ledger | undefined;
    const isAfter = (entry: LedgerEntry): boolean =>
      (ledger ??= this.#readLedger(hash === undefined ? "HEAD" : `${hash}^`)).some(
        ({ practice, date, who }) => practice === entry.practice && date === entry.date && who === entry.who,
      );
    const renamed = new Map<string | undefined, Lineage>();
    for (const change of changes) {
      const { from = "", to } = change;
      const lineage = this.files.get(from);
      if (lineage === undefined || from === to) continue;
      this.files.delete(from);
      this.#ids.delete(lineage.id);
      this.departures.push({ lineage, id: lineage.id, isAfter });
      if (to !== undefined && this.#isRename(change, changes)) {
        renamed.set(to, lineage);
        this.#redirects.set(lineage.id, { lineage, commit: hash ?? "HEAD" });
      } else {
        this.#deleted.set(from, lineage);
        for (const [id, redirect] of this.#redirects) if (redirect.lineage === lineage) this.#redirects.delete(id);
      }
    }
    for (const { from, to, oldBlob, newBlob } of changes) {
      if (to === undefined) continue;
      const known = this.files.get(to) ?? renamed.get(to) ?? this.#deleted.get(to);
      const lineage = known ?? { origin: hash && `${hash}:${to}`, id: "", created: time };
      // Renaming a page onto a former name is deliberate, as in a swap or a revert.
      const isTaken = (id: string): boolean => this.#ids.has(id) || (!renamed.has(to) && this.isReserved(id));
      if (!this.files.has(to)) lineage.id = toPageId(to, isTaken);
      this.#redirects.delete(lineage.id);
      if (time !== undefined && (oldBlob !== newBlob || known === undefined)) lineage.changed = time;
      lineage.resembles = known === undefined ? from : undefined;
      this.#deleted.delete(to);
      this.#ids.add(lineage.id);
      this.files.set(to, lineage);
    }
  }

  /**
   * Git pairs any two files that are half alike, as two runbooks from one template are. A rename also has to keep a
   * title or a text that no other page has.
   */
  #isRename({ from = "", to = "", oldBlob, newBlob }: FileChange, changes: readonly FileChange[]): boolean {
    if (oldBlob === newBlob) {
      const copies = changes.filter((other) => other.oldBlob === oldBlob || other.newBlob === oldBlob);
      const name = posix.basename(from);
      const namesakes = copies.filter((other) => posix.basename(other.from ?? other.to ?? "") === name);
      return copies.length === 1 || (namesakes.length === 1 && posix.basename(to) === name);
    }
    const readBlob = (blob: string): string => queryGit(this.#dir.path, "cat-file", "blob", blob) ?? "";
    const before = splitTitle(readBlob(oldBlob));
    const after = splitTitle(/^0+$/.test(newBlob) ? this.#read(to) : readBlob(newBlob));
    const pages = (this.#currentTexts ??= this.#dir.listPages().pages.map((file) => splitTitle(this.#read(file))));
    return (["title", "body"] as const).some(
      (part) =>
        Boolean(after[part]) &&
        before[part] === after[part] &&
        pages.filter((page) => page[part] === after[part]).length <= 1,
    );
  }

  #readLedger(commit: string): Ledger {
    const text = queryGit(this.#dir.path, "show", `${commit}:./ledger.yaml`);
    try {
      return text === undefined ? [] : parseLedger(text, "ledger.yaml", true);
    } catch (error) {
      // Nobody can fix a mistake in an old commit.
      if (error instanceof ContentError) return [];
      throw error;
    }
  }

  #read(file: string): string {
    return this.#dir.has(file) && this.#dir.getSize(file) <= sizeLimits.page ? this.#dir.read(file) : "";
  }
}
