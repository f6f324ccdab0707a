import { differ, listChangedColumns, readChange } from "./effects.ts";
import type { Change, Row } from "./effects.ts";
import type { State } from "../types.ts";

export const shorten = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length - 3)}...` : text;

/** The fields that differ between runs, by `table.field`, with the number of characters that their values share. */
type Differences = ReadonlyMap<string, number>;

const maxValueLength = 48;
/** Pairing is quadratic, and nobody reads more rows than this. */
const maxRows = 200;
const isFiller = (value: unknown): boolean => value === null || value === "*" || value === "" || value === false;

/** Some schemas keep all their text in binary columns, which the stores return in hex. */
function decodeText(value: unknown): unknown {
  if (typeof value !== "string" || !/^\\x[\da-f]*$/.test(value)) return value;
  const text = Buffer.from(value.slice(2), "hex").toString();
  return /(?!\s)[\p{C}\uFFFD]/u.test(text) ? value : text;
}

function readForDisplay(change: Change): ReturnType<typeof readChange> {
  const [sign, table, fields] = readChange(change);
  return [sign, table, Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, decodeText(value)]))];
}

function show(value: unknown, sharedLength = 0): string {
  const text = JSON.stringify(value ?? null);
  const isCutOff = text.length > maxValueLength && sharedLength > 30;
  return shorten(isCutOff ? `...${text.slice(sharedLength - 20)}` : text, maxValueLength);
}

/** Describes changes in one line each, with differing fields first. A removal and a similar addition become an update. */
export function describeChanges(changes: readonly Change[], differences: Differences = new Map()): string[] {
  const pick = (wanted: string): Row[] =>
    changes
      .map(readForDisplay)
      .flatMap(([sign, ...row]): Row[] => (sign === wanted ? [row] : []))
      .slice(0, maxRows);
  const find = (table: string, key: string): number | undefined => differences.get(`${table}.${key}`);
  const order = (table: string, keys: readonly string[]): string[] =>
    keys.toSorted((a, b) => Number(find(table, a) === undefined) - Number(find(table, b) === undefined));
  const describeRow = (sign: string, [table, fields]: Row): string => {
    const keys = Object.keys(fields).filter((key) => !isFiller(fields[key]) || find(table, key) !== undefined);
    return [sign, table, ...order(table, keys).map((key) => `${key}=${show(fields[key], find(table, key))}`)].join(" ");
  };
  const added = pick("+");
  const lines = pick("-").map((row) => {
    const [table, old] = row;
    const listChanged = ([, fields]: Row): string[] => listChangedColumns(old, fields);
    const [update] = added
      .filter((other) => other[0] === table && JSON.stringify(other[1]["id"]) === JSON.stringify(old["id"]))
      .sort((a, b) => listChanged(a).length - listChanged(b).length);
    if (update === undefined) return describeRow("-", row);
    added.splice(added.indexOf(update), 1);
    const fields = order(table, listChanged(update)).map(
      (key) => `${key}: ${show(old[key], find(table, key))} -> ${show(update[1][key], find(table, key))}`,
    );
    return `~ ${table} ${"id" in old ? `id=${show(old["id"])} ` : ""}${fields.join(", ")}`;
  });
  const counts = new Map<string, number>();
  for (const line of [...lines, ...added.map((row) => describeRow("+", row))])
    counts.set(line, (counts.get(line) ?? 0) + 1);
  const described = [...counts].map(([line, count]) => shorten(line, 140) + (count > 1 ? `  (${count} times)` : ""));
  if (described.length > 20) return [...described.slice(0, 20), "(and more)"];
  return described.length === 0 ? ["(no change)"] : described;
}

/** Compares each field's values among the runs that changed its table. */
function findDifferences(runs: readonly (readonly Change[])[]): Differences {
  const values = new Map<string, Set<string>[]>();
  for (const [index, changes] of runs.entries()) {
    for (const [sign, table, fields] of changes.map(readForDisplay)) {
      for (const [key, value] of sign === "+" ? Object.entries(fields) : []) {
        const byRun = values.get(`${table}.${key}`) ?? [];
        (byRun[index] ??= new Set()).add(JSON.stringify(value));
        values.set(`${table}.${key}`, byRun);
      }
    }
  }
  const differences = new Map<string, number>();
  for (const [field, byRun] of values) {
    const lists = Object.values(byRun).map((texts) => [...texts]);
    if (lists.every((list) => differ(lists[0]!, list).length === 0)) continue;
    const sorted = lists.flat().sort();
    const sharedLength = sorted[0]!.split("").findIndex((char, index) => char !== sorted.at(-1)![index]);
    differences.set(field, sharedLength);
  }
  return differences;
}

export type LabeledRun = readonly [label: string, changes: readonly Change[], bodies?: string[]];

/** Describes runs side by side. A long list starts with the rows that differ, and leaves out unrelated ones. */
export function describeRuns(runs: readonly LabeledRun[]): State[] {
  const all = runs.map(([, changes]) => changes);
  const differing = new Set(all.flatMap((changes) => differ(all[0]!, changes)));
  const identify = (change: Change): string => {
    const [, table, { id }] = readChange(change);
    return JSON.stringify([table, id]);
  };
  // These include the other half of an update.
  const related = new Set([...differing].map(identify));
  const isLong = differing.size > 0 && all.some((changes) => changes.length > 4);
  const focus = (changes: readonly Change[]): Change[] => [
    ...changes.filter((change) => differing.has(change)),
    ...changes.filter((change) => !differing.has(change) && related.has(identify(change))),
  ];
  const shown = isLong ? all.map(focus) : all;
  const differences = findDifferences(shown);
  return runs.map(([label, changes, bodies], index) => {
    const lines = describeChanges(shown[index]!, differences);
    if (shown[index]!.length === changes.length) return { label, bodies, changes: lines };
    if (shown[index]!.length === 0) return { label, bodies, changes: ["(only the changes that every run makes)"] };
    return { label, bodies, changes: [...lines, "(and the changes that every run makes)"] };
  });
}
