import { countWhile } from "./count-while.ts";

/** Prefix sums of increases and decreases by time. Each query takes O(log n). */
export class RunningSums {
  readonly #at: readonly number[];
  readonly #up: number[] = [0];
  readonly #down: number[] = [0];

  constructor(changes: readonly { readonly at: number; readonly amount: number }[]) {
    const sorted = changes.toSorted((a, b) => (a.at === b.at ? 0 : a.at - b.at));
    this.#at = sorted.map(({ at }) => at);
    for (const { amount } of sorted) {
      this.#up.push(this.#up.at(-1)! + Math.max(amount, 0));
      this.#down.push(this.#down.at(-1)! + Math.min(amount, 0));
    }
  }

  sumUntil(time: number, inclusive: boolean): { readonly up: number; readonly down: number } {
    const count = countWhile(this.#at, (at) => at < time || (inclusive && at === time));
    return { up: this.#up[count]!, down: this.#down[count]! };
  }
}
