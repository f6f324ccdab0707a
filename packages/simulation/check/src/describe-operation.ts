import type { Operation, Value } from "./history.ts";
import { describeLogOperation } from "./records/log/log-steps.ts";
import { showValue } from "./value.ts";

/** Operations with no input and no result. */
const valuelessOperations = new Set(["acquire", "release", "lock", "unlock", "increment", "decrement"]);

/**
 * Describes an operation briefly: "read → 2", "write 3", "cas 1→2 failed", "get x → null", or "put x 5 → ?". A question
 * mark means that the result is unknown.
 */
export function describeOperation(operation: Operation): string {
  const logDescription = describeLogOperation(operation);
  if (logDescription !== undefined) return logDescription;
  const { f, key, input, output, outcome } = operation;
  const parts = [f];
  const isQuery = input === null && f !== "write" && f !== "put" && !valuelessOperations.has(f);
  if (key !== undefined) parts.push(typeof key === "string" ? key : showValue(key));
  if (f === "cas" && input !== null && typeof input === "object") parts.push(input.map(showValue).join("→"));
  else if (!isQuery && !(valuelessOperations.has(f) && input === null)) parts.push(showValue(input));
  if (outcome === "fail") parts.push("failed");
  else if (outcome === "open" || (isQuery && output === undefined)) parts.push("→ ?");
  else if (output !== undefined && (isQuery || !isAck(output))) parts.push(`→ ${showValue(output)}`);
  return parts.join(" ");
}

/** A plain acknowledgment isn't worth printing. */
const isAck = (output: Value): boolean => output === null || output === true;
