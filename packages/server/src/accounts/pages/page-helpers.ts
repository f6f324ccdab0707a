import type { PublishedTrack } from "@fieldbook/content/progress";
import type { Context } from "hono";
import * as v from "valibot";
import type { Store } from "../../data/store.ts";
import { createOverloadedResponse, sendError, createRateLimitedResponse } from "../../error-responses.ts";
import type { AttemptLimiter } from "../../security/attempts.ts";
import type { Html } from "../../threads/pages/html.ts";
import { sendPage } from "../../threads/pages/layout.ts";
import type { SiteTheme } from "../../threads/pages/site-theme.ts";
import { sanitizeName } from "../../threads/sanitize-name.ts";
import type { Accounts } from "../accounts.ts";
import type { Actor } from "../actor.ts";
import { countFailure } from "../failed-sign-ins.ts";
import type { AccountMailer } from "../account-mailer.ts";
import type { InvitationQueue } from "../invitation-queue.ts";
import type { SingleSignOn } from "../single-sign-on.ts";
import { BusyError, ClientGoneError, runForClient } from "../admission-queue.ts";
import type { SubmittedFields } from "./account-templates.ts";
import { linkScriptPath } from "./link-script.ts";
import { foldAddress } from "../email-address.ts";

/* Helpers shared by the account pages. */

export interface AccountPageOptions {
  readonly store: Store;
  readonly accounts: Accounts;
  readonly mailer: AccountMailer;
  readonly invitations: InvitationQueue;
  readonly publicUrl: string;
  /** Undefined if SSO isn't configured. */
  readonly singleSignOn: SingleSignOn | undefined;
  readonly theme: SiteTheme;
  readonly tracks: readonly PublishedTrack[];
  /** Limits sign-in and join attempts per IP address and account. */
  readonly attempts: AttemptLimiter;
  /** Limits attempts per IP address, to slow password spraying. */
  readonly attemptsByIp: AttemptLimiter;
  readonly getIpAddress: (context: Context) => string;
}

export const text = (max: number) => v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(max));
export const nameField = v.pipe(v.string(), v.transform(sanitizeName), v.minLength(1), v.maxLength(80));
export const email = v.pipe(text(254), v.transform(foldAddress), v.email());
export const password = v.pipe(v.string(), v.maxLength(256));

export type Status = 200 | 400 | 401 | 403 | 404;

/** @param actor Undefined before sign-in. */
export function renderPage(
  context: Context,
  { theme }: AccountPageOptions,
  title: string,
  main: Html,
  status: Status = 200,
  actor?: Actor,
): Response {
  context.header("Cache-Control", "no-store");
  return sendPage(context, { title, theme, actor, script: linkScriptPath }, main, status);
}

/** Redirects and forwards any `Set-Cookie` headers. */
export function redirectWithCookies(context: Context, headers: Headers | undefined, url: string): Response {
  for (const cookie of headers?.getSetCookie() ?? []) context.header("Set-Cookie", cookie, { append: true });
  return context.redirect(url, 303);
}

export async function readForm<Schema extends v.GenericSchema>(context: Context, schema: Schema) {
  const fields = await context.req.parseBody();
  const isText = Object.values(fields).every((value) => typeof value === "string" && !value.includes("\0"));
  return v.safeParse(schema, isText ? fields : undefined);
}

const submitted = v.optional(v.string());
const submittedForm = v.object({ invitation: submitted, secret: submitted, name: submitted, email: submitted });

/** Returns the values to redisplay in a rejected form. */
export async function readSubmittedFields(context: Context): Promise<SubmittedFields> {
  const parsed = await readForm(context, submittedForm);
  return parsed.success ? parsed.output : {};
}

/**
 * Runs a handler under the attempt limits, or responds with the time to retry.
 *
 * @param account The targeted account, so that colleagues behind one IP address don't throttle each other.
 * @param counts Whether to count only failed attempts or all of them.
 */
export async function withAttemptLimits(
  context: Context,
  { attempts, attemptsByIp, getIpAddress, theme }: AccountPageOptions,
  account: string,
  handle: () => Promise<Response>,
  counts: "failures" | "all" = "failures",
): Promise<Response> {
  const ipAddress = getIpAddress(context);
  const sendRateLimited = (wait: number): Response => {
    if (counts === "failures") countFailure("too many attempts");
    return sendError(context, createRateLimitedResponse(wait), theme);
  };
  const accountKey = `${ipAddress} ${foldAddress(account.slice(0, 254))}`;
  const seconds = await attempts.begin(accountKey);
  if (seconds > 0) return sendRateLimited(seconds);
  // Server errors don't count against the client.
  let failed = false;
  const secondsByIp = await attemptsByIp.begin(ipAddress);
  try {
    if (secondsByIp > 0) return sendRateLimited(secondsByIp);
    const response = await runForClient(context.req.raw.signal, handle);
    failed = counts === "all" || (response.status >= 400 && response.status < 500);
    return response;
  } catch (error) {
    if (error instanceof BusyError) return sendError(context, createOverloadedResponse(error.retrySeconds), theme);
    // The client disconnected.
    if (error instanceof ClientGoneError) return context.body(null, 503);
    throw error;
  } finally {
    attempts.end(accountKey, failed);
    if (secondsByIp === 0) attemptsByIp.end(ipAddress, failed);
  }
}

export type Handler = (context: Context, actor: Actor) => Promise<Response>;

/** Requires a session. API tokens aren't accepted, so they can't be used to create more tokens. */
export const withActor = (options: AccountPageOptions, handle: Handler) => async (context: Context) => {
  const actor = await options.accounts.identify(context.req.raw.headers);
  if (actor === undefined) return context.redirect("/sign-in/", 303);
  return handle(context, actor);
};

/** Sends a data export as a download. */
export function sendDataExport(context: Context, data: object): Response {
  context.header("Cache-Control", "no-store");
  context.header("Content-Disposition", 'attachment; filename="person.json"');
  return context.body(`${JSON.stringify(data, undefined, 2)}\n`, 200, { "Content-Type": "application/json" });
}
