import type { Operation, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { SequentialModel } from "../model.ts";
import { valueKey } from "../value.ts";
import type { ValueKey } from "../value.ts";

/** The result of `step` for an illegal call. */
export const noState = -1;

/** The result of `getWrittenValue` and `getObservedValue` if there's no value. */
export const noValue = -1;

const emptySlot = -2;
const pairBase = 2 ** 26;
/** The limit on the total length of all state keys. Keys and states take about ten times that many bytes. */
const maxKeyLength = 50_000_000;

/**
 * A memoized transition table for a model. States and call classes are numbered, and each step is computed once.
 *
 * Two operations are in the same class if the model can't tell them apart.
 */
export class Transitions<State> {
  readonly #model: SequentialModel<State>;
  readonly #values = new Map<ValueKey, number>();
  /** The number of interned values and pairs. Null is 1. */
  #internedCount = 1;
  readonly #pairs = new Map<number, number>();
  readonly #classes = new Map<number, number>();
  readonly #examples: Operation[] = [];
  readonly #readOnly: boolean[] = [];
  readonly #writtenValues: number[] = [];
  readonly #observedValues: number[] = [];
  readonly #stateIds = new Map<ValueKey, number>();
  readonly #states: State[] = [];
  /** Open addressing: state, class, next state. */
  #table = new Int32Array(3 * 256).fill(emptySlot);
  #filled = 0;
  #keysLength = 0;

  /** The initial state's ID. */
  readonly initial: number;

  constructor(model: SequentialModel<State>) {
    this.#model = model;
    this.initial = this.#stateId(model.initial);
  }

  /** Returns an operation's class. An open operation's output is treated as unknown, even if one was recorded. */
  classify(operation: Operation): number {
    const { f, key, input, outcome } = operation;
    const output = outcome === "open" ? undefined : operation.output;
    const signature = this.#pack(
      this.#internValue(f),
      key === undefined ? 0 : this.#internValue(key),
      this.#internValue(input),
      output === undefined ? 0 : this.#internValue(output),
    );
    const cached = this.#classes.get(signature);
    if (cached !== undefined) return cached;
    const example = output === operation.output ? operation : { ...operation, output };
    const id = this.#examples.push(example) - 1;
    this.#readOnly.push(this.#model.readOnly?.(example) ?? false);
    this.#classes.set(signature, id);
    return id;
  }

  getPreference(operation: Operation): number {
    return this.#model.preference?.(operation) ?? operation.returned;
  }

  /** True if the states take too much memory for the search to continue. */
  get isFull(): boolean {
    return this.#keysLength > maxKeyLength;
  }

  isReadOnly(callClass: number): boolean {
    return this.#readOnly[callClass]!;
  }

  get hasEvidence(): boolean {
    return this.#model.evidence !== undefined;
  }

  /** True if the model implements `mayGrowInto`. */
  get supportsGrowth(): boolean {
    return this.#model.mayGrowInto !== undefined;
  }

  /**
   * Returns the ID of the value that a class writes, or `noValue`. `getObservedValue` uses the same IDs. If the model's
   * values accumulate, all values share one ID, because a read may not match any single write.
   */
  getWrittenValue(callClass: number): number {
    const cached = this.#writtenValues[callClass];
    if (cached !== undefined) return cached;
    const valueId = this.#valueId(this.#model.evidence?.leaves(this.#examples[callClass]!));
    this.#writtenValues[callClass] = valueId;
    return valueId;
  }

  getObservedValue(callClass: number): number {
    const cached = this.#observedValues[callClass];
    if (cached !== undefined) return cached;
    const valueId = this.#valueId(this.#model.evidence?.observes(this.#examples[callClass]!));
    this.#observedValues[callClass] = valueId;
    return valueId;
  }

  dependsOn(observer: number, cause: number): boolean {
    return this.#model.evidence?.restsOn(this.#examples[observer]!, this.#examples[cause]!) ?? true;
  }

  mayGrowInto(state: number, callClass: number): boolean {
    return this.#model.mayGrowInto?.(this.#states[state]!, this.#examples[callClass]!) ?? false;
  }

  /** Returns the next state's ID, or `noState`. */
  step(state: number, callClass: number): number {
    const table = this.#table;
    const mask = table.length / 3 - 1;
    let slot = hashPair(state, callClass) & mask;
    for (;;) {
      const at = slot * 3;
      const slotState = table[at]!;
      if (slotState === emptySlot) break;
      if (slotState === state && table[at + 1] === callClass) return table[at + 2]!;
      slot = (slot + 1) & mask;
    }
    return this.#compute(state, callClass);
  }

  #compute(state: number, callClass: number): number {
    const result = this.#model.step(this.#states[state]!, this.#examples[callClass]!);
    // Treating these as states would make the model accept every history.
    if (
      result !== illegal &&
      (typeof result === "symbol" || (result === undefined && this.#model.initial !== undefined))
    ) {
      throw new TypeError(`step returned ${String(result)}. Return the next state, or illegal from "fieldbook/check".`);
    }
    const next = result === illegal ? noState : this.#stateId(result);
    this.#filled += 1;
    if (this.#filled * 6 > this.#table.length) this.#grow();
    insert(this.#table, state, callClass, next);
    return next;
  }

  #grow(): void {
    const old = this.#table;
    this.#table = new Int32Array(old.length * 4).fill(emptySlot);
    for (let index = 0; index < old.length; index += 3) {
      if (old[index] !== emptySlot) insert(this.#table, old[index]!, old[index + 1]!, old[index + 2]!);
    }
  }

  #stateId(state: State): number {
    const key = this.#model.stateKey(state);
    const cached = this.#stateIds.get(key);
    if (cached !== undefined) return cached;
    const id = this.#states.push(state) - 1;
    if (typeof key === "string") this.#keysLength += key.length;
    this.#stateIds.set(key, id);
    return id;
  }

  #valueId(value: Value | undefined): number {
    if (value === undefined) return noValue;
    return this.supportsGrowth ? 0 : this.#internValue(value);
  }

  /** Interns a value. IDs start at 1, because 0 means "none." */
  #internValue(value: Value): number {
    if (value === null) return 1;
    // Intern pairs structurally, so that a compare-and-set needs no string key.
    if (typeof value === "object" && value.length === 2)
      return this.#internPair(this.#internValue(value[0]!), this.#internValue(value[1]!));
    const key = valueKey(value);
    const cached = this.#values.get(key);
    if (cached !== undefined) return cached;
    this.#internedCount += 1;
    this.#values.set(key, this.#internedCount);
    return this.#internedCount;
  }

  /** Packs four numbers into one. Small numbers avoid the pair table. */
  #pack(f: number, key: number, input: number, output: number): number {
    if ((f | key | input | output) < 128) return -1 - ((f << 21) | (key << 14) | (input << 7) | output);
    return this.#internPair(f, key) * pairBase + this.#internPair(input, output);
  }

  #internPair(a: number, b: number): number {
    // Map lookups are faster for small integers.
    const packed = (a | b) < 2 ** 13 ? -1 - ((a << 13) | b) : a * pairBase + b;
    const cached = this.#pairs.get(packed);
    if (cached !== undefined) return cached;
    this.#internedCount += 1;
    this.#pairs.set(packed, this.#internedCount);
    return this.#internedCount;
  }
}

function hashPair(state: number, callClass: number): number {
  const hash = Math.imul(state, 0x9e37_79b1) ^ Math.imul(callClass, 0x85eb_ca6b);
  return hash ^ (hash >>> 15);
}

function insert(table: Int32Array, state: number, callClass: number, next: number): void {
  const mask = table.length / 3 - 1;
  let slot = hashPair(state, callClass) & mask;
  while (table[slot * 3] !== emptySlot) slot = (slot + 1) & mask;
  table[slot * 3] = state;
  table[slot * 3 + 1] = callClass;
  table[slot * 3 + 2] = next;
}
