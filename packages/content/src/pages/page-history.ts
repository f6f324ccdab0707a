/**
 * Follows each page through an edition's Git history. A commit's pages depend only on that commit and its ancestors,
 * so no later commit can change what an earlier one did.
 */
import { parseDocument } from "yaml";
import { ContentError } from "../content-error.ts";
import type { EditionDir } from "../editions/edition-dir.ts";
import { parseLedger } from "../lifecycle/ledger.ts";
import type { Ledger, LedgerEntry } from "../lifecycle/ledger.ts";
import { readCommits, readCommittedFile } from "./git-log.ts";
import type { Commit } from "./git-log.ts";
import { toPageId } from "./page-ids.ts";
import { combineSnapshots, mergePages } from "./page-snapshot.ts";
import type { Lineage, PageVersion, Snapshot } from "./page-snapshot.ts";
import { RenameDetector } from "./rename-detector.ts";

/** A page giving up a name, because it was renamed or deleted. */
export interface Departure {
  readonly lineage: Lineage;
  readonly id: string;
  readonly file: string;
  /** Whether a ledger entry had already been committed. Its date doesn't say, because reviews are added later. */
  readonly isAfter: (entry: LedgerEntry) => boolean;
}

/** Returns the blob of each page in a commit, by file. */
function listBlobs({ changes }: Commit, firstParent: Snapshot): ReadonlyMap<string, string> {
  const tree = new Map([...firstParent.files].map(([file, { blob }]) => [file, blob]));
  for (const { from } of changes) if (from !== undefined) tree.delete(from);
  for (const { to, newBlob } of changes) if (to !== undefined) tree.set(to, newBlob);
  return tree;
}

const withBlob = (page: PageVersion, blob: string, time: string | undefined): PageVersion => ({
  ...page,
  blob,
  changed: blob === page.blob ? page.changed : (time ?? page.changed),
  resembles: undefined,
});

/** Lists a page under each ID that it's had with this file. It loses its hash once no other page needs the plain ID. */
function listNames(page: PageVersion, { files, redirects }: Snapshot): readonly PageVersion[] {
  const id = toPageId(page.file);
  const isTaken = id === page.id || redirects.has(id) || [...files.values()].some((other) => other.id === id);
  return isTaken ? [page] : [page, { ...page, id }];
}

export class PageHistory {
  /** Oldest first. A merge repeats a departure for the branch that hadn't seen it. */
  readonly departures: Departure[] = [];
  /** The last page to give up each ID. */
  readonly formerHolders = new Map<string, Lineage>();
  /** Pages that a merge made part of another page. */
  readonly joined = new Map<Lineage, Lineage>();
  /** URLs that lead to a page without bringing their reviews along. */
  readonly forwardedIds = new Map<string, Lineage>();
  readonly #dir: EditionDir;
  readonly #renames: RenameDetector;
  readonly #current: Snapshot;
  #pageCount = 0;
  readonly #hasCompany = new Map<Commit, boolean>();

  constructor(dir: EditionDir, warnings: ContentError[]) {
    this.#dir = dir;
    this.#renames = new RenameDetector(dir);
    const commits = readCommits(dir, warnings);
    const lastChildren = new Map(commits.flatMap((commit) => commit.parents.map((parent) => [parent, commit])));
    const snapshots = new Map<Commit | undefined, Snapshot>();
    for (const commit of commits) {
      const parents = commit.parents.map((parent) => snapshots.get(parent)!);
      for (const parent of commit.parents) if (lastChildren.get(parent) === commit) snapshots.delete(parent);
      const canReuse = parents.length === 1 && !snapshots.has(commit.parents[0]);
      const snapshot = canReuse ? parents[0]! : combineSnapshots(parents);
      if (parents.length > 1) this.#merge(commit, parents, snapshot);
      else this.#apply(commit, snapshot);
      snapshots.set(commit, snapshot);
    }
    this.#current = snapshots.get(commits.at(-1)) ?? combineSnapshots([]);
  }

  /** By current file, in the order that the files got their names. */
  get files(): ReadonlyMap<string, PageVersion> {
    return this.#current.files;
  }

