import type { MiddlewareHandler } from "hono";
import { addHeaders } from "../add-headers.ts";
import { isAtLeast } from "./actor.ts";
import type { Actor } from "./actor.ts";
import { buildSignInUrl } from "./return-url.ts";

/** Paths that anonymous users can access: sign-in pages, their assets, and health checks. */
const publicPaths: readonly RegExp[] = [
  /^\/(?:sign-in|sign-in\/oidc|invitation|new-password|forgotten-password)\/$/,
  /^\/api\/auth\/callback\/oidc$/,
  /^\/(?:healthz|readyz)$/,
  /^\/_astro\/[\w.@~-]+\.(?:css|woff2)$/,
  /^\/(?:threads\/style\.css|threads\/resubmit\.js|invitation\/link\.js|early\.js)$/,
  // The API, feeds, and unsubscribe links enforce their own access rules.
  /^\/api\/v1\//,
  /^\/feeds\//,
  /^\/(?:threads|services)\/unsubscribe$/,
];

export const isPublicPath = (path: string): boolean => publicPaths.some((pattern) => pattern.test(path));

/** These handlers reject anonymous posts themselves, so that they can return the user's draft. */
const draftPaths = /^\/(?:threads|services)\//;

/** Shared caches must not store private pages. */
export const privateCaching = { "Cache-Control": "private, no-cache" };

/** Requires sign-in. Anonymous page requests are redirected to the sign-in page, and other requests get a 401. */
export const requireSignIn =
  (identify: (request: Request) => Promise<Actor | undefined>): MiddlewareHandler =>
  async (context, next) => {
    const { path, method } = context.req;
    if (isPublicPath(path) || (method === "POST" && draftPaths.test(path))) return next();
    if (isAtLeast(await identify(context.req.raw), "reader")) {
      await next();
      // Otherwise, Back would show a lead the progress of someone who has stopped sharing.
      addHeaders(context, path.startsWith("/account/tracks/") ? { "Cache-Control": "no-store" } : privateCaching);
      return undefined;
    }
    context.header("Cache-Control", "no-store");
    const wantsPage = context.req.method === "GET" && (context.req.header("Accept") ?? "").includes("text/html");
    if (!wantsPage) return context.text("Sign in first.\n", 401);
    const { pathname, search } = new URL(context.req.url);
    return context.redirect(buildSignInUrl(pathname + search), 303);
  };
