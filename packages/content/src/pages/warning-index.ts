/** Indexes an edition's warnings, so that reading a page doesn't take longer with every warning on the other pages. */
import type { ContentError, SourceLocation } from "../content-error.ts";

/** The latest warning about a problem that many pages can have. */
interface WarningGroup {
  readonly problem: string;
  readonly first: SourceLocation;
  /** The first few of the other places that it covers, as `PATH:LINE`. */
  readonly others: readonly string[];
  readonly otherCount: number;
  readonly lastPath: string;
  /** Its index in the list of warnings. */
  readonly position: number;
  /** The number of warnings about this problem, including this one. */
  readonly warningCount: number;
}

interface WarningIndex {
  readonly groups: Map<string, WarningGroup>;
  /** The warnings that belong to a group. */
  readonly grouped: WeakSet<ContentError>;
  /** The lines of all other warnings, by path. */
  readonly lines: Map<string, Set<number>>;
  indexedCount: number;
}

const indexes = new WeakMap<readonly ContentError[], WarningIndex>();

/** Returns a list's index, after adding the warnings appended since the last call. No warning may be removed or moved. */
export function indexWarnings(warnings: readonly ContentError[]): WarningIndex {
  const index: WarningIndex = indexes.get(warnings) ?? {
    groups: new Map(),
    grouped: new WeakSet(),
    lines: new Map(),
    indexedCount: 0,
  };
  indexes.set(warnings, index);
  for (const warning of warnings.slice(index.indexedCount)) {
    const { path, line } = warning;
    if (!index.grouped.has(warning)) index.lines.set(path, (index.lines.get(path) ?? new Set<number>()).add(line));
  }
  index.indexedCount = warnings.length;
  return index;
}
