import type { AppendedLists } from "./appended-lists.ts";
import { edgeKinds } from "./dependency-graph.ts";
import type { ConstraintBuilder, Precedence, WriteConflict } from "./order-checker.ts";

interface Access {
  readonly member: number;
  readonly isWrite: boolean;
  /** Infinity for unread appends, which come last in an unknown order. */
  readonly version: number;
}

/** Derives ordering constraints from list versions. Only the order of unread appends is left open. */
export function listConstraints({ table, versions }: AppendedLists): ConstraintBuilder {
  return (members) => {
    const touched = new Map<number, Access[]>();
    for (const member of members) {
      for (let step = table.starts[member]!; step < table.starts[member + 1]!; step += 1) {
        const isWrite = table.isWrite[step] === 1;
        if (versions[step]! < 0) continue;
        const version = isWrite && versions[step] === 0 ? Infinity : versions[step]!;
        const key = table.key[step]!;
        touched.set(key, [...(touched.get(key) ?? []), { member, isWrite, version }]);
      }
    }
    const required: Precedence[] = [];
    const conflicts: WriteConflict[] = [];
    for (const [key, accesses] of touched) {
      for (const access of accesses) {
        for (const other of accesses) {
          const kind = getEdgeKind(access, other);
          if (kind !== undefined) required.push({ from: access.member, to: other.member, kind, key });
          const bothUnread = access.version === Infinity && other.version === Infinity;
          if (bothUnread && access.member < other.member)
            conflicts.push({ first: access.member, second: other.member, key });
        }
      }
    }
    return { required, choices: [], conflicts };
  };
}

/** Returns the kind of dependency from one access to another, if there is one. */
function getEdgeKind(a: Access, b: Access): number | undefined {
  if (a.member === b.member || (!a.isWrite && !b.isWrite)) return undefined;
  if (a.isWrite) {
    if (b.isWrite) return a.version < b.version ? edgeKinds.ww : undefined;
    return a.version <= b.version ? edgeKinds.wr : undefined;
  }
  return a.version < b.version ? edgeKinds.rw : undefined;
}
