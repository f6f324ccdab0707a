import type { History, Operation } from "../history.ts";
import { parseStepKind } from "../transactions/step.ts";
import { getSteps } from "../transactions/step-table.ts";
import { grouped } from "../verdict.ts";

/** The parts of a history that couldn't affect its verdict. */
export interface Coverage {
  readonly warnings: readonly string[];
  /** Set if a pass wouldn't cover the whole history. It explains why. */
  readonly vacuousReason?: string;
  /** Whether that reason is that writes succeeded, but no read did. */
  readonly hasOnlyWrites?: true;
}

/** Operations in the built-in models whose whole purpose is their result. */
const queries = new Set(["read", "get", "contains", "dequeue", "pop", "generate", "poll"]);

const blindWrites = new Set([
  "write",
  "put",
  "append",
  "delete",
  "add",
  "remove",
  "increment",
  "decrement",
  "enqueue",
  "push",
  "transfer",
]);

export const recordResultsHint =
  'Put the result in "value", or in "output" if each record is a whole operation. Record null if there was no value, and "info" if the result is unknown.';

const noReads = "No read succeeded, so there are no results to compare with the writes. End the test with a read.";

function isBlindOrUnsuccessful(operation: Operation): boolean {
  const { f, outcome } = operation;
  if (outcome !== "ok" || blindWrites.has(f)) return true;
  return f === "txn" && getSteps(operation).every((step) => (parseStepKind(step) ?? "read") !== "read");
}

const hasNoResult = ({ output }: Operation): boolean => output === undefined;

/**
 * Finds operations that any system would pass, so that they aren't silently counted as checked.
 *
 * @param isCustomModel Whether the user wrote the model. Its `write` or `add` may check its own result, so the history
 *   only needs a successful read if it attempts one.
 */
export function computeCoverage(history: History, isCustomModel: boolean): Coverage {
  if (history.length === 0)
    return { warnings: [], vacuousReason: "Nothing to check: the history has no client operations." };
  if (!history.some(({ outcome }) => outcome === "ok")) {
    return { warnings: [], vacuousReason: "Nothing to check: no operation succeeded." };
  }
  const successfulQueries = history.filter(({ f, outcome }) => outcome === "ok" && queries.has(f));
  const missingResults = successfulQueries.filter(hasNoResult);
  const needsRead = !isCustomModel || history.some(({ f }) => queries.has(f));
  if (needsRead && history.every(isBlindOrUnsuccessful))
    return { warnings: [], vacuousReason: noReads, hasOnlyWrites: true };
  if (missingResults.length === 0) return { warnings: [] };
  const names = [...new Set(missingResults.map(({ f }) => f))].join(" or ");
  const warnings = [
    `Not checked: ${grouped(missingResults.length)} successful ${names} ${missingResults.length === 1 ? "operation" : "operations"} with no result.`,
  ];
  const problem =
    missingResults.length < successfulQueries.length
      ? `Not every successful ${names} has a result to compare with the model.`
      : `No ${names} has a result, so there's nothing to compare with the model.`;
  return { warnings, vacuousReason: `${problem} ${recordResultsHint}` };
}
