import { UserError } from "@fieldbook/kernel";
import { checkCausal } from "../causal.ts";
import type { CausalVerdict } from "../causal.ts";
import type { History, Value } from "../history.ts";
import { checkLinearizable } from "../linearizable.ts";
import type { SequentialModel } from "../model.ts";
import type { RecordsVerdict } from "../records/single-pass.ts";
import { checkSequential } from "../sequential.ts";
import type { SessionGuarantee } from "../session-guarantee.ts";
import { checkSessionOrder } from "../session-order.ts";
import type { SearchOptions, LinearizabilityVerdict } from "../verdict.ts";

/** The consistency models for single operations, each with its description for a pass and for a violation. */
export const consistencies = {
  linearizable: ["linearizable", "not linearizable"],
  sequential: ["sequentially consistent", "not sequentially consistent"],
  causal: ["causally consistent", "not causally consistent"],
  "read-your-writes": ["read your writes", "a client didn't read its own writes"],
  "monotonic-reads": ["monotonic reads", "a client's reads went back in time"],
  "monotonic-writes": ["monotonic writes", "a client's writes were seen out of order"],
  "writes-follow-reads": ["writes follow reads", "a write was seen before a value that its client had already read"],
} as const;

export type Consistency = keyof typeof consistencies;

/** The verdict on a history. Only search-based verdicts include an order and a step count. */
export type Verdict = LinearizabilityVerdict | CausalVerdict | RecordsVerdict;

export function readConsistency(name: string): Consistency {
  if (Object.hasOwn(consistencies, name)) return name as Consistency;
  const names = Object.keys(consistencies).join(", ");
  throw new UserError(`Unknown consistency model "${name}". --consistency takes one of ${names}.`);
}

/** A model, and the name that the user gave for it. */
export interface ChosenModel {
  readonly name: string;
  readonly model: SequentialModel<Value>;
}

/**
 * @throws UserError if the consistency model only applies to reads and writes, and the data model has other operations.
 */
export function decide(
  history: History,
  { model, name }: ChosenModel,
  consistency: Consistency,
  limit: SearchOptions,
): Verdict {
  if (consistency === "linearizable") return checkLinearizable(history, model, limit);
  if (consistency === "sequential") return checkSequential(history, model, limit);
  if (!["register", "cas-register", "kv"].includes(name)) {
    throw new UserError(
      `--consistency ${consistency} applies to reads and writes: use it with --model register or kv, not with ${name}.`,
    );
  }
  const check = (operations: History, initial: Value): Verdict =>
    consistency === "causal"
      ? checkCausal(operations, { initial })
      : checkSessionOrder(operations, consistency.replaceAll("-", " ") as SessionGuarantee, { initial });
  if (name !== "kv") return check(history, model.initial);
  // The kv model treats null and "" as the same missing value.
  const normalizeEmpty = <Part extends Value | undefined>(value: Part): Part | null => (value === "" ? null : value);
  const normalized = history.map((operation) => {
    return { ...operation, input: normalizeEmpty(operation.input), output: normalizeEmpty(operation.output) };
  });
  return check(normalized, normalizeEmpty(model.initial));
}
