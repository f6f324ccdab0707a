// Decides what's at the other end of each connection that the service opens.
import { abandon } from "../context.ts";
import { NoVerdictError } from "../errors.ts";
import type { Host, Listener } from "../model.ts";
import type { SimWorld } from "../world/sim-world.ts";
import { listProcesses } from "./processes.ts";
import { smtpHost, smtpPorts } from "@fieldbook/probe";

export type DatabaseHost = "db" | "redis";

const otherProtocols: Readonly<Record<string, readonly number[]>> = {
  MySQL: [3306],
  MongoDB: [27_017],
  RabbitMQ: [5671, 5672],
  Kafka: [9092],
  NATS: [4222],
  Memcached: [11_211],
};

/** Recognizes a protocol by the first bytes that a client sends. */
function recognize(bytes: Buffer): DatabaseHost | "http" | undefined {
  const text = bytes.toString("latin1", 0, 20);
  if (/^\*\d+\r\n\$/.test(text)) return "redis";
  // A startup message has protocol version 3, and a request for TLS has 1234.
  if (bytes.length >= 8 && bytes.readUInt32BE(0) === bytes.length && [3, 1234].includes(bytes.readUInt16BE(4)))
    return "db";
  return /^([A-Z]+ (\/|http)|CONNECT )/.test(text) ? "http" : undefined;
}

export class Router {
  /** The databases that the service has tried to reach. */
  readonly wanted = new Set<DatabaseHost>();
  /** Protocols that have no stand-in. */
  readonly unsupported = new Set<string>();
  /** Whether the run found a database that wasn't running, or was on an unknown port. */
  needsRestart = false;
  readonly #databasePorts = new Map<number, DatabaseHost>([
    [5432, "db"],
    [6379, "redis"],
  ]);

  /** Call it after the databases are attached. */
  attach(world: SimWorld, http: Listener, smtp: Listener): void {
    this.needsRestart = false;
    const servers = new Map([...world.hosts].map(([name, { listeners }]) => [name, [...listeners.values()][0]]));
    world.route = (from, to, port): Host => {
      if (to.usedPorts.has(port)) return to;
      const processes = listProcesses(world);
      const own = processes.map(({ host }) => host);
      const sibling = own.includes(to) ? own.find(({ usedPorts }) => usedPorts.has(port)) : undefined;
      if (sibling !== undefined || from.name === "test") return sibling ?? to;
      const database = this.#databasePorts.get(port);
      const namesMailPort = ([name, value = ""]: [string, string?]): boolean =>
        /(SMTP|MAIL)\w*PORT$/i.test(name) ? Number(value) === port : new RegExp(`^smtps?://.*:${port}\\b`).test(value);
      const isMail = smtpPorts.includes(port) || Object.entries(processes[0]!.proc.env).some(namesMailPort);
      const host = world.resolve(
        from,
        database ?? (isMail ? smtpHost : own.includes(to) ? `localhost-${port}` : to.name),
      );
      const protocol = Object.keys(otherProtocols).find((name) => otherProtocols[name]!.includes(port));
      if (database !== undefined && !servers.has(database)) this.#restartWith(database);
      else if (database !== undefined) host.listeners.set(port, servers.get(database)!);
      else if (protocol !== undefined) this.unsupported.add(protocol);
      else host.listeners.set(port, isMail ? smtp : this.#inspect(http));
      return host;
    };
  }

  #restartWith(database: DatabaseHost): void {
    this.wanted.add(database);
    this.needsRestart = true;
    abandon(new NoVerdictError(`${database} has to be started first.`));
  }

  /** Wraps the HTTP stub, to notice a client that expects something else. */
  #inspect(http: Listener): Listener {
    return {
      accept: (endpoint) => {
        const receiver = http.accept(endpoint);
        let isFirst = true;
        return {
          receive: (delivery) => {
            const protocol = isFirst && typeof delivery !== "string" ? recognize(delivery) : "http";
            isFirst = false;
            if (protocol === undefined) this.unsupported.add(`a protocol other than HTTP/1 on port ${endpoint.port}`);
            if (protocol === undefined || protocol === "http") return receiver.receive(delivery);
            this.#databasePorts.set(endpoint.port, protocol);
            this.#restartWith(protocol);
          },
        };
      },
    };
  }
}
