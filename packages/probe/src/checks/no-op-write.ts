// A write that changes nothing may be right, or it may never have reached the code that it was meant to test.
import { mayTouch, overwritesKey, writesTo } from "../calls.ts";
import type { Call } from "../calls.ts";
import type { Normalizer } from "../data/normalizer.ts";
import type { Run } from "./runs.ts";

/** PostgreSQL's and MySQL's. */
const duplicateKeyStates = new Set(["23505", "23000"]);

export const noChangeReason =
  'it changed nothing that can be compared. If that\'s expected, put "# @read" or "# @setup" above it. Otherwise, check that it wasn\'t rejected with a 200.';

const successKeys = new Set(["ok", "success", "status", "received", "ignored", "duplicate"]);

/** Whether a body only says yes, as `{"received":true}` does. Anything else could be a rejection. */
function isPlainSuccess(body: unknown): boolean {
  if (typeof body === "object" && body !== null)
    return Object.entries(body).every(([key, value]) => successKeys.has(key) && isPlainSuccess(value));
  return body === undefined || body === true || (typeof body === "string" && /^(ok)?$/i.test(body.trim()));
}

/**
 * A write that changes nothing gets a verdict if it looked at the compared data and then reported success.
 *
 * Example: a webhook reads its order, sees a newer version, and returns 204. A redirect doesn't count,
 * because it may lead to a sign-in form. Neither does a write to data that isn't compared.
 */
export function isDeliberateNoOp(
  { responses, effect }: Run,
  calls: readonly Call[],
  { hints, ignored }: Normalizer,
): boolean {
  const { status, body } = responses[0]!;
  if (Number(status) >= 300 || !isPlainSuccess(body)) return false;
  if (calls.some((call) => overwritesKey(call) || [...ignored].some((table) => writesTo(call, table)))) return false;
  // A query that always fails changes nothing either. Only a duplicate key is a way to recognize finished work.
  if (calls.some(({ sqlState }) => sqlState !== undefined && !duplicateKeyStates.has(sqlState))) return false;
  const tables = new Set([...hints.keyColumns.keys(), ...(effect.existing ?? []).map(([table]) => table)]);
  return [...tables].some((table) => !ignored.has(table) && calls.some((call) => mayTouch(call, table)));
}
