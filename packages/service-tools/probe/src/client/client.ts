// Sends the user's requests, in real or virtual time.
import { request } from "node:http";
import type { Socket } from "node:net";
import { isSafeMethod } from "@fieldbook/processes/traffic";
import { NoVerdict } from "../backend.ts";
import {
  listPageReferences,
  listReferences,
  readPagePath,
  responseReference,
  selectText,
} from "../requests/references.ts";
import { extendTokens } from "../requests/tokens.ts";
import { formatRequest, toWire } from "../requests/wire.ts";
import { isDenied, isSuccess, parseBody } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import { decodeCookies, formatCookies, storeCookies } from "./cookies.ts";
import type { Cookies } from "./cookies.ts";
import { readFormFields } from "./forms.ts";

interface ClientOptions {
  /** It's also the port in every Host header. */
  readonly port: number;
  readonly host?: string;
  /** The values of the service's variables, one of which may sign its tokens. */
  readonly secrets?: readonly string[];
  /** The time after which a request counts as hung. Without it, only a signal ends the wait. */
  readonly hangMs?: number;
}

/** Options for sending one request. */
export interface Delivery {
  readonly host?: string;
  readonly port?: number;
  /** Whether to stop halfway through the body. */
  readonly isCutOff?: boolean;
  /** Aborting it closes the connection, and the request counts as hung. */
  readonly signal?: AbortSignal;
  readonly onSocket?: (socket: Socket) => void;
}

/** A named request's response, with the page and the cookies that a browser would have after it. */
interface Visit {
  readonly response: Response;
  readonly page: Response;
  readonly cookies: Cookies;
}

const maxRedirects = 10;

/** Whether a later setup request uses this one's response. A sign-in flow may return its next step in a 4xx. */
const isContinued = ({ role, name = "" }: Step, steps: readonly Step[]): boolean =>
  role === "setup" && listReferences(steps.filter((step) => step.role === "setup")).includes(name);

/** Returns the request that a redirect asks for. Like any other, it goes to the service, whichever host it names. */
function readRedirect(step: Step, response: Response): Step | undefined {
  const [status, location] = [Number(response.status), response.headers?.["location"]];
  const url = typeof location === "string" && URL.parse(location, `http://localhost${step.path}`);
  if (!url || status < 300 || status >= 400) return undefined;
  const headers = step.headers.filter(([name]) => !/^(content|transfer)-/.test(name));
  return { ...step, path: url.pathname + url.search, ...(status < 307 && { method: "GET", body: "", headers }) };
}

