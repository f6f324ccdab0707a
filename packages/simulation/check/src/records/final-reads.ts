import { groupBy } from "@fieldbook/kernel";
import type { History, Value } from "../history.ts";
import { roundSum } from "../models/amount.ts";
import { getAmount, counter } from "../models/counter.ts";
import { parseElements } from "../models/grow-only-set.ts";
import { showValue, valueKey } from "../value.ts";
import { grouped } from "../verdict.ts";
import { violated } from "./single-pass.ts";
import type { RecordsModel, RecordsVerdict } from "./single-pass.ts";

/** One key's operations, as indexes into the history. */
interface KeyOperations {
  /** Every update that didn't fail. */
  readonly updates: readonly number[];
  readonly reads: readonly number[];
  /** The reads that began after the last acknowledged update, when all replicas should agree. */
  readonly finalReads: readonly number[];
}

/** Checks each key separately and warns about the reads that may legitimately be stale. */
function checkEachKey(
  history: History,
  check: (keyOperations: KeyOperations) => RecordsVerdict | undefined,
): RecordsVerdict {
  let undecided: RecordsVerdict | undefined;
  let earlyReads = 0;
  for (const indexes of groupBy([...history.keys()], (index) => valueKey(history[index]!.key ?? null)).values()) {
    const updates = indexes.filter((index) => history[index]!.f !== "read" && history[index]!.outcome !== "fail");
    const acknowledged = updates.filter((index) => history[index]!.outcome === "ok");
    const lastAck = acknowledged.reduce((last, index) => Math.max(last, history[index]!.returned), -Infinity);
    const reads = indexes.filter((index) => {
      const { f, outcome, output } = history[index]!;
      return f === "read" && outcome === "ok" && output !== undefined;
    });
    const finalReads = reads.filter((index) => history[index]!.called > lastAck);
    earlyReads += reads.length - finalReads.length;
    const verdict = check({ updates, reads, finalReads }) ?? (finalReads.length === 0 ? noFinalRead : undefined);
    if (verdict?.verdict === "violated") return verdict;
    undecided ??= verdict;
  }
  if (history.length === 0) return noFinalRead;
  if (undecided !== undefined || earlyReads === 0) return undecided ?? { verdict: "holds" };
  const warning = `Reads that began before the last update finished may be stale, so they weren't compared with the final state: ${grouped(earlyReads)}.`;
  return { verdict: "holds", warnings: [warning] };
}

const noFinalRead: RecordsVerdict = {
  verdict: "unknown",
  message: "No read began after the last update finished. Have every client do a final read.",
};

/** An eventually consistent set: every final read returns all acknowledged elements. */
export const growOnlySet: RecordsModel = {
  name: "g-set",
  kept: "every final read returned all the elements that were added",
  initial: null,
  operations: { add: "value", broadcast: "value", read: "nothing" },
  readsCollection: true,
  partition: (call) => call.key ?? null,
  check: (history) => checkEachKey(history, (set) => checkSet(history, set)),
};

function checkSet(history: History, { updates, reads, finalReads }: KeyOperations): RecordsVerdict | undefined {
  const added = new Set(updates.map((index) => valueKey(history[index]!.input)));
  const isFinal = new Set(finalReads);
  for (const read of reads) {
    const { output = null, process } = history[read]!;
    const elements = parseElements(output);
    if (elements === undefined) return violated([read], `Process ${process} read ${showValue(output)}, not a set.`);
    const unexpected = elements.find((element) => !added.has(valueKey(element)));
    if (unexpected !== undefined) {
      return violated([read], `Process ${process} read ${showValue(unexpected)}, which was never added.`);
    }
    if (!isFinal.has(read)) continue;
    const observed = new Set(elements.map(valueKey));
    const lost = updates.find(
      (index) => history[index]!.outcome === "ok" && !observed.has(valueKey(history[index]!.input)),
    );
    if (lost === undefined) continue;
    const { input, process: writer } = history[lost]!;
    const message = `Process ${writer}'s add of ${showValue(input)} was acknowledged, but it's missing from process ${process}'s final read.`;
    return violated([lost, read], message);
  }
  return undefined;
}

const maxSums = 100_000;

/** An eventually consistent counter: every final read returns the sum of the updates. */
export const pnCounter: RecordsModel = {
  name: "pn-counter",
  kept: "every final read returned the sum of the updates",
  initial: null,
  operations: { add: "value", increment: "value", decrement: "value", read: "nothing" },
  inputProblem: (f, input) => counter.inputProblem!(f, input),
  partition: (call) => call.key ?? null,
  check: (history) => checkEachKey(history, (keyOperations) => checkCounter(history, keyOperations)),
};

function checkCounter(history: History, { updates, finalReads }: KeyOperations): RecordsVerdict | undefined {
  if (finalReads.length === 0) return undefined;
  const listAmounts = (outcome: "ok" | "open"): readonly number[] =>
    updates.flatMap((index) => (history[index]!.outcome === outcome ? [getAmount(history[index]!)] : []));
  const sum = roundSum(listAmounts("ok").reduce((total, amount) => total + amount, 0));
  // Each update with an unknown outcome may or may not count.
  let sums = new Set([sum]);
  for (const amount of listAmounts("open")) {
    sums = new Set([...sums].flatMap((partial) => [partial, roundSum(partial + amount)]));
    if (sums.size > maxSums)
      return { verdict: "unknown", message: "Too many updates have unknown outcomes to check the sum." };
  }
  const isPossible = (output: Value | undefined): boolean => typeof output === "number" && sums.has(roundSum(output));
  const badRead = finalReads.find((read) => !isPossible(history[read]!.output));
  if (badRead === undefined) return undefined;
  const { output = null, process } = history[badRead]!;
  const message = `Process ${process}'s final read returned ${showValue(output)}, but the acknowledged updates add up to ${sum}.`;
  return violated([badRead], message);
}
