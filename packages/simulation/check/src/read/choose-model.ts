import { HistoryError } from "../history-error.ts";
import type { Value } from "../history.ts";
import type { ModelName } from "../models/models.ts";
import { models } from "../models/models.ts";
import { isLogTransaction } from "../records/log/log-steps.ts";
import type { RecordsModelName } from "../records/records-models.ts";
import { parseStepKind } from "../transactions/step.ts";
import type { TransactionModelName } from "../transactions/transaction-model.ts";
import { parseName } from "./fields.ts";
import { detectFormat } from "./detect-format.ts";
import { readConsoleLog } from "./read-console-log.ts";
import { readCsv } from "./read-csv.ts";
import { readEdn } from "./read-edn.ts";
import { readJson } from "./read-json.ts";
import { detectSessionFormat } from "./read-sessions.ts";
import { isTransaction } from "./steps.ts";

/** This many records are enough to infer the model for nearly every history. */
const defaultSampleSize = 5_000;

interface Sample {
  readonly operations: Set<string>;
  /** The results of reads. */
  readonly results: Value[];
  readonly steps: Set<"read" | "write" | "append">;
}

/** Thrown by a callback to stop reading early. */
class StopReading extends Error {}

/**
 * Infers the model from a recorded history's operations.
 *
 * @param sampleSize The number of records to look at.
 * @throws HistoryError if no model fits or the format is unknown.
 */
export function chooseModel(
  text: string,
  sampleSize = defaultSampleSize,
): ModelName | TransactionModelName | RecordsModelName {
  if (detectSessionFormat(text) !== undefined) return "rw-register";
  const sample = takeSample(text, sampleSize);
  if (sample.steps.has("append")) return "list-append";
  if (sample.steps.size > 0) return "rw-register";
  const operations = [...sample.operations];
  if (operations.some((f) => f === "send" || f === "poll")) return "log";
  if (operations.length === 1 && operations[0] === "generate") return "unique-ids";
  if (operations.includes("broadcast")) return "g-set";
  const match = preference.find((name) => operations.every((f) => Object.hasOwn(models[name].operations, f)));
  if (match === undefined || operations.length === 0) {
    const names = operations.length === 0 ? "no operations" : `the operations ${operations.join(", ")}`;
    throw new HistoryError(`Can't infer a model for this history: it has ${names}. Choose one, or write your own.`);
  }
  // Balances without any transfers.
  const hasBalances = sample.results.some((result) => Array.isArray(result) && result[0] === "#map");
  if (match === "register" && operations.length === 1 && hasBalances) return "bank";
  // Counters and sets both have add and read, so the result type decides.
  if (match === "counter" && sample.results.some((result) => result !== null && typeof result === "object"))
    return "set";
  return match;
}

/** Simplest first. */
const preference: readonly ModelName[] = [
  "register",
  "cas-register",
  "counter",
  "set",
  "mutex",
  "fifo-queue",
  "stack",
  "bank",
  "kv",
  "unordered-queue",
];

function takeSample(text: string, sampleSize: number): Sample {
  const sample: Sample = { operations: new Set(), results: [], steps: new Set() };
  let recordCount = 0;
  const record = (f: Value | undefined, value: Value | undefined, process: Value | undefined): void => {
    recordCount += 1;
    if (recordCount > sampleSize) throw new StopReading();
    if (typeof process === "string" && /^(?::|nemesis$)/.test(process)) return;
    if (isLogTransaction(value)) {
      sample.operations.add("send");
      return;
    }
    if (isTransaction(value)) {
      for (const step of value as readonly Value[]) sample.steps.add(parseStepKind(step)!);
      return;
    }
    const name = f === undefined ? undefined : parseName(f)?.toLowerCase();
    if (name === undefined || name === "txn") return;
    sample.operations.add(name);
    if (name === "read" && value !== undefined) sample.results.push(value);
  };
  try {
    const format = detectFormat(text);
    if (format === "EDN") readEdn(text, ({ f, value, process }) => record(f, value, process));
    else if (format === "console log") readConsoleLog(text, ({ f, value, process }) => record(f, value, process));
    else {
      const read = format === "CSV" ? readCsv : readJson;
      read(text, {
        // Porcupine's examples number the operations of a key-value store.
        model: "kv",
        event: ({ f, value, process }) => record(f, value, process),
        operation: ({ f, input, output, value, process }) => record(f, output ?? value ?? input, process),
        skip: () => undefined,
        invoked: new Map(),
      });
    }
  } catch (error) {
    // Later errors are reported when the whole text is read.
    if (!(error instanceof StopReading) && (!(error instanceof HistoryError) || recordCount === 0)) throw error;
  }
  return sample;
}
