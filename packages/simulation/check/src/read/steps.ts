import type { Value } from "../history.ts";
import { parseStepKind } from "../transactions/step.ts";
import { sameValue, showValue } from "../value.ts";

/** Checks for a list of steps in Elle's format, such as [[:append 3 1] [:r 3 nil]]. */
export function isTransaction(value: Value | undefined): boolean {
  if (value === undefined || value === null || typeof value !== "object" || value.length === 0) return false;
  return value.every((step) => parseStepKind(step) !== undefined);
}

/** Describes the problem with a list of steps, or returns undefined if it's valid. */
export function validateSteps(value: Value): string | undefined {
  if (value === null || typeof value !== "object" || value[0] === "#map" || value[0] === "#set") {
    return `a transaction is a list of steps, such as [[:append 5 1] [:r 6 nil]]; got ${showValue(value)}`;
  }
  const invalidStep = value.find((step) => parseStepKind(step) === undefined);
  if (invalidStep === undefined) return undefined;
  return `a step is [:r key value], [:w key value], or [:append key value]; got ${showValue(invalidStep)}`;
}

/** Describes the problem with a transaction's completion, which must repeat its steps with the results filled in. */
export function validateCompletion(called: Value, completed: Value): string | undefined {
  const problem = validateSteps(completed);
  if (problem !== undefined) return problem;
  const before = called as readonly Value[];
  const after = completed as readonly Value[];
  if (before.length !== after.length) {
    return `the transaction was invoked with ${before.length} steps but completes with ${after.length}. Record the same steps, with their results`;
  }
  const mismatch = after.findIndex((step, index) => !completesStep(step, before[index]!));
  if (mismatch === -1) return undefined;
  return `the step ${showValue(before[mismatch]!)} is completed with ${showValue(after[mismatch]!)}, which is a different step`;
}

function completesStep(step: Value, called: Value): boolean {
  const kind = parseStepKind(step);
  if (kind !== parseStepKind(called)) return false;
  const [, key = null, value = null] = step as readonly Value[];
  const [, calledKey = null, invoked = null] = called as readonly Value[];
  return sameValue(key, calledKey) && (kind === "read" || sameValue(value, invoked));
}
