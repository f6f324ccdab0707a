/**
 * A database row, a Redis key, or a call that an outside service accepted. A call that replaces earlier ones to the same
 * URL, such as a PUT, has that URL's path as its `slot`.
 */
export type Row = readonly [table: string, fields: Readonly<Record<string, unknown>>, slot?: string];

/** The rows that a run added and removed. An update is one of each. */
export interface Effect {
  readonly added: readonly Row[];
  readonly removed: readonly Row[];
  /** The changes to Redis keys that expire, if there's also a database. They may be data or a cache. */
  readonly expiring?: Effect;
  /** Every row at the start of the run. */
  readonly existing?: readonly Row[];
  /** The service's time when the run started, in milliseconds since the epoch. */
  readonly startedAtMs?: number;
}

/** A normalized addition or removal, as the JSON of `[sign, table, fields]`. */
export type Change = string;

export const readChange = (change: Change) => JSON.parse(change) as [sign: "+" | "-", table: string, fields: Row[1]];
export const tableOf = (change: Change): string => readChange(change)[1];
/** Redis keys with the same prefix count as one table. */
export const tableOfKey = (key: string): string => `redis:${/^[a-z_-]+(?=:)/i.exec(key)?.[0] ?? "keys"}`;
export const listTables = (changes: readonly Change[]): string[] => [...new Set(changes.map(tableOf))].sort();

/** Returns the items of `left` that `right` doesn't have, counting copies. */
export function subtract(left: readonly string[], right: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const item of right) counts.set(item, (counts.get(item) ?? 0) + 1);
  return left.filter((item) => {
    const count = counts.get(item) ?? 0;
    counts.set(item, count - 1);
    return count <= 0;
  });
}

export const differ = (left: readonly string[], right: readonly string[]): string[] => [
  ...subtract(left, right),
  ...subtract(right, left),
];

export function subtractRows(left: readonly Row[], right: readonly Row[]): Row[] {
  const toText = (rows: readonly Row[]): string[] => rows.map((row) => JSON.stringify(row));
  return subtract(toText(left), toText(right)).map((text) => JSON.parse(text) as Row);
}

/** Lists every row in an effect, old or new, including Redis keys that expire. */
export const listTouchedRows = ({ added, removed, expiring }: Effect): Row[] => [
  ...added,
  ...removed,
  ...(expiring ? listTouchedRows(expiring) : []),
];

/** Lists a JSON value's strings, numbers, Booleans, and nulls, each with its path. */
export function listLeaves(value: unknown, path = ""): [path: string, leaf: unknown][] {
  if (typeof value !== "object" || value === null) return [[path, value]];
  return Object.entries(value).flatMap(([key, item]) =>
    listLeaves(item, Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`),
  );
}

/** Lists the columns in which two rows differ. */
export const listChangedColumns = (one: Row[1], other: Row[1]): string[] =>
  Object.keys({ ...one, ...other }).filter((key) => JSON.stringify(one[key]) !== JSON.stringify(other[key]));

/** Reads a number, which PostgreSQL and Redis may give as a string. Anything else is `NaN`. */
export const toNumber = (value: unknown): number =>
  typeof value === "number" || (typeof value === "string" && value !== "") ? Number(value) : Number.NaN;

/** Lists the rows that changes add to or remove from one table. */
export const listRows = (changes: readonly Change[], sign: "+" | "-", table: string): Row[1][] =>
  changes.map(readChange).flatMap((change) => (change[0] === sign && change[1] === table ? [change[2]] : []));

/** Replaces the changes to some tables with the expected ones. */
export function overlook(effect: Effect, expected: Effect, tables: readonly string[]): Effect {
  const merge = (side: "added" | "removed"): Row[] => [
    ...effect[side].filter(([table]) => !tables.includes(table)),
    ...expected[side].filter(([table]) => tables.includes(table)),
  ];
  const expiring =
    effect.expiring && overlook(effect.expiring, expected.expiring ?? { added: [], removed: [] }, tables);
  return { ...effect, added: merge("added"), removed: merge("removed"), expiring };
}
