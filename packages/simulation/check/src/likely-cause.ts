import { capitalize } from "@fieldbook/kernel/internal";
import type { History, Operation, Value } from "./history.ts";
import type { Evidence, SequentialModel } from "./model.ts";
import { unorderedQueue } from "./models/queue.ts";
import { getPartitionKey } from "./partitions.ts";
import { sameValue, showValue } from "./value.ts";
import type { Contradiction } from "./verdict.ts";

/**
 * Looks for a recording error that would explain a contradiction: a "failed" write whose value was read, a number
 * that's read back as a string, or a value from before the history began.
 *
 * @returns Undefined if there's no sign of one.
 */
export function likelyCause<State>(
  history: History,
  model: SequentialModel<State>,
  { operations }: Contradiction,
): Contradiction | undefined {
  const evidence = isCollection(history) ? collectionEvidence : model.evidence;
  if (evidence === undefined) return undefined;
  for (const index of operations) {
    const operation = history[index]!;
    if (operation.outcome !== "ok") continue;
    const others = [...history.keys()].filter((other) => {
      return other !== index && getPartitionKey(model, history[other]!) === getPartitionKey(model, operation);
    });
    for (const value of listObservedValues(operation, evidence)) {
      const cause = findCause({ history, operation, value, others, evidence });
      if (cause !== undefined) return cause;
    }
  }
  return suggestUnorderedQueue(history, model, operations);
}

/** A FIFO queue and an unordered queue have the same operations, so the wrong model may have been inferred. */
function suggestUnorderedQueue<State>(
  history: History,
  model: SequentialModel<State> & { readonly name?: string },
  operations: readonly number[],
): Contradiction | undefined {
  if (model.name !== "fifo-queue" || operations.length === 0) return undefined;
  const partition = getPartitionKey(model, history[operations[0]!]!);
  const samePartition = [...history.keys()].filter((index) => getPartitionKey(model, history[index]!) === partition);
  if (unorderedQueue.refute!(history, samePartition, "real-time") !== undefined) return undefined;
  const message = "If this queue doesn't guarantee order, use the unordered-queue model.";
  return { operations: [], says: message };
}

interface CauseContext {
  readonly history: History;
  /** An operation that observes a value. */
  readonly operation: Operation;
  readonly value: Value;
  /** The other operations in the same partition. */
  readonly others: readonly number[];
  readonly evidence: Evidence;
}

function findCause({ history, operation, value, others, evidence }: CauseContext): Contradiction | undefined {
  const initial = evidence.initially;
  if (sameValue(value, initial) && value !== null) return undefined;
  const writes = others.filter((other) => evidence.leaves(history[other]!) !== undefined);
  const sources = writes.filter((other) => sameValue(evidence.leaves(history[other]!)!, value));
  if (sources.some((other) => history[other]!.outcome !== "fail")) return undefined;
  const failed = sources.find((other) => history[other]!.called <= operation.returned);
  if (failed !== undefined) {
    const { f, process } = history[failed]!;
    const message =
      `The ${f} of ${showValue(value)} by process ${process} was recorded as failed, but its value was read later. ` +
      `A call that timed out may still take effect, so record it as "info", not as "fail".`;
    return { operations: [failed], says: message };
  }
  const looksEqual = (other: Value): boolean => typeof other !== typeof value && String(other) === String(value);
  const lookalike = writes.find((other) => looksEqual(evidence.leaves(history[other]!)!));
  if (lookalike !== undefined || looksEqual(initial)) {
    const writtenValue = lookalike === undefined ? initial : evidence.leaves(history[lookalike]!)!;
    const message = `${capitalize(describe(value))} was read, but ${describe(writtenValue)} was written. Record both with the same type.`;
    return { operations: lookalike === undefined ? [] : [lookalike], says: message };
  }
  // A string built by appends was never written as a whole.
  const isBuilt = others.some((other) => history[other]!.f === "append" && history[other]!.outcome !== "fail");
  if (isBuilt) return undefined;
  if (value === null) {
    const message =
      "The history may use null for “unknown result,” as some Jepsen tests do. Here, null means there was no value, so omit unknown results.";
    return operation.f === "read" || operation.f === "get" ? { operations: [], says: message } : undefined;
  }
  const isFirst = !writes.some(
    (other) => history[other]!.outcome === "ok" && history[other]!.returned < operation.called,
  );
  if (!isFirst) return undefined;
  const start = writes.length === 0 ? "The history has no writes" : "Nothing had been written by then";
  const message = `${start}. If ${showValue(value)} existed before the history began, set it as the initial value.`;
  return { operations: [], says: message };
}

const describe = (value: Value): string =>
  `${typeof value === "string" ? "the string" : typeof value === "number" ? "the number" : "the value"} ${showValue(value)}`;

function listObservedValues(operation: Operation, evidence: Evidence): readonly Value[] {
  const observed = evidence.observes(operation);
  if (evidence !== collectionEvidence || observed === null || typeof observed !== "object")
    return observed === undefined ? [] : [observed];
  return observed[0] === "#set" ? observed.slice(1) : observed;
}

const insertOperations = new Set(["enqueue", "add"]);

/** Queues and sets return the values that were added. Other models need `evidence` to trace a value's source. */
const isCollection = (history: History): boolean =>
  history.some(({ f }) => f === "enqueue") ||
  (history.some(({ f }) => f === "add") && history.some(({ f, output }) => f === "read" && Array.isArray(output)));

const collectionEvidence: Evidence = {
  initially: null,
  restsOn: () => true,
  overwrites: () => false,
  observes: ({ f, output }) => (insertOperations.has(f) ? undefined : output),
  leaves: ({ f, input }) => (insertOperations.has(f) ? input : undefined),
};
