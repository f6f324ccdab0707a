import type { History } from "../history.ts";
import type { Transitions } from "./transitions.ts";

/**
 * A search's operations, laid out in slots. The required operations come first, chain by chain, with an empty slot
 * after each chain. The optional (open) operations come last.
 *
 * A chain is a sequence of operations that every order must preserve. The chain heads identify which required
 * operations have been placed.
 */
export interface Arrangement {
  /** Each slot's history index, call class, and read-only flag. */
  readonly operation: Int32Array;
  readonly callClass: Int32Array;
  readonly readOnly: Int32Array;
  /**
   * Each slot's call and return times. An operation can be placed if it was called no later than the earliest return of
   * an unplaced required operation. Empty slots hold Infinity, so they're never placed and never block.
   */
  readonly called: Float64Array;
  readonly returned: Float64Array;
  /**
   * Each slot's rank, normally its return time. The search tries the lowest first, because real systems usually apply
   * operations in about that order.
   */
  readonly preference: Float64Array;
  /** Each slot's chain. For an optional operation, it's the chain that it waits for. */
  readonly chain: Int32Array;
  /** Each chain's first slot, plus an end marker. */
  readonly chainStart: Int32Array;
  /** For each optional operation, the slot that its chain's head must have reached. */
  readonly after: Int32Array;
  /** For each optional operation, the previous one in the same class, or −1. */
  readonly previousOfClass: Int32Array;
  readonly required: number;
  readonly firstOptional: number;
  readonly slots: number;
}

interface OptionalOperation {
  readonly index: number;
  readonly chain: number;
  /** The number of the chain's operations that must be placed first. */
  readonly position: number;
}

/** Arranges operations for linearizability, which respects real-time order. */
export function arrangeByTime<State>(
  history: History,
  indexes: readonly number[],
  transitions: Transitions<State>,
): Arrangement {
  const chains: number[][] = [];
  const lastReturn: number[] = [];
  const optional: OptionalOperation[] = [];
  for (const index of indexes) {
    const { outcome, called, returned } = history[index]!;
    if (outcome === "open") optional.push({ index, chain: 0, position: 0 });
    if (outcome !== "ok") continue;
    // Use the first idle chain, so that the number of chains equals the peak concurrency.
    let chain = 0;
    while (chain < chains.length && lastReturn[chain]! >= called) chain += 1;
    if (chain === chains.length) chains.push([]);
    chains[chain]!.push(index);
    lastReturn[chain] = returned;
  }
  const arrangement = layOut(history, chains, optional, transitions);
  for (let slot = 0; slot < arrangement.slots; slot += 1) {
    const index = arrangement.operation[slot]!;
    if (index < 0) continue;
    arrangement.called[slot] = history[index]!.called;
    arrangement.returned[slot] = history[index]!.returned;
  }
  return arrangement;
}

/**
 * Arranges operations for sequential consistency, which only respects process order. An open operation follows its
 * process's earlier operations, but doesn't block its later ones.
 */
export function arrangeByProcess<State>(
  history: History,
  indexes: readonly number[],
  transitions: Transitions<State>,
): Arrangement {
  const chainOf = new Map<number, number>();
  const chains: number[][] = [];
  const optional: OptionalOperation[] = [];
  for (const index of indexes) {
    const { process, outcome } = history[index]!;
    if (outcome === "fail") continue;
    let chain = chainOf.get(process);
    if (chain === undefined) {
      chain = chains.push([]) - 1;
      chainOf.set(process, chain);
    }
    if (outcome === "open") optional.push({ index, chain, position: chains[chain]!.length });
    else chains[chain]!.push(index);
  }
  return layOut(history, chains, optional, transitions);
}

function layOut<State>(
  history: History,
  chains: readonly (readonly number[])[],
  optional: readonly OptionalOperation[],
  transitions: Transitions<State>,
): Arrangement {
  let required = 0;
  for (const chain of chains) required += chain.length;
  const firstOptional = required + chains.length;
  const maxSlots = firstOptional + optional.length;
  const columns = new Columns(maxSlots);
  const called = columns.numbers();
  const returned = columns.numbers();
  const preference = columns.numbers();
  const operation = columns.integers().fill(-1);
  const callClass = columns.integers();
  const readOnly = columns.integers();
  const chainOfSlot = columns.integers();
  const after = columns.integers();
  const previousOfClass = columns.integers().fill(-1);
  const chainStart = new Int32Array(chains.length + 1);
  let slot = 0;
  const addSlot = (index: number, chain: number, classId = transitions.classify(history[index]!)): void => {
    operation[slot] = index;
    callClass[slot] = classId;
    readOnly[slot] = transitions.isReadOnly(classId) ? 1 : 0;
    chainOfSlot[slot] = chain;
    preference[slot] = transitions.getPreference(history[index]!);
    slot += 1;
  };
  chains.forEach((indexes, chain) => {
    chainStart[chain] = slot;
    for (const index of indexes) addSlot(index, chain);
    called[slot] = returned[slot] = Infinity;
    slot += 1;
  });
  chainStart[chains.length] = slot;
  const lastOfClass = new Map<number, number>();
  for (const { index, chain, position } of optional) {
    const classId = transitions.classify(history[index]!);
    // An open read has no effect and no result.
    if (transitions.isReadOnly(classId)) continue;
    after[slot] = (chainStart[chain] ?? 0) + position;
    previousOfClass[slot] = lastOfClass.get(classId) ?? -1;
    lastOfClass.set(classId, slot);
    addSlot(index, chain, classId);
  }
  return {
    operation,
    callClass,
    readOnly,
    called,
    returned,
    preference,
    chain: chainOfSlot,
    chainStart,
    after,
    previousOfClass,
    required,
    firstOptional,
    slots: slot,
  };
}

/** Carves columns out of one buffer. Otherwise, a short search would spend a fifth of its time allocating. */
class Columns {
  readonly #rows: number;
  readonly #memory: ArrayBuffer;
  #used = 0;

  /** Allocates space for three float columns and six integer columns. */
  constructor(rows: number) {
    this.#rows = rows;
    this.#memory = new ArrayBuffer(rows * (3 * 8 + 6 * 4));
  }

  /** Call this before `integers`, because float columns must be 8-byte aligned. */
  numbers(): Float64Array {
    const column = new Float64Array(this.#memory, this.#used, this.#rows);
    this.#used += column.byteLength;
    return column;
  }

  integers(): Int32Array {
    const column = new Int32Array(this.#memory, this.#used, this.#rows);
    this.#used += column.byteLength;
    return column;
  }
}
