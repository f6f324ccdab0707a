import type { History, Operation, Value } from "./history.ts";
import { valueKey } from "./value.ts";
import type { ValueKey } from "./value.ts";

/** The reads-from relation: which write each read saw. */
export class ReadsFrom {
  /** Maps each read to its write, if only one write has that value. */
  readonly source = new Map<number, number>();
  /** The reads whose source is known: a write, or the initial value. */
  readonly resolvedReads: number[] = [];
  thinAir: number | undefined;
  /** A read that may have seen one of several writes. */
  ambiguous: number | undefined;
  readonly #history: History;

  constructor(history: History, initial: Value) {
    this.#history = history;
    const writes = new Map<string, number[]>();
    history.forEach((operation, index) => {
      if (operation.outcome === "fail" || !isWrite(operation)) return;
      const key = toRegisterValueKey(operation, operation.input);
      const indexes = writes.get(key);
      if (indexes === undefined) writes.set(key, [index]);
      else indexes.push(index);
    });
    history.forEach((operation, index) => {
      const { output, outcome } = operation;
      if (outcome !== "ok" || !isRead(operation) || output === undefined) return;
      const sources = writes.get(toRegisterValueKey(operation, output)) ?? [];
      const isInitial = valueKey(output) === valueKey(initial);
      const [source] = sources;
      if (source === undefined && !isInitial) this.thinAir ??= index;
      else if (sources.length + (isInitial ? 1 : 0) > 1) this.ambiguous ??= index;
      else {
        this.resolvedReads.push(index);
        if (source !== undefined) this.source.set(index, source);
      }
    });
  }

  /** Lists the operations in the causal order: completed ones, and open writes that were read. */
  members(): readonly number[] {
    const readWrites = new Set(this.source.values());
    return [...this.#history.keys()].filter((index) => this.#history[index]!.outcome === "ok" || readWrites.has(index));
  }
}

export const isRead = ({ f }: Operation): boolean => f === "read" || f === "get";
export const isWrite = ({ f }: Operation): boolean => f === "write" || f === "put";

function toRegisterValueKey({ key }: Operation, value: Value): string {
  const serializePart = (part: ValueKey): string => JSON.stringify([typeof part, String(part)]);
  return serializePart(key === undefined ? null : valueKey(key)) + serializePart(valueKey(value));
}
