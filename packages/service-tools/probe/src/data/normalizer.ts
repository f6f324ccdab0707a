import type { CatalogEntry } from "../catalog.ts";
import { differ, listTables, subtract, subtractRows } from "./effects.ts";
import type { Change, Effect, Row } from "./effects.ts";
import { countDaysAhead, time } from "./times.ts";

/** What the back end knows about the data. These may still grow. */
export interface DataHints {
  /** The IDs that fakes gave to new objects. */
  readonly issuedIds: ReadonlySet<string>;
  /** The primary key or serial columns of each table. */
  readonly keyColumns: ReadonlyMap<string, readonly string[]>;
  readonly catalog?: readonly CatalogEntry[];
  /** Hosts whose calls count as tables. */
  readonly outsideHosts: ReadonlySet<string>;
}

/**
 * `data` decides verdicts. `with-expiring` adds the Redis keys that may be a cache. `former-keys` masks every time and
 * UUID, and only serves to match the former keys in users' accepted files.
 */
export type View = "data" | "with-expiring" | "former-keys";

export const uuid = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/gi;

const withExpiring = ({ added, removed, expiring }: Effect): Effect => ({
  added: [...added, ...(expiring?.added ?? [])],
  removed: [...removed, ...(expiring?.removed ?? [])],
});
const pathOf = (leaf: string): string => (JSON.parse(leaf) as [string])[0];

const listDaysAhead = (leaves: readonly string[], { startedAtMs }: Effect): string[] =>
  leaves.flatMap((leaf) => {
    const [path, value] = JSON.parse(leaf) as [string, unknown];
    const days = countDaysAhead(value, startedAtMs);
    return days === 0 ? [] : [JSON.stringify([path, days])];
  });

/** Makes runs comparable. It masks IDs, times, and salts, which it recognizes because they differ between clean runs. */
export class Normalizer {
  /** Tables, and columns as `table.column`. */
  readonly ignored: Set<string>;
  /** The fields that vary, as `table.column`. */
  readonly maskedPaths = new Set<string>();
  /** What Redis keys that expire are: a read's cache, the data of a write that changes nothing else, or unknown. */
  expiringKeys: "cache" | "data" | "unknown" = "unknown";
  readonly hints: DataHints;
  /** Whether each value was the same in both runs. One column may hold both a time and a counter. */
  readonly #isStable = new Map<string, boolean>();
  /** The fields whose times or UUIDs were the same in clean runs. Until a field is seen twice, they're masked. */
  readonly #stable = { times: new Set<string>(), uuids: new Set<string>() };
  readonly #differsByStart = new Set<string>();
  /** Whether each field's times were the same number of days ahead in clean runs, as a subscription's end is. */
  readonly #hasStableDays = new Map<string, boolean>();

  constructor(ignored: readonly string[], hints: DataHints) {
    this.hints = hints;
    this.ignored = new Set(ignored);
  }

