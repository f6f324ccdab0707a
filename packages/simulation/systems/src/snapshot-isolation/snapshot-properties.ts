import { createViolation } from "@fieldbook/engine";
import type { PropertyResult, MeasuredRun, Property, Violation } from "@fieldbook/engine";
import type { Row, SnapshotState, Version } from "./snapshot-state.ts";

/** A transaction's result, as reported to its client. */
interface ClientResult {
  readonly index: number;
  readonly reads: readonly number[];
  readonly writes: readonly number[];
  readonly values: readonly number[];
  readonly start: number;
  readonly commit: number;
  readonly called: number;
  readonly returned: number;
}

/** Completed transactions, with their input, [reads, writes, value], and output, [start, commit, values]. */
export function collectClientResults({ history }: MeasuredRun<SnapshotState>): readonly ClientResult[] {
  return history.flatMap(({ outcome, input, output, called, returned }, index) => {
    if (outcome !== "ok" || !Array.isArray(input) || !Array.isArray(output)) return [];
    const [reads, writes] = input as unknown as readonly [number[], number[]];
    const [start, commit, values] = output as unknown as readonly [number, number, number[]];
    return [{ index, reads, writes, values, start, commit, called, returned }];
  });
}

/** Returns the rows of all shards, by key. */
export const collectRows = ({ nodes }: MeasuredRun<SnapshotState>): ReadonlyMap<number, Row> =>
  new Map(nodes.flatMap(({ state }) => [...state.rows]));

/** All committed versions, by key, oldest first. */
export function collectVersions(run: MeasuredRun<SnapshotState>): ReadonlyMap<number, readonly Version[]> {
  return new Map(
    [...collectRows(run)].map(([key, { versions }]) => [key, versions.toSorted((a, b) => a.commit - b.commit)]),
  );
}

const violated = (violation: Violation, operations: readonly number[] = []): PropertyResult => ({
  verdict: "violated",
  ...violation,
  kind: violation.code,
  operations,
});

/** Snapshot isolation (Berenson et al., section 4.2), decided from timestamps and committed versions. Write skew is allowed. */
export const snapshotIsolated: Property<SnapshotState> = {
  id: "snapshot-isolated",
  description:
    "A transaction reads what was committed when it started, and two transactions that write the same key never overlap.",
  judge(run) {
    const results = collectClientResults(run);
    const versions = collectVersions(run);
    return (
      findOverlap(versions) ??
      findInconsistentSnapshot(results, versions) ??
      findStaleSnapshot(results) ?? {
        verdict: "holds",
        message: `${results.length} transactions each read one snapshot.`,
      }
    );
  },
};

/** Finds lost updates: two committed writers of one key, where the later started before the earlier committed. */
export const findLostUpdates = (
  versions: ReadonlyMap<number, readonly Version[]>,
): readonly { readonly key: number; readonly earlier: Version; readonly later: Version }[] =>
  [...versions].flatMap(([key, list]) =>
    list.slice(1).flatMap((later, index) => {
      const earlier = list[index]!;
      return later.start < earlier.commit ? [{ key, earlier, later }] : [];
    }),
  );

function findOverlap(versions: ReadonlyMap<number, readonly Version[]>): PropertyResult | undefined {
  const [first] = findLostUpdates(versions);
  if (first === undefined) return undefined;
  const { key, earlier, later } = first;
  return violated(
    createViolation(
      "lost-update",
      "Two transactions overlap and both wrote key {key}: {value} from time {start} to {commit}, and {laterValue} from {laterStart} to {laterCommit}.",
      {
        key,
        value: earlier.value,
        start: earlier.start,
        commit: earlier.commit,
        laterValue: later.value,
        laterStart: later.start,
        laterCommit: later.commit,
      },
    ),
  );
}

function findInconsistentSnapshot(
  results: readonly ClientResult[],
  versions: ReadonlyMap<number, readonly Version[]>,
): PropertyResult | undefined {
  for (const { reads, values, start, index } of results) {
    for (const [position, key] of reads.entries()) {
      const expected = versions.get(key)?.findLast(({ commit }) => commit <= start)?.value ?? 0;
      const read = values[position]!;
      if (read === expected) continue;
      return violated(
        createViolation(
          "odd-snapshot",
          "A transaction that started at {start} read {read} on key {key}; its snapshot has {expected}.",
          { start, read, key, expected },
        ),
        [index],
      );
    }
  }
  return undefined;
}

/** Real-time order: a snapshot includes every transaction that completed before it was invoked. */
function findStaleSnapshot(results: readonly ClientResult[]): PropertyResult | undefined {
  for (const later of results) {
    const missed = results.find(({ returned, commit }) => returned < later.called && commit > later.start);
    if (missed === undefined) continue;
    return violated(
      createViolation(
        "old-snapshot",
        "A transaction started at {start}, though one that committed at {commit} had already been acknowledged.",
        { start: later.start, commit: missed.commit },
      ),
      [missed.index, later.index],
    );
  }
  return undefined;
}

/** Finds a key from an acknowledged transaction that has neither its version nor its lock. */
export function findMissingWrite(
  rows: ReadonlyMap<number, Row>,
  { writes, start, commit }: Pick<ClientResult, "writes" | "start" | "commit">,
): number | undefined {
  return writes.find((key) => {
    const row = rows.get(key);
    return row?.lock?.start !== start && row?.versions.find((version) => version.start === start)?.commit !== commit;
  });
}

/** Every write of an acknowledged transaction is present. */
export const acknowledgedIsPresent: Property<SnapshotState> = {
  id: "answered-is-there",
  description: "All writes of an acknowledged transaction are present, and every lock names a primary that was locked.",
  judge(run) {
    const versions = collectVersions(run);
    const rows = collectRows(run);
    const findCommitTimestamp = (key: number, start: number): number | undefined =>
      versions.get(key)?.find((version) => version.start === start)?.commit;
    for (const [key, row] of rows) {
      const { lock } = row;
      if (lock !== null && findCommitTimestamp(lock.primary, lock.start) === undefined && !rows.has(lock.primary)) {
        return violated(
          createViolation("no-primary", "The lock on key {key} names a primary that was never locked.", { key }),
        );
      }
    }
    for (const result of collectClientResults(run)) {
      const missing = findMissingWrite(rows, result);
      if (missing === undefined) continue;
      const { commit, index } = result;
      return violated(
        createViolation(
          "lost-write",
          "A transaction was acknowledged with commit timestamp {commit}, but its write to key {key} is missing.",
          { commit, key: missing },
        ),
        [index],
      );
    }
    return { verdict: "holds", message: "Every acknowledged transaction is complete." };
  },
};
