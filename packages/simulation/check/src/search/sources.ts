import type { Arrangement } from "./arrangement.ts";
import { noValue } from "./transitions.ts";
import type { Transitions } from "./transitions.ts";

/** The required operations that write one value, in call order. */
interface Writers {
  readonly slots: number[];
  /** The running maximum of their return times. */
  readonly latestReturn: number[];
}

/** A search's progress. */
export interface Placement {
  /** Whether the operation in a slot has been placed. */
  isPlaced(slot: number): boolean;
}

const noWriters: Writers = { slots: [], latestReturn: [] };

/**
 * Detects dead ends, where a result needs a value that's been overwritten and no unplaced operation can restore it in
 * time.
 *
 * It only works for models with `evidence`.
 */
export class Sources<State> {
  readonly #arrangement: Arrangement;
  readonly #transitions: Transitions<State>;
  readonly #required = new Map<number, Writers>();
  readonly #optional = new Map<number, number[]>();
  readonly isEnabled: boolean;

  constructor(arrangement: Arrangement, transitions: Transitions<State>) {
    this.#arrangement = arrangement;
    this.#transitions = transitions;
    this.isEnabled = transitions.hasEvidence && this.#everyEffectIsKnown();
    if (this.isEnabled) this.#collect();
  }

  /**
   * Checks whether the result in a slot can still become legal.
   *
   * @param limit Every required operation that returned before this time has been placed.
   */
  canBecomeLegal(state: number, slot: number, limit: number, placement: Placement): boolean {
    const { callClass, called, returned } = this.#arrangement;
    const observer = callClass[slot]!;
    const observed = this.#transitions.getObservedValue(observer);
    if (observed === noValue || this.#transitions.mayGrowInto(state, observer)) return true;
    const { slots, latestReturn } = this.#required.get(observed) ?? noWriters;
    let index = countUpTo(slots, called, returned[slot]!) - 1;
    for (; index >= 0 && latestReturn[index]! >= limit; index -= 1) {
      if (this.#isSource(slots[index]!, slot, placement)) return true;
    }
    for (const other of this.#optional.get(observed) ?? []) {
      if (this.#isSource(other, slot, placement)) return true;
    }
    return false;
  }

  #isSource(other: number, slot: number, placement: Placement): boolean {
    const { callClass, called, returned } = this.#arrangement;
    if (other === slot || called[other]! > returned[slot]! || placement.isPlaced(other)) return false;
    return this.#transitions.dependsOn(callClass[slot]!, callClass[other]!);
  }

  /** Effects that accumulate can only be analyzed if the model has `mayGrowInto`. */
  #everyEffectIsKnown(): boolean {
    if (this.#transitions.supportsGrowth) return true;
    const { slots, operation, readOnly, callClass } = this.#arrangement;
    for (let slot = 0; slot < slots; slot += 1) {
      if (operation[slot]! < 0 || readOnly[slot] === 1) continue;
      if (this.#transitions.getWrittenValue(callClass[slot]!) === noValue) return false;
    }
    return true;
  }

  #collect(): void {
    const { slots, operation, callClass, called, returned, firstOptional } = this.#arrangement;
    const writers: number[] = [];
    for (let slot = 0; slot < slots; slot += 1) {
      if (operation[slot]! >= 0 && this.#transitions.getWrittenValue(callClass[slot]!) !== noValue) writers.push(slot);
    }
    writers.sort((a, b) => called[a]! - called[b]!);
    for (const slot of writers) {
      const valueAfter = this.#transitions.getWrittenValue(callClass[slot]!);
      if (slot >= firstOptional) {
        const others = this.#optional.get(valueAfter);
        if (others === undefined) this.#optional.set(valueAfter, [slot]);
        else others.push(slot);
        continue;
      }
      let valueWriters = this.#required.get(valueAfter);
      if (valueWriters === undefined) {
        valueWriters = { slots: [], latestReturn: [] };
        this.#required.set(valueAfter, valueWriters);
      }
      valueWriters.latestReturn.push(Math.max(valueWriters.latestReturn.at(-1) ?? -Infinity, returned[slot]!));
      valueWriters.slots.push(slot);
    }
  }
}

/** Counts the slots, sorted by call time, that were called by `time`. */
function countUpTo(slots: readonly number[], called: Float64Array, time: number): number {
  let low = 0;
  let high = slots.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (called[slots[middle]!]! <= time) low = middle + 1;
    else high = middle;
  }
  return low;
}
