import type { Anomaly } from "../transactions/anomaly.ts";
import type { TransactionsVerdict } from "../transactions/check-transactions.ts";
import { titleOf } from "../transactions/isolation-level.ts";
import type { IsolationLevel } from "../transactions/level-definitions.ts";

/** Summarizes which isolation levels hold and which are violated, one line each. Returns no lines if all levels hold. */
export function describeLevels({ strongest, weakest, anomalies, levels }: TransactionsVerdict): readonly string[] {
  const hasUnknown = Object.values(levels).includes("unknown");
  const formatLine = (label: string, text: string): string => `${label}:`.padEnd(31) + text;
  const list = (subset: readonly IsolationLevel[]): string => subset.map(titleOf).join(", ") || "none";
  const label = hasUnknown ? "Strongest level known to hold" : "Strongest level that holds";
  const passedLines = strongest.length === 0 && hasUnknown ? [] : [formatLine(label, list(strongest))];
  if (weakest.length === 0) return hasUnknown ? passedLines : [];
  const names = new Set(anomalies.map(describeAnomaly));
  return [
    ...passedLines,
    formatLine("Weakest level violated", list(weakest)),
    formatLine("Anomalies", [...names].join(", ")),
  ];
}

/** Returns Jepsen's name for an anomaly, such as "G-single-realtime". */
export const nameAnomaly = ({ name, order }: Anomaly): string =>
  order === "data" ? name : `${name}-${order.replace("-", "")}`;

const commonNames: Partial<Readonly<Record<Anomaly["name"], string>>> = {
  G0: "dirty write",
  G1a: "aborted read",
  G1b: "intermediate read",
  G1c: "cyclic information flow",
  OTV: "observed transaction vanishes",
};

/** Common names for two-transaction cycles, keyed by edge kinds. */
const commonCycleNames: Readonly<Record<string, string>> = {
  "rw rw": "write skew",
  "rw wr": "read skew",
  "real-time rw": "stale read",
  "process rw": "stale read",
};

function describeAnomaly(anomaly: Anomaly): string {
  const kinds = (anomaly.cycle ?? []).map(({ kind }) => kind).sort();
  const commonName =
    (anomaly.order === "data" ? commonNames[anomaly.name] : undefined) ??
    (anomaly.violates === undefined ? commonCycleNames[kinds.join(" ")] : undefined);
  return commonName === undefined ? nameAnomaly(anomaly) : `${nameAnomaly(anomaly)} (${commonName})`;
}
