import { randomUUID } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { request as sendRequest } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { Sample } from "../config/config.ts";
import { formatOutcome } from "../format.ts";
import type { RequestOutcome, RequestRecord } from "../records.ts";
import { isDenied } from "../records.ts";
import { BodyMatcher } from "./body-matcher.ts";
import type { Session } from "./session.ts";
import { applyCookies, buildRequest, emptySession, updateSession } from "./session.ts";

interface SendOptions {
  /** The value of `{id}`. Defaults to a new UUID. */
  readonly id?: string;
  /** Disconnects when it's aborted. */
  readonly signal?: AbortSignal;
  /**
   * Keeps a failed response's cookies too, which may log the user out. By default they're dropped, because the
   * requests stand for many users, and one user's logout would end the load for all of them.
   */
  readonly isOneUser?: boolean;
}

interface Response {
  readonly record: RequestRecord;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

export interface Load extends Pick<SendOptions, "isOneUser"> {
  readonly count: number;
  /** Infinity sends every request at once. */
  readonly perSecond: number;
  readonly timeout: number;
  /**
   * Called before each request with the results so far, up to the first unfinished one. True stops the load, and
   * `now` also leaves the unfinished requests out of the results.
   */
  readonly shouldStop?: (finished: readonly RequestRecord[]) => boolean | "now";
}

/** Sends requests to one instance of the service, each on a new connection. */
export class Client {
  readonly records: RequestRecord[] = [];
  /** Returns where the instance listens, or undefined if it isn't running. Its port may then be someone else's. */
  readonly #locate: () => { readonly host: string; readonly port: number } | undefined;
  readonly #loginSteps: readonly Sample[];
  #session = emptySession;
  #logins = 0;

  constructor(locate: () => { host: string; port: number } | undefined, loginSteps: readonly Sample[]) {
    this.#locate = locate;
    this.#loginSteps = loginSteps;
  }

  async send(sample: Sample, timeout: number, options: SendOptions = {}): Promise<RequestRecord> {
    const logins = this.#logins;
    const { record, headers } = await this.#exchange(sample, this.#session, timeout, options);
    // A late response from an earlier login mustn't overwrite the current one's cookies.
    if (this.#loginSteps.length > 0 && logins === this.#logins && (record.ok || options.isOneUser === true))
      this.#session = applyCookies(this.#session, headers["set-cookie"]);
    this.records.push(record);
    return record;
  }

  /** Sends requests at a fixed rate, however slowly the service responds. */
  async load(sample: Sample, { count, perSecond, timeout, shouldStop, isOneUser }: Load): Promise<RequestRecord[]> {
    const start = performance.now();
    const pending: Promise<RequestRecord>[] = [];
    const results: (RequestRecord | undefined)[] = [];
    const finished: RequestRecord[] = [];
    for (let index = 0; index < count; index += 1) {
      const pause = start + (index * 1000) / perSecond - performance.now();
      if (pause > 0) await sleep(pause);
      while (results[finished.length] !== undefined) finished.push(results[finished.length]!);
      const stop = shouldStop?.(finished);
      if (stop === "now") return finished;
      if (stop === true) break;
      pending.push(this.send(sample, timeout, { isOneUser }).then((record) => (results[index] = record)));
    }
    return Promise.all(pending);
  }

  /** Runs the login steps in a new session. Returns the problem if one fails, and keeps the old session. */
  async logIn(timeout: number): Promise<string | undefined> {
    let session = emptySession;
    for (const step of this.#loginSteps) {
      const { record, headers, body } = await this.#exchange(step, session, timeout, {});
      if (!record.ok) return `The login step ${step.name} failed: ${formatOutcome(record)}.`;
      const updated = updateSession(session, step, headers["set-cookie"] ?? [], body);
      if (typeof updated === "string") return `The response to ${step.name} has no match for the capture "${updated}".`;
      session = updated;
    }
    this.#session = session;
    this.#logins += 1;
    return undefined;
  }

  /** Logs in again, and returns whether that was needed: `sample` works in the new session, but not in the old one. */
  async replaceLostLogin(sample: Sample, timeout: number): Promise<boolean> {
    const old = this.#session;
    if ((await this.logIn(timeout)) !== undefined) return false;
    const tryWith = async (session: Session): Promise<RequestRecord> =>
      (await this.#exchange(sample, session, timeout, {})).record;
    return (await tryWith(this.#session)).ok && isDenied(await tryWith(old));
  }

  #exchange(sample: Sample, session: Session, timeout: number, options: SendOptions): Promise<Response> {
    const start = performance.now();
    const address = this.#locate();
    const isLogin = this.#loginSteps.includes(sample);
    const isExpected = (status: number): boolean =>
      sample.status === undefined ? status < (isLogin ? 400 : 300) : status === sample.status;
    const { body: payload, ...message } = buildRequest(sample, session, options.id ?? randomUUID());
    return new Promise((resolve) => {
      let headers: IncomingHttpHeaders | undefined;
      let body: BodyMatcher | undefined;
      const settle = (outcome: RequestOutcome): void => {
        const hasStatus = typeof outcome === "number" && isExpected(outcome);
        const bodyProblem = hasStatus ? body?.findProblem() : undefined;
        const record = {
          start,
          end: performance.now(),
          outcome,
          ok: hasStatus && bodyProblem === undefined,
          bodyProblem,
        };
        resolve({ record, headers: headers ?? {}, body: body?.text ?? "" });
      };
      if (address === undefined) return settle("closed");
      const request = sendRequest({ ...address, ...message, agent: false }, (response) => {
        headers = response.headers;
        const matcher = (body = new BodyMatcher(sample, headers["content-type"]));
        response.setEncoding("utf8").on("data", (text: string) => {
          matcher.add(text);
          if (sample.endless === true && matcher.isDecided) finish(response.statusCode!);
        });
        response.on("close", () => finish(response.complete ? response.statusCode! : "truncated"));
      });
      const finish = (outcome: RequestOutcome): void => {
        clearTimeout(timer);
        settle(outcome);
        request.destroy();
      };
      // If we stalled, the response may already be waiting, so let I/O run first.
      const timer = setTimeout(() => setImmediate(finish, "timeout"), timeout);
      options.signal?.addEventListener("abort", () => finish("timeout"));
      request.on("error", () => finish(headers === undefined ? "closed" : "truncated")).end(payload);
    });
  }
}
