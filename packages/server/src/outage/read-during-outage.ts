import type { Context, Hono, MiddlewareHandler } from "hono";
import { getAuditEventCount } from "../accounts/audit-log.ts";
import type { Users } from "../accounts/open-team.ts";
import { isPublicPath } from "../accounts/require-sign-in.ts";
import type { StaticSite } from "../app.ts";
import { addToHeader } from "../header/header-templates.ts";
import { setUserAdditions } from "../header/user-additions.ts";
import { sendOutageMetrics } from "../operations/metrics.ts";
import type { DatabaseMonitor } from "./database-monitor.ts";

interface OutageOptions {
  readonly monitor: DatabaseMonitor;
  readonly people: Pick<Users, "identify" | "lastKnown">;
  /** The redirects for renamed pages, which need no database. */
  readonly redirects: Hono;
  readonly onError: (error: unknown) => void;
}

const outageNotice = { key: "outage", addTo: (page: string) => addToHeader(page, { isOutage: true }) };

/**
 * Keeps the site's files and `/metrics` available while the database is down, to those who last had access to them.
 * Every other request goes on to the usual routes, which need the database to admit anyone.
 */
export function readDuringOutage(
  { monitor, people, redirects, onError }: OutageOptions,
  site: StaticSite,
): MiddlewareHandler {
  /** The usual routes reuse this lookup. It can also fail on a full disk, when a session is due for renewal. */
  const canIdentify = async ({ req }: Context): Promise<boolean> =>
    isPublicPath(req.path) ? !monitor.isDown : monitor.waitFor(() => people.identify(req.raw)).catch(reportFailure);

  const reportFailure = (error: unknown): false => {
    onError(error);
    return false;
  };

  const sendSiteFile = async (context: Context): Promise<Response | undefined> => {
    const redirect = await redirects.fetch(context.req.raw);
    if (redirect.headers.has("Location")) return redirect;
    if (!site.has(context)) return undefined;
    setUserAdditions(context, outageNotice);
    return site.send(context);
  };

  const sendWithoutDatabase = (context: Context): Promise<Response | undefined> | Response | undefined => {
    if (context.req.path !== "/metrics") return people.lastKnown.admitReader(context, () => sendSiteFile(context));
    return people.lastKnown.canReadMetrics(context.req.raw) ? sendOutageMetrics(context) : undefined;
  };

  return async (context, next) => {
    const isRead = context.req.method === "GET" || context.req.method === "HEAD";
    const response = isRead && !(await canIdentify(context)) ? await sendWithoutDatabase(context) : undefined;
    if (response !== undefined) return response;
    const auditEvents = getAuditEventCount();
    await next();
    // A sign-in, sign-out, or block has to hold even if the outage starts right after its response.
    if (getAuditEventCount() !== auditEvents) await monitor.check();
    return undefined;
  };
}
