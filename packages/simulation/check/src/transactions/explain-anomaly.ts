import { capitalize } from "@fieldbook/kernel/internal";
import type { History, Value } from "../history.ts";
import { describeLogOperation } from "../records/log/log-steps.ts";
import { sameValue, showValue } from "../value.ts";
import type { Anomaly, Dependency } from "./anomaly.ts";
import { findDilemma } from "./dilemma.ts";
import { parseStepKind } from "./step.ts";
import { getSteps } from "./step-table.ts";

/** The maximum number of items to print. Long lists show their last items, because that's where they differ. */
const maxListed = 5;

/** Formats a value, shortening a long list to its last elements. */
function formatResult(value: Value): string {
  if (value === null || typeof value !== "object" || value.length <= maxListed) return showValue(value);
  return `[… ${value
    .slice(1 - maxListed)
    .map(showValue)
    .join(" ")}]`;
}

/** Formats the part of a list that leads up to an index. */
function formatPrefix(list: readonly Value[], index: number): string {
  const items = list.slice(Math.max(0, index - 2), index + 1).map(showValue);
  return `[${index > 2 ? "… " : ""}${items.join(" ")}${index + 1 < list.length ? " …" : ""}]`;
}

/** Describes a transaction briefly, such as "append 4 to x, read y → [1 2]". */
export function describeTransaction(history: History, index: number): string {
  const operation = history[index]!;
  const logDescription = describeLogOperation(operation);
  if (logDescription !== undefined) return logDescription;
  const parts = getSteps(operation).map((step) => {
    const [, key = null, value = null] = step as readonly Value[];
    const kind = parseStepKind(step);
    if (kind === "append") return `append ${showValue(value)} to ${formatKey(key)}`;
    if (kind === "write") return `set ${formatKey(key)} to ${showValue(value)}`;
    return `read ${formatKey(key)}${operation.outcome === "ok" ? ` → ${formatResult(value ?? null)}` : ""}`;
  });
  const suffix = { ok: "", fail: " (failed)", open: " (outcome unknown)" }[operation.outcome];
  return `${parts.length === 0 ? "nothing" : parts.join(", ")}${suffix}`;
}

/** Formats a key for a sentence: "x" for ":x", and "key 9" for 9. */
const formatKey = (key: Value): string => (typeof key === "string" ? key.replace(/^:/, "") : `key ${showValue(key)}`);

/**
 * Explains an anomaly in plain language. Its transactions are called T1, T2, and so on, in the order of `transactions`.
 */
export const explainAnomaly = (history: History, anomaly: Anomaly): string =>
  new AnomalyExplainer(history, anomaly).write();

class AnomalyExplainer {
  readonly #history: History;
  readonly #anomaly: Anomaly;

  constructor(history: History, anomaly: Anomaly) {
    this.#history = history;
    this.#anomaly = anomaly;
  }

  write(): string {
    const { cycle } = this.#anomaly;
    if (this.#anomaly.staleReads !== undefined) return this.#explainStaleReads(this.#anomaly.staleReads);
    if (cycle !== undefined) return cycle.length === 2 ? this.#explainPair(cycle) : this.#explainCycle(cycle);
    return this.#explainRead();
  }

  #explainStaleReads(reads: readonly Dependency[]): string {
    const items = reads.slice(0, maxListed).map((read) => this.#describeMissedWrite(read));
    if (reads.length === 1) return `${items[0]!}, but the other transactions show that it should have seen that write.`;
    const more = reads.length > maxListed ? [`and ${reads.length - maxListed} more`] : [];
    return `In every possible commit order, one of these reads is stale: ${[...items, ...more].join("; ")}.`;
  }

  #explainRead(): string {
    const { name, key = null, value = null, transactions } = this.#anomaly;
    const keyName = formatKey(key);
    const item = showValue(value);
    switch (name) {
      case "duplicate-elements":
        return `T1 found ${item} twice in ${keyName}, although it was appended only once.`;
      case "garbage-read":
        return `T1 read ${item} from ${keyName}, but no transaction wrote it.`;
      case "G1a":
        return `T1 read ${item} from ${keyName}, but T2, which wrote it, aborted.`;
      case "G1b":
        return `T1 read ${item} from ${keyName}, an intermediate value: T2 wrote it and then wrote to ${keyName} again.`;
      case "dirty-update":
        return `T1 wrote to ${keyName} on top of ${item}, but T2, which wrote that value, aborted.`;
      case "future-read":
        return `T1 read ${item} from ${keyName} before writing that value itself.`;
      case "incompatible-order":
        return this.#explainOrders(keyName);
      case "internal":
        return this.#explainOwnSteps(keyName, key);
      case "lost-update": {
        const observed = this.#firstRead(transactions[0]!, key);
        const from = observed === undefined ? "the same value of" : `${formatResult(observed)} from`;
        return `T1 and T2 both read ${from} ${keyName} and then wrote to it, so neither saw the other's write.`;
      }
      default:
        return this.#explainNoOrder();
    }
  }

