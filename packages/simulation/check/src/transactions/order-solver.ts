import type { Budget } from "./budget.ts";

/** A constraint that one point precedes another. */
export type OrderConstraint = readonly [from: number, to: number];

/** A polygraph: points to order, with required edges and either-or choices. */
export interface OrderProblem {
  readonly size: number;
  readonly required: readonly OrderConstraint[];
  /** At least one constraint in each pair must hold. */
  readonly choices: readonly (readonly [OrderConstraint, OrderConstraint])[];
}

/**
 * Checks for an order that satisfies every required edge and one side of each choice. It propagates forced choices,
 * then branches.
 *
 * @param maxSteps The number of bitset words that this problem may process.
 * @param budget The budget shared by all problems.
 * @returns Undefined if a limit is reached.
 */
export function hasOrder(
  { size, required, choices }: OrderProblem,
  maxSteps: number,
  budget: Budget,
): boolean | undefined {
  const reach = new Reachability(size, { remaining: maxSteps, budget });
  for (const [from, to] of required) if (!reach.add(from, to)) return false;
  const open = new Int32Array(4 * choices.length);
  choices.forEach(([a, b], index) => open.set([...a, ...b], 4 * index));
  return solve(reach, open);
}

/** @param choices Four points each. The first precedes the second, or the third precedes the fourth. */
function solve(reach: Reachability, choices: Int32Array): boolean | undefined {
  let open = choices;
  for (let previousLength = -1; previousLength !== open.length;) {
    previousLength = open.length;
    const undecided = new Int32Array(open.length);
    let length = 0;
    for (let index = 0; index < open.length; index += 4) {
      const from = open[index]!;
      const to = open[index + 1]!;
      const otherFrom = open[index + 2]!;
      const otherTo = open[index + 3]!;
      if (reach.has(from, to) || reach.has(otherFrom, otherTo)) continue;
      if (reach.has(to, from)) {
        if (!reach.add(otherFrom, otherTo)) return false;
      } else if (reach.has(otherTo, otherFrom)) reach.add(from, to);
      else {
        undecided[length] = from;
        undecided[length + 1] = to;
        undecided[length + 2] = otherFrom;
        undecided[length + 3] = otherTo;
        length += 4;
      }
    }
    reach.spend(open.length);
    if (reach.isExhausted) return undefined;
    open = undecided.subarray(0, length);
  }
  if (open.length === 0) return true;
  let isCertain = true;
  for (const at of [0, 2]) {
    const branch = reach.copy();
    branch.add(open[at]!, open[at + 1]!);
    const result = solve(branch, open.subarray(4));
    if (result === true) return true;
    if (result === undefined) isCertain = false;
  }
  return isCertain ? false : undefined;
}

interface Allowance {
  remaining: number;
  readonly budget: Budget;
}

/** A transitive closure, stored as one bitset per point. */
class Reachability {
  readonly #size: number;
  readonly #width: number;
  readonly #rows: Int32Array;
  /** Shared by all copies. */
  readonly #allowance: Allowance;

  constructor(size: number, allowance: Allowance, rows?: Int32Array) {
    this.#size = size;
    this.#width = (size + 31) >> 5;
    this.#rows = rows ?? new Int32Array(size * this.#width);
    this.#allowance = allowance;
  }

  copy(): Reachability {
    this.spend(this.#rows.length);
    return new Reachability(this.#size, this.#allowance, this.#rows.slice());
  }

  get isExhausted(): boolean {
    return this.#allowance.remaining < 0 || this.#allowance.budget.reached !== undefined;
  }

  spend(steps: number): void {
    this.#allowance.remaining -= steps;
    this.#allowance.budget.spend(steps);
  }

  has(from: number, to: number): boolean {
    return (this.#rows[from * this.#width + (to >> 5)]! & (1 << (to & 31))) !== 0;
  }

  /** Adds an edge. Returns false and changes nothing if it would create a cycle. */
  add(from: number, to: number): boolean {
    if (from === to || this.has(to, from)) return false;
    if (this.has(from, to)) return true;
    const rows = this.#rows;
    const width = this.#width;
    let joined = 1;
    for (let point = 0; point < this.#size; point += 1) {
      if (point !== from && !this.has(point, from)) continue;
      if (this.has(point, to)) continue;
      const row = point * width;
      for (let word = 0; word < width; word += 1) rows[row + word]! |= rows[to * width + word]!;
      rows[row + (to >> 5)]! |= 1 << (to & 31);
      joined += 1;
    }
    this.spend(joined * width);
    return true;
  }
}