  /** Looks up a file by its name on disk. On macOS, that name can be decomposed while Git's is composed. */
  find(file: string): PageVersion | undefined {
    return this.files.get(file) ?? this.files.get(file.normalize());
  }

  /**
   * Whether a renamed page keeps this former ID. In an edition without `company`, the ID may have been published for the
   * next file with that name, and that URL has to stay. That never happened to a rename in a commit that has the key.
   */
  isReserved(id: string, { redirects } = this.#current): boolean {
    const commit = redirects.get(id)?.commit;
    if (commit === undefined) return false;
    const hasCompany =
      this.#hasCompany.get(commit) ??
      parseDocument(readCommittedFile(this.#dir.path, commit, "edition.yaml") ?? "").has("company");
    this.#hasCompany.set(commit, hasCompany);
    return hasCompany;
  }

  /** Whether the page with this origin was renamed away from this ID. */
  hasLeft(id: string, origin: string | undefined): boolean {
    return origin !== undefined && this.#current.redirects.get(id)?.lineage.origins.includes(origin) === true;
  }

  #apply(commit: Commit, snapshot: Snapshot): void {
    const { files } = snapshot;
    const renamed = this.#findRenames(commit, snapshot);
    const departed = commit.changes.flatMap(({ from = "", to }) => (from === to ? [] : (files.get(from) ?? [])));
    const formerNames = departed.flatMap((page) => listNames(page, snapshot));
    for (const { id, lineage } of formerNames) this.formerHolders.set(id, lineage);
    this.#recordDepartures(formerNames, commit.parents[0]!);
    for (const { file, id, lineage } of departed) {
      files.delete(file);
      snapshot.redirects.set(id, { lineage, commit });
    }
    const moved = new Set(renamed.values());
    for (const { blob, file, lineage } of departed.filter((page) => !moved.has(page))) {
      snapshot.deleted.set(`${blob} ${file}`, lineage);
      for (const [id, redirect] of snapshot.redirects) if (redirect.lineage === lineage) snapshot.redirects.delete(id);
    }
    const add = this.#createAdder(commit, snapshot);
    for (const { from, to, newBlob } of commit.changes) {
      if (to === undefined) continue;
      const page = files.get(to);
      if (page === undefined) add(to, newBlob, renamed.get(to), from);
      else files.set(to, withBlob(page, newBlob, commit.time));
    }
  }

  #merge(commit: Commit, parents: readonly Snapshot[], snapshot: Snapshot): void {
    const { files, redirects } = snapshot;
    const tree = listBlobs(commit, snapshot);
    const renamed = this.#findRenames(commit, snapshot);
    const { kept, joined } = mergePages(parents, tree);
    for (const [from, to] of joined) this.joined.set(from, to);
    files.clear();
    for (const [file, page] of kept)
      files.set(file, tree.get(file) === page.blob ? page : withBlob(page, tree.get(file)!, commit.time));
    const alive = new Set([...kept.values()].map(({ lineage }) => lineage));
    const dropped = parents.flatMap((parent) => [...parent.files.values()]).filter((page) => !alive.has(page.lineage));
    const add = this.#createAdder(commit, snapshot);
    for (const [file, blob] of tree) {
      if (files.has(file)) continue;
      // The merge itself moved this file, as Git does when the other branch renamed its directory.
      const copies = dropped.filter((page) => page.blob === blob);
      const source = renamed.get(file) ?? (copies.length === 1 ? copies[0] : undefined);
      add(file, blob, source !== undefined && !alive.has(source.lineage) ? source : undefined);
      alive.add(files.get(file)!.lineage);
    }
    // A branch can add the new file in one commit and delete the old one in another.
    for (const [file, source] of renamed) {
      const page = files.get(file)!;
      if (alive.has(source.lineage)) continue;
      if (page.blob === source.blob) this.joined.set(source.lineage, page.lineage);
      else this.forwardedIds.set(source.id, page.lineage);
    }
    for (const [index, parent] of parents.entries()) {
      const departed = [...parent.files.values()].filter(({ file, lineage }) => files.get(file)?.lineage !== lineage);
      const formerNames = departed.flatMap((page) => listNames(page, parent));
      for (const { id, lineage, blob, file } of formerNames) {
        if (!alive.has(lineage)) snapshot.deleted.set(`${blob} ${file}`, lineage);
        if (this.departures.some((earlier) => earlier.id === id && earlier.lineage === lineage)) continue;
        this.formerHolders.set(id, lineage);
        redirects.set(id, { lineage, commit });
      }
      this.#recordDepartures(formerNames, commit.parents[index]!);
    }
    for (const [id, { lineage }] of redirects) if (!alive.has(lineage)) redirects.delete(id);
    // Only a redirect that the page's own branch hadn't seen still holds the URL.
    for (const { id, lineage, namedIn } of files.values()) {
      const redirect = redirects.get(id);
      if (redirect === undefined) continue;
      const wasSeen = parents.some(({ namingCommits: seen }) => seen.has(namedIn) && seen.has(redirect.commit));
      if (wasSeen || redirect.lineage === lineage) redirects.delete(id);
    }
  }

