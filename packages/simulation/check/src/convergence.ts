import type { History, Operation, Value } from "./history.ts";
import { sameValue, showValue, valueKey } from "./value.ts";
import type { ValueKey } from "./value.ts";
import type { Contradiction } from "./verdict.ts";
import { assertHistory } from "./well-formed.ts";

export type ConvergenceVerdict =
  | { readonly verdict: "holds"; /** The value that each key converged to. */ readonly values: readonly Value[] }
  | { readonly verdict: "violated"; readonly contradiction: Contradiction }
  | { readonly verdict: "unknown"; readonly message: string };

export interface ConvergenceOptions {
  /**
   * A position by which all writes have finished, all partitions have healed, and the system has had time to settle.
   * Only reads called from then on are checked.
   */
  readonly after: number;
  /** The initial value. Default: null. */
  readonly initial?: Value;
}

/**
 * Checks eventual consistency, as far as a finite history can show it. Once writes have stopped and the system has
 * settled, all reads of a key must return the same value, and it must be a written value or the initial one. (The
 * formal definition only says "eventually," which no finite history can violate.) Keys that aren't read after `after`
 * aren't checked, so read every key from every replica.
 *
 * @param history Reads and writes (or gets and puts), in call order.
 * @returns `unknown` if there are no reads after the position, or if there are writes.
 * @throws HistoryError if the history is malformed.
 * @see W. Vogels, "Eventually Consistent", Communications of the ACM 52(1), 2009
 */
export function checkConvergence(history: History, { after, initial = null }: ConvergenceOptions): ConvergenceVerdict {
  assertHistory(history);
  const unsupported = history.findIndex(
    (operation) => operation.outcome !== "fail" && !isRead(operation) && !isWrite(operation),
  );
  if (unsupported !== -1) {
    return {
      verdict: "unknown",
      message: `Operation ${unsupported} is "${history[unsupported]!.f}", neither a read nor a write.`,
    };
  }
  const firstReads = new Map<ValueKey, number>();
  for (let index = 0; index < history.length; index += 1) {
    const operation = history[index]!;
    if (operation.called < after || operation.outcome === "fail") continue;
    if (!isRead(operation)) {
      const message = `Operation ${index}, a ${operation.f}, was called after position ${after}, when writes should have stopped.`;
      return { verdict: "unknown", message };
    }
    if (operation.outcome !== "ok" || operation.output === undefined) continue;
    const key = operation.key === undefined ? null : valueKey(operation.key);
    const first = firstReads.get(key);
    if (first === undefined) {
      firstReads.set(key, index);
      if (!wasWritten(history, operation, initial)) return reportThinAirRead(history, index);
    } else if (!sameValue(history[first]!.output ?? null, operation.output)) {
      return reportDisagreement(history, first, index);
    }
  }
  if (firstReads.size === 0) return { verdict: "unknown", message: `No read succeeded after position ${after}.` };
  return { verdict: "holds", values: [...firstReads.values()].map((index) => history[index]!.output ?? null) };
}

const isRead = ({ f }: Operation): boolean => f === "read" || f === "get";
const isWrite = ({ f }: Operation): boolean => f === "write" || f === "put";

function wasWritten(history: History, read: Operation, initial: Value): boolean {
  const value = read.output ?? null;
  if (sameValue(value, initial)) return true;
  return history.some(
    (operation) =>
      isWrite(operation) &&
      operation.outcome !== "fail" &&
      sameValue(operation.key ?? null, read.key ?? null) &&
      sameValue(operation.input, value),
  );
}

function reportThinAirRead(history: History, read: number): ConvergenceVerdict {
  const message = `The ${describeOperation(history[read]!)} has no source: nothing wrote that value.`;
  return { verdict: "violated", contradiction: { operations: [read], says: message } };
}

function reportDisagreement(history: History, first: number, second: number): ConvergenceVerdict {
  const message = `Long after the last write, the ${describeOperation(history[first]!)} and the ${describeOperation(history[second]!)} disagree.`;
  return { verdict: "violated", contradiction: { operations: [first, second], says: message } };
}

function describeOperation({ f, key, output, process }: Operation): string {
  const keySuffix = key === undefined ? "" : ` on key ${showValue(key)}`;
  return `${f} of ${showValue(output ?? null)}${keySuffix} by process ${process}`;
}
