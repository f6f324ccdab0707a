/** @deprecated Use `RetryBudgetOptions`. */
export type { RetryBudgetOptions as RetryBudgetTerms } from "../retry-budget.ts";

/** @deprecated Use `CustomBackoff`. */
export type { CustomBackoff as OwnBackoff } from "../graph/clients/custom-backoff.ts";

/** @deprecated Use `Caveat`. */
export type { Caveat as Doubt } from "../fit/caveats.ts";

/** @deprecated Use `Mitigation`. */
export type { Mitigation as Remedy } from "../fit/mitigations.ts";
