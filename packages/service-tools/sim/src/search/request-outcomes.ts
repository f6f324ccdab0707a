// Classifies each request in a run by its response. A request and the redirects that its client follows count as one.
import type { Exchange, RunResult } from "../model.ts";
import { listExchanges } from "./exchanges.ts";
import { findResponseError, isClientError } from "./response-errors.ts";

export interface RequestOutcome extends Exchange {
  /** Only the test's author knows whether a rejection or a redirect was the intended result. */
  readonly kind: "succeeded" | "rejected" | "redirected" | "failed";
  /** Completes "The request got …". */
  readonly result: string;
}

const graphqlRead = /"query": ?"(\s|\\n)*(query\b|\{)/;

export const isWriteRequest = ({ request }: Exchange): boolean =>
  request !== undefined && /^(POST|PUT|PATCH|DELETE)$/.test(request.method) && !graphqlRead.test(request.body);

function findRedirectTarget({ server, request, response }: Exchange): URL | null {
  const location = response?.headers["location"];
  if (location === undefined || ![301, 302, 303, 307, 308].includes(response?.status ?? 0)) return null;
  return URL.parse(location, `http://${server}${request?.path}`);
}

const follows = ({ client, server, request }: Exchange, redirected: Exchange, target: URL): boolean =>
  client === redirected.client &&
  server === target.hostname &&
  request?.path === target.pathname + target.search &&
  (request.method === "GET" || redirected.response!.status! >= 307);

/** @param next The outcome of the request that followed the redirect. */
function classifyRedirect(exchange: Exchange, next: RequestOutcome | undefined): RequestOutcome {
  const redirect = `a redirect to ${exchange.response!.headers["location"]}`;
  // In POST-redirect-GET, the write may have worked even though the page after it didn't.
  return next?.kind === "failed" && next.request?.method === exchange.request?.method
    ? { ...exchange, kind: "failed", result: `${redirect}, and then ${next.result}` }
    : { ...exchange, kind: "redirected", result: redirect };
}

function classifyResponse(exchange: Exchange): RequestOutcome {
  const error = findResponseError(exchange.response);
  if (error === undefined) return { ...exchange, kind: "succeeded", result: "a response" };
  return { ...exchange, kind: isClientError(exchange.response) ? "rejected" : "failed", result: error };
}

export function listRequestOutcomes(run: RunResult): RequestOutcome[] {
  /** The outcomes of later requests, with the earliest last. */
  const later: RequestOutcome[] = [];
  for (const exchange of listExchanges(run).toReversed()) {
    const target = findRedirectTarget(exchange);
    const index = target ? later.findLastIndex((other) => follows(other, exchange, target)) : -1;
    const [next] = index < 0 ? [] : later.splice(index, 1);
    later.push(target ? classifyRedirect(exchange, next) : classifyResponse(exchange));
  }
  return later.toReversed();
}
