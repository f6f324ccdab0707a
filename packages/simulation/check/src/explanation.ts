import { capitalize } from "@fieldbook/kernel/internal";
import { describeOperation } from "./describe-operation.ts";
import type { History, Operation, Value } from "./history.ts";
import type { Evidence } from "./model.ts";
import type { Ordering } from "./ordering.ts";
import { sameValue, showValue } from "./value.ts";

/** The inputs for explaining a core. */
export interface CoreContext {
  /** The history as it was searched. Operations that returned after the contradiction may have been made open. */
  readonly history: History;
  /** The original history. */
  readonly recorded: History;
  /** The indexes of the conflicting operations. */
  readonly core: readonly number[];
  /** Lists the operations in the whole history whose effects a result may depend on. */
  readonly findCauses: (index: number) => readonly number[];
  /** Checks whether two operations are in the same partition. */
  readonly inSamePartition: (a: number, b: number) => boolean;
  readonly ordering: Ordering;
  readonly evidence: Evidence | undefined;
}

/** A sentence, and the operations outside the core that it mentions. */
export interface Explanation {
  readonly message: string;
  readonly mentioned: readonly number[];
  /** True if the sentence already includes the key. */
  readonly hasKey?: true;
}

/** Replaces "process 3" in a sentence with that process's name, if it has one. */
export const nameProcesses = (message: string, getName: (process: number) => string | undefined): string =>
  message.replaceAll(/\bprocess (\d+)/gi, (match, process: string) => getName(Number(process)) ?? match);

const maxListed = 12;

/**
 * Explains in one sentence why a core's operations contradict each other. If no known pattern matches, it just says
 * that no order explains them.
 */
export function explainCore(context: CoreContext): Explanation {
  const { evidence, history, core } = context;
  const found = evidence === undefined ? undefined : new PatternMatcher(context, evidence).explain();
  const { message, mentioned, hasKey } = found ?? { message: explainNoOrder(context), mentioned: [] };
  const key = history[core[0]!]?.key;
  if (hasKey !== true && key !== undefined && core.every((index) => context.inSamePartition(index, core[0]!)))
    return { message: `On key ${showValue(key)}, ${message}`, mentioned };
  return { message: capitalize(message), mentioned };
}

function explainNoOrder({ recorded, core, ordering }: CoreContext): string {
  const orderName = ordering.kind === "real-time" ? "real time" : "process order";
  const listed = core.slice(0, maxListed).map((index) => {
    const operation = recorded[index]!;
    return `${describeOperation(operation)} (process ${operation.process})`;
  });
  if (core.length > maxListed) listed.push("…");
  return `no order of these ${core.length} operations respects ${orderName} and explains every result: ${listed.join(", ")}.`;
}

/** Operations that only read. */
const plainReads = new Set(["read", "get"]);

/** A placeholder index for the write of the initial value. */
const initialWrite = -1;

/**
 * Recognizes common violations. Each pattern relies on the value staying the same from a write until a read that saw
 * it. Anything that shows another value must come before that write or after that read.
 *
 * @see P. B. Gibbons, E. Korach, "Testing Shared Memories", SIAM J. Comput. 26(4), 1997
 */
class PatternMatcher {
  readonly #context: CoreContext;
  readonly #evidence: Evidence;
  /** The only possible source of each value that the core observes. */
  readonly #sources = new Map<number, number>();
  readonly #observations: readonly { index: number; observed: Value }[];

