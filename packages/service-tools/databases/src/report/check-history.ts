import { judgeText } from "@fieldbook/check";
import type { HistoryVerdict } from "@fieldbook/check";
import { formatHistory } from "./report.ts";
import type { CheckedHistory } from "./report.ts";

/** Checks a history exactly as `fieldbook check` would check its file. */
export const checkHistory = (history: CheckedHistory): HistoryVerdict =>
  judgeText(formatHistory(history), { model: history.model, consistency: history.consistency });

/**
 * Explains a history's anomaly. Transactions are numbered in the order they began.
 *
 * @returns Undefined if there's no anomaly.
 * @throws Error if the checker can't decide.
 */
export function findAnomaly(history: CheckedHistory): string | undefined {
  const { verdict, hasOnlyWrites } = checkHistory(history);
  // A database can prevent an anomaly by aborting the only reader. The test's control shows that it could have occurred.
  if (hasOnlyWrites === true) return undefined;
  if (verdict.verdict === "unknown") throw new Error(verdict.message);
  if (verdict.verdict !== "violated") return undefined;
  // The checker numbers transactions by their position in the anomaly.
  const { says: message, operations } = verdict.contradiction;
  return message.replaceAll(/\bT(\d+)\b/g, (_, number: string) => `T${operations[Number(number) - 1]! + 1}`);
}
