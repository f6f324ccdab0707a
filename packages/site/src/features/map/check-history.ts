import {
  checkCausalMemory,
  checkIsolation,
  checkLinearizable,
  checkSequential,
  checkSession,
  checkWritersOrder,
  keyValueMap,
} from "@fieldbook/lab";
import type { History, Isolation, Operation, SessionGuarantee, Transaction } from "@fieldbook/lab";
import type { ExampleOperation } from "./edge.ts";
import type { ModelId } from "./models.ts";

/** The steps of one operation that take effect at the same instant. Empty for a rollback. */
export interface OrderedEvent {
  readonly operationIndex: number;
  readonly steps: readonly number[];
}

/** An order that explains the responses, for everyone, for one person, or for one replica. */
export interface Explanation {
  /**
   * The index of an operation by the person or replica that sees this order. Absent if everyone sees the same order.
   */
  readonly of?: number;
  readonly kind: "order" | "copy";
  readonly events: readonly OrderedEvent[];
}

/** A model's verdict on a history: the orders that explain it, or the operations that fit no order. */
export type HistoryVerdict =
  | { readonly allowed: true; readonly explanations: readonly Explanation[] }
  | { readonly allowed: false; readonly marked: readonly number[] };

/**
 * Checks whether a model allows a history.
 *
 * @throws Error if the checkers can't decide
 */
export function checkHistory(history: readonly ExampleOperation[], model: ModelId): HistoryVerdict {
  switch (model) {
    case "strict-serializable":
    case "serializable":
    case "snapshot-isolation":
    case "repeatable-read":
    case "read-committed":
    case "read-uncommitted":
      return checkTransactions(history, model.replaceAll("-", " ") as Isolation);
    case "linearizable":
    case "sequential":
    case "causal":
    case "one-writers-order":
      return checkSingleSteps(history, model);
    case "read-your-writes":
    case "monotonic-reads":
    case "monotonic-writes":
    case "writes-follow-reads":
      return checkReplicas(history, model.replaceAll("-", " ") as SessionGuarantee);
    case "eventual":
      return checkReplicas(history, undefined);
  }
}

const listPeople = (history: readonly ExampleOperation[]): readonly string[] => [
  ...new Set(history.map(({ who }) => who)),
];

const toTransactions = (history: readonly ExampleOperation[]): readonly Transaction[] =>
  history.map(({ who, from, to, steps, aborted = false }) => ({
    process: listPeople(history).indexOf(who),
    called: from,
    returned: to,
    steps,
    aborted,
  }));

/** An undecided check is an error, never a verdict. */
const createUndecidedError = (reason: string): Error =>
  new Error(`The map has a history that the checkers can't decide: ${reason}`);

function checkTransactions(history: readonly ExampleOperation[], level: Isolation): HistoryVerdict {
  const result = checkIsolation(toTransactions(history), level);
  if (result.verdict === "unknown") throw createUndecidedError(result.message);
  if (result.verdict === "violated") return { allowed: false, marked: [...history.keys()] };
  const events = result.order.map(({ transaction, steps }) => ({ operationIndex: transaction, steps }));
  return { allowed: true, explanations: [{ kind: "order", events }] };
}

/** Converts each step to a separate operation, dividing up its parent's time span. */
function toSingleSteps(history: readonly ExampleOperation[]): {
  readonly operations: History;
  readonly events: readonly OrderedEvent[];
} {
  const all = history.flatMap(({ who, from, to, steps }, operationIndex) =>
    steps.map(({ f, key, value }, step) => {
      const getStepTime = (position: number): number => from + ((to - from) * position) / steps.length;
      const operation: Operation = {
        process: listPeople(history).indexOf(who),
        f,
        key,
        input: f === "write" ? value : null,
        output: f === "write" ? true : value,
        called: getStepTime(step),
        returned: getStepTime(step + 1),
        outcome: "ok",
      };
      return { operation, event: { operationIndex, steps: [step] } };
    }),
  );
  const inOrder = all.toSorted((a, b) => a.operation.called - b.operation.called);
  return { operations: inOrder.map(({ operation }) => operation), events: inOrder.map(({ event }) => event) };
}

function checkSingleSteps(
  history: readonly ExampleOperation[],
  model: "linearizable" | "sequential" | "causal" | "one-writers-order",
): HistoryVerdict {
  const { operations, events } = toSingleSteps(history);
  const result = {
    linearizable: () => checkLinearizable(operations, keyValueMap),
    sequential: () => checkSequential(operations, keyValueMap),
    causal: () => checkCausalMemory(operations),
    "one-writers-order": () => checkWritersOrder(operations, keyValueMap),
  }[model]();
  if (result.verdict === "unknown") throw createUndecidedError(result.message);
  if (result.verdict === "violated") {
    const marked = result.contradiction.operations.map((index) => events[index]!.operationIndex);
    return { allowed: false, marked: [...new Set(marked)] };
  }
  const toEvents = (order: readonly number[]): readonly OrderedEvent[] => order.map((index) => events[index]!);
  if ("order" in result) return { allowed: true, explanations: [{ kind: "order", events: toEvents(result.order) }] };
  // A person who only writes has no reads to explain.
  const readers = [...result.orders].filter(([process]) =>
    operations.some((operation) => operation.process === process && operation.f === "read"),
  );
  const explanations = readers.map(([process, order]): Explanation => {
    const of = events[operations.findIndex((operation) => operation.process === process)]!.operationIndex;
    return { kind: "order", of, events: toEvents(order) };
  });
  return { allowed: true, explanations };
}

function checkReplicas(history: readonly ExampleOperation[], guarantee: SessionGuarantee | undefined): HistoryVerdict {
  const result = checkSession(toTransactions(history), guarantee);
  if (result.verdict === "unknown") throw createUndecidedError(result.message);
  if (result.verdict === "violated") return { allowed: false, marked: [...history.keys()] };
  const explanations = [...result.known].map(([reader, writes]): Explanation => ({
    kind: "copy",
    of: reader,
    events: writes.map((operationIndex) => ({ operationIndex, steps: [...history[operationIndex]!.steps.keys()] })),
  }));
  return { allowed: true, explanations };
}
