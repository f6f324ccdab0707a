import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { judgeParsed, parseText, readValue } from "@fieldbook/check";
import type { HistoryVerdict, ParsedText, Question, Value, Verdict } from "@fieldbook/check";
import { isUserError, UserError } from "@fieldbook/kernel";
import { watchLimits } from "./limits.ts";
import type { Limits } from "./limits.ts";
import { loadModel } from "./load-model.ts";
import { formatJson, formatText } from "./report.ts";
import { writePage } from "./write-page.ts";

/** One invocation of `fieldbook check`. It's plain data, so that it can be sent to a worker. */
export interface CheckRequest {
  readonly file: string;
  readonly model?: string;
  readonly initial?: string;
  readonly consistency?: string;
  readonly singleKey?: true;
  readonly json?: true;
  readonly html?: string;
  readonly limits: Limits;
}

export interface CheckResult {
  readonly verdict: Verdict["verdict"];
  /** The text for stdout. */
  readonly report: string;
}

/**
 * Checks a history, writes the HTML page if one was requested, and formats the report.
 *
 * @param readText Called once the options are known to be valid.
 */
export async function runCheck(
  request: CheckRequest,
  readText: () => string | Promise<string>,
  showProgress: (text: string) => void,
): Promise<CheckResult> {
  const { file, html, json } = request;
  const historyVerdict = await checkHistory(request, readText, showProgress);
  if (html !== undefined) await writePage(html, file, historyVerdict);
  return {
    verdict: historyVerdict.verdict.verdict,
    report: (json === true ? formatJson : formatText)(file, historyVerdict),
  };
}

async function checkHistory(
  { file, model: modelName, initial, consistency, singleKey, limits }: CheckRequest,
  readText: () => string | Promise<string>,
  showProgress: (text: string) => void,
): Promise<HistoryVerdict> {
  const model = modelName === undefined ? undefined : await loadModel(modelName);
  const custom = typeof model === "object" ? model : undefined;
  if (custom !== undefined && initial !== undefined) {
    throw new UserError(`--initial works only with built-in models. Set it in ${custom.name}: initial: ${initial}`);
  }
  const question: Question = {
    model,
    consistency,
    singleKey,
    initial: initial === undefined ? undefined : parseInitial(initial),
    maxSteps: limits.maxSteps,
    isOver: watchLimits(limits, showProgress),
  };
  // This is a separate function so that nothing refers to the text once it's parsed.
  const parse = async (): Promise<ParsedText> => parseText(await readText(), question);
  try {
    const parsed = await parse();
    if (parsed.recorded.history.length > minOperationsToCollect) collectGarbage();
    return judgeParsed(parsed);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    if (error.name === "HistoryError") throw new UserError(`${file}: ${error.message}`);
    if (error.name === "ModelError") throw new UserError(`--initial ${initial ?? ""}: ${error.message}`);
    const isExpected: boolean = isUserError(error);
    if (custom === undefined || isExpected) throw error;
    // An exception in a custom model is the user's bug, not an internal error.
    const { placeOf } = await import("@fieldbook/lab/node");
    throw new UserError(`The model in ${custom.name} failed: ${error.name}: ${error.message}${placeOf(error)}`);
  }
}

const minOperationsToCollect = 200_000;

/** Frees the history's text. It lives outside V8's heap, so V8 would otherwise keep it for most of the check. */
function collectGarbage(): void {
  setFlagsFromString("--expose-gc");
  (runInNewContext("gc") as () => void)();
}

function parseInitial(text: string): Value {
  try {
    return readValue(text);
  } catch (error) {
    if (!(error instanceof Error) || error.name !== "HistoryError") throw error;
    throw new UserError(`--initial ${text}: ${error.message}`);
  }
}
