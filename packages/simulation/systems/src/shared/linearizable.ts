import { checkLinearizable, nameProcesses } from "@fieldbook/check";
import type { NamedModel, Value } from "@fieldbook/check";
import type { FinishedRun, Property } from "@fieldbook/engine";

type History = FinishedRun<unknown>["history"];

interface ConsistencyModel {
  readonly id: string;
  readonly description: string;
  /** The message for a run in which the property holds. */
  readonly holds: (history: History) => string;
  /** @param reduce Whether to search for a minimal set of conflicting operations. */
  readonly check: (
    history: History,
    reduce: boolean,
  ) =>
    | { readonly verdict: "holds" }
    | { readonly verdict: "unknown"; readonly message: string }
    | {
        readonly verdict: "violated";
        readonly contradiction: { readonly says: string; readonly operations: readonly number[] };
      };
}

/** Builds a property that runs a consistency checker on the finished history. */
export const createConsistencyProperty = <State>({
  id,
  description,
  holds,
  check,
}: ConsistencyModel): Property<State> => ({
  id,
  description,
  judge({ history }, explain) {
    const result = check(history, explain);
    if (result.verdict === "holds") return { verdict: "holds", message: holds(history) };
    if (result.verdict === "unknown") return { verdict: "unknown", message: result.message };
    // A client that times out continues as a new process, but readers look for the client's name.
    const contradiction = nameProcesses(result.contradiction.says, (process) => {
      const operation = history.find((other) => other.process === process);
      return operation && `c${operation.client + 1}`;
    });
    return { verdict: "violated", message: contradiction, operations: result.contradiction.operations };
  },
});

/** Linearizability with respect to a model from `@fieldbook/check` (Herlihy and Wing 1990). */
export const linearizable = <State>(model: NamedModel<Value>): Property<State> =>
  createConsistencyProperty({
    id: "linearizable",
    description:
      "All operations fit one order that respects real time: an operation that ended comes before any that started later.",
    holds: (history) => `All ${history.length} operations fit a single order.`,
    check: (history, reduce) => checkLinearizable(history, model, { reduce }),
  });
