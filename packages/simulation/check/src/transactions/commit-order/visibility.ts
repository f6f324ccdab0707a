import { countWhile } from "../../models/count-while.ts";
import type { Budget } from "../budget.ts";
import type { Observations } from "./observations.ts";

/**
 * Defines an isolation level by which earlier transactions must be visible to a read. A read is stale if it returns an
 * older version than one that a visible transaction wrote.
 *
 * @see R. Biswas, C. Enea, "On the Complexity of Checking Transactional Consistency", OOPSLA 2019
 */
export interface VisibilityRule {
  /**
   * - `reads`: the transactions that the reader read from
   * - `reads and writes`: also those whose writes it overwrote
   * - `everything`: all earlier transactions
   * - `everything before an update`: the same, but only for a read whose key the transaction writes next
   */
  readonly sees: "reads" | "reads and writes" | "everything" | "everything before an update";
  /** Only count the steps up to the read, rather than the whole transaction. */
  readonly isIncremental?: true;
  /**
   * The transactions that a visible transaction also makes visible: the ones it read from or overwrote, all earlier
   * ones, or all earlier ones it conflicts with. With `conflicts`, transactions that write also see everything.
   */
  readonly closure?: "reads" | "reads and writes" | "prefix" | "conflicts";
}

/** One step in the reason a transaction is visible. All kinds but `wr` depend on the commit order. */
export interface VisibilityLink {
  readonly from: number;
  readonly to: number;
  readonly kind: "wr" | "ww" | "order";
  /** The key's number, or -1. */
  readonly key: number;
}

export interface StaleRead {
  readonly reader: number;
  readonly key: number;
  /** The transaction whose version was read, or -1 for the initial state. */
  readonly source: number;
  /** A visible transaction that wrote a later version. */
  readonly missed: number;
  /** The path from `missed` to `reader`. */
  readonly path: readonly VisibilityLink[];
}

/** Commits transactions one at a time and checks each one's reads against those committed before it. */
export class CommitLog {
  readonly #observations: Observations;
  readonly #rule: VisibilityRule;
  readonly #position: Int32Array;
  readonly #predecessorsOf: (transaction: number) => readonly number[];
  readonly #budget: Budget;
  /** Each key's committed writers, in commit order. */
  readonly #writers: number[][];
  /** Each key's readers among the committed transactions that write. Only the "conflicts" closure needs them. */
  readonly #readers: number[][] | undefined;

  /**
   * @param position Each node's position in the commit order. It must not change while that node is committed.
   * @param predecessorsOf The nodes that precede a transaction in its session or in real time. Its snapshot includes them.
   */
  constructor(
    observations: Observations,
    rule: VisibilityRule,
    position: Int32Array,
    predecessorsOf: (transaction: number) => readonly number[],
    budget: Budget,
  ) {
    this.#predecessorsOf = predecessorsOf;
    this.#observations = observations;
    this.#rule = rule;
    this.#position = position;
    this.#budget = budget;
    const { keys } = observations.table;
    this.#writers = keys.map(() => []);
    this.#readers = rule.closure === "conflicts" ? keys.map(() => []) : undefined;
  }

  commit(transaction: number): void {
    this.#forEachStack(transaction, (stack) => stack.at(-1) === transaction || stack.push(transaction));
  }

  /** Undoes the latest commit. */
  undo(transaction: number): void {
    this.#forEachStack(transaction, (stack) => stack.at(-1) === transaction && stack.pop());
  }

