import { createServer } from "node:http";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { Sim } from "../api.ts";
import type { Host } from "../model.ts";
import type { SimWorld } from "../world/sim-world.ts";
import { Absences } from "./absences.ts";
import { parseBody } from "./client.ts";
import type { Row } from "./effects.ts";

export type Fakes = ReadonlyMap<string, () => Server>;

const databaseHosts: Readonly<Record<number, string>> = { 5432: "db", 6379: "redis" };
const otherProtocols: Readonly<Record<string, readonly number[]>> = {
  SMTP: [25, 465, 587, 1025, 2525],
  MySQL: [3306],
  MongoDB: [27_017],
  RabbitMQ: [5671, 5672],
  Kafka: [9092],
  NATS: [4222],
  Memcached: [11_211],
};

/** Stands in for everything that the service connects to, and records the writes that HTTP services accept. */
export class OutsideServices {
  /** Databases that the service tried to reach, but that aren't running. */
  readonly missing = new Set<string>();
  readonly stubbed = new Set<string>();
  readonly absences = new Absences();
  /** The IDs that fakes gave to new objects, such as `pi_1`. Those from earlier requests are ordinary data. */
  readonly issuedIds = new Set<string>();
  /** Protocols that have no stand-in. Their connections are refused. */
  readonly unsupported = new Set<string>();
  readonly #fakes: Fakes;
  readonly #running = new Map<string, Server>();
  #writes = new Map<string | number, Row>();
  #isSetUp = false;

  constructor(fakes: Fakes) {
    this.#fakes = fakes;
  }

  get rows(): Row[] {
    return [...this.#writes.values()];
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

  async start(sim: Sim, world: SimWorld): Promise<void> {
    this.#running.clear();
    this.#writes.clear();
    this.#isSetUp = false;
    await sim.host("stubs", () => createServer((...call) => this.#handle(...call)).listen(80), { stable: true });
    const listener = world.hosts.get("stubs")!.listeners.get(80)!;
    const databases = new Set(world.hosts.keys());
    world.isAbsent = (name) => this.absences.allow(name);
    world.route = (from, to, port): Host => {
      if (from.name === "test" || to.usedPorts.has(port)) return to;
      const database = databaseHosts[port];
      if (database !== undefined && !databases.has(database)) this.missing.add(database);
      if (database !== undefined) return world.resolve(from, database);
      const app = world.hosts.get("app")!;
      if (to === from && app.usedPorts.has(port)) return app;
      const host = to === from ? world.resolve(from, `localhost-${port}`) : to;
      const protocol = Object.keys(otherProtocols).find((name) => otherProtocols[name]!.includes(port));
      if (protocol === undefined) host.listeners.set(port, listener);
      else this.unsupported.add(protocol);
      return host;
    };
  }

  #handle(request: IncomingMessage, response: ServerResponse): void {
    const { method = "", headers, url = "" } = request;
    const [authority = "", path = ""] = [headers.host, url.split("?")[0]];
    const host = this.#fakes.has(authority) ? authority : authority.replace(/:\d+$/, "");
    const chunks: Buffer[] = [];
    request.on("data", (chunk: Buffer | string) => chunks.push(Buffer.from(chunk)));
    const record = (): void => {
      if (/^(GET|HEAD|OPTIONS)$/.test(method) || response.statusCode >= 400) return;
      const text = Buffer.concat(chunks).toString();
      const isForm = headers["content-type"]?.includes("urlencoded") === true;
      const body = isForm ? Object.fromEntries(new URLSearchParams(text)) : parseBody(text);
      const idempotencyKey = Object.entries(headers).find(([name]) => name.includes("idempoten"))?.[1];
      const key = /^(PUT|DELETE)$/.test(method) ? path : idempotencyKey && `${path} ${String(idempotencyKey)}`;
      const row: Row = [host, { call: `${method} ${path}`, body }];
      this.#writes.set(key ? `${host} ${key}` : this.#writes.size, row);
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
