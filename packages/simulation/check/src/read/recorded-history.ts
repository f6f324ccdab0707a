import type { TextLocation } from "../history-error.ts";
import type { History, Value } from "../history.ts";
import type { ModelName } from "../models/models.ts";
import type { RecordsModelName } from "../records/records-models.ts";
import type { TransactionModelName } from "../transactions/transaction-model.ts";
import type { Limit, SearchOptions } from "../verdict.ts";
import type { PossibleKeys } from "./possible-keys.ts";
import type { RecordedModel } from "./recorded-model.ts";

/** A history's file format. */
export type HistoryForm = "EDN" | "JSON" | "CSV" | "console log" | "PolySI" | "dbcop";

export interface ReadOptions {
  /** The model that the history will be checked against. It defines the operations and their inputs. */
  readonly model: ModelName | TransactionModelName | RecordsModelName | RecordedModel;
  /**
   * How to order events that have equal times and no indexes: by file order ("in order", the default), or as concurrent
   * ("overlap").
   */
  readonly equalTimes?: "in order" | "overlap";
  /** Declares that no unrecognized field is the key. */
  readonly singleKey?: boolean;
  /** Stops reading early, like `SearchOptions.isOver`. */
  readonly isOver?: SearchOptions["isOver"];
}

/** A way to read an ambiguous text other than the default one. */
export interface Reading extends Pick<ReadOptions, "equalTimes"> {
  /** Whether to order events by time even though they have indexes. */
  readonly byTime?: true;
  /** The unrecognized fields that together make up the key. */
  readonly keyFields?: readonly string[];
}

export interface RecordedHistory {
  readonly history: History;
  readonly form: HistoryForm;
  /** The line on which each operation was invoked. */
  readonly lines: readonly number[];
  /** The names of named processes, by number. */
  readonly names: ReadonlyMap<number, string>;
  /** One sentence for each thing that was skipped or looks suspicious. */
  readonly warnings: readonly string[];
  /** True if only the file order separates some events from different processes, because their times are equal. */
  readonly hasEqualTimes?: true;
  /** The first event whose time contradicts the index, if that could change the verdict. The history is in index order. */
  readonly timeConflict?: TextLocation;
  /** Set if an unrecognized field could be the key. The history is read without it. */
  readonly possibleKeys?: PossibleKeys;
  /** True if the format only orders operations within each process. */
  readonly isUntimed?: true;
  /** True if an untimed history doesn't say which transactions came from the same client either. */
  readonly hasNoSessions?: true;
  /** The initial value of every key, if the format defines one. */
  readonly initial?: Value;
  /** Set if the history can fail but can't pass. It explains what's missing. */
  readonly whyInconclusive?: string;
  /** The limit that stopped reading before the end of the text. */
  readonly limit?: Limit;
}