  /** Finds a read that would be stale if the transaction committed next. */
  findStaleRead(reader: number): StaleRead | undefined {
    const { starts, isWrite, key: keys } = this.#observations.table;
    for (let step = starts[reader]!; step < starts[reader + 1]!; step += 1) {
      const source = isWrite[step] === 1 ? reader : this.#observations.getWriter(step, 0);
      if (source === reader) continue;
      const key = keys[step]!;
      const writers = this.#writers[key]!;
      const oldest = writers[this.#countBefore(writers, source < 0 ? 0 : this.#position[source]! + 1)];
      const path = oldest === undefined ? undefined : this.#findVisible(reader, step, oldest);
      if (path !== undefined) return { reader, key, source, missed: path[0]!.from, path };
    }
    return undefined;
  }

  /** Searches backward from the reader for `oldest` or a later writer of the key that the step read. */
  #findVisible(reader: number, step: number, oldest: number): readonly VisibilityLink[] | undefined {
    const { sees, isIncremental, closure } = this.#rule;
    const { starts, key } = this.#observations.table;
    const createOrderLink = (to: number): VisibilityLink => ({ from: oldest, to, kind: "order", key: -1 });
    if (sees !== "reads" && sees !== "reads and writes") {
      return sees === "everything" || this.#isOverwrittenNext(reader, step) ? [createOrderLink(reader)] : undefined;
    }
    if (closure === "conflicts" && this.#writes(reader)) return [createOrderLink(reader)];
    const floor = this.#position[oldest]!;
    const visible = new Map<number, VisibilityLink>();
    this.#addDependencies(visible, reader, isIncremental === true ? step + 1 : starts[reader + 1]!, sees, floor);
    // A Map's iterator also visits the entries added along the way, so this is a breadth-first search.
    for (const [transaction, link] of visible) {
      if (this.#writes(transaction, key[step])) return tracePath(link, visible);
      if (closure === undefined || closure === "prefix") continue;
      this.#addDependencies(visible, transaction, starts[transaction + 1]!, closure, floor);
    }
    if (closure !== "prefix") return undefined;
    const [later] = visible.values();
    if (later !== undefined) return [createOrderLink(later.from), later];
    const previous = this.#predecessorsOf(reader).find((node) => this.#position[node]! >= floor);
    return previous === undefined
      ? undefined
      : [createOrderLink(previous), { ...createOrderLink(reader), from: previous }];
  }

  /** Adds the transactions from position `floor` on that the steps before `end` depend on. */
  #addDependencies(
    visible: Map<number, VisibilityLink>,
    to: number,
    end: number,
    through: "reads" | "reads and writes" | "conflicts",
    floor: number,
  ): void {
    const { starts, isWrite, key } = this.#observations.table;
    let steps = end - starts[to]!;
    const add = (from: number, kind: VisibilityLink["kind"], step: number): void => {
      steps += 1;
      if (from !== to && !visible.has(from)) visible.set(from, { from, to, kind, key: key[step]! });
    };
    // Reads come first, because they hold in every commit order.
    for (let step = starts[to]!; step < end; step += 1) {
      for (let age = 0; isWrite[step] === 0; age += 1) {
        const writer = this.#observations.getWriter(step, age);
        if (writer < 0 || this.#position[writer]! < floor) break;
        add(writer, "wr", step);
      }
    }
    const addEarlier = (stack: readonly number[], kind: VisibilityLink["kind"], step: number): void => {
      const last = this.#countBefore(stack, this.#position[to]!) - 1;
      for (let index = last; index >= 0 && this.#position[stack[index]!]! >= floor; index -= 1)
        add(stack[index]!, kind, step);
    };
    for (let step = starts[to]!; step < end; step += 1) {
      if (isWrite[step] === 0 || through === "reads") continue;
      addEarlier(this.#writers[key[step]!]!, "ww", step);
      if (through === "conflicts") addEarlier(this.#readers![key[step]!]!, "order", step);
    }
    this.#budget.spend(steps);
  }

  /** Checks whether this is the transaction's last read of the key before its first write to it. */
  #isOverwrittenNext(transaction: number, readStep: number): boolean {
    const { starts, isWrite, key } = this.#observations.table;
    for (let step = starts[transaction]!; step < starts[transaction + 1]!; step += 1) {
      if (key[step] !== key[readStep] || (step <= readStep && isWrite[step] === 0)) continue;
      return step > readStep && isWrite[step] === 1;
    }
    return false;
  }

  /** @param key Any key, by default. */
  #writes(transaction: number, key?: number): boolean {
    const { starts, isWrite, key: keys } = this.#observations.table;
    for (let step = starts[transaction]!; step < starts[transaction + 1]!; step += 1) {
      if (isWrite[step] === 1 && (key === undefined || keys[step] === key)) return true;
    }
    return false;
  }

  #forEachStack(transaction: number, visit: (stack: number[]) => unknown): void {
    const { starts, isWrite, key } = this.#observations.table;
    const readers = this.#readers !== undefined && this.#writes(transaction) ? this.#readers : undefined;
    for (let step = starts[transaction]!; step < starts[transaction + 1]!; step += 1) {
      const stack = (isWrite[step] === 1 ? this.#writers : readers)?.[key[step]!];
      if (stack !== undefined) visit(stack);
    }
  }

  #countBefore(stack: readonly number[], position: number): number {
    return countWhile(stack, (transaction) => this.#position[transaction]! < position);
  }
}

function tracePath(first: VisibilityLink, visible: ReadonlyMap<number, VisibilityLink>): readonly VisibilityLink[] {
  const path: VisibilityLink[] = [];
  for (let link: VisibilityLink | undefined = first; link !== undefined; link = visible.get(link.to)) path.push(link);
  return path;
}
