/**
 * Reads recorded histories and checks them against consistency models and isolation levels.
 *
 * @example
 * import { checkLinearizable, readHistory, register } from "@fieldbook/check";
 *
 * const text = `{"process": 0, "f": "write", "input": 1, "called": 1, "returned": 2}
 *   {"process": 1, "f": "read", "output": null, "called": 3, "returned": 4}`;
 * const { history } = readHistory(text, { model: "register" });
 * checkLinearizable(history, register).verdict; // "violated": the read is stale
 */
export { checkCausal } from "./causal.ts";
export type { CausalOptions, CausalPattern, CausalVerdict } from "./causal.ts";
export { checkCausalMemory } from "./causal-memory.ts";
export type { CausalMemoryOptions, CausalMemoryVerdict } from "./causal-memory.ts";
export { checkConvergence } from "./convergence.ts";
export type { ConvergenceOptions, ConvergenceVerdict } from "./convergence.ts";
export { consistencies } from "./verdicts/consistency.ts";
export type { ChosenModel, Verdict } from "./verdicts/consistency.ts";
export { describeLevels, nameAnomaly } from "./verdicts/describe-levels.ts";
export { judgeParsed, judgeText, modelNames, parseText } from "./verdicts/judge-text.ts";
export type { HistoryVerdict } from "./verdicts/history-verdict.ts";
export type { AnyModelName, ParsedText, Question } from "./verdicts/judge-text.ts";
export { describeOperation } from "./describe-operation.ts";
export { nameProcesses } from "./explanation.ts";
export { HistoryError } from "./history-error.ts";
export type { TextLocation } from "./history-error.ts";
export type { History, Operation, Value } from "./history.ts";
export { checkIsolation } from "./isolation.ts";
export type { Isolation, IsolationVerdict, Piece } from "./isolation.ts";
export { likelyCause } from "./likely-cause.ts";
export { checkLinearizable } from "./linearizable.ts";
export { illegal } from "./model.ts";
export type { Call, Evidence, InputForm, NamedModel, RefutedOrder, SequentialModel } from "./model.ts";
export { keyValueMap } from "./models/key-value-map.ts";
export { startingWith } from "./models/starting-with.ts";
export { models } from "./models/models.ts";
export type { ModelName } from "./models/models.ts";
export { casRegister, register } from "./models/register.ts";
export { sameValue, showValue, valueKey } from "./value.ts";
export type { ValueKey } from "./value.ts";
export type {
  Contradiction,
  LinearizabilityVerdict,
  OrderFound,
  OrderUnknown,
  OrderViolated,
  SearchOptions,
  SequentialVerdict,
} from "./verdict.ts";
export { grouped } from "./verdict.ts";
export { checkRegisterStream } from "./read/check-stream.ts";
export type { StreamOptions, StreamVerdict } from "./read/check-stream.ts";
export { readHistory } from "./read/read-history.ts";
export type { HistoryForm, ReadOptions, RecordedHistory } from "./read/recorded-history.ts";
export { readValue } from "./read/read-value.ts";
export type { RecordedModel } from "./read/recorded-model.ts";
export type { RecordsModelName } from "./records/records-models.ts";
export type { RecordsVerdict } from "./records/single-pass.ts";
export { checkSequential } from "./sequential.ts";
export { checkSession } from "./session-guarantee.ts";
export type { SessionGuarantee } from "./session-guarantee.ts";
export type { Step, Transaction } from "./transaction.ts";
export type { Anomaly, Dependency } from "./transactions/anomaly.ts";
export type { AnomalyName, AnomalyOrder } from "./transactions/anomaly-name.ts";
export { checkListAppend, checkRwRegister, whyViolated } from "./transactions/check-transactions.ts";
export type { TransactionsVerdict } from "./transactions/check-transactions.ts";
export { describeTransaction, explainAnomaly } from "./transactions/explain-anomaly.ts";
export { flawInAnomaly } from "./transactions/verify-anomaly.ts";
export { findIsolationLevel, titleOf } from "./transactions/isolation-level.ts";
export { isolationLevels } from "./transactions/level-definitions.ts";
export type { LevelVerdict } from "./transactions/isolation-level.ts";
export type { IsolationLevel } from "./transactions/level-definitions.ts";
export { subHistory } from "./transactions/sub-history.ts";
export type { TransactionModelName } from "./transactions/transaction-model.ts";
export { checkWritersOrder } from "./pram.ts";