  /** Returns the first parent's pages that a commit renamed, by new file. */
  #findRenames(commit: Commit, firstParent: Snapshot): ReadonlyMap<string, PageVersion> {
    const { changes } = commit;
    let tree: ReadonlyMap<string, string> | undefined;
    return new Map(
      changes.flatMap((change) => {
        const { from = "", to } = change;
        const page = firstParent.files.get(from);
        if (page === undefined || to === undefined || from === to) return [];
        return this.#renames.isRename(change, changes, (tree ??= listBlobs(commit, firstParent))) ? [[to, page]] : [];
      }),
    );
  }

  /** Returns a function that adds a file to the snapshot, as the renamed `source` or as a restored or new page. */
  #createAdder(commit: Commit, snapshot: Snapshot) {
    const { hash, time } = commit;
    let ids: Set<string> | undefined;
    return (file: string, blob: string, source: PageVersion | undefined, resembles?: string): void => {
      const taken = (ids ??= new Set([...snapshot.files.values()].map((page) => page.id)));
      // Only the same text brings a deleted page back. Anything else is a new page with an old name.
      const deleted = snapshot.deleted.get(`${blob} ${file}`);
      const isRestored =
        deleted !== undefined && ![...snapshot.files.values()].some((page) => page.lineage === deleted);
      const known = source?.lineage ?? (isRestored ? deleted : undefined);
      const origins = hash === undefined ? [] : [`${hash}:./${file}`, `${hash}:${file}`];
      // Renaming a page onto a former name is deliberate, as in a swap or a revert.
      const id = toPageId(file, (plain) => taken.has(plain) || (!source && this.isReserved(plain, snapshot)));
      taken.add(id);
      snapshot.redirects.delete(id);
      snapshot.namingCommits.add(commit);
      snapshot.files.set(file, {
        lineage: known ?? { origins, serial: (this.#pageCount += 1), created: time },
        file,
        id,
        namedIn: commit,
        blob,
        changed: source === undefined ? time : withBlob(source, blob, time).changed,
        resembles: known === undefined ? resembles : undefined,
      });
    };
  }

  /** @param parent The last commit in which the pages had these names. */
  #recordDepartures(pages: readonly PageVersion[], parent: Commit): void {
    let ledger: Ledger | undefined;
    const isAfter = (entry: LedgerEntry): boolean =>
      (ledger ??= this.#readLedger(parent)).some(
        ({ practice, date, who }) => practice === entry.practice && date === entry.date && who === entry.who,
      );
    for (const { lineage, id, file } of pages) this.departures.push({ lineage, id, file, isAfter });
  }

  #readLedger(commit: Commit): Ledger {
    const text = readCommittedFile(this.#dir.path, commit, "ledger.yaml");
    try {
      return text === undefined ? [] : parseLedger(text, "ledger.yaml", true);
    } catch (error) {
      // Nobody can fix a mistake in an old commit.
      if (error instanceof ContentError) return [];
      throw error;
    }
  }
}
