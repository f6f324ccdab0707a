import { userInfo } from "node:os";
import { isLoopback } from "@fieldbook/processes";
import { UserError } from "@fieldbook/kernel";
import { parseTls, readOptions, requiresChannelBinding } from "./url-options.ts";
import type { TlsOptions } from "./url-options.ts";

/** Everything needed to connect, so that a client never fills in a gap from the environment. */
export interface Target {
  readonly host: string;
  readonly port: number;
  readonly database: string;
  readonly user: string;
  readonly password: string;
  readonly tls?: TlsOptions;
  /** PostgreSQL only: the login must be bound to the TLS connection. */
  readonly requiresChannelBinding?: true;
  /** PostgreSQL only: where to create the test tables. */
  readonly schema?: string;
}

const urlFormat = "postgres://USER:PASSWORD@HOST:PORT/DATABASE (or mysql://…)";

/** Names a target without its credentials. */
export const describeTarget = ({ host, port, database }: Target): string =>
  `${host.includes(":") ? `[${host}]` : host}:${port}/${database}`;

/** Hides everything after the scheme of any URL in a message, because a malformed URL's password could be anywhere. */
export const hideUrls = (message: string): string =>
  message
    .replaceAll(/(?<=:\/\/)(?!USER:PASSWORD@|…).+/g, "…")
    .replaceAll(/^([^'\n]*'(?:-[\w-]*=)?)?.*@tcp\(.*/gm, "$1…");

/**
 * Parses a user's database URL. Errors never quote its password.
 *
 * @param allowedHost The host that the user confirmed. It's required unless the URL's host is loopback.
 * @throws UserError if the URL is incomplete, has an unsafe option, or names an unconfirmed host.
 */
export function parseTarget(
  text: string,
  allowedHost?: string,
): { scheme: string; target: Target; warnings?: readonly string[] } {
  const { url, pairs, ...parts } = parseUrl(convertGoDsn(text.trim().replace(/^jdbc:/, "")));
  // SQLAlchemy appends its driver's name, and Rails calls MySQL by its client's name.
  const scheme = url.protocol.replace(/(\+.*)?:$/, "").replace(/^mysql2$/, "mysql");
  const isPostgres = scheme.startsWith("postgres");
  const { options, warnings } = readOptions(pairs, isPostgres);
  const host = (options.get("host") ?? url.hostname).toLowerCase().replace(/^\[(.*)\]$/, "$1");
  const port = (options.get("port") ?? url.port) || (isPostgres ? "5432" : "3306");
  const user = (options.get("user") ?? parts.user) || userInfo().username;
  const password = options.get("password") ?? parts.password;
  const database = (options.get("dbname") ?? parts.database) || (isPostgres ? user : "");
  if (host === "" || database === "") {
    throw new UserError(`The URL has no ${host === "" ? "host" : "database"}. Use ${urlFormat}.`);
  }
  if (!/^[\w.:-]+$/.test(host)) throw new UserError("The URL's host must be a single hostname or IP address.");
  if (!/^[1-9]\d*$/.test(port) || Number(port) > 65_535) throw new UserError("The URL's port must be from 1 to 65535.");
  if (!isLoopback(host) && allowedHost?.toLowerCase() !== host) {
    throw new UserError(
      `${host} isn't this machine. The tests create tables and run a few thousand transactions. If it's a test server, add --allow-host ${host}.`,
    );
  }
  const target: Target = {
    host,
    port: Number(port),
    database,
    user,
    password,
    tls: parseTls(options, isLoopback(host)),
    ...(requiresChannelBinding(options) && { requiresChannelBinding: true }),
    ...(options.has("schema") && { schema: options.get("schema") }),
  };
  return { scheme, target, ...(warnings.length > 0 && { warnings }) };
}

/** Converts Go's MySQL DSN, `USER:PASSWORD@tcp(HOST:PORT)/DATABASE`, to a URL. Its password isn't percent-encoded. */
function convertGoDsn(text: string): string {
  const [, login = "", address, rest] =
    /^(?:(.*)@)?tcp\(([\w.:[\]-]+)\)(\/.*)$/s.exec(text.replace(/^mysql:\/\//, "")) ?? [];
  if (address === undefined) return text;
  const [user = "", ...password] = login.split(":");
  return `mysql://${encodeURIComponent(user)}:${encodeURIComponent(password.join(":"))}@${address}${rest!}`;
}

function parseUrl(text: string) {
  const invalid = new UserError(
    `The URL isn't valid. Use ${urlFormat}, and percent-encode special characters in the password, such as %23 for #.`,
  );
  if (!URL.canParse(text)) throw invalid;
  const url = new URL(text);
  // An unescaped /, ?, or # in a password would move part of it into a field that gets printed.
  if (url.hash !== "" || `${url.pathname}${url.search}`.includes("@")) throw invalid;
  try {
    const [user, password, database] = [url.username, url.password, url.pathname.slice(1)].map(decodeURIComponent);
    // URLSearchParams would turn + into a space, which libpq doesn't.
    const pairs = [...url.search.slice(1).matchAll(/(?=[^&])([^&=]*)=?([^&]*)/g)].map(
      ([, name, value]) => [decodeURIComponent(name!), decodeURIComponent(value!)] as const,
    );
    return { url, pairs, user: user!, password: password!, database: database! };
  } catch {
    throw invalid;
  }
}
