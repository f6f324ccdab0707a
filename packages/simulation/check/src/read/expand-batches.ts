import { HistoryError } from "../history-error.ts";
import type { History, Operation } from "../history.ts";
import { groupCallsByValue } from "../models/calls-by-value.ts";
import { showValue } from "../value.ts";
import type { RecordedModel } from "./recorded-model.ts";

interface ParsedOperations {
  readonly history: History;
  readonly lines: readonly number[];
  readonly whyInconclusive?: string;
}

/**
 * Expands each batch operation, such as Jepsen's queue drain, into one operation per value. Each may have taken effect
 * at any time during the batch.
 *
 * @throws HistoryError if a batch's result is unknown, because it could have removed any number of values.
 */
export function expandBatches(parsed: ParsedOperations, { severalAtOnce }: RecordedModel): ParsedOperations {
  if (severalAtOnce === undefined || !parsed.history.some(({ f }) => Object.hasOwn(severalAtOnce, f))) return parsed;
  const history: Operation[] = [];
  const lines: number[] = [];
  for (const [index, operation] of parsed.history.entries()) {
    const { f, output, outcome } = operation;
    const line = parsed.lines[index]!;
    const single = severalAtOnce[f];
    if (single === undefined) {
      history.push(operation);
      lines.push(line);
      continue;
    }
    if (outcome === "fail") continue;
    if (outcome === "open" || !Array.isArray(output)) {
      const problem = `this ${f} has no result. Record it as individual ${single} operations, each with its result`;
      throw new HistoryError(problem, { line, column: 1 });
    }
    for (const result of output as readonly Operation["input"][]) {
      history.push({ ...operation, f: single, output: result });
      lines.push(line);
    }
  }
  const lastDrain = parsed.history.findLast(({ f, outcome }) => Object.hasOwn(severalAtOnce, f) && outcome === "ok");
  const lost = lastDrain && findUndrained(history, lastDrain.called);
  if (lost === undefined) return { history, lines };
  const whyInconclusive = `The enqueue of ${showValue(lost.input)} was acknowledged before the last drain, but it was never dequeued, so it may be lost.`;
  return { history, lines, whyInconclusive };
}

/** Finds an acknowledged value that's still missing after a drain, unless dequeues with unknown results could have taken it. */
function findUndrained(history: History, drainStart: number): Operation | undefined {
  const { values, unknown } = groupCallsByValue(history, [...history.keys()], []);
  const missing = [...values.values()].flatMap(({ puts, takes }) =>
    puts.filter((index) => history[index]!.returned < drainStart).slice(takes.length),
  );
  return missing.length > unknown.length ? history[missing[0]!] : undefined;
}
