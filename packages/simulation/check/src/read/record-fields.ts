import type { Value } from "../history.ts";

/** A nested record's fields, with lowercase names. */
export type RecordFields = ReadonlyMap<string, Value>;

export function toRecordFields(value: Value | undefined): RecordFields | undefined {
  if (value === undefined || value === null || typeof value !== "object" || value[0] !== "#map") return undefined;
  const entries = value.slice(1) as readonly (readonly Value[])[];
  return new Map(entries.map(([name = "", item = null]) => [String(name).toLowerCase(), item]));
}
