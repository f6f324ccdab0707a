import type { History } from "../history.ts";

/** One version of a register, with its writer and readers. */
export interface Version {
  readonly writer: number;
  readonly readers: number[];
  /** The writer of the version that this writer had read, or -1 for the initial value. */
  replaces: number | undefined;
  /** The earliest return and latest call among its writer and readers. It must have been current between the two. */
  ended: number;
  called: number;
}

/**
 * The heuristic for ordering versions: the midpoint of each one's known lifetime, or the latest time it could have been
 * written. The second suits databases that read from a snapshot and apply writes at commit.
 */
export type VersionHeuristic = "middle" | "end";

/**
 * Orders a key's versions, respecting real time if possible. A version that overwrote another comes directly after it.
 */
export function orderVersions(
  versions: readonly Version[],
  history: History,
  heuristic: VersionHeuristic,
): readonly Version[] {
  const next = new Map<number, Version>();
  for (const version of versions) {
    for (const reader of version.readers) {
      version.ended = Math.min(version.ended, history[reader]!.returned);
      version.called = Math.max(version.called, history[reader]!.called);
    }
    if (version.replaces !== undefined) next.set(version.replaces, version);
  }
  const writers = new Set(versions.map(({ writer }) => writer));
  const placed = new Set<Version>();
  const followChain = (first: Version | undefined): Version[] => {
    const chain: Version[] = [];
    for (let current = first; current !== undefined && !placed.has(current); current = next.get(current.writer)) {
      placed.add(current);
      chain.push(current);
    }
    return chain;
  };
  const startsChain = (version: Version): boolean => version.replaces === undefined || !writers.has(version.replaces);
  const first = followChain(next.get(-1));
  const chains = versions.filter(startsChain).map(followChain);
  // Any remaining versions overwrite each other in a cycle.
  const others = versions.map(followChain);
  const getSortKey = (chain: readonly Version[]): number => {
    const end = chain.reduce((min, { ended }) => Math.min(min, ended), Number.MAX_VALUE);
    return heuristic === "end" ? end : end + chain.reduce((max, { called }) => Math.max(max, called), 0);
  };
  const sorted = [...chains, ...others]
    .filter((chain) => chain.length > 0)
    .map((chain) => ({ chain, sortKey: getSortKey(chain) }))
    .sort((a, b) => a.sortKey - b.sortKey);
  return [...first, ...sorted.flatMap(({ chain }) => chain)];
}
