/** The state of an edition's pages as of one commit, and how a merge combines two such states. */
import type { Commit } from "./git-log.ts";

/** One page, under all of its names. */
export interface Lineage {
  /**
   * The commit and path that created it, as `HASH:./PATH` and then as `HASH:PATH`. A database can have either,
   * but the second form may also belong to any later page with that path. Empty until it's committed.
   */
  readonly origins: readonly string[];
  /** Higher for a page that was added later. */
  readonly serial: number;
  /** When it was first committed. */
  readonly created: string | undefined;
}

/** A page under one name. */
export interface PageVersion {
  readonly lineage: Lineage;
  /** As Git spells it. */
  readonly file: string;
  /** The ID that it got along with this name. */
  readonly id: string;
  /** The commit that gave it this name. */
  readonly namedIn: Commit;
  readonly blob: string;
  /** When its text last changed. */
  readonly changed: string | undefined;
  /** A similar file that its latest commit deleted, and that may be another page. */
  readonly resembles?: string | undefined;
}

export interface Snapshot {
  /** By file, in the order that the files got their names. */
  readonly files: Map<string, PageVersion>;
  /** Deleted pages, by their last blob and file. */
  readonly deleted: Map<string, Lineage>;
  /** The former IDs of pages that still exist, with the commit that renamed them. */
  readonly redirects: Map<string, { readonly lineage: Lineage; readonly commit: Commit }>;
  /** The commits so far that gave a page a name. */
  readonly namingCommits: Set<Commit>;
}

/** Returns a new snapshot with the first one's files and what all of them remember. */
export const combineSnapshots = (snapshots: readonly Snapshot[]): Snapshot => ({
  files: new Map(snapshots[0]?.files),
  deleted: new Map(snapshots.flatMap(({ deleted }) => [...deleted])),
  redirects: new Map(snapshots.flatMap(({ redirects }) => [...redirects])),
  namingCommits: new Set(snapshots.flatMap(({ namingCommits }) => [...namingCommits])),
});

/** Lists the deleted pages that haven't been restored. */
function listDeleted({ files, deleted }: Snapshot): readonly Lineage[] {
  const alive = new Set([...files.values()].map(({ lineage }) => lineage));
  return [...deleted.values()].filter((lineage) => !alive.has(lineage));
}

interface MergedPages {
  /** By file. A file is missing if no parent has a page for it. */
  readonly kept: Map<string, PageVersion>;
  /** Pairs of pages that two branches added under one name, and that the merge made one. The second is kept. */
  readonly joined: readonly (readonly [Lineage, Lineage])[];
}

/**
 * Picks the page that each of a merge's files continues. The order of the parents only breaks ties, because a merging
 * `git pull` puts the published branch second.
 *
 * Say one branch renamed a.md to b.md and added a new a.md, and the other changed neither. Each parent then has a
 * different page at a.md. The one whose text survived wins, or else the one that the other branch hadn't seen.
 *
 * @param tree The blob of each page in the merge, by file.
 */
export function mergePages(parents: readonly Snapshot[], tree: ReadonlyMap<string, string>): MergedPages {
  const isNew = ({ namedIn }: PageVersion): boolean => parents.some(({ namingCommits }) => !namingCommits.has(namedIn));
  const hasSurvived = ({ file, blob }: PageVersion): boolean => tree.get(file) === blob;
  // Git can merge one branch's rename into the similar page that the other branch replaced it with.
  const deleted = new Set(parents.flatMap(listDeleted));
  // In order of weight: its text survived, its name is new to another parent, and no parent deleted it.
  const score = (page: PageVersion): number =>
    4 * Number(hasSurvived(page)) + 2 * Number(isNew(page)) + Number(!deleted.has(page.lineage));
  const candidates = parents.flatMap(({ files }) => [...files.values()]).filter(({ file }) => tree.has(file));
  const winners = new Map<string, PageVersion>();
  const placed = new Set<Lineage>();
  for (const page of candidates.toSorted((a, b) => score(b) - score(a))) {
    if (winners.has(page.file) || placed.has(page.lineage)) continue;
    winners.set(page.file, page);
    placed.add(page.lineage);
  }
  const joined = candidates.flatMap((page) => {
    const winner = winners.get(page.file);
    if (winner === undefined || placed.has(page.lineage) || deleted.has(page.lineage)) return [];
    if (!isNew(page) || !isNew(winner)) return [];
    return hasSurvived(page) === hasSurvived(winner) ? [[page.lineage, winner.lineage] as const] : [];
  });
  const oldestFirst = candidates.filter(({ file, lineage }) => winners.get(file)?.lineage === lineage);
  return { kept: new Map(oldestFirst.map(({ file }) => [file, winners.get(file)!])), joined };
}
