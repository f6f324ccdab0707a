import { applySteps } from "./transaction.ts";
import type { State, Transaction } from "./transaction.ts";

/**
 * The guarantees for a client that may reach a different replica each time. Without them, replicas are only eventually
 * consistent.
 */
export const sessionGuarantees = [
  "read your writes",
  "monotonic reads",
  "monotonic writes",
  "writes follow reads",
] as const;

export type SessionGuarantee = (typeof sessionGuarantees)[number];

export type SessionVerdict =
  /** For each read, the writes that its replica had applied, in order. */
  | { readonly verdict: "holds"; readonly known: AppliedWrites }
  | { readonly verdict: "violated" }
  | { readonly verdict: "unknown"; readonly message: string };

type AppliedWrites = ReadonlyMap<number, readonly number[]>;

const maxWrites = 5;

/**
 * Checks whether replicas that each have some of the writes, in their own order, could return these results under one
 * session guarantee (or none). Each operation runs on one replica. It tries every replica state for every read, so it
 * handles up to five writes.
 *
 * @param operations In call order. Each must be read-only or write-only.
 * @see D. Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994
 */
export function checkSession(
  operations: readonly Transaction[],
  guarantee: SessionGuarantee | undefined,
): SessionVerdict {
  const isWrite = (index: number): boolean => operations[index]!.steps.some(({ f }) => f === "write");
  const writes = [...operations.keys()].filter(isWrite);
  const reads = [...operations.keys()].filter((index) => !isWrite(index));
  if (writes.length > maxWrites) {
    return { verdict: "unknown", message: `Session guarantees can only be checked for up to ${maxWrites} writes.` };
  }
  const precedesInSession = (a: number, b: number): boolean =>
    a < b && operations[a]!.process === operations[b]!.process;
  const isOlder = (a: number, b: number): boolean =>
    precedesInSession(a, b) || operations[a]!.returned < operations[b]!.called;
  // A write that began after another finished is newer on every replica.
  const chronological = partialPermutations(writes).filter((replicaLog) =>
    replicaLog.every((item, index) => replicaLog.slice(0, index).every((before) => !isOlder(item, before))),
  );
  const replicas = chronological.map((replicaLog) => ({ replicaLog, state: replayLog(operations, replicaLog) }));

  const canRead = (read: number, replicaLog: readonly number[], applied: AppliedWrites): boolean => {
    if (guarantee === "read your writes")
      return isSubsequence(
        writes.filter((write) => precedesInSession(write, read)),
        replicaLog,
      );
    if (guarantee !== "monotonic reads") return true;
    return [...applied].every(
      ([earlier, earlierLog]) => !precedesInSession(earlier, read) || isSubsequence(earlierLog, replicaLog),
    );
  };

  /** Checks that every replica applied each write after the writes it depends on. */
  const respectsCauses = (applied: AppliedWrites): boolean =>
    writes.every((write) => {
      const causes = [
        ...(guarantee === "monotonic writes" ? writes.filter((item) => precedesInSession(item, write)) : []),
        ...(guarantee === "writes follow reads"
          ? [...applied].flatMap(([read, replicaLog]) => (precedesInSession(read, write) ? replicaLog : []))
          : []),
      ];
      return [...applied.values()].every(
        (replicaLog) =>
          !replicaLog.includes(write) || causes.every((cause) => isSubsequence([cause, write], replicaLog)),
      );
    });

  const search = (applied: AppliedWrites): AppliedWrites | undefined => {
    const read = reads[applied.size];
    if (read === undefined) return respectsCauses(applied) ? applied : undefined;
    const { steps } = operations[read]!;
    for (const { replicaLog, state } of replicas) {
      if (applySteps(state, operations[read]!, [...steps.keys()]) === undefined || !canRead(read, replicaLog, applied))
        continue;
      const found = search(new Map([...applied, [read, replicaLog]]));
      if (found !== undefined) return found;
    }
    return undefined;
  };

  const applied = search(new Map());
  return applied === undefined ? { verdict: "violated" } : { verdict: "holds", known: applied };
}

const replayLog = (operations: readonly Transaction[], replicaLog: readonly number[]): State =>
  new Map(replicaLog.flatMap((write) => operations[write]!.steps.map(({ key, value }) => [key, value] as const)));

const isSubsequence = (subset: readonly number[], all: readonly number[]): boolean =>
  all.filter((item) => subset.includes(item)).join() === subset.join();

/** Lists every ordering of every subset, shortest first. */
function partialPermutations(items: readonly number[]): readonly (readonly number[])[] {
  const permutations: (readonly number[])[] = [[]];
  for (const entry of permutations)
    for (const item of items) if (!entry.includes(item)) permutations.push([...entry, item]);
  return permutations;
}
