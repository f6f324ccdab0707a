import type { Account, Disposition } from "@fieldbook/input";
import { accountFor, omitted, unresolved, used } from "@fieldbook/input";
import type { TimeSeries } from "@fieldbook/slo";
import type { Fields, Row } from "./read-rows.ts";
import { isMap } from "./read-rows.ts";

export const ignored = omitted("ignored");
export const mayHoldFailures = unresolved("unread but showing failures");

/** Lists a record's scalar values by path, including those nested one level deep. */
export const listValues = (fields: Fields): readonly (readonly [path: string, value: string])[] =>
  Object.entries(fields)
    .flatMap(([key, value]) =>
      isMap(value)
        ? Object.entries(value).map(([inner, item]) => [`${key}.${inner}`, item] as const)
        : [[key, value] as const],
    )
    .flatMap(([path, value]) =>
      typeof value === "string" || typeof value === "number" || typeof value === "boolean"
        ? [[path, String(value).trim()] as const]
        : [],
    );

const failureValue =
  /^(?:(?:deploy|deployment|release|build|request|job)[ ._-]?)?(?:fail(?:ed|ure)?|error(?:ed)?|cancell?ed|aborted|unsuccessful|timed?[ _-]?out|5xx)$/i;

/** Names that mention failure without recording one: settings, budgets, failovers, and the client's own errors. */
const notAFailureName =
  /failover|budget|threshold|policy|allow|(?:^|rollback|retry|continue)_?on_?(?:fail|err)|4xx|client_?err/i;

const noFailureValue = /^(?:|false|no|n|0(?:\.0+)?%?|none|null|nil|nan|n\/?a|ok|-)$/i;

/**
 * Whether a field that no reader recognizes seems to say that its record failed.
 *
 * @param hasResult Whether another field gave the result, in which case only an outright contradiction counts.
 */
export function suggestsFailure(name: string, value: string, hasResult: boolean): boolean {
  if (notAFailureName.test(name)) return false;
  if (hasResult) return !/\.|prev|level|severity/.test(name) && failureValue.test(value);
  return (
    failureValue.test(value) ||
    (/succe|passed|^(?:is)?ok$/.test(name) && /^(?:false|no|n|0)$/i.test(value)) ||
    (/fail|err(?:or|$)|exception|exit/.test(name) && !noFailureValue.test(value)) ||
    (/(?:status|state|code|result|outcome|verdict|response)$/.test(name) &&
      /^5\d\d$|^(?:ko|nok|red|bad)$|fail|error|❌/i.test(value))
  );
}

/** Classifies a table's unused column. Next to an error count, an error rate only repeats it. */
export function classifyUnusedColumn({ labels, values }: TimeSeries, hasErrors: boolean): Disposition {
  const name = labels["__name__"] ?? "";
  if (notAFailureName.test(name)) return ignored;
  const isDerived = hasErrors && /rate|ratio|percent|pct|%/i.test(name);
  const isAboutFailures =
    /err(?:or|s?$)|fail|timeouts|dropped|rejected|5xx|(?<!\d)50\d(?!\d|[ _]?ms)/i.test(name) ||
    (!hasErrors && /success|availab/i.test(name));
  return Object.keys(labels).length === 1 && isAboutFailures && !isDerived && values.some((value) => value > 0)
    ? mayHoldFailures
    : ignored;
}

/** Accounts for the columns of a format with a fixed schema. A group of fields is used if any field in it is. */
export function accountForSchema(rows: readonly Row[], readKeys: readonly string[]): Account {
  const columns = new Map<string, boolean>();
  for (const { fields } of rows) {
    for (const [key, value] of Object.entries(fields)) {
      if (columns.get(key) === true) continue;
      columns.set(key, readKeys.includes(key) || (isMap(value) && readKeys.some((inner) => inner in value)));
    }
  }
  return accountFor(
    "column",
    columns,
    ([, isRead]) => (isRead ? used() : ignored),
    ([key]) => key,
  );
}
