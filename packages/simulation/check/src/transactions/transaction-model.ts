import type { Value } from "../history.ts";
import type { RecordedModel } from "../read/recorded-model.ts";
import { describeOtherWrite, isOtherWrite } from "./step.ts";

/** The data types for transactions: append-only lists, or read-write registers. */
export type TransactionModelName = "list-append" | "rw-register";

const operations = { txn: "steps" } as const;

function createModel(name: TransactionModelName, writeKind: "append" | "write"): RecordedModel {
  const findInputProblem = (_: string, steps: Value): string | undefined => {
    const other = Array.isArray(steps)
      ? (steps as readonly Value[]).find((step) => isOtherWrite(step, writeKind))
      : undefined;
    return other === undefined ? undefined : describeOtherWrite(other, writeKind);
  };
  return { name, initial: null, operations, inputProblem: findInputProblem };
}

/** The information needed to read each kind of transactional history. */
export const transactionModels: Readonly<Record<TransactionModelName, RecordedModel>> = {
  "list-append": createModel("list-append", "append"),
  "rw-register": createModel("rw-register", "write"),
};
