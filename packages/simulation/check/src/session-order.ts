import type { History, Value } from "./history.ts";
import { isRead, isWrite, ReadsFrom } from "./reads-from.ts";
import type { SessionGuarantee } from "./session-guarantee.ts";
import { findCycles } from "./transactions/cycles.ts";
import { edgeKinds, GraphBuilder } from "./transactions/dependency-graph.ts";
import { CycleSearch } from "./transactions/shortest-cycle.ts";
import type { Link } from "./transactions/shortest-cycle.ts";
import { showValue, valueKey } from "./value.ts";
import type { Contradiction } from "./verdict.ts";
import { assertHistory } from "./well-formed.ts";

export type SessionOrderVerdict =
  | { readonly verdict: "holds" }
  | { readonly verdict: "violated"; readonly contradiction: Contradiction }
  | { readonly verdict: "unknown"; readonly message: string };

/**
 * One process's read or write of one key. `write` is the write itself, the write that was read, or -1 for the initial
 * value.
 */
interface Access {
  readonly index: number;
  readonly write: number;
  readonly isRead: boolean;
}

/**
 * Checks registers for one session guarantee: read your writes, monotonic reads, monotonic writes, or writes follow
 * reads. Each key needs one order of writes that satisfies the guarantee, and a write that began after another finished
 * is newer. Values must be unique for each key. Takes O(n), plus the search for a small example.
 *
 * @example
 * checkSessionOrder(history, "read your writes").verdict;
 * @see D. Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994
 */
export function checkSessionOrder(
  history: History,
  guarantee: SessionGuarantee,
  { initial = null }: { readonly initial?: Value } = {},
): SessionOrderVerdict {
  assertHistory(history);
  const unsupported = history.find(
    (candidate) => candidate.outcome !== "fail" && !isRead(candidate) && !isWrite(candidate),
  );
  if (unsupported !== undefined) {
    const message = `Session guarantees can only be checked for reads and writes, and this history has “${unsupported.f}.”`;
    return { verdict: "unknown", message };
  }
  const reads = new ReadsFrom(history, initial);
  if (reads.thinAir !== undefined) {
    const message = `${showValue(history[reads.thinAir]!.output ?? null)} was read, but nothing wrote it.`;
    return { verdict: "violated", contradiction: { operations: [reads.thinAir], says: message } };
  }
  if (reads.ambiguous !== undefined) {
    const value = showValue(history[reads.ambiguous]!.output ?? null);
    return {
      verdict: "unknown",
      message: `${value} was written more than once. Session guarantees need unique values.`,
    };
  }
  const sessions = collectAccesses(history, reads);
  const contradiction =
    guarantee === "read your writes" || guarantee === "monotonic reads"
      ? findStaleRead(history, sessions, guarantee)
      : findReorderedPair(history, sessions, guarantee);
  return contradiction === undefined ? { verdict: "holds" } : { verdict: "violated", contradiction };
}

function collectAccesses(history: History, reads: ReadsFrom): readonly (readonly Access[])[] {
  const sessions = new Map<string, Access[]>();
  const resolved = new Set(reads.resolvedReads);
  history.forEach((operation, index) => {
    const { process, key, outcome } = operation;
    if (outcome !== "ok" || (!isWrite(operation) && !(isRead(operation) && resolved.has(index)))) return;
    const id = JSON.stringify([process, key === undefined ? null : valueKey(key)]);
    const access = {
      index,
      write: isRead(operation) ? (reads.source.get(index) ?? -1) : index,
      isRead: isRead(operation),
    };
    const session = sessions.get(id);
    if (session === undefined) sessions.set(id, [access]);
    else session.push(access);
  });
  return [...sessions.values()];
}

const formatWrittenValue = (history: History, write: number): string => showValue(history[write]!.input);

/** Finds a client that read an older value than the guarantee allows, in every possible order of writes. */
function findStaleRead(
  history: History,
  sessions: readonly (readonly Access[])[],
  guarantee: SessionGuarantee,
): Contradiction | undefined {
  const graph = new GraphBuilder(history.length);
  /** For each read, its client's earlier read or write. */
  const previousAccess = new Map<number, number>();
  for (const session of sessions) {
    let lastWrite: Access | undefined;
    let before: Access | undefined;
    for (const access of session) {
      if (!access.isRead) {
        if (lastWrite !== undefined) graph.add(lastWrite.write, access.write, edgeKinds.process);
        lastWrite = access;
      } else if (before !== undefined && before.write >= 0) {
        if (access.write < 0) return describeInitialRead(history, before, access);
        // The edge stores the read that proves it in place of a key.
        graph.add(before.write, access.write, edgeKinds.ww, access.index);
        previousAccess.set(access.index, before.index);
      }
      if (access.isRead === (guarantee === "monotonic reads")) before = access;
    }
  }
  graph.addRealTimeOrder(
    history,
    [...history.keys()].filter((index) => isWrite(history[index]!) && history[index]!.outcome !== "fail"),
  );
  const built = graph.build();
  const allowed = edgeKinds.ww | edgeKinds.process | edgeKinds.time;
  const cycles = findCycles(built, allowed);
  if (cycles.count === 0) return undefined;
  const cycle = new CycleSearch(built, history).find(cycles, cycles, allowed, "any")!;
  const involved = cycle.flatMap(({ from, to, key }) => [
    from,
    to,
    ...(key < 0 ? [] : [key, previousAccess.get(key)!]),
  ]);
  return {
    operations: [...new Set(involved)].sort((a, b) => a - b),
    says: describeCycle(history, cycle, guarantee === "monotonic reads" ? "read" : "written"),
  };
}

