import type { ParsedDeployments, RecordProblem, Target } from "@fieldbook/assess";
import { msPerDay } from "@fieldbook/assess";
import type { Account } from "@fieldbook/input";
import { omitted } from "@fieldbook/input";
import type { DeliveryOptions } from "./options.ts";
import { readPeriod } from "./options.ts";

/** A deployment shortly before the period can still be blamed for an incident in it. This is the largest `--within`. */
const lookback = 31 * msPerDay;

interface Relevance {
  /** The problems that could change the report. */
  readonly blocking: readonly RecordProblem[];
  /** Marks an account's unresolved entries as omitted if no problem is blocking. */
  readonly settle: (account: Account) => Account;
}

/** Finds the unread records that could belong in the report. A single one makes the result unknown. */
export function checkUnread(
  unread: ParsedDeployments["unread"],
  options: DeliveryOptions,
  mayBeSelected: (target: Target) => boolean,
): Relevance {
  const earliest = (readPeriod(options).from ?? -Infinity) - lookback;
  const blocking = unread
    .filter((record) => (record.at ?? Infinity) >= earliest && mayBeSelected(record))
    .map(({ problem }) => problem);
  const settle = (account: Account): Account => ({
    ...account,
    entries: account.entries.map((entry) =>
      entry.status === "unresolved" && blocking.length === 0
        ? { ...entry, ...omitted("with problems outside this report") }
        : entry,
    ),
  });
  return { blocking, settle };
}
