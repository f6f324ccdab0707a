import { UserError } from "@fieldbook/kernel";
import { HistoryError } from "../history-error.ts";
import type { Value } from "../history.ts";
import type { NamedModel } from "../model.ts";
import { models } from "../models/models.ts";
import type { ModelName } from "../models/models.ts";
import { startingWith } from "../models/starting-with.ts";
import { chooseModel } from "../read/choose-model.ts";
import { readRecorded } from "../read/read-recorded.ts";
import type { Reading, RecordedHistory } from "../read/recorded-history.ts";
import { recordsModels } from "../records/records-models.ts";
import type { RecordsModelName } from "../records/records-models.ts";
import type { Anomaly } from "../transactions/anomaly.ts";
import { defaultSteps } from "../transactions/budget.ts";
import { checkListAppend, checkRwRegister, whyViolated } from "../transactions/check-transactions.ts";
import type { TransactionsVerdict } from "../transactions/check-transactions.ts";
import { explainAnomaly } from "../transactions/explain-anomaly.ts";
import {
  findBoundary,
  findIsolationLevel,
  needsRealTime,
  needsSessions,
  titleOf,
  downgradePasses,
} from "../transactions/isolation-level.ts";
import { isolationLevels } from "../transactions/level-definitions.ts";
import type { IsolationLevel } from "../transactions/level-definitions.ts";
import { transactionModels } from "../transactions/transaction-model.ts";
import type { TransactionModelName } from "../transactions/transaction-model.ts";
import { showValue, valueKey } from "../value.ts";
import { describeStepLimit, describeResourceLimit, grouped } from "../verdict.ts";
import type { Limit, SearchOptions } from "../verdict.ts";
import { compareReadings, isAmbiguous } from "./compare-readings.ts";
import { consistencies, decide, readConsistency } from "./consistency.ts";
import type { ChosenModel, Verdict } from "./consistency.ts";
import { computeCoverage } from "./coverage.ts";
import type { HistoryVerdict } from "./history-verdict.ts";

export type AnyModelName = ModelName | TransactionModelName | RecordsModelName;

/** The names of all models. */
export const modelNames = [models, transactionModels, recordsModels].flatMap((group) =>
  Object.keys(group),
) as readonly AnyModelName[];

/** The options for checking a history. */
export interface Question extends SearchOptions {
  /** A built-in model's name, or a custom model. By default, it's inferred from the operations. */
  readonly model?: AnyModelName | ChosenModel;
  /** The name of a consistency model or isolation level. Default: the strongest. */
  readonly consistency?: string;
  /** The initial state, if it differs from the model's. */
  readonly initial?: Value;
  /** Declares that no unrecognized field is the key. */
  readonly singleKey?: boolean;
}

/**
 * Reads a recorded history and checks it, as `fieldbook check` does.
 *
 * @throws HistoryError if the text can't be read, and UserError if the options don't apply to it.
 * @example
 * const { verdict } = judgeText(readFileSync("history.edn", "utf8"), { consistency: "snapshot-isolation" });
 * if (verdict.verdict === "violated") console.log(verdict.contradiction.says);
 */
export const judgeText = (text: string, question: Question = {}): HistoryVerdict =>
  judgeParsed(parseText(text, question));

/** A history that's ready to check. */
export interface ParsedText {
  readonly question: Question;
  readonly model: NonNullable<Question["model"]>;
  readonly recorded: RecordedHistory;
  /** Only present if the history is ambiguous, so that it may have to be read again. */
  readonly text?: string;
}

/** The first half of `judgeText`. Calling the halves separately lets a large text be freed before the check runs. */
export function parseText(text: string, question: Question = {}): ParsedText {
  if (question.model !== undefined) return parseForModel(question.model, text, question);
  const model = chooseModel(text);
  try {
    return parseForModel(model, text, question);
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    // An operation that first appears late in the history, such as draining a queue, may need another model.
    const fullHistoryModel = chooseModelFromFullHistory(text);
    if (fullHistoryModel === undefined || fullHistoryModel === model) throw error;
    return parseForModel(fullHistoryModel, text, question);
  }
}

/** Returns undefined if no model fits, because the error from the first choice has a line number. */
function chooseModelFromFullHistory(text: string): AnyModelName | undefined {
  try {
    return chooseModel(text, Infinity);
  } catch (error) {
    if (error instanceof HistoryError) return undefined;
    throw error;
  }
}

