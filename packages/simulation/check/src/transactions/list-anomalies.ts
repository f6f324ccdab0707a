import type { Value } from "../history.ts";
import type { AnomalyCollection } from "./anomaly.ts";
import type { AnomalyName } from "./anomaly-name.ts";
import { duplicateElement } from "./appended-lists.ts";
import type { AppendedLists } from "./appended-lists.ts";

/** A transaction's view of one key, based on its steps so far. */
interface KeyView {
  /** The transaction's index. */
  owner: number;
  /** The last version it read, or -1. */
  read: number;
  /** The number of elements it has appended since that read. */
  appended: number;
  lastAppend: number;
  /** Whether it read the list before it appended to it. */
  readFirst: boolean;
}

/** Finds the list-append anomalies that don't involve a cycle. */
export class ListAnomalies {
  readonly #lists: AppendedLists;
  readonly #anomalies: AnomalyCollection;
  /** For each key, the position of the first element from an aborted transaction. */
  readonly #aborted: readonly number[];
  /** For each key, whether its list has a duplicate element. */
  readonly #hasDuplicates: readonly boolean[];
  /** Whether a step is the transaction's last write to the key. */
  readonly #isLast: Uint8Array;
  /** For each append, the same transaction's previous append to that key. */
  readonly #previousAppend: Int32Array;

  constructor(lists: AppendedLists, anomalies: AnomalyCollection) {
    this.#lists = lists;
    this.#anomalies = anomalies;
    this.#isLast = new Uint8Array(lists.versions.length);
    this.#previousAppend = new Int32Array(lists.versions.length).fill(-1);
    this.#aborted = lists.lists.map(({ writers }) => writers.findIndex((step) => step >= 0 && this.#hasFailed(step)));
    this.#hasDuplicates = lists.lists.map(({ writers }) => writers.includes(duplicateElement));
    const latest = new Int32Array(lists.lists.length).fill(-1);
    lists.table.isWrite.forEach((flag, step) => {
      if (flag === 0) return;
      const key = lists.table.key[step]!;
      const before = latest[key]!;
      latest[key] = step;
      this.#isLast[step] = 1;
      if (before < 0 || lists.owners[before] !== lists.owners[step]) return;
      this.#isLast[before] = 0;
      this.#previousAppend[step] = before;
    });
  }

  check(): void {
    this.#checkLists();
    const { table, owners, versions } = this.#lists;
    const views = this.#lists.lists.map((): KeyView => {
      return { owner: -1, read: -1, appended: 0, lastAppend: -1, readFirst: false };
    });
    const updaters = this.#lists.lists.map(() => new Map<number, number>());
    for (let step = 0; step < versions.length; step += 1) {
      const owner = owners[step]!;
      if (table.history[owner]!.outcome !== "ok") continue;
      const key = table.key[step]!;
      const view = views[key]!;
      if (view.owner !== owner) {
        Object.assign(view, { owner, read: -1, appended: 0, lastAppend: -1, readFirst: false } satisfies KeyView);
      }
      if (table.isWrite[step] === 0) this.#checkRead(step, view);
      else this.#checkAppend(step, view, updaters[key]!);
    }
  }

  #checkLists(): void {
    this.#lists.lists.forEach(({ elements, writers, reader }, key) => {
      const duplicateAt = writers.indexOf(duplicateElement);
      if (duplicateAt >= 0) this.#report("duplicate-elements", [reader], key, elements[duplicateAt]);
      const garbageAt = writers.indexOf(-1);
      if (garbageAt >= 0) this.#report("garbage-read", [reader], key, elements[garbageAt]);
      const aborted = this.#aborted[key]!;
      if (aborted < 0) return;
      const next = writers.findIndex((step, index) => {
        return index > aborted && step >= 0 && this.#lists.table.history[this.#lists.owners[step]!]!.outcome === "ok";
      });
      if (next < 0) return;
      const [first, second] = [writers[aborted]!, writers[next]!].map((step) => this.#lists.owners[step]!);
      this.#report("dirty-update", [second!, first!, reader], key, elements[aborted]);
    });
  }

  #checkRead(step: number, view: KeyView): void {
    const { table, owners, versions, lists } = this.#lists;
    const key = table.key[step]!;
    const list = lists[key]!;
    const reader = owners[step]!;
    const version = versions[step]!;
    if (version < 0) {
      this.#report("incompatible-order", [reader, list.reader], key);
      // This read isn't in the version order, so later steps can't be compared with it.
      Object.assign(view, { read: -1, appended: 0, readFirst: false } satisfies Partial<KeyView>);
      return;
    }
    const aborted = this.#aborted[key]!;
    if (aborted >= 0 && version > aborted) {
      this.#report("G1a", [reader, owners[list.writers[aborted]!]!], key, list.elements[aborted]);
    }
    const last = version === 0 ? -1 : list.writers[version - 1]!;
    if (last >= 0 && owners[last] !== reader && this.#isLast[last] === 0) {
      this.#report("G1b", [reader, owners[last]!], key, list.elements[version - 1]);
    }
    // A duplicated element has no meaningful position.
    if (this.#hasDuplicates[key] === false && !this.#isExpected(version, view)) this.#report("internal", [reader], key);
    if (view.read < 0 && view.appended === 0) view.readFirst = true;
    view.read = version;
    view.appended = 0;
  }

  /** Checks whether a read equals the previous read plus the transaction's appends since. */
  #isExpected(version: number, { read, appended, lastAppend }: KeyView): boolean {
    if (read >= 0 && version !== read + appended) return false;
    let step = lastAppend;
    for (let position = version; position > version - appended; position -= 1) {
      if (position < 1 || step < 0 || this.#lists.versions[step] !== position) return false;
      step = this.#previousAppend[step]!;
    }
    return true;
  }

  #checkAppend(step: number, view: KeyView, updaters: Map<number, number>): void {
    const { table, owners, versions } = this.#lists;
    const key = table.key[step]!;
    const owner = owners[step]!;
    if (versions[step]! > 0 && versions[step]! <= view.read) {
      this.#report("future-read", [owner], key, table.value[step]);
    }
    if (view.readFirst && view.appended === 0 && this.#previousAppend[step]! < 0) {
      const other = updaters.get(view.read);
      if (other === undefined) updaters.set(view.read, owner);
      else this.#report("lost-update", [other, owner], key);
    }
    view.appended += 1;
    view.lastAppend = step;
  }

  #hasFailed(step: number): boolean {
    return this.#lists.table.history[this.#lists.owners[step]!]!.outcome === "fail";
  }

  #report(name: AnomalyName, transactions: readonly number[], key: number, value?: Value): void {
    const { keys } = this.#lists.table;
    const valueField = value === undefined ? {} : { value };
    this.#anomalies.add({ name, order: "data", transactions, key: keys[key]!, ...valueField });
  }
}
