import { HistoryError } from "../history-error.ts";
import type { History, Operation, Value } from "../history.ts";
import { showValue, valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";
import { describeOtherWrite, parseStepKind } from "./step.ts";

/**
 * All transactions' steps, in columns. Transaction `t` has the steps from `starts[t]` to `starts[t + 1]`.
 *
 * Failed and open transactions have no results, so only their writes are included.
 */
export class StepTable {
  readonly history: History;
  readonly starts: Int32Array;
  readonly isWrite: Uint8Array;
  /** Each step's key, numbered by first appearance. */
  readonly key: Int32Array;
  readonly value: readonly Value[];
  readonly keys: readonly Value[];

  /**
   * @param writeKind The only kind of write that the history may contain.
   * @throws HistoryError for any other step.
   */
  constructor(history: History, writeKind: "append" | "write") {
    this.history = history;
    const keyIds = new Map<ValueKey, number>();
    const keys: Value[] = [];
    const value: Value[] = [];
    const max = history.reduce((sum, operation) => sum + getSteps(operation).length, 0);
    value.length = max;
    const isWrite = new Uint8Array(max);
    const key = new Int32Array(max);
    this.starts = new Int32Array(history.length + 1);
    let count = 0;
    for (let index = 0; index < history.length; index += 1) {
      const operation = history[index]!;
      for (const step of getSteps(operation)) {
        const kind = parseStepKind(step);
        if (kind === undefined) throw new HistoryError(`${showValue(step)} isn't a transaction step`);
        if (kind !== "read" && kind !== writeKind) throw new HistoryError(describeOtherWrite(step, writeKind));
        if (kind === "read" && operation.outcome !== "ok") continue;
        const name = (step as readonly Value[])[1] ?? null;
        const id = valueKey(name);
        let keyId = keyIds.get(id);
        if (keyId === undefined) {
          keyId = keys.push(name) - 1;
          keyIds.set(id, keyId);
        }
        if (kind !== "read") isWrite[count] = 1;
        key[count] = keyId;
        value[count] = (step as readonly Value[])[2] ?? null;
        count += 1;
      }
      this.starts[index + 1] = count;
    }
    this.isWrite = isWrite.subarray(0, count);
    this.key = key.subarray(0, count);
    value.length = count;
    this.value = value;
    this.keys = keys;
  }

  /** Returns each step's transaction. */
  computeStepOwners(): Int32Array {
    const owners = new Int32Array(this.key.length);
    for (let index = 0; index < this.history.length; index += 1) {
      owners.fill(index, this.starts[index], this.starts[index + 1]);
    }
    return owners;
  }
}

/** Returns a transaction's steps, with their results if it succeeded. */
export function getSteps({ input, output, outcome }: Operation): readonly Value[] {
  const steps = outcome === "ok" && output !== undefined && output !== null ? output : input;
  return Array.isArray(steps) ? (steps as readonly Value[]) : [];
}
