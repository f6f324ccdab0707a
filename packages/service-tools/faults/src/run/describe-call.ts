import { createHash } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { findIdempotencyKey } from "@fieldbook/processes/traffic";
import type { CallRecord } from "../records.ts";

/** Returns whether a path segment looks like an ID or a token, rather than a word or a version such as v2. */
const isId = (segment: string): boolean =>
  /^\d+$/.test(segment) ||
  (segment.length >= 8 && /\d.*\d/.test(segment)) ||
  (segment.length >= 20 && !/^[a-z]+([._-][a-z]+)*$/.test(segment)) ||
  /@.+\.|%40.+\./.test(segment);

export const stripQuery = (url: string): string => url.replace(/[?#].*/s, "");

/** Names a call by its method and path. The query and IDs are left out, because they vary and may be secret. */
export function formatCallName(method: string, url: string): string {
  const segments = stripQuery(url).split("/");
  return `${method} ${segments.map((segment) => (isId(segment) ? "*" : segment)).join("/")}`;
}

/** How many bytes of a body are searched for an idempotency key. */
export const maxKeyOffset = 100_000;

/**
 * Finds the call's idempotency key, in a header, the query, or the body.
 *
 * @param keyName The only header or field to look for, made of letters, digits, hyphens, and underscores.
 */
export function describeKey(
  headers: IncomingHttpHeaders,
  url: string,
  body: Buffer,
  keyName?: string,
): Pick<CallRecord, "key" | "isKeyGuessed"> {
  const text = `${url} ${body.toString("latin1", 0, maxKeyOffset)}`;
  const certain = findIdempotencyKey(headers, text, { keyName });
  const key = certain ?? findIdempotencyKey(headers, text, { keyName, acceptsLikelyNames: true });
  if (key === undefined) return {};
  return { key: createHash("sha256").update(key).digest("base64"), isKeyGuessed: certain === undefined };
}