/** Replaces a sequential model's name with the model. */
export const resolveModel = (model: ParsedText["model"], initial: Value | undefined): ParsedText["model"] =>
  typeof model === "string" ? (findSequentialModel(model, initial) ?? model) : model;

function parseForModel(
  modelOrName: ParsedText["model"],
  text: string,
  question: Question,
  reading: Reading = {},
): ParsedText {
  const model = resolveModel(modelOrName, question.initial);
  const recorded = readRecorded(text, {
    ...reading,
    model: typeof model === "string" ? model : model.model,
    singleKey: question.singleKey,
    isOver: question.isOver,
  });
  return { question, model, recorded, ...(isAmbiguous(recorded) ? { text } : {}) };
}

/** The second half of `judgeText`. */
export function judgeParsed(parsed: ParsedText): HistoryVerdict {
  const { model, text, question } = parsed;
  const result = check(parsed);
  if (text === undefined) return result;
  return compareReadings(result, (reading) => check(parseForModel(model, text, question, reading)));
}

function check({ model, recorded: parsedHistory, question }: ParsedText): HistoryVerdict {
  if (parsedHistory.limit !== undefined)
    return buildPartialReadVerdict(parsedHistory, parsedHistory.limit, typeof model === "string" ? model : model.name);
  if (typeof model !== "string") return withCoverage(checkObject(parsedHistory, model, question));
  const outcome = isTransactionModel(model)
    ? checkTransactions(parsedHistory, model, question)
    : checkRecords(parsedHistory, model as RecordsModelName, question);
  const ignoresInitial = question.initial !== undefined && model !== "rw-register";
  return withCoverage(
    withWarnings(outcome, ignoresInitial ? [`Ignored --initial, because ${model} always starts empty.`] : []),
  );
}

const withWarnings = (outcome: HistoryVerdict, warnings: readonly string[] = []): HistoryVerdict => ({
  ...outcome,
  recorded: { ...outcome.recorded, warnings: [...outcome.recorded.warnings, ...warnings] },
});

/** Warns about operations that couldn't affect the verdict and turns a meaningless pass into "unknown." */
function withCoverage(outcome: HistoryVerdict): HistoryVerdict {
  const { recorded: parsedHistory, verdict, transactions } = outcome;
  const isCustomModel = !modelNames.some((name) => name === outcome.model);
  const coverage = computeCoverage(parsedHistory.history, isCustomModel);
  const vacuousReason = parsedHistory.whyInconclusive ?? coverage.vacuousReason;
  const warned = withWarnings(outcome, coverage.warnings);
  if (vacuousReason === undefined || verdict.verdict !== "holds") return warned;
  return {
    ...warned,
    verdict: { verdict: "unknown", message: vacuousReason, ...("steps" in verdict ? { steps: verdict.steps } : {}) },
    ...(transactions === undefined ? {} : { transactions: withUnproven(transactions, () => true) }),
    ...(parsedHistory.whyInconclusive === undefined && coverage.hasOnlyWrites && { hasOnlyWrites: true }),
  };
}

function withUnproven(
  verdict: TransactionsVerdict,
  isUnproven: (level: IsolationLevel) => boolean,
): TransactionsVerdict {
  const levels = downgradePasses(verdict.levels, isUnproven);
  return { ...verdict, levels, ...findBoundary(levels) };
}

const isTransactionModel = (name: string): name is TransactionModelName => Object.hasOwn(transactionModels, name);
/** Looks up a sequential model by name. Returns undefined for other kinds of models. */
function findSequentialModel(name: AnyModelName, initial: Value | undefined): ChosenModel | undefined {
  if (!Object.hasOwn(models, name)) return undefined;
  const model: NamedModel<Value> = models[name as ModelName];
  return { name, model: initial === undefined ? model : startingWith(model, initial) };
}

function buildPartialReadVerdict(parsedHistory: RecordedHistory, limit: Limit, model: string): HistoryVerdict {
  const message = `No verdict within the ${limit} limit, after reading ${grouped(parsedHistory.history.length)} operations.`;
  return { recorded: parsedHistory, model, words: ["partially read"], verdict: { verdict: "unknown", message } };
}

