/** Edits that lost a conflict between two browsers. They sync like other work, until the reader deletes them. */
import { listKeys, parseFields } from "../../shared/storage.ts";
import { getOtherVersionPrefix, otherVersionsPrefix } from "../exercise/exercise-data.ts";
import { formatFields } from "./merge-fields.ts";
import { fingerprint } from "./sync-state.ts";
import { calculatorPrefix, isNumbers, isWork, readItems, toStorageKey, writeItem } from "./work-items.ts";

export interface Conflict {
  /** The item's key. */
  readonly item: string;
  /** Absent if the whole item lost. */
  readonly field?: string;
  /** Absent if it's empty. */
  readonly value?: unknown;
}

const ordinaryPrefix = getOtherVersionPrefix("");
/** Like other numbers, these only leave the browser with consent. */
const numbersPrefix = `${calculatorPrefix}other-version:`;

/** Whether a storage key holds a conflict, or another version of an exercise's code. */
export const isOtherVersion = (key: string): boolean =>
  key.startsWith(otherVersionsPrefix) || key.startsWith(numbersPrefix);

/** @param version The item's version, which keeps the key apart from that of a deleted conflict. */
export function keepConflict(storage: Storage, version: number, conflict: Conflict): void {
  const text = JSON.stringify(conflict);
  storage.setItem(`${isNumbers(conflict.item) ? numbersPrefix : ordinaryPrefix}${version}-${fingerprint(text)}`, text);
}

/** Returns the conflicts by storage key. */
export function readConflicts(storage: Storage): ReadonlyMap<string, Conflict> {
  const conflicts = new Map<string, Conflict>();
  for (const key of listKeys(storage).toSorted()) {
    if (!key.startsWith(ordinaryPrefix) && !key.startsWith(numbersPrefix)) continue;
    // An imported file can contain anything.
    const { item, field, value } = parseFields(storage.getItem(key));
    if (typeof item !== "string" || !isWork(toStorageKey(item))) continue;
    conflicts.set(key, { item, value, ...(typeof field === "string" && { field }) });
  }
  return conflicts;
}

export function readCurrentValue(storage: Storage, { item, field }: Conflict): unknown {
  const text = readItems(storage).get(item);
  return field === undefined ? text : parseFields(text)[field];
}

/** Restores the edit that lost, and keeps the current value as the other version. */
export function swapVersions(storage: Storage, key: string, conflict: Conflict): void {
  const { item, field, value } = conflict;
  const current = readItems(storage).get(item) ?? null;
  const other = JSON.stringify({ ...conflict, value: readCurrentValue(storage, conflict) });
  if (field === undefined) writeItem(storage, item, typeof value === "string" ? value : null);
  else writeItem(storage, item, formatFields({ ...parseFields(current), [field]: value }));
  try {
    storage.setItem(key, other);
  } catch (error) {
    writeItem(storage, item, current);
    throw error;
  }
}
