import type { History, Value } from "../history.ts";
import { sameValue } from "../value.ts";
import type { Anomaly, Dependency } from "./anomaly.ts";
import { hasValidOrder } from "./every-order.ts";
import { hasValidVersionOrder } from "./every-version-order.ts";
import { parseStepKind } from "./step.ts";
import { getSteps } from "./step-table.ts";
import { subHistory } from "./sub-history.ts";

interface Access {
  readonly isRead: boolean;
  /** The values written or read. A register's value is a one-element list. */
  readonly values: readonly Value[];
}

/**
 * Verifies an anomaly using only the transactions' reads and writes, independently of the search that found it. A cycle
 * takes time linear in the history. Other ordering anomalies are verified by brute force.
 *
 * @returns A description of the flaw, or undefined if the anomaly is real.
 */
export function flawInAnomaly(history: History, anomaly: Anomaly): string | undefined {
  const { cycle } = anomaly;
  if (cycle !== undefined) return findCycleFlaw(history, cycle, anomaly.transactions);
  return anomaly.violates !== undefined || /^G-|^G2/.test(anomaly.name)
    ? findOrderingFlaw(history, anomaly)
    : findReadFlaw(history, anomaly);
}

const isListAppend = (history: History): boolean =>
  history.some((operation) => getSteps(operation).some((step) => parseStepKind(step) === "append"));

/** Tries every order of the transactions. */
function findOrderingFlaw(history: History, { name, order, transactions, violates }: Anomaly): string | undefined {
  const hasVersionOrder = violates && hasValidVersionOrder(history, transactions, violates, isListAppend(history));
  if (hasVersionOrder !== undefined) return hasVersionOrder ? "the level allows these results" : undefined;
  const { history: subset, finalPrefixes } = subHistory(history, transactions, isListAppend(history));
  const requirements = { isListAppend: isListAppend(history), isSnapshot: name !== "G2-item", order, finalPrefixes };
  return hasValidOrder(subset, requirements) ? "a valid order exists" : undefined;
}

/** Lists one transaction's reads and writes of a key, in order. */
const listAccesses = (history: History, index: number, key: Value): readonly Access[] =>
  getSteps(history[index]!).flatMap((step): readonly Access[] => {
    const [, name = null, value = null] = step as readonly Value[];
    if (!sameValue(name, key)) return [];
    const isRead = parseStepKind(step) === "read";
    if (!isRead) return [{ isRead, values: [value] }];
    if (history[index]!.outcome !== "ok") return [];
    return [{ isRead, values: Array.isArray(value) ? (value as readonly Value[]) : value === null ? [] : [value] }];
  });

const has = (values: readonly Value[], value: Value): boolean => values.some((item) => sameValue(item, value));

const listReads = (history: History, index: number, key: Value): readonly (readonly Value[])[] =>
  listAccesses(history, index, key).flatMap(({ isRead, values }) => (isRead ? [values] : []));

const listWrites = (history: History, index: number, key: Value): readonly Value[] =>
  listAccesses(history, index, key).flatMap(({ isRead, values }) => (isRead ? [] : values));

const listAllReads = (history: History, key: Value): readonly (readonly Value[])[] =>
  [...history.keys()].flatMap((index) => listReads(history, index, key));

function findCycleFlaw(
  history: History,
  cycle: readonly Dependency[],
  transactions: readonly number[],
): string | undefined {
  for (const [index, link] of cycle.entries()) {
    if (link.from !== transactions[index] || link.to !== transactions[(index + 1) % cycle.length])
      return "the cycle doesn't close";
    if (!isProven(history, link)) return `${link.from} doesn't have to come before ${link.to}`;
  }
  return cycle.length < 2 ? "it isn't a cycle" : undefined;
}

function isProven(history: History, { kind, from, to, key = null }: Dependency): boolean {
  const source = history[from]!;
  const target = history[to]!;
  if (kind === "real-time") return source.outcome === "ok" && source.returned < target.called;
  if (kind === "process") return source.outcome === "ok" && source.process === target.process && from < to;
  const later = listWrites(history, to, key);
  if (kind === "wr") {
    return listWrites(history, from, key).some((value) => listReads(history, to, key).some((read) => has(read, value)));
  }
  if (!tookEffect(history, to)) return false;
  // A register only shows its latest value. A write is known to be later if the register was empty, or if its writer
  // read the same value.
  if (!isListAppend(history)) {
    const findWriter = ([value]: readonly Value[]): number =>
      value === undefined ? -1 : history.findIndex((_, index) => has(listWrites(history, index, key), value));
    const replaced = findOverwrittenValue(listAccesses(history, to, key));
    const isReplaced = (read: readonly Value[]): boolean =>
      findWriter(read) === -1 || (replaced !== undefined && findWriter(read) === findWriter(replaced));
    return kind === "rw" && listReads(history, from, key).some(isReplaced);
  }
  if (kind === "rw") return later.some((value) => listReads(history, from, key).some((read) => !has(read, value)));
  return listWrites(history, from, key).some((value) =>
    listAllReads(history, key).some((read) => {
      const position = read.findIndex((item) => sameValue(item, value));
      return position >= 0 && later.some((next) => !has(read.slice(0, position), next));
    }),
  );
}

