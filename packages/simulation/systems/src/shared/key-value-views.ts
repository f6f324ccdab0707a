import type { TimedOperation } from "@fieldbook/engine";
import type { CallView } from "../lesson.ts";
import { createValueLabeler } from "./value-labeler.ts";

/** Assigns a letter to each value that clients write. */
export const createKeyValueLabeler = (history: readonly TimedOperation[]): ((value: unknown) => string) =>
  createValueLabeler(history, ({ f, input }) =>
    f === "write" ? input : f === "cas" && Array.isArray(input) ? input[1] : undefined,
  );

/** Returns the labels for a register operation. */
export function toKeyValueCallView(
  { f, input, output, outcome }: TimedOperation,
  getLabel: (value: unknown) => string,
): CallView {
  const value = getLabel(Array.isArray(input) ? input[1] : input);
  const [request, response, mark]: readonly [string, string, string] =
    f === "read"
      ? ["reads", getLabel(output) === "" ? "gets nothing" : `gets ${getLabel(output)}`, getLabel(output) || "–"]
      : [f === "cas" ? `writes ${value} if nothing has changed` : `writes ${value}`, `${value} is acked`, "✓"];
  const marks = [f === "read" ? "?" : value] as const;
  if (outcome === "open") return { asks: request, told: "no reply", marks: [...marks, ""] };
  // A compare-and-set that finds a different value reports that and changes nothing.
  if (outcome === "fail" || output === false) return { asks: request, told: "rejected", marks: [...marks, "✗"] };
  return { asks: request, told: response, marks: [...marks, mark] };
}
