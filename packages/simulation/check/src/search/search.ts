import type { Arrangement } from "./arrangement.ts";
import { ConfigurationSet } from "./configuration-set.ts";
import { Sources } from "./sources.ts";
import type { Placement } from "./sources.ts";
import { noState } from "./transitions.ts";
import type { Transitions } from "./transitions.ts";

export type SearchState = "found" | "none" | "paused";

const none = -1;

/**
 * Searches for an order of operations that a model allows. It's depth first, as in Wing & Gong (1993), and memoizes
 * visited configurations, as in Lowe (2017).
 *
 * A configuration consists of the chain heads, the model's state, and the optional operations used. The search is
 * exhaustive except for four pruning rules, each of which preserves at least one legal order if any exists:
 *
 * - A legal read-only operation is placed immediately, because it changes nothing and can only unblock others.
 * - An optional operation must affect the operation placed right after it. Otherwise, the order without it dominates.
 *   Among equivalent optional operations, only the first is tried.
 * - If two configurations differ only in the optional operations used, the one that used more is skipped.
 * - If a chain's next result can no longer become legal, the search backtracks.
 *
 * @see J. M. Wing, C. Gong, "Testing and Verifying Concurrent Objects", J. Parallel Distrib. Comput. 17, 1993
 * @see G. Lowe, "Testing for linearizability", Concurrency Computat.: Pract. Exper. 29(4), 2017
 */
export class Search<State> implements Placement {
  readonly #arrangement: Arrangement;
  readonly #transitions: Transitions<State>;
  readonly #chains: number;
  readonly #seen: ConfigurationSet;
  /** Only built for long searches, because building it takes longer than most searches do. */
  #sources: Sources<State> | undefined;
  readonly #shortSearchSteps: number;
  /** Chain heads packed into words, then the state, then the used optional operations as bits. */
  readonly #configuration: Int32Array;
  readonly #headWord: Int32Array;
  readonly #headUnit: Int32Array;
  readonly #stateWord: number;
  readonly #heads: Int32Array;
  /** Slots in the order they were placed. */
  readonly #placed: Int32Array;
  #placedCount = 0;
  #requiredLeft: number;
  /**
   * The stack frames. Each holds the number of placed operations, the state, the offsets of the next candidate and of
   * the end of the candidates, the previous frame's offset, and then the candidates as (slot, next state).
   */
  #stack: Int32Array = new Int32Array(256);
  /** The offset of the top frame. */
  #frame = none;
  /** The earliest return of an unplaced required operation. Nothing called later can be placed yet. */
  #limit = Infinity;
  #reach = -Infinity;

  /** Model steps taken so far. */
  steps = 0;
  state: SearchState = "paused";

  /** @param shortSearchSteps The number of steps after which dead-end detection starts. */
  constructor(arrangement: Arrangement, transitions: Transitions<State>, shortSearchSteps = 1_000) {
    this.#shortSearchSteps = shortSearchSteps;
    const { chainStart, slots, firstOptional } = arrangement;
    this.#arrangement = arrangement;
    this.#transitions = transitions;
    this.#chains = chainStart.length - 1;
    this.#heads = chainStart.slice(0, this.#chains);
    this.#requiredLeft = arrangement.required;
    this.#placed = new Int32Array(slots);
    this.#headWord = new Int32Array(this.#chains);
    this.#headUnit = new Int32Array(this.#chains);
    let word = 0;
    let shift = 0;
    for (let chain = 0; chain < this.#chains; chain += 1) {
      const length = chainStart[chain + 1]! - chainStart[chain]! - 1;
      const bits = 32 - Math.clz32(length);
      if (shift + bits > 32) {
        word += 1;
        shift = 0;
      }
      this.#headWord[chain] = word;
      this.#headUnit[chain] = 1 << shift;
      shift += bits;
    }
    this.#stateWord = word + 1;
    const bitWords = (slots - firstOptional + 31) >> 5;
    this.#configuration = new Int32Array(this.#stateWord + 1 + bitWords);
    this.#seen = new ConfigurationSet(this.#stateWord + 1, bitWords);
    this.#enter(transitions.initial, none);
  }

