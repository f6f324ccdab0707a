import type { History, Operation, Value } from "../history.ts";
import { sameValue, valueKey } from "../value.ts";
import { parseStepKind } from "./step.ts";
import { getSteps } from "./step-table.ts";

/** A history restricted to some of its transactions. */
export interface SubHistory {
  readonly history: History;
  /** For each key, the longest list read in the whole history, without the removed transactions' elements. */
  readonly finalPrefixes: ReadonlyMap<Value, readonly Value[]>;
}

/**
 * Removes all other transactions, along with their writes and any register reads of those writes. If the whole history
 * has a valid order, so does the result.
 */
export function subHistory(history: History, members: readonly number[], isListAppend: boolean): SubHistory {
  const getWriteId = (key: Value, value: Value): string => JSON.stringify([valueKey(key), valueKey(value)]);
  const collectWriteIds = (indexes: Iterable<number>): ReadonlySet<string> => {
    const ids = new Set<string>();
    for (const index of indexes) {
      for (const step of getSteps(history[index]!)) {
        const [, key = null, value = null] = step as readonly Value[];
        if (parseStepKind(step) !== "read") ids.add(getWriteId(key, value));
      }
    }
    return ids;
  };
  const written = collectWriteIds(members);
  const allWritten = collectWriteIds(history.keys());
  const filterList = (key: Value, list: readonly Value[]): readonly Value[] =>
    list.filter((item) => written.has(getWriteId(key, item)));
  const filterStep = (step: Value): readonly Value[] => {
    const [f = null, key = null, value = null] = step as readonly Value[];
    if (parseStepKind(step) !== "read" || value === null) return [step];
    if (isListAppend) return [[f, key, filterList(key, value as readonly Value[])]];
    // A value that no transaction wrote is the initial value.
    if (!allWritten.has(getWriteId(key, value))) return [[f, key, null]];
    return written.has(getWriteId(key, value)) ? [step] : [];
  };
  const transactions = members.map((member, position): Operation => {
    const operation = history[member]!;
    const steps = getSteps(operation);
    // An open transaction committed at an unknown time, so it isn't ordered with its process's other transactions.
    if (operation.outcome === "open") {
      const writes = steps.filter((step) => parseStepKind(step) !== "read");
      return { ...operation, process: -1 - position, output: writes, outcome: "ok" };
    }
    return { ...operation, output: steps.flatMap(filterStep) };
  });
  return { history: transactions, finalPrefixes: isListAppend ? findLongestReads(history, filterList) : new Map() };
}

function findLongestReads(
  history: History,
  filterList: (key: Value, list: readonly Value[]) => readonly Value[],
): ReadonlyMap<Value, readonly Value[]> {
  const longest: { readonly key: Value; list: readonly Value[] }[] = [];
  for (const operation of history) {
    if (operation.outcome !== "ok") continue;
    for (const step of getSteps(operation)) {
      const [, key = null, value = null] = step as readonly Value[];
      if (parseStepKind(step) !== "read" || !Array.isArray(value)) continue;
      const existing = longest.find((candidate) => sameValue(candidate.key, key));
      const list = filterList(key, value as readonly Value[]);
      if (existing === undefined) longest.push({ key, list });
      else if (existing.list.length < list.length) existing.list = list;
    }
  }
  return new Map(longest.map(({ key, list }) => [key, list]));
}
