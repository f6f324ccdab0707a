import type { History } from "../history.ts";
import type { RecordedModel } from "../read/recorded-model.ts";
import type { Contradiction, SearchOptions } from "../verdict.ts";

export type RecordsVerdict = (
  | { readonly verdict: "holds" }
  | { readonly verdict: "violated"; readonly contradiction: Contradiction }
  | { readonly verdict: "unknown"; readonly message: string }
) & {
  /** One sentence for each thing that the verdict doesn't cover. */
  readonly warnings?: readonly string[];
};

/** A guarantee that can be checked directly from the results, without searching for an order of operations. */
export interface RecordsModel extends RecordedModel {
  readonly name: string;
  /** Describes a passing history, such as "every ID was unique". */
  readonly kept: string;
  check(history: History, options?: SearchOptions): RecordsVerdict;
}

/** @param operations Indexes into the history, in any order. */
export const violated = (operations: readonly number[], message: string, anomaly?: string): RecordsVerdict => ({
  verdict: "violated",
  contradiction: {
    operations: [...new Set(operations)].sort((a, b) => a - b),
    says: message,
    ...(anomaly === undefined ? {} : { anomaly }),
  },
});
