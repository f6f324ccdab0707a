// Makes copies of an update that set another field. A service that saves the whole record then loses one of the two.
import type { Run } from "../checks/runs.ts";
import { shorten } from "../data/describe-changes.ts";
import { listLeaves } from "../data/effects.ts";
import { parseBody } from "../responses.ts";
import type { Step } from "../types.ts";
import { changeValue } from "./changed-copies.ts";
import type { ChangedCopy } from "./changed-copies.ts";

type Fields = Record<string, unknown>;
type Field = readonly [name: string, value: unknown];

interface Records {
  /** The objects in the rows that the request replaced. */
  readonly before: readonly Fields[];
  /** The objects in its new rows and its response. */
  readonly after: readonly Fields[];
  /** The objects in the API's messages. */
  readonly samples: readonly Fields[];
}

const maxSiblings = 8;
const maxObjects = 2;

function listObjects(value: unknown): Fields[] {
  if (typeof value !== "object" || value === null) return [];
  return [...(Array.isArray(value) ? [] : [value as Fields]), ...Object.values(value).flatMap(listObjects)];
}

function changeField(value: unknown): unknown {
  if (typeof value === "boolean") return !value;
  if (typeof value === "number") return value + 1;
  if (value === null || value === "") return "a";
  return typeof value === "string" ? changeValue(value) : undefined;
}

/** An API and its table often spell a field differently, as in displayName and display_name. */
const toCamelCase = (key: string): string => key.replaceAll(/_(\w)/g, (_match, char: string) => char.toUpperCase());

const isNamed = (name: unknown, key: string): boolean =>
  typeof name === "string" && (name === key || toCamelCase(name) === key);

/** Whether a record has a field as a column or key, or is a row with that field's name and value. */
function holds(record: Fields, [key, value]: Field): boolean {
  if (Object.entries(record).some(([name, item]) => item === value && isNamed(name, key))) return true;
  const cells = Object.values(record);
  return (
    cells.some((cell) => isNamed(cell, key)) && cells.some((cell) => cell === value || cell === JSON.stringify(value))
  );
}

const isIn = (records: readonly Fields[], field: Field): boolean => records.some((record) => holds(record, field));

/** Finds a string that's stored under another name, or inside serialized text. */
const hasText = (rows: unknown, value: unknown): boolean =>
  typeof value === "string" &&
  listLeaves(rows).some(([, leaf]) => leaf === value || String(leaf).includes(`"${value}"`));

/** Lists the other fields of the record that an update changes, with their values. */
function listSiblings(update: Field, { before, after, samples }: Records): Field[] {
  const [name] = update;
  const stored = after
    .filter((record) => Object.keys(record).some((key) => isNamed(key, name)) && holds(record, update))
    .flatMap((record) => Object.entries(record).filter((field) => isIn(before, field)))
    .map(([key, value]): Field => [/[A-Z]/.test(name) ? toCamelCase(key) : key, value]);
  // The API's own names work however the record is stored.
  const seen = samples.filter((record) => Object.hasOwn(record, name)).flatMap((record) => Object.entries(record));
  return [...seen.filter(([key]) => key !== name), ...stored];
}

/**
 * @param keyColumns The columns that identify a record, which no client would set.
 * @param bodies The bodies of other requests and responses, which show the fields that a record has.
 */
export function listFieldCopies(
  step: Step,
  { effect, responses }: Run,
  keyColumns: readonly string[],
  bodies: readonly unknown[] = [],
): ChangedCopy[] {
  const body = parseBody(step.body);
  const records = {
    before: listObjects(effect.removed),
    after: listObjects([responses[0]!.body, effect.added]),
    samples: listObjects([bodies, responses[0]!.body]),
  };
  const isUpdate = (field: Field): boolean =>
    (isIn(records.after, field) && !isIn(records.before, field)) ||
    (hasText(effect.added, field[1]) && !hasText(effect.removed, field[1]));
  const listCopies = (sent: Fields): ChangedCopy[] => {
    const entries = Object.entries(sent);
    const updates = entries.filter(isUpdate);
    const [first, ...others] = updates;
    if (first === undefined) return [];
    // The other fields, such as an ID, select the record.
    const kept = Object.fromEntries(entries.filter((field) => !updates.includes(field)));
    const isSettable = ([key, value]: Field): boolean =>
      !Object.hasOwn(kept, key) &&
      !keyColumns.map(toCamelCase).includes(toCamelCase(key)) &&
      changeField(value) !== undefined;
    const siblings = [...new Map([...listSiblings(first, records).filter(isSettable), ...others])];
    // A free-form document accepts a key that it doesn't have yet.
    const unseen: Field = [changeValue(first[0]), first[1]];
    return [...siblings.slice(0, maxSiblings), unseen].map(([key, old]) => {
      const value = changeField(old);
      const text = JSON.stringify(body, (_key, item: unknown) => (item === sent ? { ...kept, [key]: value } : item));
      return {
        step: { ...step, body: text },
        value: shorten(JSON.stringify({ [key]: value }), 60),
        isApplied: ({ added }) =>
          isIn(listObjects(added), [key, value]) || (hasText(added, value) && !hasText(effect.added, value)),
      };
    });
  };
  return effect.removed.length === 0 ? [] : listObjects(body).slice(0, maxObjects).flatMap(listCopies);
}
