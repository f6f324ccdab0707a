import type { IncomingMessage, ServerResponse } from "node:http";
import { findIdempotencyKey, isSafeMethod } from "@fieldbook/processes/traffic";
import type { Row } from "../data/effects.ts";
import { parseBody } from "../responses.ts";
import { readRows } from "./fakes.ts";
import type { Fake, Fakes } from "./fakes.ts";
import { smtpHost } from "./smtp.ts";
import type { Mail } from "./smtp.ts";
import { isTelemetry } from "./telemetry.ts";

const parseForm = (text: string): Row[1] => Object.fromEntries(new URLSearchParams(text));
const unavailable = JSON.stringify({ error: { message: "Service unavailable" } });

/** Stands in for everything that the service connects to, and records the writes that HTTP and mail servers accept. */
export class OutsideServices {
  readonly stubbed = new Set<string>();
  /** Every host whose calls or state are compared. */
  readonly hosts = new Set([smtpHost]);
  /** The IDs that fakes gave to new objects, such as `pi_1`. Those from earlier requests are ordinary data. */
  readonly issuedIds = new Set<string>();
  /** The method and URL of a call that gets a 503, once. */
  rejected: string | undefined;
  readonly #fakes: Fakes;
  readonly #running = new Map<string, Fake>();
  /** The rows that each fake with `readState` starts with. */
  readonly #initialRows = new Map<string, Row[]>();
  #writes = new Map<string | number, Row>();
  #isSetUp = false;

  constructor(fakes: Fakes) {
    this.#fakes = fakes;
  }

  get rows(): Row[] {
    const reported = [...this.#initialRows].flatMap(([host, initial]) =>
      this.#running.has(host) ? readRows(host, this.#running.get(host)!) : initial,
    );
    return [...this.#writes.values(), ...reported];
  }

  /** Returns a function that restores the current state, or `undefined` if a fake may hold some of it. */
  save(): (() => void) | undefined {
    const saved = [...this.#writes];
    this.#isSetUp = true;
    if (this.#running.size > 0) return undefined;
    return () => {
      this.#running.clear();
      this.#writes = new Map(saved);
    };
  }

  /** Discards every write and every fake's state. Call it before the service starts. */
  reset(): void {
    this.#running.clear();
    this.#writes.clear();
    this.#isSetUp = false;
    this.rejected = undefined;
    for (const [host, create] of this.#fakes) {
      const fake = create();
      if (fake.readState !== undefined) this.#initialRows.set(host, readRows(host, fake));
      if (fake.listening) fake.close();
    }
  }

  recordMail({ to, subject }: Mail): void {
    this.#writes.set(this.#writes.size, [smtpHost, { to, subject }]);
  }

  /** Responds as the host that the request's Host header names. */
  handle(request: IncomingMessage, response: ServerResponse): void {
    const { method = "", headers, url = "" } = request;
    const authority = headers.host ?? "";
    const host = this.#fakes.has(authority) ? authority : authority.replace(/:\d+$/, "");
    if (this.rejected === `${method} ${url}`) {
      this.rejected = undefined;
      const reject = () => response.writeHead(503, { "content-type": "application/json" }).end(unavailable);
      return void request.resume().on("end", reject);
    }
    const chunks: Buffer[] = [];
    request.on("data", (chunk: Buffer | string) => chunks.push(Buffer.from(chunk)));
    this.hosts.add(host);
    const record = (): void => {
      if (response.statusCode < 400 && !this.#initialRows.has(host))
        this.#record(host, request, Buffer.concat(chunks).toString());
    };
    // A fake sets its status in its own "end" listener.
    request.on("end", () => setImmediate(record));
    const create = this.#fakes.get(host);
    if (create === undefined) {
      this.stubbed.add(host);
      request.on("end", () => response.setHeader("content-type", "application/json").end("{}"));
      return;
    }
    if (method === "POST") this.#recordId(response, () => url + Buffer.concat(chunks).toString());
    if (!this.#running.has(host)) this.#running.set(host, create());
    this.#running.get(host)!.emit("request", request, response);
  }

  #record(host: string, { method = "", headers, url = "" }: IncomingMessage, text: string): void {
    if (isSafeMethod(method) || isTelemetry(url, headers["user-agent"])) return;
    const [path = "", search] = url.split(/\?(.*)/s);
    const isForm = headers["content-type"]?.includes("urlencoded") === true;
    const fields = { call: `${method} ${path}`, body: isForm ? parseForm(text) : parseBody(text) };
    if (method === "PUT" || method === "DELETE")
      return void this.#writes.set(`${host} ${url}`, [
        host,
        { ...fields, ...(search && { query: parseForm(search) }) },
        path,
      ]);
    const inHeader = findIdempotencyKey(headers, "");
    // A key in a body may belong to one item of a batch, so only an identical call counts as a repeat.
    const key = inHeader ?? (findIdempotencyKey({}, `${url} ${text}`) && `${url} ${text}`);
    const slot = key ? `${host} ${path} ${key}` : this.#writes.size;
    // A provider keeps the first call with a key.
    if (!this.#writes.has(slot)) this.#writes.set(slot, [host, fields]);
  }

  /** A fake counts the same way in every run, so comparing fault-free runs doesn't reveal its IDs. */
  #recordId(response: ServerResponse, readRequest: () => string): void {
    const end = response.end.bind(response) as (...args: unknown[]) => ServerResponse;
    response.end = (...args: unknown[]) => {
      const { id } = Object(parseBody(String(args[0]))) as { id?: unknown };
      const isIssued = typeof id === "string" && /\d/.test(id) && /[a-z]/i.test(id) && !readRequest().includes(id);
      if (isIssued) this.issuedIds[this.#isSetUp ? "add" : "delete"](id);
      return end(...args);
    };
  }
}
