import type { Timestamp } from "../input/timestamp.ts";

/** The `git log` format, with one line per commit. It deliberately has no author names. */
export const logFormat = "%H%x1f%P%x1f%at%x1f%ct%x1f%s";

/** Commits by index, newest first. A parent's index is always higher than its child's. */
export interface History {
  readonly indexByHash: ReadonlyMap<string, number>;
  /** Parents outside the history are omitted. */
  readonly parents: readonly (readonly number[])[];
  readonly isMerge: readonly boolean[];
  /** The author date. */
  readonly authoredAt: readonly Timestamp[];
  /** The commit date, which a rebase resets. */
  readonly committedAt: readonly Timestamp[];
  readonly subjects: readonly string[];
  /** The message bodies of commits that may be reverts. */
  readonly bodies?: ReadonlyMap<number, string>;
}

/** @param log The output of `git log --topo-order` in `logFormat`. */
export function readHistory(log: string): History {
  const lines = log.split("\n").filter((line) => line !== "");
  const rows = lines.map((line) => line.split("\u001f"));
  const indexByHash = new Map(rows.map(([hash], index) => [hash!, index]));
  const parseParents = (text: string): readonly string[] => (text === "" ? [] : text.split(" "));
  return {
    indexByHash,
    parents: rows.map(([, parents]) => parseParents(parents!).flatMap((parent) => indexByHash.get(parent) ?? [])),
    isMerge: rows.map(([, parents]) => parents!.includes(" ")),
    authoredAt: rows.map(([, , authored]) => Number(authored) * 1000),
    committedAt: rows.map(([, , , committed]) => Number(committed) * 1000),
    subjects: rows.map((row) => row.slice(4).join(" ")),
  };
}

/** Visits a commit's ancestors, stopping wherever `isNew` returns false. */
export function walk(history: History, from: number, isNew: (commit: number) => boolean): void {
  const stack = [from];
  for (let commit = stack.pop(); commit !== undefined; commit = stack.pop()) {
    if (isNew(commit)) stack.push(...history.parents[commit]!);
  }
}

/** Whether `ancestor` is `descendant` or one of its ancestors. */
export function contains(history: History, descendant: number, ancestor: number): boolean {
  const seen = new Set<number>();
  let found = false;
  walk(history, descendant, (commit) => {
    if (commit === ancestor) found = true;
    // Parents have higher indexes, so there's no need to search past `ancestor`.
    if (found || commit >= ancestor || seen.has(commit)) return false;
    seen.add(commit);
    return true;
  });
  return found;
}
