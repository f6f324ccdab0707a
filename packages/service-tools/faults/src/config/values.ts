/** Parsers for the values that both flags and faults.yaml accept. Each throws a `UserError` that says how to fix it. */
import { isLoopback } from "@fieldbook/processes";
import { UserError } from "@fieldbook/kernel";
import { escapeRegExp, parseDuration } from "@fieldbook/kernel/internal";
import type { Address, Route, Sample } from "./config.ts";

export function parseRequestLine(text: string): Pick<Sample, "name" | "method" | "path"> {
  const [, method, path] = /^([A-Za-z]+) +(\/[!-~]*)$/.exec(text.trim()) ?? [];
  if (method === undefined || path === undefined) {
    throw new UserError(`"${text}" isn't a request. Use a method and a URL-encoded path, such as GET /products.`);
  }
  return { name: `${method.toUpperCase()} ${path.replace(/\?.*/, "")}`, method: method.toUpperCase(), path };
}

export function parseRoute(text: string): Route {
  const [, method, path] = /^(?:([A-Za-z]+) +)?([/*][^\s?]*)$/.exec(text.trim()) ?? [];
  if (path === undefined) {
    throw new UserError(`"${text}" isn't a route. Use a path without a query, such as /graphql or GET /items/*.`);
  }
  const pattern = path.split(/\*+/).map(escapeRegExp).join(".*");
  return { method: method?.toUpperCase(), path: new RegExp(`^${pattern}$`) };
}

const defaultPorts: Readonly<Record<string, number>> = {
  http: 80,
  https: 443,
  postgres: 5432,
  postgresql: 5432,
  mysql: 3306,
  redis: 6379,
  mongodb: 27_017,
  amqp: 5672,
};

/** Errors never repeat the address, because it may contain a password. */
export function parseAddress(text: string, allowedHosts: readonly string[]): Address {
  const url = /^([a-z][\w+.:-]*:\/\/(?:[^/?]*@)?)(\[[\da-f:.]+\]|[\w.-]+)(?::(\d+))?([/?;].*)?$/i.exec(text);
  const bare = /^()(?:(\[[\da-f:.]+\]|[\w.-]+):)?(\d+)()$/i.exec(text);
  const goMysql = /^(.*@tcp\()([\w.-]+):(\d+)(\).*)$/.exec(text);
  const [, prefix = "", rawHost = "", digits, suffix = ""] = url ?? bare ?? goMysql ?? [];
  const scheme = /^[a-z]*/.exec(prefix.toLowerCase().replace(/^jdbc:/, ""))![0];
  if (url !== null && /^(rediss|amqps|wss|ldaps)$/.test(scheme)) {
    throw new UserError(
      `${scheme}:// isn't supported, because the proxy only handles TLS for https://. Use a plain address.`,
    );
  }
  const port =
    digits === undefined ? (Object.hasOwn(defaultPorts, scheme) ? defaultPorts[scheme]! : 0) : Number(digits);
  if (port < 1 || port > 65_535) {
    throw new UserError(
      'Expected "stub", or an address with a port, such as redis://127.0.0.1:6379 or 127.0.0.1:6379.',
    );
  }
  const host = rawHost.replaceAll(/[[\]]/g, "").toLowerCase();
  if (host !== "" && !isLoopback(host) && !allowedHosts.includes(host)) {
    throw new UserError(
      `${host} isn't a loopback address. It would get thousands of requests, including duplicate writes. If that's safe, add --allow-host ${host}.`,
    );
  }
  return { prefix, host, port, suffix };
}

/** Returns the address that the service gets in place of the real one. */
export function formatProxyAddress(address: Address | undefined, port: number, tls = false): string {
  if (address === undefined) return `${tls ? "https" : "http"}://127.0.0.1:${port}`;
  return `${address.prefix}${address.host === "" ? "" : "127.0.0.1:"}${port}${address.suffix}`;
}

export function parseVariable(text: string): string {
  if (/^[A-Za-z_]\w*$/.test(text)) return text;
  throw new UserError(`"${text}" isn't an environment variable name. Use letters, digits, and _, such as STOCK_URL.`);
}

export function parseDependencyVariable(text: string): string {
  if (text !== "PORT" && text !== "TMPDIR") return parseVariable(text);
  throw new UserError(`Fieldbook sets ${text} itself. Name the variable that holds the dependency's address.`);
}

const signals = ["SIGTERM", "SIGINT", "SIGQUIT", "SIGHUP", "SIGUSR1", "SIGUSR2", "SIGWINCH"] as const;

export function parseSignal(text: string): NodeJS.Signals {
  const signal = signals.find((name) => name === `SIG${text.toUpperCase().replace(/^SIG/, "")}`);
  if (signal === undefined) throw new UserError(`"${text}" isn't a stop signal. Choose one of ${signals.join(", ")}.`);
  return signal;
}

/** Parses a duration from 100 ms to 10 minutes and returns milliseconds. */
export function parseDurationMs(text: string): number {
  const ms = (parseDuration(text) ?? 0) / 1000;
  if (ms >= 100 && ms <= 600_000) return ms;
  throw new UserError(`"${text}" isn't a duration from 100 ms to 10 min. Use a number and a unit, such as 40s.`);
}

export function parseDate(text: string): string {
  const time = /^\d{4}-\d\d-\d\d$/.test(text) ? Date.parse(text) : NaN;
  if (!Number.isNaN(time) && new Date(time).toISOString().startsWith(text)) return text;
  throw new UserError(`"${text}" isn't a date. Use YYYY-MM-DD, such as 2027-03-31.`);
}

export function parseHandbookUrl(text: string): string {
  if (/^https?:\/\/[^\s<>"()]+$/.test(text) && URL.canParse(text)) return text.replace(/\/*$/, "/");
  throw new UserError(`"${text}" isn't a URL. Use your handbook's URL, such as https://handbook.example.`);
}

/** The stop signal has to reach the service rather than a shell, so the command must end in one process. */
export function parseStart(text: string): string {
  const command = text.trim();
  if (command === "") throw new UserError("The command is empty. Enter a command, such as node server.js.");
  if (!isCompound(command) || /(^|[\s;&])exec\s/.test(command)) return command;
  throw new UserError("This is more than one command. Move the earlier ones to setup, or put exec before the last.");
}

export const isCompound = (command: string): boolean =>
  /[;&|\n]/.test(command.replaceAll(/\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"|\$\([^)]*\)|[<>]&/g, ""));
