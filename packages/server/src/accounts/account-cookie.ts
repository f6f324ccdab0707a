/** Tells the site's scripts who's signed in before they read the browser's storage, which may hold someone else's work. */
import type { AccountCookie, SignedOut } from "@fieldbook/content/browser";
import type { Context, MiddlewareHandler } from "hono";
import { getCookie, setCookie } from "hono/cookie";
import type { Actor } from "./actor.ts";
import { workPath } from "./pages/work-routes.ts";
import { isPublicPath } from "./require-sign-in.ts";

const name: AccountCookie = "fieldbook-account";
const signedOut: SignedOut = "signed-out";

/** The prefix also makes the cookie `Secure`. */
const getPrefix = (publicUrl: string) => (publicUrl.startsWith("https:") ? "secure" : undefined);

const setAccount = (context: Context, publicUrl: string, value: string): void =>
  setCookie(context, name, value, { path: "/", sameSite: "Lax", prefix: getPrefix(publicUrl) });

export const markSignedOut = (context: Context, publicUrl: string): void => setAccount(context, publicUrl, signedOut);

export function markSignedIn(context: Context, publicUrl: string, userId: string): void {
  if (getCookie(context, name, getPrefix(publicUrl)) !== userId) setAccount(context, publicUrl, userId);
}

/** Updates the cookie with each page and each sync. */
export const markAccount =
  (identify: (request: Request) => Promise<Actor | undefined>, publicUrl: string): MiddlewareHandler =>
  async (context, next) => {
    await next();
    const { req, res } = context;
    const isPage = req.method === "GET" && (req.header("Accept") ?? "").includes("text/html");
    if (!(isPage || req.path === workPath) || res.status >= 500) return;
    // Public pages, such as the health checks, have to work while the database is down.
    if (isPublicPath(req.path)) return;
    const actor = await identify(req.raw);
    if (actor !== undefined) markSignedIn(context, publicUrl, actor.id);
  };