  /** Explains a read that contradicts the transaction's own earlier reads or writes. */
  #explainOwnSteps(keyName: string, key: Value): string {
    const steps = getSteps(this.#history[this.#anomaly.transactions[0]!]!).filter((step) =>
      sameValue((step as readonly Value[])[1] ?? null, key),
    );
    let [observed, written]: [Value | undefined, Value | undefined] = [undefined, undefined];
    for (const step of steps) {
      const value = (step as readonly Value[])[2] ?? null;
      if (parseStepKind(step) !== "read") {
        written = value;
        continue;
      }
      const elements = Array.isArray(value) ? (value as readonly Value[]) : [value];
      if (written !== undefined && !elements.some((item) => sameValue(item, written!))) {
        return `T1 wrote ${showValue(written)} to ${keyName}, but then read ${formatResult(value)} from it.`;
      }
      if (written === undefined && observed !== undefined && !sameValue(observed, value)) {
        return `T1 read ${formatResult(observed)} from ${keyName} and then ${formatResult(value)}, without writing to ${keyName} in between.`;
      }
      [observed, written] = [value, undefined];
    }
    return `T1's read of ${keyName} contradicts its own earlier reads and writes.`;
  }

  /** Explains an anomaly where two writes could be in either order, but neither order works. */
  #explainNoOrder(): string {
    const isListAppend = this.#history.some((operation) =>
      getSteps(operation).some((step) => parseStepKind(step) === "append"),
    );
    const dilemma = findDilemma(this.#history, this.#anomaly, isListAppend);
    if (dilemma === undefined) {
      const names = this.#anomaly.transactions.map((_, position) => `T${position + 1}`);
      return `No order of ${names.slice(0, -1).join(", ")}${names.length > 2 ? "," : ""} and ${names.at(-1)!} explains their reads.`;
    }
    const { first, second, key = null, ifFirst, ifLast } = dilemma;
    const join = (facts: readonly Dependency[]): string =>
      facts.map((fact) => this.#describeDependency(fact)).join(", and ");
    for (const [timing, rest] of [
      [ifLast, ifFirst],
      [ifFirst, ifLast],
    ]) {
      const [fact] = timing!;
      // If one order is ruled out by timing, only the other needs explaining.
      if (timing!.length !== 1 || (fact!.kind !== "real-time" && fact!.kind !== "process")) continue;
      return `${capitalize([...timing!, ...rest!.slice(0, -1)].map((link) => this.#describeDependency(link)).join(", "))}, and yet ${this.#describeDependency(rest!.at(-1)!)}.`;
    }
    const mixed = this.#explainMixedReads(ifFirst, ifLast);
    if (mixed !== undefined) return mixed;
    return (
      `${this.#name(first)} and ${this.#name(second)} both wrote to ${formatKey(key)}, so one of them came first. It wasn't ` +
      `${this.#name(first)}, because ${join(ifFirst)}. It wasn't ${this.#name(second)} either, because ${join(ifLast)}.`
    );
  }

  /** Explains a transaction that read from two others that each wrote both keys. */
  #explainMixedReads(ifFirst: readonly Dependency[], ifLast: readonly Dependency[]): string | undefined {
    const find = (facts: readonly Dependency[], targetKind: Dependency["kind"]): Dependency | undefined =>
      facts.length === 2 ? facts.find(({ kind }) => kind === targetKind) : undefined;
    const late = find(ifFirst, "wr");
    const early = find(ifLast, "wr");
    if (late === undefined || early === undefined || late.to !== early.to) return undefined;
    const hasSameKey = (unseen: Dependency | undefined, { key = null }: Dependency): boolean =>
      unseen !== undefined && sameValue(unseen.key ?? null, key);
    if (!hasSameKey(find(ifFirst, "rw"), early) || !hasSameKey(find(ifLast, "rw"), late)) return undefined;
    const first = this.#name(early.from);
    const second = this.#name(late.from);
    const keys = [early, late].map(({ key = null }) => formatKey(key));
    const observed = [early, late].map(
      ({ from, to, key = null }) => this.#describeObservedWrite(from, to, key) ?? "a value",
    );
    return (
      `${this.#name(late.to)} read ${observed[0]!} from ${keys[0]!}, which ${first} wrote, and ${observed[1]!} from ${keys[1]!}, ` +
      `which ${second} wrote. But ${first} and ${second} both wrote to ${keys[0]!} and ${keys[1]!}, ` +
      `so both values should have come from the one that committed last.`
    );
  }

  #explainOrders(keyName: string): string {
    const [firstReads, secondReads] = this.#anomaly.transactions.map((index) =>
      this.#reads(index, this.#anomaly.key ?? null),
    );
    for (const first of firstReads ?? []) {
      for (const second of secondReads ?? []) {
        const mismatch = first.findIndex(
          (item, position) => position < second.length && !sameValue(item, second[position]!),
        );
        if (mismatch < 0) continue;
        const [observed, otherObserved] = [first, second].map((list) => formatPrefix(list, mismatch));
        return `T1 read ${observed!} from ${keyName}, and T2 read ${otherObserved!}. Lists only grow, so one must be a prefix of the other.`;
      }
    }
    return `T1 and T2 read ${keyName} in orders that contradict each other.`;
  }

  /** Explains a cycle of two transactions. */
  #explainPair(cycle: readonly Dependency[]): string {
    // The missed write is the surprising part, so it goes last.
    const [first, second] = cycle[0]!.kind === "rw" && cycle[1]!.kind !== "rw" ? cycle.toReversed() : cycle;
    if (first!.kind === "rw" && second!.kind === "rw") {
      return `${this.#describeMissedWrite(first!)}, and ${this.#describeMissedWrite(second!)}. In any serial order, the second transaction would have seen the first one's write.`;
    }
    if (second!.kind === "rw")
      return `${capitalize(this.#describeDependency(first!))}, but ${this.#describeMissedWrite(second!)}.`;
    return `${capitalize(this.#describeDependency(first!))}, but ${this.#describeDependency(second!)}. Each would have to come before the other.`;
  }

  #explainCycle(cycle: readonly Dependency[]): string {
    if (cycle.length > maxListed) {
      return `T1 to T${cycle.length} form a cycle: each must have come before the next, and T${cycle.length} before T1.`;
    }
    // The missed write is the surprising part, so it goes last.
    const last = cycle.findLastIndex(({ kind }) => kind === "rw");
    const rotated = [...cycle.slice(last + 1), ...cycle.slice(0, last + 1)];
    const lastLink = rotated.at(-1)!;
    const steps = rotated.slice(0, -1).map((link, index) => {
      const verb = index === 0 ? " came" : "";
      return `${this.#name(link.from)}${verb} before ${this.#name(link.to)} (${this.#describeDependency(link)})`;
    });
    const first = this.#name(lastLink.to);
    const end = this.#name(lastLink.from);
    return `${steps.slice(0, -1).join(", ")}, and ${steps.at(-1)!}. So ${first} came before ${end}, and yet ${this.#describeDependency(lastLink)}.`;
  }

  /** Explains why the dependency's source precedes its target. */
  #describeDependency(link: Dependency): string {
    const { from, to, kind } = link;
    const key = link.key ?? null;
    const first = this.#name(from);
    const second = this.#name(to);
    switch (kind) {
      case "wr":
        return `${second} saw ${this.#describeWrite(from, key, this.#describeObservedWrite(from, to, key))}`;
      case "ww":
        return `${first} wrote to ${formatKey(key)} before ${second}${this.#describeOrderEvidence(from, to, key)}`;
      case "process":
        return `the same client ran ${first} before ${second}`;
      case "real-time":
        return `${first} finished before ${second} began`;
      case "rw":
        return this.#describeMissedWrite(link);
    }
  }

  /** "T1 didn't see T2's append of 3 to x" */
  #describeMissedWrite({ from, to, key = null }: Dependency): string {
    const observed = this.#reads(from, key);
    const writes = this.#writes(to, key);
    const missing = writes.find((item) => observed.some((read) => !read.some((entry) => sameValue(entry, item))));
    const actual = this.#firstRead(from, key);
    const reader = this.#name(from);
    const writer = this.#name(to);
    if (actual === undefined || actual === null || Array.isArray(actual)) {
      return `${reader} didn't see ${this.#describeWrite(to, key, missing === undefined ? undefined : showValue(missing))}`;
    }
    const read = `${reader} read ${showValue(actual)} from ${formatKey(key)}`;
    if (missing === undefined) return `${read} instead of ${writer}'s write`;
    const replaced = this.#firstRead(to, key);
    if (replaced !== undefined && sameValue(replaced, actual)) {
      return `${read}, which ${writer} overwrote with ${showValue(missing)}`;
    }
    const origin = this.#isWritten(key, actual) ? "" : ", which no transaction wrote,";
    return `${read}${origin} instead of ${writer}'s write of ${showValue(missing)}`;
  }

  /** "T2's append of 3 to x" */
  #describeWrite(writer: number, key: Value, value: string | undefined): string {
    const kind = this.#values(writer, key, "append").length > 0 ? "append" : "write";
    return `${this.#name(writer)}'s ${kind}${value === undefined ? "" : ` of ${value}`} to ${formatKey(key)}`;
  }

  /** Quotes a read that shows one transaction's append ahead of another's, or returns "" if there's none. */
  #describeOrderEvidence(earlier: number, later: number, key: Value): string {
    const first = this.#writes(earlier, key);
    const second = this.#writes(later, key);
    const isIn = (writes: readonly Value[], item: Value): boolean => writes.some((write) => sameValue(write, item));
    let partial = "";
    for (const [index, { outcome }] of this.#history.entries()) {
      for (const list of outcome === "ok" ? this.#reads(index, key) : []) {
        const firstIndex = list.findIndex((item) => isIn(first, item));
        if (firstIndex < 0) continue;
        const next = list.find((item, position) => position > firstIndex && isIn(second, item));
        if (next !== undefined) return ` (a read returned ${showValue(list[firstIndex]!)} before ${showValue(next)})`;
        const unseen = second.find((item) => !isIn(list, item));
        if (unseen !== undefined && this.#values(earlier, key, "append").length > 0) {
          partial ||= ` (a read returned ${showValue(list[firstIndex]!)} without ${showValue(unseen)})`;
        }
      }
    }
    return partial;
  }

  #describeObservedWrite(writer: number, reader: number, key: Value): string | undefined {
    const observed = this.#reads(reader, key);
    const item = this.#writes(writer, key).findLast((candidate) =>
      observed.some((read) => read.some((it) => sameValue(it, candidate))),
    );
    return item === undefined ? undefined : showValue(item);
  }

  #name(index: number): string {
    return `T${this.#anomaly.transactions.indexOf(index) + 1}`;
  }

  /** Lists a transaction's reads of a key, each as a list. */
  #reads(index: number, key: Value): readonly (readonly Value[])[] {
    return this.#values(index, key, "read").map((value) => (Array.isArray(value) ? (value as Value[]) : [value]));
  }

  #isWritten(key: Value, value: Value): boolean {
    return [...this.#history.keys()].some((index) => this.#writes(index, key).some((entry) => sameValue(entry, value)));
  }

  #firstRead(index: number, key: Value): Value | undefined {
    return this.#values(index, key, "read")[0];
  }

  #writes(index: number, key: Value): readonly Value[] {
    return [...this.#values(index, key, "append"), ...this.#values(index, key, "write")];
  }

  #values(index: number, key: Value, kind: "read" | "write" | "append"): readonly Value[] {
    return getSteps(this.#history[index]!).flatMap((step) => {
      const [, name = null, value = null] = step as readonly Value[];
      return parseStepKind(step) === kind && sameValue(name, key) ? [value] : [];
    });
  }
}
