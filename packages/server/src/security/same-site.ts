import type { MiddlewareHandler } from "hono";
import { sendProblem } from "../api/problem.ts";

const safeMethods: ReadonlySet<string> = new Set(["GET", "HEAD", "OPTIONS"]);

/**
 * Whether a request comes from one of our pages, and so may make changes using the browser's cookies.
 *
 * `Sec-Fetch-Site` takes precedence, because privacy settings can make a form send `Origin: null`. Browsers omit it
 * over plain HTTP, except on localhost, and then `Origin` decides. A request with neither header and no cookies comes
 * from a script, which isn't exposed to CSRF.
 *
 * @param origin The handbook's origin, such as "https://handbook.example.org".
 */
export function isSameOrigin(request: Request, origin: string): boolean {
  if (safeMethods.has(request.method)) return true;
  const site = request.headers.get("Sec-Fetch-Site");
  const from = request.headers.get("Origin");
  if (site !== null) return (site === "same-origin" || site === "none") && [null, "null", origin].includes(from);
  if (from !== null) return from === origin;
  return !request.headers.has("Cookie");
}

interface OriginRules {
  /** The handbook's public URL, if it's behind a proxy. */
  readonly publicUrl?: string;
  /**
   * Whether to accept only localhost names. Without accounts, a site whose name resolves to this machine could
   * otherwise act as the local user (DNS rebinding).
   */
  readonly localOnly: boolean;
}

const localNames = new Set(["localhost", "127.0.0.1", "[::1]"]);

const getHost = (request: Request): string => request.headers.get("Host") ?? new URL(request.url).host;

export const isForLocalhost = (request: Request): boolean =>
  localNames.has(URL.parse(`http://${getHost(request)}`)?.hostname ?? "");

/** Rejects cross-site writes. With `localOnly`, it also rejects hostnames other than localhost. */
export const requireSameOrigin =
  ({ publicUrl, localOnly }: OriginRules): MiddlewareHandler =>
  async (context, next) => {
    const host = getHost(context.req.raw);
    if (localOnly && !isForLocalhost(context.req.raw)) {
      return sendProblem(
        context,
        403,
        "Without accounts, the server accepts only requests from this machine, as localhost or 127.0.0.1.",
      );
    }
    // A request is same-origin if it came from the host it was sent to, whatever that name is.
    const allowed = [...(publicUrl === undefined ? [] : [publicUrl]), `http://${host}`, `https://${host}`];
    if (!allowed.some((origin) => isSameOrigin(context.req.raw, origin))) {
      return sendProblem(context, 403, "This request came from another site.");
    }
    return next();
  };
