/** Maps the browser's storage to the items that are saved to an account. Each item is merged separately. */
import type { NumbersPrefix } from "@fieldbook/content/browser";
import { listKeys } from "../../shared/storage.ts";
import { isPortable } from "../course/progress-file.ts";
import { decisionsKey, findChoiceOwner, omitKeys, parseEntries } from "../decision/entry-keys.ts";

const numbersPrefix: NumbersPrefix = "numbers:";

export const reviewKey = "fieldbook-readiness-review";
export const calculatorPrefix = "fieldbook-numbers:";
export const alertFormKey = "fieldbook-service";

/** Work that isn't part of the course's export, by key prefix. */
const otherWork = ["fieldbook-checks", reviewKey, "fieldbook-map:", "fieldbook-drill-attempt:"];

/** The inputs of the calculators and the alert form, which need the reader's consent. */
const ownNumbers = [calculatorPrefix, alertFormKey];

/**
 * These keys hold an object whose fields can be edited independently on two devices, so each field is an item. The
 * exception is a decision's choice, which is one item, so that a name can't end up on another option.
 */
const splitKeys = new Set([decisionsKey, "fieldbook-checks"]);

function getItemKey(storageKey: string, field: string): string {
  if (storageKey !== decisionsKey) return `${storageKey} ${field}`;
  const id = findChoiceOwner(field);
  return id === undefined ? `${numbersPrefix}${storageKey} ${field}` : `${storageKey} ${id}`;
}

export const isNumbers = (itemKey: string): boolean => itemKey.startsWith(numbersPrefix);

export const isDecision = (itemKey: string): boolean => itemKey.startsWith(`${decisionsKey} `);

/** Only a split key is followed by a field. Any other key can have spaces of its own, as in a page's name. */
export function toStorageKey(itemKey: string): string {
  const key = itemKey.slice(isNumbers(itemKey) ? numbersPrefix.length : 0);
  return [...splitKeys].find((splitKey) => key.startsWith(`${splitKey} `)) ?? key;
}

const isOwnNumbers = (storageKey: string): boolean => ownNumbers.some((prefix) => storageKey.startsWith(prefix));

export const isWork = (storageKey: string): boolean =>
  isPortable(storageKey) || isOwnNumbers(storageKey) || otherWork.some((prefix) => storageKey.startsWith(prefix));

/** Whether an item holds values that the reader entered in a form. A signature's numbers are only a copy of those. */
export function hasFields(itemKey: string): boolean {
  const key = toStorageKey(itemKey);
  if (key === decisionsKey) return !itemKey.endsWith(".signed-numbers");
  return key === reviewKey || key === alertFormKey || key.startsWith(`${calculatorPrefix}/`);
}

/** Returns the items in one stored value, by item key. */
export function toItems(key: string, value: string | null): ReadonlyMap<string, string> {
  if (value === null) return new Map();
  if (!splitKeys.has(key)) return new Map([[isOwnNumbers(key) ? numbersPrefix + key : key, value]]);
  const groups = new Map<string, Record<string, string>>();
  const entries = parseEntries(value);
  // Sorting gives equal work the same text in every browser.
  for (const field of Object.keys(entries).toSorted()) {
    const itemKey = getItemKey(key, field);
    if (entries[field] !== "") groups.set(itemKey, { ...groups.get(itemKey), [field]: entries[field]! });
  }
  return new Map([...groups].map(([itemKey, fields]) => [itemKey, JSON.stringify(fields)]));
}

/** Returns the reader's work by item key. */
export const readItems = (storage: Storage): Map<string, string> =>
  new Map(
    listKeys(storage)
      .filter(isWork)
      .flatMap((key) => [...toItems(key, storage.getItem(key))]),
  );

/** Stores an item, or deletes it if `value` is null. */
export function writeItem(storage: Storage, itemKey: string, value: string | null): void {
  const key = toStorageKey(itemKey);
  if (splitKeys.has(key)) {
    const entries = parseEntries(storage.getItem(key));
    const replaced = Object.keys(entries).filter((field) => getItemKey(key, field) === itemKey);
    storage.setItem(key, JSON.stringify({ ...omitKeys(entries, replaced), ...parseEntries(value) }));
  } else if (value === null) storage.removeItem(key);
  else storage.setItem(key, value);
}
