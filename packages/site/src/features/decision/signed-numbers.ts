/** The stored form of a signature. Every page loads this file, so it doesn't calculate anything. */
import { getRecordKey } from "./entry-keys.ts";
import type { Entries } from "./entry-keys.ts";

/** These are stored beside the inputs in "signed-numbers". An input's name has no hyphen. */
export const [idParam, priceParam] = ["signature-id", "signed-price"];

export function formatSignature(id: string, signatureId: string, entries: Entries, price?: string): Entries {
  const isInput = (key: string): boolean =>
    !key.includes(".") || (key.startsWith(`${id}.`) && !key.includes("-", id.length));
  const signed = new URLSearchParams(Object.entries(entries).filter(([key]) => isInput(key)));
  signed.set(idParam, signatureId);
  if (price !== undefined) signed.set(priceParam, price);
  return { [getRecordKey(id, "signature-id")]: signatureId, [getRecordKey(id, "signed-numbers")]: signed.toString() };
}

/** Ties each signature that was stored without its numbers to the numbers beside it, before those can change. */
export function pinSignatures(entries: Entries): Entries {
  const ids = Object.keys(entries).flatMap((key) => /^(.+)\.decided-by$/.exec(key)?.[1] ?? []);
  const unpinned = ids.filter((id) => entries[getRecordKey(id, "signature-id")] === undefined);
  // Two browsers' pins only match if they're for the same signature.
  const getPinId = (id: string): string =>
    (["chosen-option", "decided-by", "decided-on"] as const).map((field) => entries[getRecordKey(id, field)]).join(" ");
  const pins = unpinned.flatMap((id) => Object.entries(formatSignature(id, getPinId(id), entries)));
  return pins.length === 0 ? entries : { ...entries, ...Object.fromEntries(pins) };
}