  /** @param isNewRandom Whether the database had other random numbers in the second run. */
  learn(first: Effect, second: Effect, isNewRandom = true): void {
    const [one, other] = [this.#listLeaves(withExpiring(first).added), this.#listLeaves(withExpiring(second).added)];
    for (const leaf of subtract(one, other)) this.maskedPaths.add(pathOf(leaf));
    for (const leaf of differ(one, other)) this.#isStable.set(leaf, false);
    for (const leaf of one) {
      // Two arrays of random numbers can share some by chance.
      if (!this.#isStable.has(leaf)) this.#isStable.set(leaf, !/\[\]",\d/.test(leaf));
      if (leaf.search(time) >= 0) this.#stable.times.add(pathOf(leaf));
      if (leaf.search(uuid) >= 0 && isNewRandom) this.#stable.uuids.add(pathOf(leaf));
    }
    const [days, otherDays] = [listDaysAhead(one, first), listDaysAhead(other, second)];
    for (const leaf of differ(days, otherDays)) this.#hasStableDays.set(pathOf(leaf), false);
    for (const path of days.map(pathOf)) if (!this.#hasStableDays.has(path)) this.#hasStableDays.set(path, true);
  }

  /** Masks the times and UUIDs that differ between two starts of the service, including those in older rows. */
  learnFromRestart(first: Effect, second: Effect): void {
    const list = ({ added, removed }: Effect): string[] => this.#listLeaves([...added, ...removed]);
    for (const leaf of differ(list(withExpiring(first)), list(withExpiring(second))))
      this.#differsByStart.add(pathOf(leaf));
  }

  /** Lists the tables that changed in any field that isn't ignored, masked or not. */
  listTouchedTables({ added, removed }: Effect): string[] {
    const [after, before] = [added, removed].map((rows) =>
      this.#keep(rows).map(([table, fields]): Row => [
        table,
        this.#map(fields, table, (_path, leaf) => leaf) as Row[1],
      ]),
    );
    return [...new Set([...subtractRows(after!, before!), ...subtractRows(before!, after!)].map(([table]) => table))];
  }

  apply(effect: Effect, view: View = "data"): Change[] {
    const hasExpiring = this.expiringKeys === "data" || (this.expiringKeys === "unknown" && view === "with-expiring");
    const { added, removed } = hasExpiring ? withExpiring(effect) : effect;
    const readKey = ([table, fields]: Row): Row[1] => {
      const columns = this.hints.keyColumns.get(table) ?? [];
      return Object.fromEntries(columns.filter((name) => name in fields).map((name) => [name, fields[name]]));
    };
    // A row that already existed keeps its key, so that updates to different rows don't look alike.
    const identify = (row: Row): string => JSON.stringify([row[0], readKey(row)]);
    const oldKeys = new Set(removed.map(identify));
    const normalize = (rows: readonly Row[]): Row[] => {
      const slots = new Map<string | number, Row>();
      for (const [index, row] of this.#keep(rows).entries()) {
        const [table, fields, slot] = row;
        const masked = this.#map(fields, table, (path, leaf) =>
          this.#mask(path, leaf, view, effect.startedAtMs),
        ) as Row[1];
        // A signature in the query changes with each attempt, so URLs are compared once they're masked.
        const place = slot === undefined ? index : JSON.stringify([table, slot, masked["query"]]);
        slots.set(place, [table, { ...masked, ...(oldKeys.has(identify(row)) && readKey(row)) }]);
      }
      return [...slots.values()];
    };
    const [after, before] = [normalize(added), normalize(removed)];
    return [
      ...subtractRows(before, after).map((row) => JSON.stringify(["-", ...row])),
      ...subtractRows(after, before).map((row) => JSON.stringify(["+", ...row])),
    ];
  }

  /** Lists the tables that changed in a field that's neither ignored nor masked. */
  listChangedTables(effect: Effect, view?: View): string[] {
    return listTables(this.apply(effect, view));
  }

  /** Lists the changes that only one of two runs made. */
  compare(one: Effect, other: Effect): Change[] {
    return differ(this.apply(one), this.apply(other));
  }

  #keep(rows: readonly Row[]): Row[] {
    return rows.filter(([table]) => !this.ignored.has(table));
  }

  #mask(path: string, leaf: unknown, view: View, nowMs: number | undefined): unknown {
    const varies = this.maskedPaths.has(path);
    if (leaf !== null && varies && !this.#isStable.get(JSON.stringify([path, leaf]))) {
      const days = view !== "former-keys" && this.#hasStableDays.get(path) ? countDaysAhead(leaf, nowMs) : 0;
      return days === 0 ? "*" : `now + ${days} d`;
    }
    if (typeof leaf !== "string") return leaf;
    const isSteady = view !== "former-keys" && !varies && !this.#differsByStart.has(path);
    const text = isSteady && this.#stable.times.has(path) ? leaf : leaf.replaceAll(time, "*");
    return (isSteady && this.#stable.uuids.has(path) ? text : text.replaceAll(uuid, "*")).replaceAll(
      /[\w-]+/g,
      (word) => (this.hints.issuedIds.has(word) ? "*" : word),
    );
  }

  /** Replaces each leaf, sorts the fields, and leaves out the ignored ones. */
  #map(value: unknown, path: string, change: (path: string, leaf: unknown) => unknown): unknown {
    if (typeof value !== "object" || value === null) return change(path, value);
    if (Array.isArray(value)) return value.map((item) => this.#map(item, `${path}[]`, change));
    const entries = Object.entries(value).filter(([key]) => !this.ignored.has(`${path}.${key}`));
    entries.sort(([a], [b]) => (a < b ? -1 : 1));
    return Object.fromEntries(entries.map(([key, item]) => [key, this.#map(item, `${path}.${key}`, change)]));
  }

  #listLeaves(rows: readonly Row[]): string[] {
    const leaves: string[] = [];
    for (const [table, fields] of this.#keep(rows))
      this.#map(fields, table, (path, leaf) => leaves.push(JSON.stringify([path, leaf])));
    return leaves;
  }
}
