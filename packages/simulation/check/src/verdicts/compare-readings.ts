import { HistoryError } from "../history-error.ts";
import type { TextLocation } from "../history-error.ts";
import { describeTimeConflict } from "../read/event-order.ts";
import { describePossibleKeys, quoteFields, withoutIds } from "../read/possible-keys.ts";
import type { PossibleKeys } from "../read/possible-keys.ts";
import type { Reading, RecordedHistory } from "../read/recorded-history.ts";
import type { TransactionsVerdict } from "../transactions/check-transactions.ts";
import { findBoundary, needsSessions, rulesOut } from "../transactions/isolation-level.ts";
import { isolationLevels } from "../transactions/level-definitions.ts";
import type { HistoryVerdict } from "./history-verdict.ts";

/** Reads the same text in another way and checks it. */
type CheckReading = (reading: Reading) => HistoryVerdict;

/** Checks whether a history's text can be read in several ways. */
export const isAmbiguous = ({ hasEqualTimes, timeConflict, possibleKeys }: RecordedHistory): boolean =>
  hasEqualTimes === true || timeConflict !== undefined || possibleKeys !== undefined;

/** Keeps the verdict on an ambiguous text only if the text's other readings get the same one. */
export function compareReadings(result: HistoryVerdict, check: CheckReading): HistoryVerdict {
  const { possibleKeys } = result.recorded;
  const withoutKey = compareOrders(result, check);
  if (possibleKeys === undefined || withoutKey.verdict.verdict === "unknown") return withoutKey;
  return compareKeys(withoutKey, possibleKeys, (keyFields) =>
    compareOrders(check({ keyFields }), (reading) => check({ ...reading, keyFields })),
  );
}

/** A key can consist of several fields, such as a table and a row. Four fields have 15 combinations to check. */
const maxCombinedFields = 4;

function compareKeys(
  result: HistoryVerdict,
  possibleKeys: PossibleKeys,
  checkWithKey: (fields: readonly string[]) => HistoryVerdict,
): HistoryVerdict {
  const { verdict } = result.verdict;
  const fields = withoutIds(possibleKeys);
  if (fields.length > maxCombinedFields)
    return withhold(result, describePossibleKeys(possibleKeys, "there are too many combinations to check"));
  // Every key that includes an ID splits the history in the same way, so one of them is enough.
  const ids = verdict === "holds" ? [] : possibleKeys.ids.slice(0, 1);
  for (const key of [...listCombinations(fields), ...ids.map((id) => [id])]) {
    const withKey = checkWithKey(key);
    if (withKey.verdict.verdict === verdict) continue;
    const consequence = `the history ${describeOutcome(result)} as a single key but ${describeOutcome(withKey)} when it's split by ${quoteFields(key, "and")}`;
    return withhold(result, describePossibleKeys(possibleKeys, consequence));
  }
  if (verdict === "holds" || fields.length === 0) return result;
  const warning = `The history also fails if ${quoteFields(fields, "or")} is the key. In that case, rename it to "key" to see which operations conflict.`;
  return { ...result, recorded: { ...result.recorded, warnings: [...result.recorded.warnings, warning] } };
}

/** Lists the nonempty subsets, smallest first. */
const listCombinations = (fields: readonly string[]): readonly (readonly string[])[] =>
  Array.from({ length: 2 ** fields.length - 1 }, (_, index) =>
    fields.filter((_name, bit) => ((index + 1) & (1 << bit)) !== 0),
  ).sort((a, b) => a.length - b.length);

function compareOrders(result: HistoryVerdict, check: CheckReading): HistoryVerdict {
  const { hasEqualTimes, timeConflict, limit } = result.recorded;
  if (limit !== undefined) return result;
  if (timeConflict !== undefined) return compareWithTimeOrder(result, timeConflict, check);
  if (hasEqualTimes !== true || result.verdict.verdict !== "violated") return result;
  // A violation doesn't count if it depends on the order of events with equal times.
  const { verdict } = check({ equalTimes: "overlap" });
  if (verdict.verdict === "violated") return result;
  const message =
    `The history fails in the order of its lines, but ${verdict.verdict === "holds" ? "passes" : "may pass"} if events with equal times happened in another order. ` +
    "Record more precise times, or number the events (index) if the lines are in order.";
  return { ...result, verdict: { verdict: "unknown", message, steps: 0 } };
}

function compareWithTimeOrder(byIndex: HistoryVerdict, conflict: TextLocation, check: CheckReading): HistoryVerdict {
  let byTime: HistoryVerdict | undefined;
  let consequence: string;
  try {
    byTime = check({ byTime: true });
    consequence = `the history ${describeOutcome(byIndex)} in index order but ${describeOutcome(byTime)} in time order`;
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    const line = error.place === undefined ? "" : `line ${error.place.line}: `;
    // The rest of the problem is advice for a file that has only one order.
    consequence = `the events can't be checked in time order (${line}${error.problem.split(". ")[0]!})`;
  }
  const { transactions } = byIndex;
  const result =
    transactions === undefined ? byIndex : { ...byIndex, transactions: keepAgreed(transactions, byTime?.transactions) };
  if (byTime?.verdict.verdict === byIndex.verdict.verdict) return result;
  return withhold(result, describeTimeConflict(conflict, consequence));
}

/** Turns each isolation level's verdict into "unknown," unless the other order of events gives the same one. */
function keepAgreed(verdict: TransactionsVerdict, other: TransactionsVerdict | undefined): TransactionsVerdict {
  const levels = { ...verdict.levels };
  for (const level of isolationLevels) {
    if (needsSessions(level) && other?.levels[level] !== levels[level]) levels[level] = "unknown";
  }
  const violated = isolationLevels.filter((level) => levels[level] === "violated");
  const anomalies = verdict.anomalies.filter(
    (anomaly) => anomaly.order === "data" || violated.some((level) => rulesOut(anomaly, level)),
  );
  return { ...verdict, levels, anomalies, ...findBoundary(levels) };
}

const describeOutcome = ({ verdict }: HistoryVerdict): string =>
  verdict.verdict === "unknown"
    ? `is undecided (${verdict.message.split(/\.(?: |$)/)[0]!.replace(/^\w/, (letter) => letter.toLowerCase())})`
    : { holds: "passes", violated: "fails" }[verdict.verdict];

const withhold = (result: HistoryVerdict, ambiguity: string): HistoryVerdict => ({
  ...result,
  ambiguity,
  verdict: {
    verdict: "unknown",
    message: ambiguity,
    ...("steps" in result.verdict && { steps: result.verdict.steps }),
  },
});
