import type { AppendedLists } from "../appended-lists.ts";
import type { StepTable } from "../step-table.ts";
import type { WrittenRegisters } from "../written-registers.ts";

/** Which writes each read observed, in a history that satisfies read committed. */
export interface Observations {
  readonly table: StepTable;
  readonly committed: Uint8Array;
  /**
   * Returns a transaction whose write the read returned, or -1 if there are no more. A register shows one write. A list
   * shows every append.
   *
   * @param age 0 for the latest write.
   */
  getWriter(readStep: number, age: number): number;
  /** Checks whether reads alone prove which writes to the key came after this transaction's. -1 is the initial state. */
  hasKnownSuccessors(writer: number, key: number): boolean;
}

export function observeLists({ table, committed, versions, lists, owners }: AppendedLists): Observations {
  return {
    table,
    committed,
    getWriter: (step, age) =>
      age < versions[step]! ? owners[lists[table.key[step]!]!.writers[versions[step]! - 1 - age]!]! : -1,
    hasKnownSuccessors: (writer, key) => writer < 0 || lists[key]!.writers.some((step) => owners[step] === writer),
  };
}

export function observeRegisters({ table, committed, sources, owners }: WrittenRegisters): Observations {
  return {
    table,
    committed,
    getWriter: (step, age) => (age === 0 && sources[step]! >= 0 ? owners[sources[step]!]! : -1),
    hasKnownSuccessors: (writer) => writer < 0,
  };
}