  /** The latest return time that any order reached. No order places an operation that was called after it. */
  get reach(): number {
    return this.#reach;
  }

  /** The order found, as indexes into the history. */
  get order(): number[] {
    return Array.from(this.#placed.subarray(0, this.#placedCount), (slot) => this.#arrangement.operation[slot]!);
  }

  /** Continues the search until it finishes or `steps` reaches the limit. */
  run(maxSteps: number): SearchState {
    while (this.state === "paused" && this.steps < maxSteps && !this.#transitions.isFull) {
      this.#advance();
      if (this.steps > this.#shortSearchSteps) this.#sources ??= new Sources(this.#arrangement, this.#transitions);
    }
    return this.state;
  }

  /** Tries the top frame's next candidate, or pops the frame. */
  #advance(): void {
    const stack = this.#stack;
    const frame = this.#frame;
    if (frame === none) {
      this.state = "none";
      return;
    }
    this.#undoTo(stack[frame]!);
    const next = stack[frame + 2]!;
    if (next === stack[frame + 3]) {
      this.#frame = stack[frame + 4]!;
      return;
    }
    stack[frame + 2] = next + 2;
    const slot = stack[next]!;
    this.#place(slot);
    this.#enter(stack[next + 1]!, slot >= this.#arrangement.firstOptional ? stack[frame + 1]! : none);
  }

  /**
   * Pushes a frame for the current configuration, unless it can be pruned.
   *
   * @param before The state before the last placed operation if that was optional, otherwise `none`.
   */
  #enter(state: number, before: number): void {
    const stateBeforeOptional = this.#placeReads(state) ? none : before;
    if (this.#requiredLeft === 0) {
      this.state = "found";
      return;
    }
    const frame = this.#frame === none ? 0 : this.#stack[this.#frame + 3]!;
    const from = frame + frameSize;
    const needed = from + 2 * (this.#chains + this.#arrangement.slots - this.#arrangement.firstOptional);
    while (needed > this.#stack.length) this.#stack = grow(this.#stack);
    const required = this.#collectRequired(state, stateBeforeOptional, from);
    if (required === none) return;
    this.#configuration[this.#stateWord] = state;
    if (!this.#seen.add(this.#configuration)) return;
    const stack = this.#stack;
    stack[frame] = this.#placedCount;
    stack[frame + 1] = state;
    stack[frame + 2] = from;
    stack[frame + 3] = this.#collectOptional(state, stateBeforeOptional, required);
    stack[frame + 4] = this.#frame;
    this.#frame = frame;
  }

  /** Places every read-only operation that is legal now. Returns whether there was one. */
  #placeReads(state: number): boolean {
    const { called, readOnly, callClass } = this.#arrangement;
    const heads = this.#heads;
    const before = this.#placedCount;
    for (let limit = -Infinity; ;) {
      const earliest = this.#earliestReturn();
      // More reads can only be unblocked if the limit advances.
      if (earliest === limit) break;
      limit = earliest;
      const count = this.#placedCount;
      for (let chain = 0; chain < this.#chains; chain += 1) {
        let slot = heads[chain]!;
        while (readOnly[slot] === 1 && called[slot]! <= limit) {
          this.steps += 1;
          if (this.#transitions.step(state, callClass[slot]!) === noState) break;
          this.#place(slot);
          slot = heads[chain]!;
        }
      }
      this.#limit = limit;
      if (count === this.#placedCount) break;
    }
    if (this.#limit > this.#reach && this.#limit !== Infinity) this.#reach = this.#limit;
    return this.#placedCount > before;
  }

  isPlaced(slot: number): boolean {
    const { firstOptional, chain } = this.#arrangement;
    return slot >= firstOptional ? this.#isUsed(slot) : slot < this.#heads[chain[slot]!]!;
  }

  #earliestReturn(): number {
    const { returned } = this.#arrangement;
    let earliest = Infinity;
    for (let chain = 0; chain < this.#chains; chain += 1) {
      const time = returned[this.#heads[chain]!]!;
      if (time < earliest) earliest = time;
    }
    return earliest;
  }

  /** Pushes the required operations that can be placed next. Returns the end of the list, or `none` at a dead end. */
  #collectRequired(state: number, before: number, from: number): number {
    const { called, returned, callClass, preference, readOnly, operation } = this.#arrangement;
    const stack = this.#stack;
    const limit = this.#limit;
    const sources = this.#sources?.isEnabled === true ? this.#sources : undefined;
    let to = from;
    for (let chain = 0; chain < this.#chains; chain += 1) {
      const slot = this.#heads[chain]!;
      const isFree = called[slot]! <= limit && readOnly[slot] === 0;
      if (operation[slot] === none || !(isFree || sources !== undefined)) continue;
      this.steps += 1;
      const next = this.#transitions.step(state, callClass[slot]!);
      if (next === noState) {
        if (sources?.canBecomeLegal(state, slot, limit, this) !== false) continue;
        // The contradiction extends up to this operation's return.
        if (returned[slot]! > this.#reach) this.#reach = returned[slot]!;
        return none;
      }
      if (!isFree || this.#isRedundant(before, slot, next)) continue;
      let pos = to;
      for (; pos > from && preference[stack[pos - 2]!]! > preference[slot]!; pos -= 2) {
        stack[pos] = stack[pos - 2]!;
        stack[pos + 1] = stack[pos - 1]!;
      }
      stack[pos] = slot;
      stack[pos + 1] = next;
      to += 2;
    }
    return to;
  }

  /** Pushes the optional operations that can be placed next. Returns the end of the list. */
  #collectOptional(state: number, before: number, from: number): number {
    const { called, callClass, firstOptional, slots, chain, after } = this.#arrangement;
    const stack = this.#stack;
    let to = from;
    for (let slot = firstOptional; slot < slots; slot += 1) {
      if (this.#isUsed(slot) || called[slot]! > this.#limit || this.#heads[chain[slot]!]! < after[slot]!) continue;
      if (this.#hasEarlierOfClass(slot, this.#limit)) continue;
      this.steps += 1;
      const next = this.#transitions.step(state, callClass[slot]!);
      if (next === noState || next === state || this.#isRedundant(before, slot, next)) continue;
      stack[to] = slot;
      stack[to + 1] = next;
      to += 2;
    }
    return to;
  }

  /** Checks whether the last optional operation makes no difference to the operation in the slot. */
  #isRedundant(before: number, slot: number, next: number): boolean {
    if (before === none) return false;
    this.steps += 1;
    return this.#transitions.step(before, this.#arrangement.callClass[slot]!) === next;
  }

  #hasEarlierOfClass(slot: number, limit: number): boolean {
    const { previousOfClass, called, chain, after } = this.#arrangement;
    for (let other = previousOfClass[slot]!; other !== none; other = previousOfClass[other]!) {
      if (this.#isUsed(other) || called[other]! > limit) continue;
      if (this.#heads[chain[other]!]! >= after[other]!) return true;
    }
    return false;
  }

  #isUsed(slot: number): boolean {
    const bit = slot - this.#arrangement.firstOptional;
    return (this.#configuration[this.#stateWord + 1 + (bit >> 5)]! & (1 << (bit & 31))) !== 0;
  }

  #place(slot: number): void {
    this.#placed[this.#placedCount] = slot;
    this.#placedCount += 1;
    this.#move(slot, 1);
  }

  #undoTo(count: number): void {
    while (this.#placedCount > count) {
      this.#placedCount -= 1;
      this.#move(this.#placed[this.#placedCount]!, -1);
    }
  }

  #move(slot: number, direction: 1 | -1): void {
    const { firstOptional, chain } = this.#arrangement;
    if (slot >= firstOptional) {
      const bit = slot - firstOptional;
      this.#configuration[this.#stateWord + 1 + (bit >> 5)]! ^= 1 << (bit & 31);
      return;
    }
    const slotChain = chain[slot]!;
    this.#heads[slotChain]! += direction;
    this.#configuration[this.#headWord[slotChain]!]! += direction * this.#headUnit[slotChain]!;
    this.#requiredLeft -= direction;
  }
}

/** The number of words in a frame's header. */
const frameSize = 5;

function grow(words: Int32Array): Int32Array {
  const larger = new Int32Array(words.length * 2);
  larger.set(words);
  return larger;
}
