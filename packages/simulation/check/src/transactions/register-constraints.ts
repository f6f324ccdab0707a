import { edgeKinds } from "./dependency-graph.ts";
import type { ConstraintBuilder, Precedence, WriteConflict } from "./order-checker.ts";
import { neverWritten, initialVersion } from "./written-registers.ts";
import type { WrittenRegisters } from "./written-registers.ts";

interface Read {
  readonly reader: number;
  readonly writer: number;
}

/** Some transactions' reads and writes of one key. */
interface KeyAccesses {
  readonly writers: Set<number>;
  readonly reads: Read[];
}

/**
 * Derives ordering constraints from register operations. A read follows the write that it saw, and every other write to
 * the key either precedes that write or follows the read.
 */
export function createRegisterConstraints(registers: WrittenRegisters): ConstraintBuilder {
  const readers = new Map<string, number[]>();
  registers.forEachRead((reader, writer, key) => {
    const id = `${key} ${writer}`;
    const existing = readers.get(id);
    if (existing === undefined) readers.set(id, [reader]);
    else existing.push(reader);
  });
  return (members, isClosed) => {
    const inside = new Set(members);
    const required: Precedence[] = [];
    const choices: (readonly [Precedence, Precedence])[] = [];
    const conflicts: WriteConflict[] = [];
    for (const [key, { writers, reads }] of groupAccessesByKey(registers, members)) {
      const createPrecedence = (from: number, to: number, kind: number): Precedence => ({ from, to, kind, key });
      for (const { reader, writer } of reads) {
        const others = [...writers].filter((other) => other !== reader && other !== writer);
        const isInside = inside.has(writer);
        if (isInside) required.push(createPrecedence(writer, reader, edgeKinds.wr));
        else if (writer !== initialVersion && !isClosed) continue;
        for (const other of others) {
          const after = createPrecedence(reader, other, edgeKinds.rw);
          if (isInside) choices.push([createPrecedence(other, writer, edgeKinds.ww), after]);
          else required.push(after);
        }
      }
      const all = [...writers];
      all.forEach((writer, index) => {
        for (const other of all.slice(index + 1)) conflicts.push({ first: writer, second: other, key });
        // A write that's read from outside the group must stay last.
        const isReadOutside =
          isClosed && readers.get(`${key} ${writer}`)?.some((reader) => !inside.has(reader)) === true;
        if (!isReadOutside) return;
        for (const other of all) if (other !== writer) required.push(createPrecedence(other, writer, edgeKinds.ww));
      });
    }
    return { required, choices, conflicts };
  };
}

function groupAccessesByKey(registers: WrittenRegisters, members: readonly number[]): ReadonlyMap<number, KeyAccesses> {
  const { table, sources, owners } = registers;
  const byKey = new Map<number, KeyAccesses>();
  for (const member of members) {
    for (let step = table.starts[member]!; step < table.starts[member + 1]!; step += 1) {
      const key = table.key[step]!;
      const accesses = byKey.get(key) ?? { writers: new Set(), reads: [] };
      byKey.set(key, accesses);
      const source = sources[step]!;
      if (table.isWrite[step] === 1) accesses.writers.add(member);
      else if (source !== neverWritten) {
        const writer = source < 0 ? initialVersion : owners[source]!;
        if (writer !== member && !(writer >= 0 && table.history[writer]!.outcome === "fail")) {
          accesses.reads.push({ reader: member, writer });
        }
      }
    }
  }
  return byKey;
}
