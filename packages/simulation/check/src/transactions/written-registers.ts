import { HistoryError } from "../history-error.ts";
import type { Value } from "../history.ts";
import { sameValue, showValue, valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";
import { edgeKinds } from "./dependency-graph.ts";
import type { GraphBuilder } from "./dependency-graph.ts";
import { orderVersions } from "./version-order.ts";
import type { VersionHeuristic, Version } from "./version-order.ts";
import type { StepTable } from "./step-table.ts";

/** The read returned the initial value. */
export const initialVersion = -1;

/** The read returned a value that nothing could have written. */
export const neverWritten = -2;

/**
 * Infers dependencies from register transactions. Values are unique, so each read identifies its write. The order of
 * two writes is only known if a transaction read one and then wrote the other.
 */
export class WrittenRegisters {
  readonly table: StepTable;
  readonly owners: Int32Array;
  /** For each read, the write step that it saw, `initialVersion`, or `neverWritten`. */
  readonly sources: Int32Array;
  /** 1 for each transaction that committed: it was acknowledged, or it's open and one of its writes was read. */
  readonly committed: Uint8Array;
  /** The inferred initial values: those that were read but never written. */
  readonly assumed = new Map<number, Value>();
  /** Each key's committed writers, in call order. */
  readonly writers: readonly (readonly number[])[];

  /**
   * @param initial The initial value for all keys, or a map of values by key. By default, it's inferred from the reads.
   */
  constructor(table: StepTable, initial?: Value) {
    this.table = table;
    this.owners = table.computeStepOwners();
    this.sources = new Int32Array(table.key.length).fill(initialVersion);
    const writes = this.#indexWrites();
    this.#findSources(writes, initial);
    this.committed = Uint8Array.from(table.history, ({ outcome }) => (outcome === "ok" ? 1 : 0));
    for (const source of this.sources) {
      if (source >= 0 && table.history[this.owners[source]!]!.outcome === "open")
        this.committed[this.owners[source]!] = 1;
    }
    const writers = table.keys.map(() => new Set<number>());
    table.isWrite.forEach((isWrite, step) => {
      const owner = this.owners[step]!;
      if (isWrite === 1 && this.committed[owner] === 1) writers[table.key[step]!]!.add(owner);
    });
    this.writers = writers.map((owners) => [...owners]);
  }

  /**
   * Calls `visit` for each read of another transaction's write or of the initial value (writer `initialVersion`). Reads of
   * aborted writes are skipped.
   */
  forEachRead(visit: (reader: number, writer: number, key: number, step: number) => void): void {
    const { isWrite, key, history } = this.table;
    for (let step = 0; step < isWrite.length; step += 1) {
      const source = this.sources[step]!;
      if (isWrite[step] === 1 || source === neverWritten) continue;
      const reader = this.owners[step]!;
      const writer = source < 0 ? initialVersion : this.owners[source]!;
      if (writer === reader || (writer >= 0 && history[writer]!.outcome === "fail")) continue;
      visit(reader, writer, key[step]!, step);
    }
  }

  /** Adds the known dependencies. Each read follows the write that it saw, and precedes the write that replaced it. */
  addTo(graph: GraphBuilder): void {
    const initialReadersByKey: Set<number>[] = this.table.keys.map(() => new Set());
    const readers = new Map<string, Set<number>>();
    this.forEachRead((reader, writer, key) => {
      if (writer === initialVersion) initialReadersByKey[key]!.add(reader);
      else graph.add(writer, reader, edgeKinds.wr, key);
      const id = `${key} ${writer}`;
      const existing = readers.get(id);
      if (existing === undefined) readers.set(id, new Set([reader]));
      else existing.add(reader);
    });
    initialReadersByKey.forEach((initialReaders, key) => {
      if (initialReaders.size > 0) graph.addAntiDependencies([...initialReaders], this.writers[key]!, key);
    });
    // A transaction that read a value and then wrote the key overwrote that value, so its other readers come first.
    this.#forEachReplacement((writer, next, key) => {
      if (writer === initialVersion) return;
      for (const reader of readers.get(`${key} ${writer}`) ?? []) graph.add(reader, next, edgeKinds.rw, key);
    });
  }

  /** Adds a plausible version order for each key. Any level that holds in this order holds for the history. */
  addLikelyOrder(graph: GraphBuilder, heuristic: VersionHeuristic): void {
    const { history } = this.table;
    const versions = this.writers.map(
      (writers) => new Map(writers.map((writer) => [writer, createVersion(writer, history)])),
    );
    this.forEachRead((reader, writer, key) => versions[key]!.get(writer)?.readers.push(reader));
    this.#forEachReplacement((writer, next, key) => {
      const version = versions[key]!.get(next);
      if (version !== undefined) version.replaces = writer;
    });
    versions.forEach((keyVersions, key) => {
      const order = orderVersions([...keyVersions.values()], history, heuristic);
      for (let index = 1; index < order.length; index += 1) {
        const { writer, readers } = order[index - 1]!;
        const next = order[index]!.writer;
        graph.add(writer, next, edgeKinds.ww, key);
        for (const reader of readers) graph.add(reader, next, edgeKinds.rw, key);
      }
    });
  }

  /** Calls `visit` for each transaction that read a key and then wrote it. */
  #forEachReplacement(visit: (replaced: number, writer: number, key: number) => void): void {
    const { isWrite, key } = this.table;
    const wrote = new Int32Array(this.table.keys.length).fill(-1);
    const read = new Int32Array(this.table.keys.length).fill(-1);
    const lastSource = new Int32Array(this.table.keys.length);
    for (let step = 0; step < isWrite.length; step += 1) {
      const keyId = key[step]!;
      const owner = this.owners[step]!;
      if (this.committed[owner] === 0) continue;
      if (isWrite[step] === 1) {
        if (read[keyId] === owner && wrote[keyId] !== owner) visit(lastSource[keyId]!, owner, keyId);
        wrote[keyId] = owner;
      } else if (wrote[keyId] !== owner && this.sources[step] !== neverWritten) {
        const source = this.sources[step]!;
        if (source >= 0 && this.owners[source] === owner) continue;
        read[keyId] = owner;
        lastSource[keyId] = source < 0 ? initialVersion : this.owners[source]!;
      }
    }
  }

  #indexWrites(): readonly ReadonlyMap<ValueKey, number>[] {
    const { isWrite, key, value, history, keys } = this.table;
    const writes = keys.map(() => new Map<ValueKey, number>());
    isWrite.forEach((flag, step) => {
      if (flag === 0) return;
      const keyWrites = writes[key[step]!]!;
      const id = valueKey(value[step]!);
      const previous = keyWrites.get(id);
      const hasFailed = (writeStep: number): boolean => history[this.owners[writeStep]!]!.outcome === "fail";
      if (previous === undefined || hasFailed(previous) || this.owners[previous] === this.owners[step])
        keyWrites.set(id, step);
      else if (!hasFailed(step)) {
        throw new HistoryError(
          `${showValue(value[step]!)} was written twice to key ${showValue(keys[key[step]!]!)}. ` +
            "Use unique values for each key, so that reads show which transaction they saw.",
        );
      }
    });
    return writes;
  }

  #findSources(writes: readonly ReadonlyMap<ValueKey, number>[], initial: Value | undefined): void {
    const { isWrite, key, value } = this.table;
    const initialValues = this.table.keys.map((name) => findInitialValue(name, initial));
    const unwritten: number[] = [];
    isWrite.forEach((flag, step) => {
      if (flag === 1) return;
      const keyId = key[step]!;
      const source = writes[keyId]!.get(valueKey(value[step]!));
      if (source !== undefined) this.sources[step] = source;
      else unwritten.push(step);
      // A key has only one initial value. If that's null, any other unwritten value is garbage.
      if (source === undefined && initial === undefined && initialValues[keyId] !== null)
        initialValues[keyId] = value[step]!;
    });
    for (const step of unwritten) {
      const keyId = key[step]!;
      if (!sameValue(initialValues[keyId]!, value[step]!)) this.sources[step] = neverWritten;
      else if (initial === undefined && value[step] !== null) this.assumed.set(keyId, value[step]!);
    }
  }
}

/** Returns a key's initial value, given one value or a map of them. */
function findInitialValue(key: Value, initial: Value | undefined): Value | undefined {
  if (!Array.isArray(initial) || initial[0] !== "#map") return initial;
  const entries = initial.slice(1) as readonly (readonly [Value, Value])[];
  return entries.find(([name]) => String(name) === String(key))?.[1] ?? null;
}

const createVersion = (writer: number, history: StepTable["history"]): Version => {
  const { called, returned } = history[writer]!;
  return { writer, readers: [], replaces: undefined, ended: returned, called };
};
