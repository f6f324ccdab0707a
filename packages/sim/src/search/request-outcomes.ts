// Decides whether each request in a run succeeded. A request and the redirects that its client follows count as one.
import type { Exchange, RunResult } from "../model.ts";
import { isBetweenHosts } from "../world/sim-world.ts";
import { listExchanges } from "./exchanges.ts";
import { isWrite } from "./message-shapes.ts";
import { findResponseError } from "./response-errors.ts";

export interface RequestOutcome extends Exchange {
  /** The reason it failed, which completes "The request got …". */
  readonly error: string | undefined;
}

const signInPath = /\b((log|sign)[-_]?[io]n|sso|authorize|sessions?\/new)\b|\/auth\/?$/i;
const signUpPath = /\b(sign[-_]?up|register)\b/i;
/** Requests that lead to a sign-in page when they succeed. */
const accountPath = /\b((log|sign)[-_]?(out|up)|register)\b|password|verify/i;
const errorPage = /\/(error|unauthorized|forbidden|maintenance)\b|[?&]error=[^&]/i;
const grpcRead = /^\/[\w.]+\/(Get|List|Search|Watch|Check)([A-Z]\w*)?$/;
const graphqlRead = /"query": ?"(\s|\\n)*(query\b|\{)/;

export const pathOf = ({ request }: Exchange): string => request?.path.split("?")[0] ?? "";

export const isSignInOrUp = (exchange: Exchange): boolean =>
  [signInPath, signUpPath].some((pattern) => pattern.test(pathOf(exchange)));

export const isWriteRequest = ({ request }: Exchange): boolean =>
  request !== undefined &&
  /^(POST|PUT|PATCH|DELETE)$/.test(request.method) &&
  !grpcRead.test(request.path) &&
  !graphqlRead.test(request.body);

function findRedirectTarget({ server, request, response }: Exchange): URL | null {
  const location = response?.headers["location"];
  if (location === undefined || ![301, 302, 303, 307, 308].includes(response?.status ?? 0)) return null;
  return URL.parse(location, `http://${server}${request?.path}`);
}

/** Whether a redirect leads to an error page, a sign-in page, or any page that will send the client back afterward. */
function isRejection(exchange: Exchange, { pathname, search, searchParams }: URL): boolean {
  const path = pathOf(exchange);
  if (errorPage.test(pathname + search)) return true;
  if (accountPath.test(path)) return false;
  if (signInPath.test(path)) return pathname === path;
  const isWayBack = (value: string): boolean => value.replace(/^https?:\/\/[^/]+/, "").split("?")[0] === path;
  return signInPath.test(pathname) || [...searchParams.values()].some(isWayBack);
}

/** Whether the server sent a write to another host after it got the request. */
const causedWrite = ({ server, timeMicros }: Exchange, { trace }: RunResult): boolean =>
  trace.some(
    (entry) =>
      "segment" in entry &&
      entry.from === server &&
      entry.timeMicros >= timeMicros &&
      entry.isRequest &&
      isBetweenHosts(entry) &&
      isWrite(entry),
  );

/** @param next The outcome of the request that followed the redirect. */
function findRedirectError(
  exchange: Exchange,
  target: URL,
  next: RequestOutcome | undefined,
  run: RunResult,
): string | undefined {
  const { status, headers } = exchange.response!;
  const redirect = `a redirect to ${headers["location"]}`;
  if (isRejection(exchange, target)) return redirect;
  if (isWriteRequest(exchange) && !(next && isWriteRequest(next))) {
    if (status !== 302 && status !== 303) return redirect;
    // A form is also redirected when it's rejected, so POST-redirect-GET needs a write or a new resource's ID.
    const hasNewId = target.pathname.split("/").some((part) => /\d/.test(part) && !pathOf(exchange).includes(part));
    return hasNewId || causedWrite(exchange, run) ? undefined : `${redirect}, and wrote nothing to another host`;
  }
  if (next !== undefined) return next.error && `${redirect}, and then ${next.error}`;
  // A link shortener's redirect is its result. One that only adds HTTPS or a slash isn't.
  return target.pathname.replace(/\/$/, "") === pathOf(exchange).replace(/\/$/, "") ? redirect : undefined;
}

const follows = ({ client, server, request }: Exchange, redirected: Exchange, target: URL): boolean =>
  client === redirected.client &&
  server === target.hostname &&
  request?.path === target.pathname + target.search &&
  (request.method === "GET" || redirected.response!.status! >= 307);

export function listRequestOutcomes(run: RunResult): RequestOutcome[] {
  /** The outcomes of later requests, with the earliest last. */
  const later: RequestOutcome[] = [];
  for (const exchange of listExchanges(run).toReversed()) {
    const target = findRedirectTarget(exchange);
    const index = target ? later.findLastIndex((other) => follows(other, exchange, target)) : -1;
    const [next] = index < 0 ? [] : later.splice(index, 1);
    const error = target ? findRedirectError(exchange, target, next, run) : findResponseError(exchange.response);
    later.push({ ...exchange, error });
  }
  return later.toReversed();
}
