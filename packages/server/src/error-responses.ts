import type { Context } from "hono";
import { sendProblem, serverErrorMessage } from "./api/problem.ts";
import { isCorrupt, isDiskFull, isTimeout } from "./data/dialects.ts";
import { isBusy } from "./data/sqlite-busy.ts";
import type { Store } from "./data/store.ts";
import { getCurrentRequest } from "./operations/current-request.ts";
import { findReadinessProblem } from "./operations/health-routes.ts";
import { markup } from "./threads/pages/html.ts";
import type { Html } from "./threads/pages/html.ts";
import { sendPage } from "./threads/pages/layout.ts";
import type { SiteTheme } from "./threads/pages/site-theme.ts";

/** An error that any route can return. */
export interface ErrorResponse {
  readonly status: 413 | 429 | 500 | 503;
  readonly title: string;
  /** The error and how to fix it. */
  readonly message: string;
  /** The value for `Retry-After`. */
  readonly retrySeconds?: number;
  /** Whether sign-in is unavailable too, so that a reader may need a saved copy. */
  readonly blocksSignIn?: boolean;
  /** Troubleshooting advice for the operator. */
  readonly operatorHint?: Html;
}

const formatSeconds = (count: number): string => (count === 1 ? "1 second" : `${count} seconds`);

export const createRateLimitedResponse = (retrySeconds: number): ErrorResponse => ({
  status: 429,
  title: "Too many attempts",
  message: `You've sent too many requests. Wait ${formatSeconds(retrySeconds)}, then reload the page.`,
  retrySeconds,
});

/** The password hashing queue is full. */
export const createOverloadedResponse = (retrySeconds: number): ErrorResponse => ({
  status: 503,
  title: "Too many sign-ins right now",
  message: `Wait ${formatSeconds(retrySeconds)}, then reload this page or submit the form again.`,
  retrySeconds,
});

/** @param maxBytes The size limit for the form. */
export const createTooLargeResponse = (maxBytes: number): ErrorResponse => ({
  status: 413,
  title: "Too large",
  message: `Your request is over the limit of ${maxBytes / 1_024} kB. Go back and shorten it, or send it in several parts.`,
});

const databaseRetrySeconds = 30;

/** The response to writes after a failed publish, when page IDs may have changed. */
export const unfinishedPublish: ErrorResponse = {
  status: 503,
  title: "Changes are paused",
  message: `The server hasn't finished publishing a new version. Earlier changes are safe. Try again in ${formatSeconds(databaseRetrySeconds)}.`,
  retrySeconds: databaseRetrySeconds,
  operatorHint: markup`The server retries automatically. Its output has the cause, which owners and editors also see on every page.`,
};

const diskFull: ErrorResponse = {
  status: 503,
  title: "The disk is full",
  message: `Nothing new can be saved. Existing content is safe and still readable. Try again in ${formatSeconds(databaseRetrySeconds)}.`,
  retrySeconds: databaseRetrySeconds,
  operatorHint: markup`Free up space where the data is stored: in <code>FIELDBOOK_DATA</code>, or on PostgreSQL's disk. No restart is
    needed.`,
};

const locked: ErrorResponse = {
  status: 503,
  title: "The database is locked",
  message: `Another process has been writing to it for several seconds. Earlier changes are safe. Try again in ${formatSeconds(databaseRetrySeconds)}.`,
  retrySeconds: databaseRetrySeconds,
  operatorHint: markup`Check which process has the file in <code>FIELDBOOK_DATA</code> open, such as the SQLite shell.`,
};

const corrupt: ErrorResponse = {
  status: 503,
  title: "The data is corrupt",
  message: "The requested data can't be read. Contact the administrator of this server.",
  blocksSignIn: true,
  operatorHint: markup`A page of the SQLite file is corrupt. Stop the server and restore the latest good backup into an empty directory. <a href="/readyz">/readyz</a> has the details.`,
};

/** Classifies an unexpected error. The usual cause is a database outage. */
export async function classifyError(store: Pick<Store, "ping">, error: unknown): Promise<ErrorResponse> {
  if (isDiskFull(error)) return diskFull;
  if (isBusy(error)) return locked;
  if (isCorrupt(error)) return corrupt;
  // better-auth replaces any database error during a session lookup with its own.
  const isSessionLookup =
    (error as { readonly body?: { readonly code?: string } }).body?.code === "FAILED_TO_GET_SESSION";
  // An overloaded database can time out on one query and still respond to the ping.
  if (!isTimeout(error) && !isSessionLookup && (await findReadinessProblem(store)) === undefined) {
    const operatorHint = markup`The server's log has the details.`;
    return { status: 500, title: "Server error", message: serverErrorMessage, operatorHint };
  }
  return {
    status: 503,
    title: "The database isn't responding",
    message: `Comments and sign-in are unavailable until it recovers, but anyone who was already signed in can still read and search the handbook. Earlier changes are safe. Reload this page in ${formatSeconds(databaseRetrySeconds)}.`,
    retrySeconds: databaseRetrySeconds,
    blocksSignIn: true,
    operatorHint: markup`The server recovers as soon as the database does; no restart is needed. Check whether PostgreSQL
      is running and accepts connections at <code>FIELDBOOK_DATABASE_URL</code>, or, with SQLite, whether the disk holding <code>FIELDBOOK_DATA</code>
      is available and has free space. The server's log has the cause, and says when the database is available again.`,
  };
}

/** Sign-in needs the database, so anyone without a session needs a copy from before the outage. */
const savedCopies = markup`<h2>If you need a runbook now</h2>
    <p>If you were already signed in, <a href="/answers/">the answers</a> and your team's pages still open. Otherwise, use a copy that was made earlier:</p>
    <ul>
      <li><b>The ZIP archive</b>, if your administrator shares one. Unpack it and open <code>fieldbook/index.html</code>.</li>
      <li><b>A clone of the handbook's repository.</b> Your team's pages are Markdown files in <code>pages/</code>. To browse everything, run <code>npm install</code> and <code>npm start</code> there.</li>
      <li><b>The terminal's copy</b>, if you've used <code>fieldbook docs</code> with this site on your machine. Run it as usual, and it prints the copy's age.</li>
    </ul>`;

/** Sends an error as a page, API problem details, or plain text, depending on the client. */
export function sendError(context: Context, errorResponse: ErrorResponse, theme: SiteTheme): Response {
  const { status, title, message, retrySeconds, blocksSignIn, operatorHint } = errorResponse;
  context.header("Cache-Control", "no-store");
  if (retrySeconds !== undefined) context.header("Retry-After", String(retrySeconds));
  if (context.req.path.startsWith("/api/v1/")) return sendProblem(context, status, message);
  if (!(context.req.header("Accept") ?? "").includes("text/html"))
    return context.text(`${title}. ${message}\n`, status);
  const id = getCurrentRequest()?.id;
  const main = markup`<h1>${title}</h1>
    <p>${message}</p>
    ${blocksSignIn === true && savedCopies}
    ${operatorHint !== undefined && markup`<h2>If you run this server</h2><p>${operatorHint}${id !== undefined && markup` Request ID: <code>${id}</code>.`}</p>`}`;
  return sendPage(context, { title, theme }, main, status);
}
