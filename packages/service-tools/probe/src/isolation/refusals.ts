// Records the connections that went nowhere. A service may silently do without a server, and then a pass means little.
import { subscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import type { Socket } from "node:net";
import { smtpPorts } from "../outside/smtp.ts";
import { startNameServer } from "./name-server.ts";

export interface Refusal {
  /** The name for `--ignore`. */
  readonly name: string;
  readonly description: string;
}

const useDatabase = "Have it use $DATABASE_URL, or $DB_HOST and $DB_PORT";
const unsupported = (product: string): string => `The probe has no ${product} server, so turn that off with --env.`;

/** The kernel counts refused connections but doesn't say where they went, so the usual ports get a listener that resets. */
const usualPorts: readonly (readonly [ports: readonly number[], fix: string])[] = [
  [[5432, 5433, 6432], `${useDatabase}.`],
  [[3306], `${useDatabase}, with --database mysql.`],
  [[6379, 6380], "Add --redis, and have it use $REDIS_URL."],
  [smtpPorts, "Have it send email to $SMTP_HOST and $SMTP_PORT, without TLS."],
  [[80, 443], "Have its HTTP client use $HTTPS_PROXY, or set that service's URL to $STUB_URL."],
  [[5672], unsupported("RabbitMQ")],
  [[9092], unsupported("Kafka")],
  [[9200], unsupported("Elasticsearch")],
  [[11_211], unsupported("Memcached")],
  [[27_017], unsupported("MongoDB")],
];

function readFailedAttempts(): number {
  const [names, values] = readFileSync("/proc/net/snmp", "utf8")
    .match(/^Tcp:.*/gm)!
    .map((line) => line.split(" "));
  return Number(values![names!.indexOf("AttemptFails")]);
}

export class Refusals {
  /** The fix for each address. */
  readonly #named = new Map<string, string>();
  #addresses: ReadonlyMap<string, string> = new Map();
  /** The failed attempts that were cleared, or were the probe's own. */
  #excused = 0;

  /** Only call it in a network namespace that has nothing but loopback. */
  async listen(): Promise<void> {
    this.#addresses = await startNameServer();
    for (const [ports, fix] of usualPorts) {
      for (const port of ports) {
        const server = createServer((socket) => this.#refuse(socket, fix));
        await once(server.listen(port, "0.0.0.0").unref(), "listening");
      }
    }
    subscribe("net.client.socket", (message) =>
      (message as { socket: Socket }).socket.on("connectionAttemptFailed", (_ip, _port, _family, error) => {
        if ((error as NodeJS.ErrnoException).code === "ECONNREFUSED") this.#excused++;
      }),
    );
  }

  /** Reports the connections to a Unix socket under another name. */
  async listenAt(path: string, name: string): Promise<void> {
    const server = createServer((socket) => {
      this.#named.set(name, "Have it connect over TCP, to $DATABASE_URL or $REDIS_URL.");
      socket.destroy();
    });
    await once(server.listen(path).unref(), "listening");
  }

  #refuse(socket: Socket, fix: string): void {
    const host =
      [...this.#addresses].find(([, address]) => address === socket.localAddress)?.[0] ?? socket.localAddress;
    this.#named.set(`${host}:${socket.localPort}`, fix);
    socket.on("error", () => socket.destroy()).resetAndDestroy();
  }

  clear(): void {
    this.#named.clear();
    this.#excused = readFailedAttempts();
  }

  list(): Refusal[] {
    const named = [...this.#named].map(([name, fix]) => ({
      name,
      description: `a connection to ${name} was refused. ${fix}`,
    }));
    if (readFailedAttempts() <= this.#excused) return named;
    const hosts = [...this.#addresses.keys()].slice(0, 10);
    const lookups = hosts.length > 0 ? ` The service looked up ${hosts.join(", ")}.` : "";
    const description = `a connection to an unknown port was refused.${lookups} Look for another server's address in its config.`;
    return [...named, { name: "other-ports", description }];
  }
}
