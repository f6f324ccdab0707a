import type { History } from "./history.ts";
import type { Evidence, SequentialModel } from "./model.ts";
import type { Ordering } from "./ordering.ts";
import { getPartitionKey } from "./partitions.ts";
import { Search } from "./search/search.ts";
import { Transitions } from "./search/transitions.ts";
import type { ValueKey } from "./value.ts";

/** The step budget for shrinking. If it runs out, the contradiction is larger than necessary. */
const maxShrinkSteps = 2_000_000;
const firstWindow = 16;

/**
 * Shrinks a set of operations with no legal order to a small unsatisfiable core.
 *
 * An operation is only removed if that can't create a new contradiction: if the whole history had a legal order, the
 * core would too. That's guaranteed when the core includes every operation whose effect one of its results may depend
 * on. To see why, take the legal order and delete everything else. Nothing between a result and the effects it depends
 * on was needed. An effect doesn't count if an operation in the core definitely overwrote it before the read began.
 *
 * In the returned core, no further chunk can be removed, and neither can any single operation, unless the budget ran
 * out.
 */
export class Core<State> {
  readonly history: History;
  readonly #all: readonly number[];
  readonly #model: SequentialModel<State>;
  readonly #ordering: Ordering;
  readonly #transitions: Transitions<State>;
  readonly #causes: readonly number[];
  readonly #partitions = new Map<number, ValueKey>();
  readonly #causeCache = new Map<number, readonly number[]>();
  #stepsLeft = maxShrinkSteps;

  /** @param all Operation indexes, in call order. */
  constructor(history: History, all: readonly number[], model: SequentialModel<State>, ordering: Ordering) {
    this.history = history;
    this.#all = all.filter((index) => history[index]!.outcome !== "fail");
    this.#model = model;
    this.#ordering = ordering;
    this.#transitions = new Transitions(model);
    for (const index of this.#all) this.#partitions.set(index, getPartitionKey(model, history[index]!));
    this.#causes = this.#all.filter((index) => !this.#isReadOnly(index));
  }

  /** @returns The core's indexes in ascending order, or undefined if no contradiction was found within the budget. */
  find(): readonly number[] | undefined {
    let core = this.#latestContradiction();
    if (core === undefined) return undefined;
    for (let size = core.length >> 1; size >= 1; size = Math.min(size, core.length) >> 1) {
      core = this.#withoutChunks(core, size);
    }
    // Removing one operation may make an earlier one removable.
    for (let previousSize = Infinity; core.length < previousSize && this.#stepsLeft > 0;) {
      previousSize = core.length;
      core = this.#withoutChunks(core, 1);
    }
    return core;
  }

  /** Tries the last 16, 32, 64, … operations, because most contradictions are short. */
  #latestContradiction(): readonly number[] | undefined {
    for (let size = firstWindow; ; size *= 2) {
      const window = size < this.#all.length ? this.pruneUnsupported(this.#all.slice(-size)) : this.#all;
      if (this.#contradicts(window)) return window;
      if (size >= this.#all.length || this.#stepsLeft <= 0) return undefined;
    }
  }

  /** Checks that these operations definitely have no legal order. */
  #contradicts(indexes: readonly number[]): boolean {
    if (indexes.length === 0 || this.#stepsLeft <= 0) return false;
    const search = new Search(this.#ordering.arrange(this.history, indexes, this.#transitions), this.#transitions);
    const state = search.run(this.#stepsLeft);
    this.#stepsLeft -= search.steps + indexes.length;
    return state === "none";
  }

  #withoutChunks(initial: readonly number[], size: number): readonly number[] {
    let core = initial;
    for (let from = 0; from < core.length && this.#stepsLeft > 0;) {
      const chunk = new Set(core.slice(from, from + size));
      const smaller = this.pruneUnsupported(core.filter((index) => !chunk.has(index)));
      if (smaller.length < core.length && this.#contradicts(smaller)) core = smaller;
      else from += size;
    }
    return core;
  }

  /** Removes the operations whose results may depend on an effect outside the set. */
  pruneUnsupported(indexes: readonly number[]): readonly number[] {
    const { evidence } = this.#model;
    let remaining = indexes;
    if (evidence === undefined) {
      const inside = new Set(remaining);
      return this.#causes.every((cause) => inside.has(cause)) ? remaining : [];
    }
    for (;;) {
      const inside = new Set(remaining);
      const smaller = remaining.filter((index) => this.#isSupported(index, inside, evidence));
      if (smaller.length === remaining.length) return remaining;
      remaining = smaller;
    }
  }

  #isSupported(index: number, inside: ReadonlySet<number>, evidence: Evidence): boolean {
    return this.findCauses(index).every(
      (cause) => inside.has(cause) || this.#isOverwritten(cause, index, inside, evidence),
    );
  }

  #isOverwritten(cause: number, observer: number, inside: ReadonlySet<number>, evidence: Evidence): boolean {
    const { precedes } = this.#ordering;
    for (const index of inside) {
      const between = this.history[index]!;
      if (between.outcome !== "ok" || !evidence.overwrites(between) || !this.inSamePartition(index, cause)) continue;
      if (precedes(this.history[cause]!, between) && precedes(between, this.history[observer]!)) return true;
    }
    return false;
  }

  /** Checks whether two operations are in the same partition. */
  inSamePartition(a: number, b: number): boolean {
    return this.#partitions.get(a) === this.#partitions.get(b);
  }

  /** Lists the operations whose effects a result may depend on, whether or not they're in the core. */
  findCauses(index: number): readonly number[] {
    const cached = this.#causeCache.get(index);
    if (cached !== undefined) return cached;
    const { evidence } = this.#model;
    const observer = this.history[index]!;
    const causes = this.#causes.filter((cause) => {
      const operation = this.history[cause]!;
      if (cause === index || !this.inSamePartition(cause, index)) return false;
      return (evidence?.restsOn(observer, operation) ?? true) && !this.#ordering.precedes(observer, operation);
    });
    this.#causeCache.set(index, causes);
    return causes;
  }

  #isReadOnly(index: number): boolean {
    return this.#transitions.isReadOnly(this.#transitions.classify(this.history[index]!));
  }
}