/** A client with cookies, and the named responses that later requests refer to. */
export class Client {
  readonly #options: ClientOptions;
  #visits = new Map<string, Visit>();
  #cookies: Cookies = new Map();
  readonly #cookieSetters = new Map<string, Step>();
  readonly #sent = new Map<Step, Response>();
  /** The requests whose redirects are followed, because a later request needs the page. */
  readonly #followed = new Set<Step>();

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  /** Returns a function that restores the current credentials, for when the service's sessions are rolled back. */
  save(): () => void {
    const [visits, cookies] = [new Map(this.#visits), this.#cookies];
    return () => {
      this.#visits = new Map(visits);
      this.#cookies = cookies;
    };
  }

  /** Stores a response's cookies, and its values for later requests. */
  remember(step: Step, response: Response, page = response): void {
    // A repeated sign-in gets rolled back, and then its IDs are issued again.
    if (!this.#sent.has(step)) this.#sent.set(step, response);
    const cookies = this.#storeCookies(step, page);
    if (step.name !== undefined) this.#visits.set(step.name, { response, page, cookies });
  }

  listResponses(steps: readonly Step[] = [...this.#sent.keys()]): Response[] {
    return steps.flatMap((step) => this.#sent.get(step) ?? []);
  }

  /** Sends a request that later ones build on. `steps` is the whole file. */
  async sendEarlier(
    step: Step,
    steps: readonly Step[],
    delivery: Delivery = {},
  ): Promise<{ response: Response; isAccepted: boolean }> {
    let response = await this.send(step, delivery);
    if (isDenied(response) && this.hasCredentials(step) && !isContinued(step, steps)) {
      await this.signIn(step, delivery);
      response = await this.send(step, delivery);
    }
    if (step.name !== undefined && listPageReferences(steps).includes(step.name)) this.#followed.add(step);
    const isAccepted = isSuccess(response) || (Number(response.status) < 500 && isContinued(step, steps));
    if (isAccepted) await this.#visit(step, response, delivery);
    return { response, isAccepted };
  }

  /** Repeats the requests that gave this one its credentials, including the earlier steps of a sign-in. */
  async signIn({ headers, path, body }: Step, delivery: Delivery = {}): Promise<void> {
    const tokens = (path + body).match(responseReference)?.filter((text) => /token|jwt|session/i.test(text));
    const names = [...listReferences([headers, tokens]), ...listPageReferences([path, body])];
    const sources: Step[] = [];
    for (const step of [...this.#sent.keys()].toReversed()) {
      if (!names.includes(step.name ?? "") && ![...this.#cookieSetters.values()].includes(step)) continue;
      sources.unshift(step);
      names.push(...listReferences(step));
    }
    for (const source of sources) {
      const response = await this.send(source, delivery);
      const isUsual = response.status === this.#visits.get(source.name ?? "")?.response.status;
      // A sign-in page may redirect a user who's still signed in, and then the earlier form is the one to use.
      if (isUsual || (isSuccess(response) && !this.#followed.has(source)))
        await this.#visit(source, response, delivery);
    }
  }

  /** Returns whether the request carries anything that could expire. */
  hasCredentials(step: Step): boolean {
    const hasHeader = step.headers.some(([name]) => /auth|cookie|token|session|jwt|key/.test(name));
    return hasHeader || this.#cookies.size > 0 || listReferences(step).length > 0;
  }

  send(step: Step, delivery: Delivery = {}): Promise<Response> {
    const { secrets = [], hangMs } = this.#options;
    const {
      host = this.#options.host ?? "127.0.0.1",
      port = this.#options.port,
      isCutOff,
      signal,
      onSocket,
    } = delivery;
    const wire = toWire(step, {
      host: `localhost:${this.#options.port}`,
      cookies: extendTokens(formatCookies(this.#cookies), secrets),
      lookUp: (...reference) => extendTokens(this.#lookUp(step, ...reference), secrets),
    });
    const { path, headers, body, encoding } = wire;
    return new Promise((resolve) => {
      const giveUp = (): void => finish({ status: "hung" });
      const timer = hangMs === undefined ? undefined : setTimeout(giveUp, hangMs);
      signal?.addEventListener("abort", giveUp);
      const finish = (response: Response): void => {
        clearTimeout(timer);
        signal?.removeEventListener("abort", giveUp);
        if (step.isDerived && step.name)
          this.#visits.set(step.name, { response, page: response, cookies: this.#cookies });
        // The WebSocket client sends its own headers.
        const sent = step.method === "WEBSOCKET" ? { ...wire, headers: {} } : wire;
        resolve(isSuccess(response) ? response : { ...response, request: formatRequest(sent, step) });
      };
      if (step.method === "WEBSOCKET") return this.#sendFrame(`ws://${host}:${port}${path}`, body, finish, delivery);
      const close = (): void => finish({ status: "closed" });
      const options = { host, port, signal, method: step.method, path, headers, agent: false };
      const outgoing = request(options, (incoming) => {
        let text = "";
        incoming.setEncoding("utf8").on("data", (chunk: string) => (text += chunk));
        incoming.on("error", close);
        incoming.on("end", () =>
          finish({ status: incoming.statusCode!, headers: incoming.headers, body: parseBody(text) }),
        );
      });
      outgoing.on("error", close);
      if (onSocket) outgoing.on("socket", onSocket);
      if (isCutOff) outgoing.write(body.slice(0, body.length / 2), encoding);
      else outgoing.end(body, encoding);
    });
  }

  /** The response is the last message within a second of the first. */
  #sendFrame(url: string, body: string, finish: (response: Response) => void, { signal, isCutOff }: Delivery): void {
    const socket = new WebSocket(url);
    signal?.addEventListener("abort", () => socket.close());
    let last: Response = { status: "closed" };
    socket.addEventListener("open", () => setTimeout(() => socket.send(body), 200));
    socket.addEventListener("close", () => finish(last));
    socket.addEventListener("message", ({ data }) => {
      last = { status: 200, body: parseBody(String(data)) };
      if (!isCutOff) setTimeout(() => socket.close(), 1000);
    });
  }

  #storeCookies(step: Step, response: Response): Cookies {
    if (step.skipsCookieJar === true) return storeCookies(new Map(), response);
    const isSignIn = /login|sign.?in|session|auth/i.test(step.path);
    for (const [name, value] of storeCookies(new Map(), response)) {
      const old = this.#cookies.get(name);
      // Many services send the session cookie again with every response, so a page never replaces a form post here.
      if (old === undefined || isSignIn || (step.role === "setup" && old !== value))
        this.#cookieSetters.set(`${isSafeMethod(step.method) ? "page" : "post"} ${name}`, step);
    }
    this.#cookies = storeCookies(this.#cookies, response);
    return this.#cookies;
  }

  async #visit(step: Step, response: Response, delivery: Delivery): Promise<void> {
    let [current, page] = [step, response];
    for (let left = this.#followed.has(step) ? maxRedirects : 0; left > 0; left--) {
      const next = readRedirect(current, page);
      if (next === undefined) break;
      this.#storeCookies(step, page);
      current = next;
      page = await this.send(current, delivery);
    }
    this.remember(step, response, page);
  }

  #lookUp(step: Step, name: string, path: string, reference: string): string {
    const visit = this.#visits.get(name);
    const [part, key] = readPagePath(path) ?? [];
    if (visit !== undefined && key !== undefined) {
      const values = part === "form" ? readFormFields(visit.page, step.path) : decodeCookies(visit.cookies);
      if (values.has(key)) return values.get(key)!;
      const names = [...values.keys()].join(", ").slice(0, 300) || "none";
      throw new NoVerdict(
        `${reference} has no value. The page (status ${visit.page.status}) has these names: ${names}`,
      );
    }
    const value = selectText(visit?.response, path);
    if (value !== undefined) return value;
    const body = JSON.stringify(visit?.response.body ?? null).slice(0, 300);
    throw new NoVerdict(`${reference} has no value. Check it against the response: ${body}`);
  }
}
