import type { AnomalyCollection } from "./anomaly.ts";
import type { AnomalyName } from "./anomaly-name.ts";
import { neverWritten } from "./written-registers.ts";
import type { WrittenRegisters } from "./written-registers.ts";

/** A transaction's view of one key, based on its steps so far. */
interface KeyView {
  owner: number;
  /** The write step that its next read should see, `initialVersion` for the initial value, or undefined for any. */
  expected: number | undefined;
  hasWritten: boolean;
}

/** Finds the register anomalies that don't involve a cycle. */
export function findRegisterAnomalies(registers: WrittenRegisters, anomalies: AnomalyCollection): void {
  const { table, owners, sources } = registers;
  const { isWrite, key, keys, value, history } = table;
  const isLast = markLastWrites(registers);
  const views = keys.map((): KeyView => ({ owner: -1, expected: undefined, hasWritten: false }));
  /** For each key, maps a write step to the transaction that read its value and overwrote it. */
  const updaters = keys.map(() => new Map<number, number>());
  const report = (name: AnomalyName, transactions: readonly number[], step: number): void => {
    anomalies.add({ name, order: "data", transactions, key: keys[key[step]!]!, value: value[step]! });
  };
  const checkRead = (step: number, view: KeyView): void => {
    const source = sources[step]!;
    const reader = owners[step]!;
    if (source === neverWritten) report("garbage-read", [reader], step);
    else if (source >= 0) {
      const writer = owners[source]!;
      if (writer === reader && source > step) report("future-read", [reader], step);
      if (history[writer]!.outcome === "fail") report("G1a", [reader, writer], step);
      else if (writer !== reader && isLast[source] === 0) report("G1b", [reader, writer], step);
    }
    if (view.expected !== undefined && view.expected !== source) report("internal", [reader], step);
    view.expected = source;
  };
  const checkWrite = (step: number, view: KeyView): void => {
    const writer = owners[step]!;
    if (!view.hasWritten && view.expected !== undefined && view.expected !== neverWritten) {
      const others = updaters[key[step]!]!;
      const other = others.get(view.expected);
      if (other === undefined) others.set(view.expected, writer);
      else report("lost-update", [other, writer], step);
    }
    view.hasWritten = true;
    view.expected = step;
  };
  for (let step = 0; step < isWrite.length; step += 1) {
    const owner = owners[step]!;
    if (history[owner]!.outcome !== "ok") continue;
    const view = views[key[step]!]!;
    if (view.owner !== owner) Object.assign(view, { owner, expected: undefined, hasWritten: false } satisfies KeyView);
    if (isWrite[step] === 1) checkWrite(step, view);
    else checkRead(step, view);
  }
}

/** Marks each transaction's last write to each key. */
function markLastWrites({ table, owners }: WrittenRegisters): Uint8Array {
  const isLast = new Uint8Array(owners.length);
  const latest = new Int32Array(table.keys.length).fill(-1);
  table.isWrite.forEach((flag, step) => {
    if (flag === 0) return;
    const before = latest[table.key[step]!]!;
    if (before >= 0 && owners[before] === owners[step]) isLast[before] = 0;
    isLast[step] = 1;
    latest[table.key[step]!] = step;
  });
  return isLast;
}
