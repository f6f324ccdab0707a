import type { AnyBody } from "../workload.ts";

export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** A service's response to a request, and the write to apply, if any. */
export interface ServiceResult {
  readonly reply: AnyBody;
  readonly write?: { readonly key: string; readonly value: Json };
}

export const createErrorBody = (code: number, text: string): AnyBody => ({ type: "error", code, text });

/** Serializes a value with sorted keys, so that equal values give equal strings. */
const toCanonicalJson = (value: Json | undefined): string =>
  JSON.stringify(value ?? null, (_name, item: Json) =>
    typeof item === "object" && item !== null && !Array.isArray(item)
      ? Object.fromEntries(Object.entries(item).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : item,
  );

/** Whether a key exists and already has this value. */
export const hasValue = (current: Json | undefined, value: Json): boolean =>
  current !== undefined && toCanonicalJson(current) === toCanonicalJson(value);

/**
 * Handles `read`, `write`, and `cas` like Maelstrom's key-value services.
 *
 * @param valueOf Returns a key's value, or `undefined` if the key doesn't exist.
 */
export function handleKeyValueRequest(
  body: AnyBody,
  valueOf: (key: string) => Json | undefined,
  canCreate: boolean,
): ServiceResult {
  const { type, value = null, from, to = null } = body as AnyBody & Readonly<Record<string, Json | undefined>>;
  const key = toCanonicalJson(body["key"] as Json | undefined);
  const current = valueOf(key);
  if (type === "write") return { reply: { type: "write_ok" }, write: { key, value } };
  if (type !== "read" && type !== "cas") {
    return { reply: createErrorBody(10, `unknown request "${type}"; expected read, write, or cas`) };
  }
  const creates = type === "cas" && canCreate && body["create_if_not_exists"] === true;
  if (current === undefined && !creates) return { reply: createErrorBody(20, "key does not exist") };
  if (type === "read") return { reply: { type: "read_ok", value: current! } };
  if (current !== undefined && toCanonicalJson(current) !== toCanonicalJson(from)) {
    return { reply: createErrorBody(22, `current value ${toCanonicalJson(current)} is not ${toCanonicalJson(from)}`) };
  }
  return { reply: { type: "cas_ok" }, write: { key, value: to } };
}
