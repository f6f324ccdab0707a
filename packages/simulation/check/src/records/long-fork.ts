import type { History, Value } from "../history.ts";
import { checkRwRegister, whyViolated } from "../transactions/check-transactions.ts";
import { explainAnomaly } from "../transactions/explain-anomaly.ts";
import { parseStepKind } from "../transactions/step.ts";
import { getSteps } from "../transactions/step-table.ts";
import { showValue, valueKey } from "../value.ts";
import { violated } from "./single-pass.ts";
import type { RecordsModel } from "./single-pass.ts";

/**
 * A long fork is two reads that see two writes in opposite orders. Parallel snapshot isolation allows it, and snapshot
 * isolation doesn't.
 */
export const longFork: RecordsModel = {
  name: "long-fork",
  kept: "no long fork (no two reads saw the same two writes in opposite orders)",
  initial: null,
  operations: { txn: "steps" },
  check(history, options) {
    const completed = withWrites(history);
    const verdict = checkRwRegister(completed, { ...options, initial: null });
    if (verdict.levels["snapshot-isolation"] === "holds") return { verdict: "holds" };
    const anomaly = whyViolated(verdict, "snapshot-isolation");
    if (anomaly === undefined)
      return { verdict: "unknown", message: "No verdict: the search for a write order reached its limit." };
    const readers = anomaly.transactions.filter((index) => index < history.length);
    const unseen = (anomaly.cycle ?? []).flatMap(({ kind, key }) =>
      kind === "rw" && key !== undefined ? [showValue(key)] : [],
    );
    const message =
      readers.length === 2 && unseen.length === 2
        ? `One transaction saw the write to ${unseen[1]!} but not the one to ${unseen[0]!}, and another saw the opposite, so neither write can have come first.`
        : explainAnomaly(completed, anomaly);
    return violated(readers, message);
  },
};

/** Adds an open write for each value that has none, because some histories only record reads. */
function withWrites(history: History): History {
  const getWriteId = (key: Value, value: Value): string => JSON.stringify([valueKey(key), valueKey(value)]);
  const written = new Set<string>();
  const read = new Map<string, readonly [Value, Value]>();
  for (const operation of history) {
    for (const step of getSteps(operation)) {
      const [, key = null, value = null] = step as readonly Value[];
      if (parseStepKind(step) !== "read") written.add(getWriteId(key, value));
      else if (value !== null) read.set(getWriteId(key, value), [key, value]);
    }
  }
  const missing = [...read].filter(([id]) => !written.has(id));
  const last = history.at(-1)?.called ?? 0;
  const process = history.reduce((max, operation) => Math.max(max, operation.process), 0) + 1;
  const writes = missing.map(([, [key, value]], at): History[number] => {
    const invocation = { process: process + at, f: "txn", input: [["w", key, value]], output: undefined, called: last };
    return { ...invocation, returned: Infinity, outcome: "open" };
  });
  return [...history, ...writes];
}
