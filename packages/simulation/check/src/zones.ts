import type { History } from "./history.ts";
import type { Evidence, SequentialModel } from "./model.ts";
import { valueKey } from "./value.ts";
import type { ValueKey } from "./value.ts";

const none = -1;

/** Several operations wrote the value, so its lifetime is unknown. */
const multipleWrites = -2;

/**
 * One partition's values, in columns, with the operations that bound each value's lifetime.
 *
 * A zone is Gibbons & Korach's cluster of a write and its reads. The value can't change between the zone's first return
 * and its last call, so zones must be ordered. Two zones contradict each other if each one's first return is before the
 * other's last call.
 *
 * @see P. B. Gibbons, E. Korach, "Testing Shared Memories", SIAM J. Comput. 26(4), 1997
 */
export class Zones {
  readonly #history: History;
  /** Each zone's write, `none` for the initial value, or `multipleWrites`. */
  readonly source: Int32Array;
  /** Each zone's first operation to return. The value was present by then. */
  readonly first: Int32Array;
  readonly firstReturn: Float64Array;
  /** Each zone's last operation to be called. The value was still present then. */
  readonly last: Int32Array;
  readonly lastCall: Float64Array;
  /** The zone of each operation in `indexes`, or `none`. */
  readonly zoneOf: Int32Array;
  count = 0;
  /**
   * True if every operation is in exactly one zone. In that case, zones that don't cross prove that an order exists.
   */
  isComplete = true;

  /** Returns undefined if some operation's effect is unknown. */
  static build<State>(history: History, indexes: readonly number[], model: SequentialModel<State>): Zones | undefined {
    if (model.evidence === undefined) return undefined;
    const zones = new Zones(history, indexes.length);
    return zones.#build(indexes, model, model.evidence) ? zones : undefined;
  }

  private constructor(history: History, operations: number) {
    this.#history = history;
    this.source = new Int32Array(operations + 1);
    this.first = new Int32Array(operations + 1).fill(none);
    this.firstReturn = new Float64Array(operations + 1).fill(Infinity);
    this.last = new Int32Array(operations + 1).fill(none);
    this.lastCall = new Float64Array(operations + 1).fill(-Infinity);
    this.zoneOf = new Int32Array(operations).fill(none);
  }

  #build<State>(indexes: readonly number[], model: SequentialModel<State>, evidence: Evidence): boolean {
    const zoneByValue = new Map<ValueKey, number>([[valueKey(evidence.initially), this.#add(none)]]);
    this.firstReturn[0] = -Infinity;
    const isRead = new Uint8Array(indexes.length);
    for (let position = 0; position < indexes.length; position += 1) {
      const index = indexes[position]!;
      const operation = this.#history[index]!;
      if (operation.outcome === "fail") continue;
      isRead[position] = model.readOnly?.(operation) === true ? 1 : 0;
      if (isRead[position] === 1) continue;
      const valueAfter = evidence.leaves(operation);
      if (valueAfter === undefined) return false;
      const key = valueKey(valueAfter);
      const existing = zoneByValue.get(key);
      if (existing === undefined) {
        const zone = this.#add(index);
        zoneByValue.set(key, zone);
        this.#include(zone, index, position);
      } else {
        this.source[existing] = multipleWrites;
        this.isComplete = false;
      }
    }
    for (let position = 0; position < indexes.length; position += 1) {
      const operation = this.#history[indexes[position]!]!;
      if (operation.outcome !== "ok") continue;
      const observed = evidence.observes(operation);
      const zone = observed === undefined ? undefined : zoneByValue.get(valueKey(observed));
      // A write that also observes a value is in two zones, and a read with an unknown result is in none.
      if ((zone === undefined) === (isRead[position] === 1)) this.isComplete = false;
      if (zone !== undefined && this.source[zone] !== multipleWrites) this.#include(zone, indexes[position]!, position);
    }
    return true;
  }

  #add(source: number): number {
    this.source[this.count] = source;
    this.count += 1;
    return this.count - 1;
  }

  #include(zone: number, index: number, position: number): void {
    const { called, returned, outcome } = this.#history[index]!;
    this.zoneOf[position] = zone;
    if (outcome === "ok" && returned < this.firstReturn[zone]!) {
      this.firstReturn[zone] = returned;
      this.first[zone] = index;
    }
    if (called > this.lastCall[zone]!) {
      this.lastCall[zone] = called;
      this.last[zone] = index;
    }
  }

  /** Checks whether a value was definitely present, because it was read or its write was acknowledged. */
  isObserved(zone: number): boolean {
    return this.source[zone] !== multipleWrites && this.last[zone] !== none && this.firstReturn[zone] !== Infinity;
  }

  /** Checks whether the value had to persist for some interval. Otherwise, all of its operations overlap. */
  isLong(zone: number): boolean {
    return this.firstReturn[zone]! < this.lastCall[zone]!;
  }

  /** Finds two zones that contradict each other. */
  findCrossed(): readonly [number, number] | undefined {
    const { firstReturn, lastCall } = this;
    const long: number[] = [];
    for (let zone = 0; zone < this.count; zone += 1) if (this.isObserved(zone) && this.isLong(zone)) long.push(zone);
    long.sort((a, b) => firstReturn[a]! - firstReturn[b]!);
    for (let index = 1; index < long.length; index += 1) {
      if (firstReturn[long[index]!]! < lastCall[long[index - 1]!]!) return [long[index - 1]!, long[index]!];
    }
    // The long zones are now known to be disjoint. A short zone contradicts any long one that encloses it.
    for (let zone = 0; zone < this.count; zone += 1) {
      if (!this.isObserved(zone) || this.isLong(zone)) continue;
      const enclosing = long[this.#countBefore(long, lastCall[zone]!) - 1];
      if (enclosing !== undefined && firstReturn[zone]! < lastCall[enclosing]!) return [enclosing, zone];
    }
    return undefined;
  }

  /** Counts the zones, sorted by first return, whose first return is before `time`. */
  #countBefore(zones: readonly number[], time: number): number {
    let low = 0;
    let high = zones.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.firstReturn[zones[middle]!]! < time) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/**
 * Finds two values that would each have to precede the other, in O(n log n). Finding none doesn't prove that the
 * history holds.
 *
 * @returns A few operations that have no legal order, or undefined.
 */
export function findCrossedZones<State>(
  history: History,
  indexes: readonly number[],
  model: SequentialModel<State>,
): readonly number[] | undefined {
  const zones = Zones.build(history, indexes, model);
  return zones === undefined ? undefined : findCrossedOperations(history, zones);
}

export function findCrossedOperations(history: History, zones: Zones): readonly number[] | undefined {
  const crossed = zones.findCrossed();
  if (crossed === undefined) return undefined;
  const { source, first, firstReturn, last, lastCall } = zones;
  // A single write inside another value's zone is the simplest explanation, if there is one.
  const findEnclosed = (zone: number): number | undefined =>
    source.subarray(0, zones.count).find((index) => {
      if (index < 0 || history[index]!.outcome !== "ok") return false;
      return history[index]!.called > firstReturn[zone]! && history[index]!.returned < lastCall[zone]!;
    });
  const getBounds = (zone: number): readonly number[] => [source[zone]!, first[zone]!, last[zone]!];
  const within = crossed.flatMap((zone) => {
    const index = findEnclosed(zone);
    return index === undefined || index === source[zone] ? [] : [[...getBounds(zone), index]];
  });
  const operations = (within[0] ?? crossed.flatMap(getBounds)).filter((index) => index !== none);
  return [...new Set(operations)].toSorted((a, b) => a - b);
}
