/** A three-way merge of two browsers' edits to one form. */
import type { Fields } from "../../shared/storage.ts";

export interface MergedFields {
  readonly merged: Fields;
  /** The older side's value for each field that both sides changed. */
  readonly lost: Fields;
}

export function mergeFields(base: Fields, older: Fields, newer: Fields): MergedFields {
  const merged: Record<string, unknown> = {};
  const lost: Record<string, unknown> = {};
  for (const name of Object.keys({ ...older, ...newer })) {
    // An empty field is the same as a missing one.
    const [before, first, second] = [base, older, newer].map((fields) => fields[name] ?? "");
    const isOlderEdit = first !== before && first !== second;
    // An edit beats a deletion.
    const keepsOlder = isOlderEdit && (second === before || second === "");
    const value = (keepsOlder ? older : newer)[name];
    if (value !== undefined) merged[name] = value;
    if (isOlderEdit && !keepsOlder && first !== "") lost[name] = first;
  }
  return { merged, lost };
}

/** Returns null for an empty form, which deletes its item. */
export const formatFields = (fields: Fields): string | null =>
  Object.keys(fields).length === 0 ? null : JSON.stringify(fields, Object.keys(fields).toSorted());