  constructor(context: CoreContext, evidence: Evidence) {
    this.#context = context;
    this.#evidence = evidence;
    this.#observations = context.core.flatMap((index) => {
      const observed = this.#operation(index).outcome === "ok" ? evidence.observes(this.#operation(index)) : undefined;
      return observed === undefined ? [] : [{ index, observed }];
    });
    for (const { index, observed } of this.#observations) {
      const source = this.#findOnlySource(index, observed);
      if (source !== undefined) this.#sources.set(index, source);
    }
  }

  explain(): Explanation | undefined {
    for (const pattern of [
      this.#explainThinAirRead,
      this.#explainOverwritten,
      this.#explainDoubleOverwrite,
      this.#explainReappearedValue,
      this.#explainCrossedReads,
      this.#explainLostWrite,
      this.#explainReorderedAppends,
    ]) {
      for (const { index, observed } of this.#observations) {
        const found = pattern.call(this, index, observed);
        if (found !== undefined) return found;
      }
    }
    return undefined;
  }

  /** Nothing could have written the observed value. */
  #explainThinAirRead(index: number, observed: Value): Explanation | undefined {
    if (this.#isInitial(observed) || this.#context.findCauses(index).length > 0) return undefined;
    const message = `${this.#name(index)} has no source: no operation could have written ${showValue(observed)} before it.`;
    return { message, mentioned: [] };
  }

  /** Another value was present between this value's last write and the start of the read. */
  #explainOverwritten(index: number, observed: Value): Explanation | undefined {
    for (const between of this.#listPredecessors(index)) {
      const visibleValue = this.#visibleValue(between);
      if (visibleValue === undefined || sameValue(visibleValue, observed)) continue;
      const causes = this.#context.findCauses(index).filter((cause) => cause !== between);
      if (!causes.every((cause) => this.#precedes(cause, between))) continue;
      const [cause] = causes;
      if (cause === undefined && plainReads.has(this.#operation(index).f))
        return this.#explainInitialRead(index, observed, between);
      const start = this.#describeSequence(index, between);
      if (cause === undefined)
        return { message: `${start}, and nothing had written ${showValue(observed)}.`, mentioned: [] };
      const last = causes.reduce((a, b) => (this.#operation(a).returned < this.#operation(b).returned ? b : a));
      const interveningAction = this.#isPlainRead(index) ? this.#describeAction(between) : undefined;
      if (interveningAction !== undefined) {
        const since = `after the ${causes.length === 1 ? "" : "last "}${this.#describe(last)} by process ${this.#operation(last).process}`;
        const message = `${this.#describeAction(index)!}, but that value was stale: ${interveningAction} ${since} had finished, and before this read began.`;
        return { message, mentioned: [last] };
      }
      if (causes.length === 1) {
        return { message: `${start}, and that operation ${this.#describeOrder(cause)}.`, mentioned: [cause] };
      }
      const writers = `even the last operation that could have written ${showValue(observed)}`;
      return { message: `${start}, and ${writers}, ${this.#name(last)}, came before that one.`, mentioned: [last] };
    }
    return undefined;
  }

  /** "Process 1 read nothing from key 0, although its write of 1 had been acknowledged." */
  #explainInitialRead(index: number, observed: Value, between: number): Explanation {
    const { process, key } = this.#operation(index);
    const other = this.#operation(between);
    const isSameProcess = other.process === process;
    const valueText = observed === null ? "nothing" : `the initial value ${showValue(observed)}`;
    const from = key === undefined ? "" : ` from key ${showValue(key)}`;
    const before =
      this.#valueAfter(between) === undefined
        ? `${isSameProcess ? "it" : `process ${other.process}`} had already read ${showValue(this.#visibleValue(between)!)}`
        : `${isSameProcess ? "its" : `process ${other.process}'s`} ${this.#describe(between)} had been acknowledged`;
    return { message: `process ${process} read ${valueText}${from}, although ${before}.`, mentioned: [], hasKey: true };
  }

  /** Two operations both observed and overwrote the same write. */
  #explainDoubleOverwrite(index: number, observed: Value): Explanation | undefined {
    const source = this.#sources.get(index);
    if (source === undefined || !this.#replaces(index, observed)) return undefined;
    for (const other of this.#observations) {
      if (other.index <= index || this.#sources.get(other.index) !== source) continue;
      if (!this.#replaces(other.index, observed)) continue;
      const message = `${this.#name(index)} and ${this.#name(other.index)} both overwrote ${this.#describeSource(source)}.`;
      return { message, mentioned: source === initialWrite ? [] : [source] };
    }
    return undefined;
  }

  /** One read's source must come both before and after another's. */
  #explainCrossedReads(index: number): Explanation | undefined {
    const source = this.#sources.get(index);
    if (source === undefined) return undefined;
    for (const earlier of this.#listPredecessors(index)) {
      const other = this.#sources.get(earlier) ?? (this.#valueAfter(earlier) === undefined ? undefined : earlier);
      if (other === undefined || other === source) continue;
      const end = this.#explainPrecedence(source, other);
      if (end === undefined) continue;
      const reads = [earlier, index].map((item) =>
        plainReads.has(this.#operation(item).f) ? this.#describeAction(item) : undefined,
      );
      if (
        source !== initialWrite &&
        other !== initialWrite &&
        !reads.includes(undefined) &&
        this.#precedes(source, other)
      ) {
        const message = `${reads.join(", and later ")}, although ${this.#name(source)} finished before ${this.#name(other)} began.`;
        return { message, mentioned: [source, other] };
      }
      const start = `${this.#describeSequence(index, earlier)}; the former can only have seen ${this.#describeSource(source)}`;
      const middle = other === earlier ? "" : `, the latter ${this.#describeSource(other)}`;
      const mentioned = [source, other].filter((write) => write !== initialWrite);
      return { message: `${start}${middle}, and ${end}.`, mentioned };
    }
    return undefined;
  }

  /** The same write was observed both before and after a different value. */
  #explainReappearedValue(index: number): Explanation | undefined {
    const source = this.#sources.get(index);
    if (source === undefined) return undefined;
    for (const between of this.#listPredecessors(index)) {
      if (between === source || !this.#differs(between, index)) continue;
      const first = this.#listPredecessors(between).find((candidate) => this.#sources.get(candidate) === source);
      const mentioned = source === initialWrite ? [] : [source];
      const both = `both can only have seen ${this.#describeSource(source)}`;
      const [firstAction, middleAction, lastAction] = [first, between, index].map((item) =>
        item === undefined ? undefined : this.#describeAction(item),
      );
      if (
        firstAction !== undefined &&
        middleAction !== undefined &&
        lastAction !== undefined &&
        this.#isPlainRead(index) &&
        source !== initialWrite
      ) {
        const writer = `${showValue(this.#valueAfter(source)!)} was written only once, by process ${this.#operation(source).process}`;
        return {
          message: `${firstAction}, then ${middleAction}, and then ${lastAction} again, although ${writer}.`,
          mentioned,
        };
      }
      if (first !== undefined) {
        const message = `${this.#describeSequence(index, between)}, and that operation ${this.#describeOrder(first)}; the first and the last of the three can only have seen ${this.#describeSource(source)}.`;
        return { message, mentioned };
      }
      if (this.#sources.get(between) === source)
        return { message: `${this.#describeSequence(index, between)}; ${both}.`, mentioned };
    }
    return undefined;
  }

  /** An effect is missing from a result, but nothing in the result could have overwritten it. */
  #explainLostWrite(index: number): Explanation | undefined {
    const evidence = this.#evidence;
    const bases = this.#context.findCauses(index).filter((cause) => evidence.overwrites(this.#operation(cause)));
    for (const missing of this.#listPredecessors(index)) {
      if (evidence.lacks?.(this.#operation(index), this.#operation(missing)) !== true) continue;
      if (!bases.every((base) => this.#precedes(base, missing))) continue;
      if (this.#isPlainRead(index) && this.#operation(missing).f === "append") {
        const { process, input } = this.#operation(missing);
        const before = `process ${process} had appended ${showValue(input)} before that read began`;
        return {
          message: `${this.#describeAction(index)!}, although ${before}, and nothing in the result could have overwritten it.`,
          mentioned: [],
        };
      }
      const message = `${this.#describeSequence(index, missing)}, but its result contains neither that write nor one that could have overwritten it.`;
      return { message, mentioned: [] };
    }
    return undefined;
  }

  /** A result contains two strings in the opposite order from their appends. */
  #explainReorderedAppends(index: number, observed: Value): Explanation | undefined {
    if (typeof observed !== "string" || !this.#isPlainRead(index)) return undefined;
    const appends = this.#context.core.flatMap((append) => {
      const { f, input } = this.#operation(append);
      const at = f === "append" && typeof input === "string" ? observed.indexOf(input) : -1;
      return at >= 0 && observed.lastIndexOf(input as string) === at ? [{ append, at }] : [];
    });
    for (const early of appends) {
      const late = appends.find(({ append, at }) => at < early.at && this.#precedes(early.append, append));
      if (late === undefined) continue;
      const [before, after] = [early, late].map(({ append }) => this.#operation(append));
      const message = `${this.#describeAction(index)!}, although process ${before!.process} had appended ${showValue(before!.input)} before process ${after!.process} appended ${showValue(after!.input)}.`;
      return { message, mentioned: [] };
    }
    return undefined;
  }

  /** Explains why one source definitely came before another, or returns undefined. */
  #explainPrecedence(source: number, other: number): string | undefined {
    if (other === initialWrite) return undefined;
    if (source === initialWrite) return "nothing is older than the initial value";
    if (this.#precedes(source, other)) return `the former write finished before the latter began`;
    for (const [observer, observerSource] of this.#sources) {
      if (observerSource !== source) continue;
      if (observer !== other && this.#precedes(observer, other)) {
        return `${this.#name(observer)}, which saw the former, finished before the latter began`;
      }
      for (const [later, laterSource] of this.#sources) {
        if (laterSource === other && this.#precedes(observer, later)) return this.#describeSequence(later, observer);
      }
    }
    for (const [later, laterSource] of this.#sources) {
      if (laterSource === other && this.#precedes(source, later)) return this.#describeSequence(later, source);
    }
    return undefined;
  }

  /** Returns the only write that a result could have come from, or undefined if there may be several. */
  #findOnlySource(index: number, observed: Value): number | undefined {
    const { core, findCauses } = this.#context;
    const overwriters = core.filter(
      (other) => this.#operation(other).outcome === "ok" && this.#evidence.overwrites(this.#operation(other)),
    );
    const isOverwritten = (cause: number): boolean =>
      overwriters.some((other) => other !== cause && this.#precedes(cause, other) && this.#precedes(other, index));
    const sources = findCauses(index).filter((cause) => !isOverwritten(cause));
    if (this.#isInitial(observed) && !overwriters.some((other) => this.#precedes(other, index)))
      sources.push(initialWrite);
    return sources.length === 1 ? sources[0] : undefined;
  }

  #replaces(index: number, observed: Value): boolean {
    const valueAfter = this.#valueAfter(index);
    return valueAfter !== undefined && !sameValue(valueAfter, observed);
  }

  /** Checks whether an operation shows a different value than a read. */
  #differs(index: number, observer: number): boolean {
    const visibleValue = this.#visibleValue(index);
    const observed = this.#evidence.observes(this.#operation(observer));
    return visibleValue !== undefined && observed !== undefined && !sameValue(visibleValue, observed);
  }

  /** Returns a value that was definitely present when the operation took effect, or right after. */
  #visibleValue(index: number): Value | undefined {
    const valueAfter = this.#valueAfter(index);
    return valueAfter === undefined ? this.#evidence.observes(this.#operation(index)) : valueAfter;
  }

  #valueAfter(index: number): Value | undefined {
    return this.#evidence.leaves(this.#operation(index));
  }

  /** Lists the core's completed operations in the same partition that definitely came earlier. */
  #listPredecessors(index: number): readonly number[] {
    return this.#context.core.filter(
      (other) => this.#operation(other).outcome === "ok" && this.#precedes(other, index),
    );
  }

  /** Checks whether one operation definitely precedes another in the same partition. */
  #precedes(a: number, b: number): boolean {
    const { ordering, inSamePartition } = this.#context;
    return inSamePartition(a, b) && ordering.precedes(this.#operation(a), this.#operation(b));
  }

  #isInitial(value: Value): boolean {
    return sameValue(this.#evidence.initially, value);
  }

  #operation(index: number): Operation {
    return this.#context.history[index]!;
  }

  #describeSequence(later: number, earlier: number): string {
    return `${this.#name(later)} ${this.#describeOrder(earlier)}`;
  }

  #describeOrder(earlier: number): string {
    if (this.#context.ordering.kind === "real-time") return `began after ${this.#name(earlier)} had finished`;
    return `came after ${this.#name(earlier)} in process order`;
  }

  /** Checks for a read that can be explained chronologically. */
  #isPlainRead(index: number): boolean {
    return this.#context.ordering.kind === "real-time" && plainReads.has(this.#operation(index).f);
  }

  /** Returns "process 1 read 2" or "process 0 wrote 3", or undefined for other operations. */
  #describeAction(index: number): string | undefined {
    const { f, process, output, input } = this.#operation(index);
    if (plainReads.has(f)) return `process ${process} read ${showValue(output ?? null)}`;
    if (f === "delete") return `process ${process} deleted it`;
    return f === "write" || f === "put" ? `process ${process} wrote ${showValue(input)}` : undefined;
  }

  #describeSource(source: number): string {
    return source === initialWrite ? "the initial value" : this.#name(source);
  }

  #name(index: number): string {
    return `the ${this.#describe(index)} by process ${this.#operation(index).process}`;
  }

  /** "write of 1", "cas from 1 to 2" */
  #describe(index: number): string {
    const operation = this.#operation(index);
    const observed = this.#evidence.observes(operation);
    const valueAfter = this.#evidence.leaves(operation);
    const values = [valueAfter, observed].filter((value) => value !== undefined).map(showValue);
    const details =
      values.length === 2 ? `from ${values[1]} to ${values[0]}` : `of ${values[0] ?? showValue(operation.input)}`;
    return `${operation.f} ${details}`;
  }
}