function checkObject(parsedHistory: RecordedHistory, chosen: ChosenModel, question: Question): HistoryVerdict {
  const consistency = readConsistency(question.consistency ?? "linearizable");
  const verdict = decide(parsedHistory.history, chosen, consistency, question);
  const isPerKey = consistency === "monotonic-writes" || consistency === "writes-follow-reads";
  const hasKeys = isPerKey && new Set(parsedHistory.history.map(({ key = null }) => valueKey(key))).size > 1;
  return withWarnings(
    { recorded: parsedHistory, model: chosen.name, chosen, consistency, words: consistencies[consistency], verdict },
    hasKeys ? ["Not checked: the order of writes to different keys. --consistency causal checks that."] : [],
  );
}

function checkRecords(parsedHistory: RecordedHistory, model: RecordsModelName, question: Question): HistoryVerdict {
  if (question.consistency !== undefined) {
    throw new UserError(
      `--consistency doesn't apply to ${model}, which checks a fixed set of properties. Remove the option.`,
    );
  }
  const { kept: properties } = recordsModels[model];
  const verdict = recordsModels[model].check(parsedHistory.history, question);
  return withWarnings({ recorded: parsedHistory, model, words: [properties], verdict }, verdict.warnings);
}

function checkTransactions(
  parsedHistory: RecordedHistory,
  model: TransactionModelName,
  question: Question,
): HistoryVerdict {
  const { history, isUntimed, hasNoSessions } = parsedHistory;
  const untimedDefault = hasNoSessions === true ? "serializable" : "strong-session-serializable";
  const level = readLevel(question.consistency ?? (isUntimed === true ? untimedDefault : "strict-serializable"));
  const initial = question.initial === undefined ? parsedHistory.initial : question.initial;
  const checked =
    model === "list-append" ? checkListAppend(history, question) : checkRwRegister(history, { ...question, initial });
  const anomaly = whyViolated(checked, level);
  const isListed = anomaly === undefined || checked.anomalies.includes(anomaly);
  const transactions = {
    ...(isUntimed === true ? withUnproven(checked, hasNoSessions === true ? needsSessions : needsRealTime) : checked),
    anomalies: isListed ? checked.anomalies : [...checked.anomalies, anomaly],
  };
  const verdict = toVerdict(parsedHistory, transactions, level, anomaly, question);
  const words = [titleOf(level), `not ${titleOf(level)}`] as const;
  return { recorded: parsedHistory, model, consistency: level, words, verdict, transactions };
}

function toVerdict(
  { history, isUntimed, hasNoSessions }: RecordedHistory,
  transactions: TransactionsVerdict,
  level: IsolationLevel,
  anomaly: Anomaly | undefined,
  { maxSteps = defaultSteps }: Question,
): Verdict {
  const levelVerdict = transactions.levels[level];
  if (levelVerdict === "holds") return { verdict: levelVerdict };
  if (levelVerdict === "violated" && anomaly !== undefined) {
    const message = explainAnomaly(history, anomaly);
    return { verdict: levelVerdict, contradiction: { operations: anomaly.transactions, says: message } };
  }
  if (hasNoSessions === true && needsSessions(level)) {
    const message = `The history has no invocations or processes, so it can't show whether it's ${titleOf(level)}. Check serializable instead.`;
    return { verdict: "unknown", message };
  }
  if (isUntimed === true && needsRealTime(level)) {
    const message = `The history doesn't say when transactions began, so it can't show whether it's ${titleOf(level)}. Check a strong-session level instead.`;
    return { verdict: "unknown", message };
  }
  return { verdict: "unknown", message: explainUnknown(transactions, maxSteps) };
}

/** Explains why a level has no verdict. */
function explainUnknown({ unwritten, limit, steps }: TransactionsVerdict, maxSteps: number): string {
  const [first] = unwritten;
  if (limit === "time" || limit === "memory") return describeResourceLimit(limit === "time" ? true : limit, steps);
  if (first === undefined) {
    return `${describeStepLimit(maxSteps)} Shorter histories are easier to decide, and so are list-append transactions, because their reads show the order of writes.`;
  }
  const [key, value] = first.map(showValue);
  return (
    `${value} was read from key ${key}, but no transaction wrote it. If it was there before the history ` +
    `began, pass --initial ${value}. Otherwise, it's a violation.`
  );
}

function readLevel(name: string): IsolationLevel {
  const level = findIsolationLevel(name);
  if (level !== undefined) return level;
  const names = isolationLevels.join(", ");
  throw new UserError(`Unknown isolation level "${name}". For transactions, --consistency takes one of ${names}.`);
}
