import { checkCausal } from "./causal.ts";
import type { CausalOptions } from "./causal.ts";
import type { History, Operation } from "./history.ts";
import { PartialOrder } from "./partial-order.ts";
import { isWrite, ReadsFrom } from "./reads-from.ts";
import { sameValue } from "./value.ts";
import type { Contradiction } from "./verdict.ts";

export type CausalMemoryVerdict =
  /** For each process, an order of its own operations and all writes that explains its reads, as history indexes. */
  | { readonly verdict: "holds"; readonly orders: ReadonlyMap<number, readonly number[]> }
  | { readonly verdict: "violated"; readonly contradiction: Contradiction }
  | { readonly verdict: "unknown"; readonly message: string };

export interface CausalMemoryOptions extends CausalOptions {
  /** Whether to shrink a contradiction to as few operations as possible. Default: true. */
  readonly reduce?: boolean;
}

/** The order is stored as a matrix, so memory is quadratic. */
const maxOperations = 1_000;

/**
 * Checks a history of one or more registers for causal memory. Each process must have a single order of its own
 * operations and all writes that respects causality and explains all of its reads.
 *
 * `checkCausal` is weaker, because it allows a different order for each read. The two disagree if a process reads its
 * own value, then another's, then its own again.
 *
 * Values must be unique for each key. The algorithm repeatedly orders every write that precedes a read before the write
 * that the read saw. An order exists unless that creates a cycle.
 *
 * @param history Up to 1,000 reads and writes (or gets and puts), in call order.
 * @throws HistoryError if the history is malformed.
 * @see M. Ahamad et al., "Causal Memory: Definitions, Implementation, and Programming", Distributed Computing 9(1),
 *   1995; CM in A. Bouajjani et al., "On Verifying Causal Consistency", POPL 2017
 */
export function checkCausalMemory(history: History, options: CausalMemoryOptions = {}): CausalMemoryVerdict {
  const causalVerdict = checkCausal(history, options);
  if (causalVerdict.verdict === "violated") return { verdict: "violated", contradiction: causalVerdict.contradiction };
  if (causalVerdict.verdict === "unknown") return causalVerdict;
  const orders = findProcessOrders(history, options);
  if (orders === undefined) {
    const message = "Causal memory can only be checked for up to 1,000 operations.";
    return { verdict: "unknown", message };
  }
  if (typeof orders !== "number") return { verdict: "holds", orders };
  const message = `No causal order explains all of process ${orders}'s reads.`;
  const operations = (options.reduce ?? true) ? reduce(history, options) : [...history.keys()];
  return { verdict: "violated", contradiction: { operations, says: message } };
}

/** Returns the orders, the first process that has none, or undefined if there are too many operations. */
function findProcessOrders(
  history: History,
  options: CausalOptions,
): ReadonlyMap<number, readonly number[]> | number | undefined {
  const reads = new ReadsFrom(history, options.initial ?? null);
  const knownReads = new Set(reads.resolvedReads);
  const members = reads.members();
  if (members.length > maxOperations) return undefined;
  const causes = new PartialOrder(members.length);
  const position = new Map(members.map((member, index) => [member, index]));
  const latest = new Map<number, number>();
  for (const [index, member] of members.entries()) {
    const { process, outcome } = history[member]!;
    const previous = latest.get(process);
    if (previous !== undefined) causes.add(previous, index);
    if (outcome === "ok") latest.set(process, index);
  }
  for (const [read, write] of reads.source) causes.add(position.get(write)!, position.get(read)!);

  const orders = new Map<number, readonly number[]>();
  for (const process of latest.keys()) {
    const ownOps = members.flatMap((member, index) => (history[member]!.process === process ? [index] : []));
    const observedReads = ownOps.flatMap((index): readonly ObservedRead[] => {
      const member = members[index]!;
      if (!knownReads.has(member)) return [];
      const write = reads.source.get(member);
      const others = members.flatMap((other, i) =>
        other !== write && isWrite(history[other]!) && hasSameKey(history[other]!, history[member]!) ? [i] : [],
      );
      return [{ read: index, source: write === undefined ? undefined : position.get(write)!, others }];
    });
    const order = causes.copy();
    if (!saturate(order, observedReads)) return process;
    const isVisible = (member: number): boolean => isWrite(history[member]!) || history[member]!.process === process;
    const inOrder = linearize(order, ownOps).map((index) => members[index]!);
    orders.set(process, inOrder.filter(isVisible));
  }
  return orders;
}

const hasSameKey = (a: Operation, b: Operation): boolean => sameValue(a.key ?? null, b.key ?? null);

interface ObservedRead {
  readonly read: number;
  /** The write that was read, or undefined for the initial value. */
  readonly source: number | undefined;
  /** All other writes to the key. */
  readonly others: readonly number[];
}

/** Orders every write that precedes a read before that read's source. Returns false if that's impossible. */
function saturate(order: PartialOrder, observedReads: readonly ObservedRead[]): boolean {
  for (let changed = true; changed;) {
    changed = false;
    for (const { read, source, others } of observedReads) {
      for (const write of others) {
        if (!order.precedes(write, read)) continue;
        if (source === undefined || order.precedes(source, write)) return false;
        if (order.precedes(write, source)) continue;
        order.add(write, source);
        changed = true;
      }
    }
  }
  return true;
}

/** Places each write as late as possible relative to the process's own operations. */
function linearize(order: PartialOrder, ownOps: readonly number[]): readonly number[] {
  const all = order.topologicalOrder();
  const done = new Set<number>();
  for (const index of ownOps) {
    for (const item of all) if (order.precedes(item, index)) done.add(item);
    done.add(index);
  }
  return [...done, ...all.filter((item) => !done.has(item))];
}

/** Shrinks a violation by removing halves, quarters, and so on. Removing a write also removes its reads. */
function reduce(history: History, options: CausalOptions): readonly number[] {
  const { source } = new ReadsFrom(history, options.initial ?? null);
  let remaining: readonly number[] = [...history.keys()];
  for (let size = Math.ceil(remaining.length / 2); size > 0; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < remaining.length;) {
      const removed = new Set(remaining.slice(from, from + size));
      const candidate = remaining.filter((item) => !removed.has(item) && !removed.has(source.get(item) ?? -1));
      if (
        contradicts(
          candidate.map((item) => history[item]!),
          options,
        )
      )
        remaining = candidate;
      else from += size;
    }
  }
  return remaining;
}

const contradicts = (history: History, options: CausalOptions): boolean =>
  checkCausal(history, options).verdict === "violated" || typeof findProcessOrders(history, options) === "number";
