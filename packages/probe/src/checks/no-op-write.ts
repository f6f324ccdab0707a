// A write that changes nothing may be right, or it may never have reached the code that it was meant to test.
import { isDeepStrictEqual } from "node:util";
import { isErrorBody } from "@fieldbook/harness/traffic";
import { mayTouch, overwritesKey, writesTo } from "../calls.ts";
import type { Call } from "../calls.ts";
import type { Normalizer } from "../data/normalizer.ts";
import type { Response, Step } from "../types.ts";
import type { Run } from "./runs.ts";

/** The SQLSTATE codes for a duplicate key in PostgreSQL and MySQL. */
const duplicateKeyStates = new Set(["23505", "23000"]);

export const noChangeReason =
  'it changed nothing that can be compared. If that\'s expected, put "# @read" or "# @setup" above it. Otherwise, check that it wasn\'t rejected with a 200.';

/** A fault-free response, without the headers that differ each time. */
export type CleanResponse = Pick<Response, "status" | "body">;

const getQueryString = ({ path }: Step): string => path.replace(/^[^?]*/, "");

/** Whether two requests share a route, a port, and a query string, which may pick the handler: `/api?action=refund`. */
export function isSameEndpoint(a: Step, b: Step): boolean {
  // A URL from an earlier response, such as a Location header, could lead anywhere.
  const hasUnknownUrl = [a, b].some(({ path }) => path.startsWith("{{"));
  if (hasUnknownUrl && a.path !== b.path) return false;
  return a.route === b.route && a.port === b.port && getQueryString(a) === getQueryString(b);
}

/**
 * Whether a no-op's 2xx response counts as success: another request to its endpoint changed data, and this response is
 * empty or identical to that request's. An endpoint that never changed data may be rejecting every request.
 *
 * Example: a webhook that's applied and one that's late both get `{"received":true}`.
 *
 * @param writeResponses The same endpoint's responses to the requests that changed data.
 */
export const isKnownSuccess = (response: CleanResponse, writeResponses: readonly CleanResponse[]): boolean =>
  (response.body ?? "") === ""
    ? writeResponses.length > 0
    : writeResponses.some((other) => isDeepStrictEqual(response, other));

/**
 * A write that changes nothing may be right if it looked at the compared data and reported no error.
 *
 * Example: a webhook reads its order, sees a newer version, and returns 204. A redirect doesn't count,
 * because it may lead to a sign-in form. Neither does a write to data that isn't compared.
 */
export function mayBeDeliberateNoOp(
  { responses, effect }: Run,
  calls: readonly Call[],
  { hints, ignored }: Normalizer,
): boolean {
  const { status, body } = responses[0]!;
  if (Number(status) >= 300 || isErrorBody(body)) return false;
  if (calls.some((call) => overwritesKey(call) || [...ignored].some((table) => writesTo(call, table)))) return false;
  // A query that always fails changes nothing either. Only a duplicate key is a way to recognize finished work.
  if (calls.some(({ sqlState }) => sqlState !== undefined && !duplicateKeyStates.has(sqlState))) return false;
  const tables = new Set([...hints.keyColumns.keys(), ...(effect.existing ?? []).map(([table]) => table)]);
  return [...tables].some((table) => !ignored.has(table) && calls.some((call) => mayTouch(call, table)));
}
