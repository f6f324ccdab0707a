import type { RecordedHistory } from "../read/recorded-history.ts";
import type { TransactionsVerdict } from "../transactions/check-transactions.ts";
import type { ChosenModel, Verdict } from "./consistency.ts";

/** The verdict, with everything needed to report it. */
export interface HistoryVerdict {
  readonly recorded: RecordedHistory;
  readonly model: string;
  /** The sequential model, if the history was checked against one. */
  readonly chosen?: ChosenModel;
  /** The consistency model or isolation level that was checked. Absent if the data model has fixed properties. */
  readonly consistency?: string;
  /** The descriptions of a pass and of a violation. Without the second, the contradiction speaks for itself. */
  readonly words: readonly [holds: string, violated?: string];
  readonly verdict: Verdict;
  /** For transactions, the results at every isolation level. */
  readonly transactions?: TransactionsVerdict;
  /** Set if the verdict is only unknown because no read succeeded. */
  readonly hasOnlyWrites?: true;
  /** Set if the verdict may depend on how the text is read. It explains how to remove the ambiguity. */
  readonly ambiguity?: string;
}
