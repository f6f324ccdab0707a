import { capitalize } from "@fieldbook/kernel/internal";
import { CausalOrder } from "./causal-order.ts";
import type { History, Operation, Value } from "./history.ts";
import { isRead, isWrite, ReadsFrom } from "./reads-from.ts";
import { showValue } from "./value.ts";
import type { Contradiction } from "./verdict.ts";
import { assertHistory } from "./well-formed.ts";

/** The four bad patterns. Every read-write history that isn't causally consistent contains one. */
export type CausalPattern = "CyclicCO" | "ThinAirRead" | "WriteCOInitRead" | "WriteCORead";

export type CausalVerdict =
  | { readonly verdict: "holds" }
  | { readonly verdict: "violated"; readonly pattern: CausalPattern; readonly contradiction: Contradiction }
  /** A value's source is ambiguous, or an operation is neither a read nor a write. */
  | { readonly verdict: "unknown"; readonly message: string };

export interface CausalOptions {
  /** Every register's initial value. Default: null. */
  readonly initial?: Value;
}

/**
 * Checks a history of one or more registers for causal consistency. Each read must be explained by some order that
 * respects process order and puts every write before the reads that saw it.
 *
 * This is the CC criterion of Bouajjani, Enea, Guerraoui, and Hamza. It's NP-complete in general, but takes O(n ×
 * processes × log n) if values are unique for each key, which this function requires. The causal order CO is the
 * transitive closure of program order and reads-from. The bad patterns are a cycle in CO (CyclicCO), reading a value
 * that was never written (ThinAirRead), reading the initial value after a write in CO (WriteCOInitRead), and reading a
 * value that was overwritten in CO (WriteCORead).
 *
 * An open write counts if its value was read. Failed operations and reads with unknown results are ignored. Reading a
 * value that was written twice makes the verdict `unknown`, unless there's another violation.
 *
 * @param history Reads and writes (or gets and puts), in call order.
 * @throws HistoryError if the history is malformed.
 * @example
 * checkCausal(readHistory(text, { model: "register" }).history).verdict;
 * @see A. Bouajjani, C. Enea, R. Guerraoui, J. Hamza, "On Verifying Causal Consistency", POPL 2017, Table 2
 */
export function checkCausal(history: History, { initial = null }: CausalOptions = {}): CausalVerdict {
  assertHistory(history);
  const unsupported = history.findIndex(
    (operation) => operation.outcome !== "fail" && !isRead(operation) && !isWrite(operation),
  );
  if (unsupported !== -1) {
    const message = `Causal consistency can only be checked for reads and writes; operation ${unsupported} is a ${history[unsupported]!.f}.`;
    return { verdict: "unknown", message };
  }
  const reads = new ReadsFrom(history, initial);
  const { thinAir } = reads;
  if (thinAir !== undefined) {
    const message = `${describeOperation(history[thinAir]!)} has no source: nothing wrote ${showValue(history[thinAir]!.output ?? null)}.`;
    return createViolation("ThinAirRead", [thinAir], message);
  }
  const order = new CausalOrder(history, reads.members(), reads.source);
  const cycle = order.cycle();
  if (cycle !== undefined) {
    const message = `These operations form a causal cycle: ${formatOperations(history, cycle)}.`;
    return createViolation("CyclicCO", cycle, message);
  }
  return findStaleRead(history, reads, order) ?? passIfUnambiguous(history, reads);
}

function passIfUnambiguous(history: History, { ambiguous }: ReadsFrom): CausalVerdict {
  if (ambiguous === undefined) return { verdict: "holds" };
  const message = `${describeOperation(history[ambiguous]!)} is ambiguous, because more than one write has that value.`;
  return { verdict: "unknown", message: capitalize(message) };
}

function findStaleRead(history: History, reads: ReadsFrom, order: CausalOrder): CausalVerdict | undefined {
  for (const read of reads.resolvedReads) {
    const source = reads.source.get(read);
    for (const write of order.latestWritesBefore(read)) {
      if (write === source || (source !== undefined && !order.precedes(source, write))) continue;
      const readName = describeOperation(history[read]!);
      const writeName = describeOperation(history[write]!);
      const pathToRead = order.path(write, read);
      if (source === undefined) {
        const message = `${readName} saw the initial value, although ${writeName} causally precedes it.`;
        return createViolation("WriteCOInitRead", pathToRead, message);
      }
      const message = `${readName} saw a value that ${writeName} had overwritten: that write is causally after ${describeOperation(history[source]!)}, and before the read.`;
      return createViolation("WriteCORead", [...order.path(source, write), ...pathToRead], message);
    }
  }
  return undefined;
}

function createViolation(pattern: CausalPattern, operations: readonly number[], message: string): CausalVerdict {
  const ascending = [...new Set(operations)].sort((a, b) => a - b);
  return { verdict: "violated", pattern, contradiction: { operations: ascending, says: capitalize(message) } };
}

function describeOperation(operation: Operation): string {
  const { f, key, process } = operation;
  const value = showValue((isRead(operation) ? operation.output : operation.input) ?? null);
  return `the ${f} of ${value}${key === undefined ? "" : ` on key ${showValue(key)}`} by process ${process}`;
}

const formatOperations = (history: History, indexes: readonly number[]): string =>
  indexes.map((index) => describeOperation(history[index]!)).join(", ");
