// Makes copies of an update that set another field. A service that saves the whole record then loses one of the two.
import type { Run } from "../checks/runs.ts";
import { shorten } from "../data/describe-changes.ts";
import { parseBody } from "../responses.ts";
import type { Step } from "../types.ts";
import { changeValue } from "./changed-copies.ts";
import type { ChangedCopy } from "./changed-copies.ts";

type Fields = Record<string, unknown>;

const maxSiblings = 5;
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

const holds = (record: Fields, [key, value]: [string, unknown]): boolean =>
  Object.entries(record).some(([name, item]) => item === value && (name === key || toCamelCase(name) === key));

/** @param keyColumns The columns that identify a record, which no client would set. */
export function listFieldCopies(step: Step, { effect, responses }: Run, keyColumns: readonly string[]): ChangedCopy[] {
  if (effect.removed.length === 0) return [];
  const body = parseBody(step.body);
  const [before, after] = [listObjects(effect.removed), listObjects([responses[0]!.body, effect.added])];
  return listObjects(body)
    .slice(0, maxObjects)
    .flatMap((sent) => {
      // The other fields, such as an ID, select the record.
      const entries = Object.entries(sent);
      const updates = entries.filter(
        (entry) => after.some((record) => holds(record, entry)) && !before.some((record) => holds(record, entry)),
      );
      const [first] = updates;
      if (first === undefined) return [];
      const kept = Object.fromEntries(entries.filter((entry) => !updates.includes(entry)));
      const siblings = after
        .filter((record) => holds(record, first))
        .flatMap((record) => Object.entries(record).filter((entry) => before.some((old) => holds(old, entry))))
        .map(([key, value]) => [/[A-Z]/.test(first[0]) ? toCamelCase(key) : key, value] as const)
        .filter(
          ([key, value]) =>
            !Object.hasOwn(kept, key) &&
            !keyColumns.map(toCamelCase).includes(toCamelCase(key)) &&
            changeField(value) !== undefined,
        );
      // A free-form document accepts a key that it doesn't have yet.
      const fields = [
        ...[...new Map([...siblings, ...updates.slice(1)])].slice(0, maxSiblings),
        [changeValue(first[0]), first[1]] as const,
      ];
      return fields.map(([key, old]): ChangedCopy => {
        const field = { [key]: changeField(old) };
        const text = JSON.stringify(body, (_key, item: unknown) => (item === sent ? { ...kept, ...field } : item));
        return {
          step: { ...step, body: text },
          value: shorten(JSON.stringify(field), 60),
          isApplied: ({ added }) => listObjects(added).some((record) => holds(record, [key, field[key]])),
        };
      });
    });
}
