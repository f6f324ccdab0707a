import { describeLevels, describeOperation, describeTransaction, nameProcesses } from "@fieldbook/check";
import type { Dependency, HistoryVerdict } from "@fieldbook/check";
import { capitalize } from "@fieldbook/kernel/internal";

/** An operation, ready for display. */
export interface DisplayOperation {
  /** T1, T2 … for transactions. */
  readonly label: string;
  readonly lane: string;
  /** "line 7" */
  readonly location: string;
  readonly description: string;
  readonly from: number;
  /** `Infinity` if there was no response. */
  readonly to: number;
}

/** Everything a page needs to display a checked history. */
export interface HistoryDiagram {
  readonly verdict: "holds" | "violated" | "unknown";
  /** "Not strict serializable" */
  readonly title: string;
  /** A one-sentence explanation. */
  readonly message: string;
  /** Additional information, such as the levels that hold and anything that was skipped. */
  readonly notes: readonly string[];
  /** The conflicting operations. */
  readonly core: readonly DisplayOperation[];
  /** Ordering constraints, as indexes into `core`. */
  readonly arrows: readonly { readonly from: number; readonly to: number; readonly description: string }[];
  readonly all: LaneData;
}

/** The whole history in columnar form, for drawing on a canvas. The core's lanes come first. */
export interface LaneData {
  readonly lanes: readonly string[];
  readonly lane: readonly number[];
  readonly from: readonly number[];
  /** `null` if there was no response. */
  readonly to: readonly (number | null)[];
  readonly description: readonly string[];
  /** The indexes of the core's operations. */
  readonly marked: readonly number[];
}

const arrowLabels: Readonly<Record<Dependency["kind"], string>> = {
  wr: "was read by",
  rw: "didn't see",
  ww: "wrote before",
  process: "same client, before",
  "real-time": "ended before",
};

export function buildHistoryDiagram(historyVerdict: HistoryVerdict): HistoryDiagram {
  const { recorded, verdict, words, transactions } = historyVerdict;
  const { history, lines, names, warnings } = recorded;
  const getName = (process: number): string => names.get(process) ?? `process ${process}`;
  const isOneLine = lines.length > 1 && lines[0] === lines.at(-1);
  const describe = (index: number): string =>
    history[index]!.f === "txn" ? describeTransaction(history, index) : describeOperation(history[index]!);
  const marked = verdict.verdict === "violated" ? verdict.contradiction.operations : [];
  const anomaly = transactions?.anomalies.find((candidate) => candidate.transactions === marked);
  const processes = [
    ...new Set([...marked.map((index) => history[index]!.process), ...history.map((operation) => operation.process)]),
  ];
  const lanes = new Map(processes.map((process, lane) => [process, lane]));
  const message =
    verdict.verdict === "holds" ? "" : verdict.verdict === "unknown" ? verdict.message : verdict.contradiction.says;
  return {
    verdict: verdict.verdict,
    title: { holds: capitalize(words[0]), violated: capitalize(words[1] ?? "Violated"), unknown: "No verdict" }[
      verdict.verdict
    ],
    message: nameProcesses(message, (process) => names.get(process)),
    notes: [...(transactions === undefined ? [] : describeLevels(transactions)), ...warnings],
    core: marked.map((index, position) => ({
      label: transactions === undefined ? String(position + 1) : `T${position + 1}`,
      lane: getName(history[index]!.process),
      location: isOneLine ? `operation ${index + 1}` : `line ${lines[index] ?? "?"}`,
      description: describe(index),
      from: history[index]!.called,
      to: history[index]!.returned,
    })),
    arrows: (anomaly?.cycle ?? []).map(({ from, to, kind }) => {
      return { from: marked.indexOf(from), to: marked.indexOf(to), description: arrowLabels[kind] };
    }),
    all: {
      lanes: processes.map(getName),
      lane: history.map(({ process }) => lanes.get(process)!),
      from: history.map(({ called }) => called),
      to: history.map(({ returned }) => (returned === Infinity ? null : returned)),
      description: history.map((_, index) => describe(index)),
      marked,
    },
  };
}
