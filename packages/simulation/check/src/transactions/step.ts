import type { Value } from "../history.ts";
import { showValue } from "../value.ts";

/** The kind of a transaction step. */
export type StepKind = "read" | "write" | "append";

/** Checks for an append in a history of registers, or a write in a history of lists. */
export const isOtherWrite = (step: Value, writeKind: "append" | "write"): boolean =>
  parseStepKind(step) === (writeKind === "append" ? "write" : "append");

export function describeOtherWrite(step: Value, writeKind: "append" | "write"): string {
  const [model, other] = writeKind === "append" ? ["list-append", "rw-register"] : ["rw-register", "list-append"];
  return `${model} doesn't support the step ${showValue(step)}. Use ${other}, and don't mix appends with writes`;
}

/** The step names that recorders use. */
const kinds = new Map<Value, StepKind>(
  (
    [
      ["read", ["r", "read", "get"]],
      ["write", ["w", "write", "put", "set"]],
      ["append", ["append", "a"]],
    ] as const
  ).flatMap(([kind, names]) => names.flatMap((name) => [name, `:${name}`].map((text) => [text, kind] as const))),
);

/** Returns the kind of a step such as `[:append 5 1]` or `["r", "x", null]`, or undefined if the value isn't a step. */
export function parseStepKind(step: Value): StepKind | undefined {
  if (step === null || typeof step !== "object" || step.length < 2 || step.length > 3) return undefined;
  const [name = null] = step;
  return kinds.get(name) ?? (typeof name === "string" ? kinds.get(name.toLowerCase()) : undefined);
}
