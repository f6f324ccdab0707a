import type { SystemTally, Violation } from "../systems/system-campaign.ts";
import { mergeSystemTallies } from "../systems/system-campaign.ts";

/** A campaign's results so far. Threads can finish in any order. */
export class Findings {
  #merged: SystemTally;
  #runs: number;
  #violated: number;
  #first: Violation | undefined;
  /** Tallies that are waiting for earlier chunks, keyed by first seed. */
  readonly #pending = new Map<number, SystemTally>();

  constructor(done: SystemTally) {
    this.#merged = done;
    this.#runs = done.runs;
    this.#violated = done.violated;
    this.#first = done.violations[0];
  }

  /** The tally of the contiguous prefix of seeds, from which a campaign can resume. */
  get joined(): SystemTally {
    return this.#merged;
  }

  get runs(): number {
    return this.#runs;
  }

  get violated(): number {
    return this.#violated;
  }

  /** The violation with the lowest seed. */
  get first(): Violation | undefined {
    return this.#first;
  }

  add(tally: SystemTally): void {
    this.#runs += tally.runs;
    this.#violated += tally.violated;
    const [violation] = tally.violations;
    if (violation !== undefined && violation.seed < (this.#first?.seed ?? Infinity)) this.#first = violation;
    this.#pending.set(tally.firstSeed, tally);
    for (let next = this.#takeNext(); next !== undefined; next = this.#takeNext()) {
      this.#merged = mergeSystemTallies(this.#merged, next);
    }
  }

  #takeNext(): SystemTally | undefined {
    const seed = this.#merged.firstSeed + this.#merged.runs;
    const next = this.#pending.get(seed);
    this.#pending.delete(seed);
    return next;
  }
}
