import { HistoryError } from "../history-error.ts";
import type { Value } from "../history.ts";
import { sameValue, showValue, valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";
import { edgeKinds } from "./dependency-graph.ts";
import type { GraphBuilder } from "./dependency-graph.ts";
import type { StepTable } from "./step-table.ts";

/** No transaction appended the element. */
const none = -1;

/** The element is a duplicate, which no transaction could have caused. */
export const duplicateElement = -2;

/** The known state of one key's list. */
interface List {
  /** The longest list that was read. Every other read should be a prefix of it. */
  elements: readonly Value[];
  reader: number;
  /** For each element, the step that appended it, `none`, or `duplicateElement`. */
  writers: Int32Array;
  readonly appends: Map<ValueKey, number>;
}

/**
 * Infers dependencies from list-append transactions. Each read shows the order of appends, so the longest read
 * determines the version order. A list's version is its length.
 *
 * @see K. Kingsbury, P. Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations", VLDB 2020
 */
export class AppendedLists {
  readonly table: StepTable;
  readonly owners: Int32Array;
  readonly lists: readonly List[];
  /**
   * The version that each step read or created. It's -1 for a read that isn't a prefix of the longest list, and 0 for
   * an append that was never read.
   */
  readonly versions: Int32Array;
  /** 1 for each transaction that committed: it was acknowledged, or it's open and one of its appends was read. */
  readonly committed: Uint8Array;
  /** Transactions whose appends to a key were never read, so their order is unknown. */
  readonly unordered: { readonly key: number; readonly writers: readonly number[] }[] = [];

  constructor(table: StepTable) {
    this.table = table;
    this.owners = table.computeStepOwners();
    this.lists = table.keys.map(() => ({ elements: [], reader: none, writers: new Int32Array(0), appends: new Map() }));
    this.versions = new Int32Array(table.key.length);
    this.#collect();
    for (const list of this.lists) {
      list.writers = new Int32Array(list.elements.length);
      for (let index = 0; index < list.elements.length; index += 1) {
        const step = list.appends.get(valueKey(list.elements[index]!)) ?? none;
        const isDuplicate = step !== none && this.versions[step] !== 0;
        list.writers[index] = isDuplicate ? duplicateElement : step;
        if (step !== none && !isDuplicate) this.versions[step] = index + 1;
      }
    }
    table.isWrite.forEach((flag, step) => {
      if (flag === 1) return;
      const read = (table.value[step] ?? []) as readonly Value[];
      this.versions[step] = isPrefix(read, this.lists[table.key[step]!]!.elements) ? read.length : -1;
    });
    this.committed = Uint8Array.from(table.history, ({ outcome }) => (outcome === "ok" ? 1 : 0));
    table.isWrite.forEach((flag, step) => {
      const owner = this.owners[step]!;
      if (flag === 1 && this.versions[step]! > 0 && table.history[owner]!.outcome === "open") this.committed[owner] = 1;
    });
  }

  /** Adds the dependencies to a graph. */
  addTo(graph: GraphBuilder): void {
    const { key, isWrite } = this.table;
    const fullListReaders: number[][] = this.lists.map(() => []);
    const unread: number[][] = this.lists.map(() => []);
    this.versions.forEach((version, step) => {
      const owner = this.owners[step]!;
      const keyId = key[step]!;
      if (isWrite[step] === 1) {
        if (version === 0 && this.committed[owner] === 1) unread[keyId]!.push(owner);
        return;
      }
      if (version < 0) return;
      const before = this.#writerUpTo(keyId, version);
      if (before !== none) graph.add(before, owner, edgeKinds.wr, keyId);
      const after = this.#writerAfter(keyId, version);
      if (after === none) fullListReaders[keyId]!.push(owner);
      else graph.add(owner, after, edgeKinds.rw, keyId);
    });
    this.lists.forEach(({ writers }, keyId) => {
      let last = none;
      for (let version = 1; version <= writers.length; version += 1) {
        const writer = this.#writerUpTo(keyId, version);
        if (last !== none && writer !== last) graph.add(last, writer, edgeKinds.ww, keyId);
        last = writer;
      }
      // Unread appends come after all the appends that were read.
      const later = [...new Set(unread[keyId])];
      if (last !== none) for (const writer of later) graph.add(last, writer, edgeKinds.ww, keyId);
      if (later.length > 0) graph.addAntiDependencies([...new Set(fullListReaders[keyId])], later, keyId);
      if (later.length > 1) this.unordered.push({ key: keyId, writers: later });
    });
  }

  /** Returns the writer of a version, or the last writer before it that didn't abort. */
  #writerUpTo(key: number, version: number): number {
    for (let index = version - 1; index >= 0; index -= 1) {
      const writer = this.#effectiveWriter(key, index);
      if (writer !== none) return writer;
    }
    return none;
  }

  #writerAfter(key: number, version: number): number {
    const { length } = this.lists[key]!.writers;
    for (let index = version; index < length; index += 1) {
      const writer = this.#effectiveWriter(key, index);
      if (writer !== none) return writer;
    }
    return none;
  }

  /** An aborted transaction isn't part of the order, even if its elements were read. */
  #effectiveWriter(key: number, index: number): number {
    const step = this.lists[key]!.writers[index]!;
    if (step < 0) return none;
    const owner = this.owners[step]!;
    return this.table.history[owner]!.outcome === "fail" ? none : owner;
  }

  #collect(): void {
    const { isWrite, key, value } = this.table;
    isWrite.forEach((flag, step) => {
      const list = this.lists[key[step]!]!;
      const item = value[step]!;
      if (flag === 1) {
        this.#append(list, step, item);
        return;
      }
      if (item !== null && !Array.isArray(item)) {
        throw new HistoryError(`In list-append, a read must return a list; got ${showValue(item)}.`);
      }
      if (item === null || (item as readonly Value[]).length <= list.elements.length) return;
      list.elements = item as readonly Value[];
      list.reader = this.owners[step]!;
    });
  }

  #append(list: List, step: number, element: Value): void {
    const { history, keys, key } = this.table;
    const hasFailed = (appendStep: number): boolean => history[this.owners[appendStep]!]!.outcome === "fail";
    const id = valueKey(element);
    const existing = list.appends.get(id);
    if (existing === undefined || hasFailed(existing)) list.appends.set(id, step);
    else if (!hasFailed(step)) {
      throw new HistoryError(
        `${showValue(element)} was appended twice to key ${showValue(keys[key[step]!]!)}. ` +
          "Use unique values for each key, so that reads show the order of transactions.",
      );
    }
  }
}

/** Checks whether a list is a prefix of the longest one. */
function isPrefix(list: readonly Value[], longest: readonly Value[]): boolean {
  if (list === longest) return true;
  for (let index = 0; index < list.length; index += 1) {
    if (list[index] !== longest[index] && !sameValue(list[index]!, longest[index]!)) return false;
  }
  return true;
}
