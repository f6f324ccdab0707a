import { describeTransaction, subHistory } from "@fieldbook/check";
import type { Anomaly, History, Operation, Value } from "@fieldbook/check";
import { checkHistory, findAnomaly } from "../report/check-history.ts";
import type { CheckedHistory, HistoryEvent, Run } from "../report/report.ts";

type Proof = Pick<Run, "detail" | "timeline" | "history">;

/**
 * Shrinks a list-append history to the fewest transactions that prove one of its anomalies. Reads keep only the
 * elements that those transactions appended, which can hide an anomaly but never create one.
 */
export function findShortestProof(full: CheckedHistory, operations: History, anomalies: readonly Anomaly[]): Proof {
  for (const members of generateCandidates(operations, anomalies)) {
    const subset = subHistory(operations, members, true).history;
    const history = { ...full, events: toEvents(subset) };
    if (checkHistory(history).verdict.verdict !== "violated") continue;
    const timeline = subset.map((_, index) => ({ actor: `T${index + 1}`, text: describeTransaction(subset, index) }));
    return { detail: findAnomaly(history)!, timeline, history };
  }
  return { detail: findAnomaly(full)!, timeline: [], history: full };
}

/** Yields sets of transaction indexes, smallest first. An anomaly may need one more reader to show the write order. */
function* generateCandidates(operations: History, anomalies: readonly Anomaly[]): Generator<readonly number[]> {
  const sets = anomalies.map(({ transactions }) => transactions);
  const sortAscending = (members: readonly number[]): number[] => members.toSorted((a, b) => a - b);
  const maxSize = Math.max(...sets.map(({ length }) => length)) + 1;
  for (let size = 1; size <= maxSize; size += 1) {
    yield* sets.filter(({ length }) => length === size).map(sortAscending);
    for (const members of sets.filter(({ length }) => length === size - 1)) {
      const keys = new Set(members.flatMap((member) => asSteps(operations[member]!.input).map(([, key]) => key)));
      for (const [index, { outcome, input }] of operations.entries()) {
        const isWitness = outcome === "ok" && asSteps(input).some(([f, key]) => f === "r" && keys.has(key));
        if (isWitness && !members.includes(index)) yield sortAscending([...members, index]);
      }
    }
  }
}

const asSteps = (value: Value): readonly (readonly Value[])[] => value as readonly (readonly Value[])[];

function toEvents(operations: readonly Operation[]): readonly HistoryEvent[] {
  return operations
    .flatMap(({ called, returned, outcome, input, output = input }, process) => [
      { time: called, event: { process, type: "invoke", f: "txn", value: input } as const },
      {
        time: returned,
        event:
          outcome === "ok"
            ? ({ process, type: "ok", f: "txn", value: output } as const)
            : ({ process, type: "fail", f: "txn", value: input } as const),
      },
    ])
    .sort((a, b) => a.time - b.time)
    .map(({ event }) => event);
}
