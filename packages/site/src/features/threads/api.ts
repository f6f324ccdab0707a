import type {
  PageSelection,
  Person,
  Post,
  ChapterThreads,
  SignedReview,
  SuggestionCheck,
  Thread,
  ThreadEvent,
} from "@fieldbook/content/discussion";
import { isStaticSite } from "../../shared/site-root.ts";

/* The client for the discussion API. See /api/v1/openapi.json. */

/** The server rejected the request or didn't respond. The message is meant for users. */
export class ApiError extends Error {
  override readonly name = "ApiError";
}

/** Someone else changed the resource after it was read. */
export class ConflictError extends ApiError {}

/** The idempotency key was already used for different content. */
export class KeyReusedError extends ApiError {}

const root = "/api/v1";

type Conditions = Readonly<Record<string, string>>;

async function fetchOrThrow(url: string, init: RequestInit): Promise<Response> {
  if (isStaticSite()) throw new ApiError("This copy of the handbook has no discussions.");
  try {
    return await fetch(url, init);
  } catch {
    throw new ApiError("The server didn’t respond. Your text is saved; try again.");
  }
}

async function send(method: string, path: string, body?: unknown, conditions: Conditions = {}): Promise<Response> {
  const headers: Record<string, string> = { Accept: "application/json", ...conditions };
  if (body !== undefined) headers["Content-Type"] = "application/json";
  return fetchOrThrow(root + path, { method, headers, body: JSON.stringify(body) });
}

interface Problem {
  readonly detail?: string;
  readonly errors?: readonly { readonly detail: string }[];
}

async function parseResponse<Body>(response: Response): Promise<Body> {
  const isJson = /\bjson\b/.test(response.headers.get("Content-Type") ?? "");
  // A request stays open until its body is read.
  const text = await response.text();
  const body = isJson ? (JSON.parse(text) as unknown) : undefined;
  if (response.ok && isJson) return body as Body;
  if (response.status === 401) {
    throw new ApiError("You’re signed out. Your text is saved. Sign in from another tab, then send it again.");
  }
  if (response.status === 422) {
    throw new KeyReusedError("Your first post was received. Send this one too if you want to add it.");
  }
  const { detail, errors } = (body ?? {}) as Problem;
  if (response.status === 412) throw new ConflictError(detail);
  throw new ApiError(
    formatErrorMessage(errors?.[0]?.detail) ??
      detail ??
      `The server returned an error (${response.status}). Your text is saved; try again.`,
  );
}

/** Strips the API field name from a validation message, since each form has only one text field. */
const formatErrorMessage = (message: string | undefined): string | undefined =>
  message?.replace(/^./, (first) => first.toUpperCase()).replace(/[^.]$/, "$&.");

const call = async <Body>(...request: Parameters<typeof send>): Promise<Body> => parseResponse(await send(...request));

/** @returns `undefined` if there's no discussion server, as on a static host */
async function fetchIfServed<Body>(path: string): Promise<Body | undefined> {
  // A browser with no network reports that it's offline, but it can still reach a server on the same machine.
  if (!navigator.onLine && !["127.0.0.1", "localhost", "[::1]"].includes(location.hostname)) return undefined;
  return call<Body>("GET", path).catch(() => undefined);
}

export const fetchPlacedThreads = (chapter: string): Promise<ChapterThreads | undefined> =>
  fetchIfServed(`/placed-threads?chapter=${encodeURIComponent(chapter)}`);

/** The text that a suggestion is for: the whole sentences around a selection, or the ones that a thread quotes. */
export type SuggestionSubject =
  | { readonly chapter: string; readonly selection: PageSelection }
  | { readonly thread: string };

export const checkSuggestion = (subject: SuggestionSubject, suggestion?: string): Promise<SuggestionCheck> =>
  call("POST", "/suggestion-check", { ...subject, suggestion });

export const listNames = async (): Promise<readonly Person[]> =>
  (await call<{ readonly people: readonly Person[] }>("GET", "/names")).people;

/** Fetches a counterexample's run, which is from a claim or a lab system. */
export const readRun = async (id: string): Promise<unknown> =>
  (await call<{ readonly thread: { readonly run?: unknown } }>("GET", `/threads/${id}`)).thread.run;

export async function listDecisionThreads(after?: string): Promise<readonly Thread[]> {
  const query = new URLSearchParams({ kind: "decision", size: "200", ...(after !== undefined && { after }) });
  const { threads, next } = await call<{ readonly threads: readonly Thread[]; readonly next?: string }>(
    "GET",
    `/threads?${query}`,
  );
  return next === undefined ? threads : [...threads, ...(await listDecisionThreads(next))];
}

export interface FullThread {
  readonly thread: Thread;
  /** Oldest first, as are the events. A deleted post is empty. */
  readonly posts: readonly Post[];
  readonly events: readonly ThreadEvent[];
}

export const readFullThread = (id: string): Promise<FullThread> => call("GET", `/threads/${id}`);

/** A server-rendered thread, used both here and on its own page. */
export interface RenderedThread {
  readonly html: string;
  /** The ETag. */
  readonly tag: string | undefined;
}

/**
 * @param etag The ETag from the last read.
 * @returns `undefined` if the thread hasn't changed
 */
export async function fetchThread(id: string, etag?: string): Promise<RenderedThread | undefined> {
  const conditions: Conditions = etag === undefined ? {} : { "If-None-Match": etag };
  const response = await fetchOrThrow(`/threads/${id}/part`, {
    headers: { Accept: "application/json", ...conditions },
  });
  if (response.status === 304) return undefined;
  if (!response.ok) return parseResponse(response);
  return { html: await response.text(), tag: response.headers.get("ETag") ?? undefined };
}

/** Submits a server-rendered form. On success, the server redirects to the thread's page. */
export async function sendForm(form: HTMLFormElement, submitter: HTMLElement | null): Promise<void> {
  const fields = new URLSearchParams();
  for (const [name, value] of new FormData(form, submitter)) if (typeof value === "string") fields.append(name, value);
  const response = await fetchOrThrow(form.action, {
    method: "POST",
    headers: { Accept: "application/json" },
    body: fields,
    redirect: "manual",
  });
  if (response.type !== "opaqueredirect") await parseResponse(response);
}

export interface NewThread {
  readonly kind: string;
  readonly chapter: string;
  readonly title?: string;
  readonly body: string;
  readonly lens: string | null;
  readonly selection?: PageSelection;
  readonly run?: unknown;
}

interface ReviewList {
  readonly reviews: readonly SignedReview[];
  /** Whether the reader's own review would reset the chapter's clock. */
  readonly mayResetClock?: boolean;
}

export const listReviews = (chapter: string): Promise<ReviewList> =>
  call("GET", `/reviews?chapter=${encodeURIComponent(chapter)}`);

/** Returns none without a discussion server. */
export const fetchAllReviews = async (): Promise<readonly SignedReview[]> =>
  (await fetchIfServed<ReviewList>("/reviews"))?.reviews ?? [];

const buildIdempotencyHeaders = (key: string) => ({ "Idempotency-Key": `"${key}"` });

export const startThread = async (thread: NewThread, key: string): Promise<Thread> =>
  call("POST", "/threads", thread, buildIdempotencyHeaders(key));
export const signReview = async (
  review: { readonly chapter: string; readonly name?: string; readonly checked: string },
  key: string,
): Promise<SignedReview> => call("POST", "/reviews", review, buildIdempotencyHeaders(key));
export const reply = async (id: string, body: string, key: string): Promise<unknown> =>
  call("POST", `/threads/${id}/posts`, { body }, buildIdempotencyHeaders(key));
