import { isErrorBody } from "@fieldbook/processes/traffic";
import { selectText } from "./requests/references.ts";
import type { Response, Step } from "./types.ts";

/** The time after which a request counts as hung. */
export const hangMs = 120_000;

export function parseBody(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

export const isSuccess = ({ status }: Response): boolean => typeof status === "number" && status < 400;

/** Laravel responds to a stale CSRF token with a 419. */
export const isDenied = ({ status }: Response): boolean => status === 401 || status === 403 || status === 419;

/** Whether the service failed instead of rejecting the request. A 503 asks the client to try again, so it's a rejection. */
export const isServerError = ({ status }: Response): boolean =>
  status === "closed" || (Number(status) >= 500 && status !== 503);

const listFields = (body: unknown): [string, unknown][] => Object.entries(typeof body === "object" ? (body ?? {}) : {});

const readFlags = ({ body }: Response): string =>
  listFields(body)
    .filter(([key, item]) =>
      /^errors?$/.test(key) ? Boolean(item) : typeof item === "boolean" && /^(ok|success|status|\d)$/.test(key),
    )
    .map(([key, item]) => `${key}=${Boolean(item)}`)
    .join();

/** A form often redirects to one page on success and to another on failure. */
const readTarget = ({ status, headers }: Response): string =>
  Number(status) >= 300 ? String(headers?.["location"]).replaceAll(/[\w-]*\d[\w-]*/g, "") : "";

const codeField = /^(errno|(err(or)?|status)?_?code)$/i;

/** Whether an RPC-style envelope has `false` for its result, or another code in place of the usual 0 or 200. */
function hasFailureCode({ body }: Response, good: Response): boolean {
  const fields = new Map(listFields(body));
  return listFields(good.body).some(([key, expected]) => {
    const actual = fields.get(key);
    if (actual === expected) return false;
    if (key === "result") return actual === false;
    if (typeof actual !== "number" || !codeField.test(key)) return false;
    return expected === 0 || (expected === 200 && (actual < 200 || actual >= 400));
  });
}

/** Some APIs report errors with a 200, so an acknowledgment also has to look like the fault-free response. */
export function isAcknowledged(response: Response, good: Response): boolean {
  if (!isSuccess(response) || (isErrorBody(response.body) && !isErrorBody(good.body))) return false;
  if (hasFailureCode(response, good)) return false;
  return readFlags(response) === readFlags(good) && readTarget(response) === readTarget(good);
}

/** Reads `Retry-After`, which is in seconds or a date. Without a valid one, it's 0. */
export function readRetryAfterMs({ headers }: Response, nowMs = Date.now()): number {
  const text = String(headers?.["retry-after"]);
  return Math.max(0, Number.isFinite(Number(text)) ? Number(text) * 1000 : Date.parse(text) - nowMs) || 0;
}

/** Returns the value at a path such as `$.number`, if both responses have the same one. */
export function readSharedValue(responses: readonly Response[], path: string): string | undefined {
  const [one, other] = responses.map((response) => selectText(response, `body.${path}`));
  return one === other ? one : undefined;
}

const tail = (log: string): string =>
  log
    .trimEnd()
    .split("\n")
    .slice(-12)
    .map((line) => `  ${line.slice(0, 300)}`)
    .join("\n");

export function describeRejection(
  { route }: Step,
  { status, body, request }: Response,
  log: string,
  hint: string,
): string {
  const advice = isDenied({ status })
    ? "Add a sign-in request before it, and use its token or cookie. A form may also need {{NAME.response.form.FIELD}}."
    : Number(status) < 500
      ? "Fix the request, or add the ones it depends on."
      : `${hint} Set missing variables with --env FILE, and replace a stub with --fake.`;
  const output = log.trim() === "" || Number(status) < 500 ? "" : `\nThe service's output ends with:\n${tail(log)}`;
  const sent = request === undefined ? "" : `\nThe request was:\n${request}`;
  return `${route} got "${status}" with no faults: ${JSON.stringify(body ?? "").slice(0, 300)}${sent}${output}\n${advice}`;
}
