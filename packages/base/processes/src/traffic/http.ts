import type { IncomingHttpHeaders } from "node:http";

export const isSafeMethod = (method: string): boolean => ["GET", "HEAD", "OPTIONS"].includes(method);

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;
const hasContent = (value: unknown): boolean => (isObject(value) ? Object.keys(value).length > 0 : Boolean(value));

/**
 * Recognizes the errors that GraphQL, JSON-RPC, and similar APIs send inside a 200. A batch, or a response with several
 * fields, is only an error if no part of it succeeded.
 */
export function isErrorBody(body: unknown): boolean {
  if (Array.isArray(body)) return body.length > 0 && body.every(isErrorBody);
  if (!isObject(body)) return false;
  const { ok, success, status, error, errors, userErrors, data } = body;
  if (ok === false || success === false || status === "error" || status === "fail" || hasContent(error)) return true;
  const results = Object.values(isObject(data) ? data : {}).filter((value) => value !== null);
  if (hasContent(errors) || hasContent(userErrors)) return results.filter(isObject).every(isErrorBody);
  return isErrorBody(results);
}

const keyHeader = /idempoten|repeatability-request-id|paypal-request-id/;
const fieldValue = String.raw`"?\s*[:=]\s*"?([^"&,}\s]+)`;
const toPatterns = (...names: string[]): RegExp[] => names.map((name) => new RegExp(name + fieldValue, "i"));
const certainFields = toPatterns(String.raw`(?:idempoten[\w-]{0,20}|client_?request_?token|deduplication_?id)`);
/** In order of preference. `request_id` is Google's name for the key. As a header, it's usually just for tracing. */
const likelyFields = toPatterns(
  String.raw`(?:idempoten[\w-]{0,20}|client_?(?:request_?)?token|deduplication_?id)`,
  String.raw`(?<![\w-])request_?id`,
);

interface KeyOptions {
  /** The only header or field to look for, made of letters, digits, hyphens, and underscores. */
  readonly keyName?: string;
  /** Whether to accept `client_token` and `request_id`, which other APIs use for credentials and tracing. */
  readonly acceptsLikelyNames?: boolean;
}

/** Returns a call's idempotency key, from a header or from `text`, which holds its URL and body. */
export function findIdempotencyKey(
  headers: IncomingHttpHeaders,
  text: string,
  { keyName, acceptsLikelyNames = false }: KeyOptions = {},
): string | undefined {
  const isKey = (name: string): boolean =>
    keyName === undefined ? keyHeader.test(name) : name === keyName.toLowerCase();
  const header = Object.entries(headers).find(([name, value]) => isKey(name) && value !== "");
  const usualFields = acceptsLikelyNames ? likelyFields : certainFields;
  const fields = keyName === undefined ? usualFields : toPatterns(String.raw`(?<![\w-])${keyName}`);
  const key =
    header?.[1]?.toString() ?? fields.map((field) => field.exec(text)?.[1]).find((value) => value !== undefined);
  return key === "null" ? undefined : key;
}