/** Checks whether a transaction was acknowledged or had one of its writes read. */
export const tookEffect = (history: History, index: number): boolean =>
  history[index]!.outcome === "ok" ||
  getSteps(history[index]!).some((step) => {
    const [, key = null, value = null] = step as readonly Value[];
    return parseStepKind(step) !== "read" && listAllReads(history, key).some((read) => has(read, value));
  });

function findReadFlaw(history: History, anomaly: Anomaly): string | undefined {
  const { name, transactions, key = null, value = null } = anomaly;
  const [first = -1, second = first] = transactions;
  const ownReads = listReads(history, first, key);
  const others = listReads(history, second, key);
  const writers = [...history.keys()].filter((index) => has(listWrites(history, index, key), value));
  const wasRead = ownReads.some((read) => has(read, value));
  const wasAborted = writers.includes(second) && writers.every((index) => history[index]!.outcome === "fail");
  switch (name) {
    case "duplicate-elements":
      return ownReads.some((read) => read.filter((item) => sameValue(item, value)).length > 1)
        ? undefined
        : "no duplicate";
    case "garbage-read":
      return wasRead && writers.length === 0 ? undefined : "the value was written, or not read";
    case "G1a":
      return wasRead && wasAborted ? undefined : "the value wasn't read, or wasn't aborted";
    case "dirty-update": {
      const isOnTop = listAllReads(history, key).some((read) => {
        const position = read.findIndex((item) => sameValue(item, value));
        return position >= 0 && read.slice(position + 1).some((item) => has(listWrites(history, first, key), item));
      });
      return isOnTop && wasAborted ? undefined : "nothing was written on top of an aborted value";
    }
    case "G1b": {
      const isEnd = ownReads.some((read) => read.length > 0 && sameValue(read.at(-1)!, value));
      const written = listWrites(history, second, key);
      const position = written.findIndex((item) => sameValue(item, value));
      return first !== second && isEnd && position >= 0 && position < written.length - 1
        ? undefined
        : "the value wasn't intermediate";
    }
    case "incompatible-order":
      return ownReads.some((entry) => others.some((other) => !isPrefixCompatible(entry, other)))
        ? undefined
        : "the orders agree";
    case "lost-update":
      return isLostUpdate(history, transactions, key)
        ? undefined
        : "they didn't both read and overwrite the same value";
    default:
      return isInternallyInconsistent(listAccesses(history, first, key))
        ? undefined
        : "the transaction is internally consistent";
  }
}

/** Checks whether one list is a prefix of the other. */
const isPrefixCompatible = (a: readonly Value[], b: readonly Value[]): boolean =>
  a.every((item, position) => position >= b.length || sameValue(item, b[position]!));

/** Returns a transaction's last read before its first write. */
function findOverwrittenValue(keyAccesses: readonly Access[]): readonly Value[] | undefined {
  const until = keyAccesses.findIndex(({ isRead }) => !isRead);
  return until > 0 ? keyAccesses[until - 1]!.values : undefined;
}

function isLostUpdate(history: History, transactions: readonly number[], key: Value): boolean {
  const [first, second] = transactions.map((index) =>
    history[index]!.outcome === "ok" ? findOverwrittenValue(listAccesses(history, index, key)) : undefined,
  );
  return new Set(transactions).size === 2 && first !== undefined && second !== undefined && sameValue(first, second);
}

/**
 * Checks a transaction's steps on one key for internal inconsistency. Each read must reflect the previous read plus its
 * own writes since.
 */
function isInternallyInconsistent(steps: readonly Access[]): boolean {
  let base: readonly Value[] | undefined;
  let ownWrites: Value[] = [];
  const all = steps.flatMap(({ isRead, values }) => (isRead ? [] : values));
  let writesSoFar = 0;
  for (const { isRead, values } of steps) {
    if (!isRead) {
      ownWrites.push(...values);
      writesSoFar += 1;
      continue;
    }
    if (all.slice(writesSoFar).some((value) => has(values, value))) return true;
    const expected = base === undefined ? ownWrites : [...base, ...ownWrites];
    const observed = base === undefined ? values.slice(values.length - ownWrites.length) : values;
    if (values.length < ownWrites.length || !sameValue(observed, expected)) return true;
    base = values;
    ownWrites = [];
  }
  return false;
}