function describeCycle(history: History, cycle: readonly Link[], verb: "read" | "written"): string {
  const reads = cycle.filter(({ kind }) => kind === edgeKinds.ww);
  const facts = reads.map(({ from, to, key }) => {
    const { process } = history[key]!;
    return `process ${process} read ${formatWrittenValue(history, to)} after it had ${verb} ${formatWrittenValue(history, from)}`;
  });
  const orders = cycle.filter(({ kind }) => kind !== edgeKinds.ww);
  const older = orders.map(
    ({ from, to }) => `${formatWrittenValue(history, from)} was written before ${formatWrittenValue(history, to)}`,
  );
  const [fact = ""] = facts;
  return facts.length === 1
    ? `${fact.replace(/^p/, "P")}, although ${older.join(" and ")}.`
    : `No order of the writes explains these reads: ${[...facts, ...older].join(", and ")}.`;
}

function describeInitialRead(history: History, before: Access, access: Access): Contradiction {
  const { process } = history[access.index]!;
  const observed = showValue(history[access.index]!.output ?? null);
  const earlierAction = before.isRead
    ? `had already read ${formatWrittenValue(history, before.write)}`
    : `had already written ${formatWrittenValue(history, before.write)}`;
  return {
    operations: [before.index, access.index],
    says: `Process ${process} read ${observed}, although it ${earlierAction}.`,
  };
}

/** The reason a write is stale: its writer, or one of its readers, made a later write that has since been read. */
interface Overwrite {
  readonly cause: Access;
  /** The write that followed the cause. */
  readonly by: number;
  /** The read that observed the later write. */
  readonly observedBy: Access;
}

/** Finds a client that read two writes in the opposite order from how they were made. */
function findReorderedPair(
  history: History,
  sessions: readonly (readonly Access[])[],
  guarantee: SessionGuarantee,
): Contradiction | undefined {
  const positions = new Map<number, { readonly session: readonly Access[]; readonly position: number }>();
  for (const session of sessions) {
    session.forEach((access, position) => {
      if (!access.isRead) positions.set(access.write, { session, position });
    });
  }
  for (const reader of sessions) {
    const replaced = new Map<number, Overwrite>();
    /** For each session, the length of the prefix that's known to precede what was read. */
    const done = new Map<readonly Access[], number>();
    for (const access of reader) {
      if (!access.isRead) continue;
      const found = replaced.get(access.write);
      if (found !== undefined) return describeReordered(history, access, found);
      const writes = [access.write];
      for (const laterWrite of writes) {
        const { session = [], position = 0 } = positions.get(laterWrite) ?? {};
        for (let index = done.get(session) ?? 0; index < position; index += 1) {
          const cause = session[index]!;
          if (cause.isRead !== (guarantee === "writes follow reads") || cause.write < 0) continue;
          if (!replaced.has(cause.write)) replaced.set(cause.write, { cause, by: laterWrite, observedBy: access });
          writes.push(cause.write);
        }
        done.set(session, Math.max(position, done.get(session) ?? 0));
      }
    }
  }
  return undefined;
}

function describeReordered(
  history: History,
  access: Access,
  { cause, by: laterWrite, observedBy: witness }: Overwrite,
): Contradiction {
  const { process } = history[access.index]!;
  const action = cause.isRead ? "read" : "wrote";
  const [first, last, next] = [access.write, witness.write, laterWrite].map((write) =>
    formatWrittenValue(history, write),
  );
  const between = laterWrite === witness.write ? "" : `, which came before ${last!}`;
  const message = `Process ${process} read ${last!} and then ${first!}, although process ${history[laterWrite]!.process} ${action} ${first!} before it wrote ${next!}${between}.`;
  const operations = [cause.index, laterWrite, witness.write, witness.index, access.index];
  return { operations: [...new Set(operations)].sort((a, b) => a - b), says: message };
}
